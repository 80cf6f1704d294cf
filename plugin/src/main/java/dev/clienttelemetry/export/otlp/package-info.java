/**
 * Exports over OTLP. It contains the connection, its settings, and the interpretation of responses. May use the rest of
 * {@code export}, {@code metrics} and {@code message}.
 */
package dev.clienttelemetry.export.otlp;
