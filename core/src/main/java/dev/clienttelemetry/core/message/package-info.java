/**
 * Helps to write messages for operators: it quotes untrusted text, hides secrets, formats the causes of a failure,
 * suggests the nearest known name, and limits repeated log lines. Uses no other package of the plugin.
 */
package dev.clienttelemetry.core.message;
