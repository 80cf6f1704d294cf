/**
 * The client instances that push to this broker: their identity, when they pushed, and when they expire. Each instance holds
 * the state that other packages keep of it, and {@code HostClock} tells the time for exported points. May use {@code memory} and {@code metrics}.
 */
package dev.clienttelemetry.instance;
