/** Recorded and generated OTLP payloads, in legal and in malformed encodings, and reference decoders for them. */
package dev.clienttelemetry.testing.otlp;
