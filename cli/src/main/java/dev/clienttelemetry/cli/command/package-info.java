/**
 * The commands of {@code client-metrics}: options, output and exit codes. Only this package uses picocli.
 */
package dev.clienttelemetry.cli.command;
