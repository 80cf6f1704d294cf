/**
 * Delivers the items of a send queue through its exporter. This covers batching, retries, and isolating an item that
 * the backend rejects. May use {@code export.queue} and {@code metrics}.
 */
package dev.clienttelemetry.export.delivery;
