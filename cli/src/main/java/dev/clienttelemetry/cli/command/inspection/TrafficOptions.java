/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.inspection;

import dev.clienttelemetry.cli.command.option.SettingsException;
import dev.clienttelemetry.cli.fleet.ZonesFile;
import dev.clienttelemetry.cli.history.FleetSettings;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that place clients in zones, and put a price on the traffic between zones. */
final class TrafficOptions {
    private static final int MAX_PRICE = 1_000_000;

    @Option(
            names = "--zones",
            paramLabel = "FILE",
            description = "A file that maps client addresses to zones, with lines such as '10.0.0.0/20 use1-az1'.")
    private @Nullable Path file;

    @Option(
            names = "--price-per-gb",
            paramLabel = "PRICE",
            description = "The price of one GB that crosses zones, such as 0.02. Adds a monthly estimate.")
    private @Nullable Double price;

    /** Returns the settings with the zones file and the price. */
    FleetSettings apply(FleetSettings settings) {
        if (price != null && !(price >= 0 && price <= MAX_PRICE)) {
            throw new SettingsException("--price-per-gb must be a number from 0 to " + MAX_PRICE + ", not " + price);
        }
        return settings.withTraffic(file == null ? ZonesFile.NONE : read(file), price == null ? Double.NaN : price);
    }

    private static ZonesFile read(Path path) {
        String name = "--zones " + Quoted.text(path.toString());
        try {
            return ZonesFile.parse(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new SettingsException("cannot read " + name + ": " + ExceptionText.text(e));
        } catch (IllegalArgumentException e) {
            throw new SettingsException(name + ": " + e.getMessage());
        }
    }
}
