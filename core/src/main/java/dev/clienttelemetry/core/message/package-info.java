/**
 * Text for messages to operators: quoting text from outside, the causes of a failure, the nearest known name, and
 * limits on repeated log lines. Uses no other package of the plugin.
 */
package dev.clienttelemetry.core.message;
