/**
 * The data and the output of {@code client-metrics top}, {@code clients} and {@code show}. May use
 * {@code cli.topic}, {@code subscription}, {@code otlp} and {@code message}, and nothing else of {@code cli}.
 */
package dev.clienttelemetry.cli.terminal;
