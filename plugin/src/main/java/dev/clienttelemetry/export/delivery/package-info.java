/**
 * Delivers the items of a send queue through its exporter: batches, retries, and the search for the item that a backend
 * refuses. May use {@code export.queue} and {@code metrics}.
 */
package dev.clienttelemetry.export.delivery;
