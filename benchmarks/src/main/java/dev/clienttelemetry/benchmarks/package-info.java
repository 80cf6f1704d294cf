/**
 * Measures the cost of a push in each stage and in total, with the payloads of real clients, and compares it with
 * conventional decoding.
 */
package dev.clienttelemetry.benchmarks;
