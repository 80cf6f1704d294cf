/**
 * Tracks the client instances that push to this broker: their identity, when they last pushed, and when they expire.
 * Each instance holds the state that other packages keep for it. {@code HostClock} provides the time for exported
 * points. May use {@code memory} and {@code metrics}.
 */
package dev.clienttelemetry.instance;
