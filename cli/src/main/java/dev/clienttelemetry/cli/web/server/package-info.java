/**
 * Serves HTTP with Jetty, including TLS, authentication and the limits for slow clients. This package knows nothing about
 * the fleet or the content of the pages.
 */
package dev.clienttelemetry.cli.web.server;
