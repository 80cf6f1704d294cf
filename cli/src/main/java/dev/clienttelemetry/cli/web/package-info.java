/**
 * Serves the console: pages, the JSON API and Prometheus metrics. Requests read only the latest immutable evaluation;
 * numbers come from {@code view} and findings from {@code doctor}.
 */
package dev.clienttelemetry.cli.web;
