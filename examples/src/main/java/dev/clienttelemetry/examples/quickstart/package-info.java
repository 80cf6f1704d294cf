/**
 * Runs the quickstarts of the plugin and the gateway, with the applications of a small shop as clients.
 */
package dev.clienttelemetry.examples.quickstart;
