/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.option;

import dev.clienttelemetry.core.message.Quoted;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a period such as 90s, 30m or 6h. */
public final class PeriodArgument implements ITypeConverter<Duration> {
    private static final Pattern PERIOD = Pattern.compile("([1-9][0-9]{0,6})([smhd])");

    @Override
    public Duration convert(String value) {
        Matcher period = PERIOD.matcher(value);
        if (!period.matches()) {
            throw new TypeConversionException(
                    "'" + Quoted.text(value) + "' must be a number with a unit, such as 90s, 30m, 6h or 2d");
        }
        long number = Long.parseLong(period.group(1));
        return switch (period.group(2)) {
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
    }
}
