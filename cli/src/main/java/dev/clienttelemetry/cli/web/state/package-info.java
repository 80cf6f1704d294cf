/**
 * Holds the immutable state that requests read: the latest snapshot, its findings and their indexes. The rows come from
 * {@code view}.
 */
package dev.clienttelemetry.cli.web.state;
