/**
 * Contains the quickstart, which runs a real broker in its own process, real clients, and an OTLP receiver built from
 * the official artifacts. It uses none of the plugin's classes, and only handles the jar as a file.
 */
package dev.clienttelemetry.examples;
