/**
 * Provides a small OTLP metrics backend for gRPC and HTTP/protobuf, built from the official protobuf and gRPC
 * artifacts. It passes requests to a listener and does not store them. Uses no other package.
 */
package dev.clienttelemetry.testing.receiver;
