/**
 * Contains the interface for hosts ({@link dev.clienttelemetry.pipeline.Pipeline}), and the assembly, threads and
 * lifecycle behind it. It depends on neither the broker's plugin interfaces nor the gateway.
 */
package dev.clienttelemetry.pipeline;
