/**
 * Renders the HTML pages, and the charts, lists and tables that they share. This package reads {@code state} and writes
 * with {@code html}.
 */
package dev.clienttelemetry.cli.web.page;
