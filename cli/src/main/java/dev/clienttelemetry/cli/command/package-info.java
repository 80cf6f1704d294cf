/**
 * The command line {@code client-metrics}: its commands, and how they reach a cluster. The code that reads and judges
 * clients is in {@code cli.topic}, {@code cli.live} and {@code cli.doctor}, which do not use this package.
 */
package dev.clienttelemetry.cli.command;
