/**
 * The only path by which pushes, application metrics and the plugin's own metrics leave the process. {@code queue}
 * holds them, {@code delivery} batches and retries them, and each exporter has a package. Nothing here parses a push.
 */
package dev.clienttelemetry.export;
