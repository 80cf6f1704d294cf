/**
 * Converts a client's payload for the exporters. It decompresses the payload, adds labels and timestamps, applies
 * exclusions, and makes delta sums cumulative. It may use {@code instance}, {@code memory} and {@code metrics}, but not
 * {@code export}.
 */
package dev.clienttelemetry.convert;
