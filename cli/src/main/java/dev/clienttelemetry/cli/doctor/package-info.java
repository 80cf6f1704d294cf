/**
 * {@code client-metrics doctor}: rules that say what is wrong with clients, by which evidence and what to set. May use {@code
 * cli.topic}, {@code cli.live}, {@code otlp} and {@code message}, and nothing else of {@code cli}.
 */
package dev.clienttelemetry.cli.doctor;
