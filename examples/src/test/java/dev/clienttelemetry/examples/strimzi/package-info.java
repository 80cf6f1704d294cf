/** Validates the Strimzi resources against Strimzi's own classes. */
package dev.clienttelemetry.examples.strimzi;
