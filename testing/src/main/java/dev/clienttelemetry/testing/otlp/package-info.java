/** Recorded and generated OTLP payloads, in legal and in malformed encodings. */
package dev.clienttelemetry.testing.otlp;
