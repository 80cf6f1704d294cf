/**
 * Turns the payload of a client into the payload for exporters: decompresses, labels, excludes, timestamps, and makes delta sums
 * cumulative. It may use {@code instance}, {@code memory} and {@code metrics}, but not {@code export}.
 */
package dev.clienttelemetry.convert;
