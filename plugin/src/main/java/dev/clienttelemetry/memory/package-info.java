/**
 * Contains the budget for the state that the plugin keeps on behalf of clients, and the owners among which state,
 * buffer space and processing time are shared. May use {@code metrics}.
 */
package dev.clienttelemetry.memory;
