/** A healthy fleet of real frameworks, each in its own process. The applications' sources are resources of this package. */
package dev.clienttelemetry.testing.fleet;
