/**
 * Builds escaped HTML, including tables that can be filtered, sorted and paginated. Its links are locations of
 * {@code server}.
 */
package dev.clienttelemetry.cli.web.html;
