/** Defines the format of the telemetry topic, which the plugin writes and the command line reads. It may use {@code label}. */
package dev.clienttelemetry.core.topic;
