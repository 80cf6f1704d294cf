/**
 * Holds pending data within a single memory limit. The intake holds the unconverted pushes, and each exporter has a
 * send queue. May use {@code instance} and {@code metrics}.
 */
package dev.clienttelemetry.export.queue;
