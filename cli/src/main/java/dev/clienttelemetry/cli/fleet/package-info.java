/**
 * Reads the telemetry topic: from Kafka's records to the values that commands use. Trusts nothing in the topic. May use
 * {@code otlp} and {@code message}, and nothing else of {@code cli}.
 */
package dev.clienttelemetry.cli.fleet;
