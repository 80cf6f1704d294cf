/**
 * Checks, reads and writes the OTLP payload of a push without decoding it into new objects. It keeps no state between
 * pushes and knows no settings; it may use {@code label} and {@code name}.
 */
package dev.clienttelemetry.core.otlp;
