/**
 * The budget for the state that the plugin keeps because of clients, and its fair division between principals. May use
 * {@code metrics}.
 */
package dev.clienttelemetry.memory;
