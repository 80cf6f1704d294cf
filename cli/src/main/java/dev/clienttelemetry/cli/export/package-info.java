/**
 * Exports the console's results to monitoring systems: metrics for Prometheus scrapes and over OTLP, and changes of
 * findings as log records. It reads only immutable results of {@code fleet} and {@code doctor}.
 */
package dev.clienttelemetry.cli.export;
