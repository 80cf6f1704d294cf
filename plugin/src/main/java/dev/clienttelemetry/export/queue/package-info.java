/**
 * Holds pending data within one bound in bytes: the intake has the unconverted pushes, and each exporter has a send
 * queue. May use {@code instance} and {@code metrics}.
 */
package dev.clienttelemetry.export.queue;
