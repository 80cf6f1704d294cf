/**
 * Runs Kafka as real processes. It installs a release from its artifacts, and starts brokers and controllers with
 * additional jars in their {@code libs}. Uses no other package.
 */
package dev.clienttelemetry.testing.broker;
