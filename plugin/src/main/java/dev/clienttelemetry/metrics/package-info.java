/**
 * Contains the plugin's own instruments, which every stage updates, and the classes that publish them in JMX and
 * OpenTelemetry. May use {@code message}.
 */
package dev.clienttelemetry.metrics;
