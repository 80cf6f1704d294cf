/** Defines the labels that describe a client, and the rules that name its application. It may use {@code subscription} and {@code message}. */
package dev.clienttelemetry.core.label;
