/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.reporter;

import dev.clienttelemetry.core.label.ApplicationRules;
import dev.clienttelemetry.core.label.Label;
import dev.clienttelemetry.core.message.NearestName;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Checks the values of the plugin's keys. Each validator's text says which values are valid. */
final class AllowedValues {
    private static final List<String> LABEL_KEYS =
            Arrays.stream(Label.values()).map(Label::key).toList();

    private AllowedValues() {}

    /** Returns a validator for whole numbers in a range, both ends included. */
    static ConfigDef.Validator wholeNumber(long least, long most, String unit) {
        return new WholeNumber(least, most, unit);
    }

    /** Returns a validator for values that pass a test. */
    static ConfigDef.Validator that(String description, Predicate<Object> test) {
        return new Tested(description, test);
    }

    /** Returns a validator for lists of label names. */
    static ConfigDef.Validator labels() {
        return new KnownLabels();
    }

    /** Returns a validator for the name of a label, or a literal after an equals sign. */
    static ConfigDef.Validator serviceName() {
        return that(
                "one of " + String.join(", ", LABEL_KEYS) + ", or = and a literal, for example =kafka-client",
                value -> LABEL_KEYS.contains(value)
                        || value instanceof String name
                                && name.startsWith("=")
                                && !name.substring(1).isBlank());
    }

    static ConfigDef.Validator applicationRules() {
        return ConfigDef.LambdaValidator.with(
                (name, value) -> {
                    try {
                        ApplicationRules.parse(String.valueOf(value));
                    } catch (IllegalArgumentException e) {
                        throw new ConfigException(name, value, e.getMessage());
                    }
                },
                () -> "rules separated by semicolons");
    }

    private record Tested(String description, Predicate<Object> test) implements ConfigDef.Validator {
        @Override
        public void ensureValid(String name, Object value) {
            if (!test.test(value)) {
                Object shown = value instanceof List<?> list
                        ? list.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        : value;
                throw new ConfigException(name, shown, "must be " + description);
            }
        }

        @Override
        public String toString() {
            return description;
        }
    }

    /** A range. If only the type bounds it from above, only messages about too large values mention that bound. */
    record WholeNumber(long least, long most, String unit) implements ConfigDef.Validator {
        @Override
        public void ensureValid(String name, Object value) {
            long number = ((Number) value).longValue();
            if (number < least || number > most) {
                throw new ConfigException(name, value, "must be " + description(number > most));
            }
        }

        String description(boolean tooLarge) {
            String range = most < Integer.MAX_VALUE
                    ? "from " + least + " to " + most
                    : tooLarge ? "of at most " + most : "of at least " + least;
            return "a whole number " + range + " (" + unit + ")";
        }

        @Override
        public String toString() {
            return description(false);
        }
    }

    private static final class KnownLabels implements ConfigDef.Validator {
        @Override
        public void ensureValid(String name, Object value) {
            for (Object label : (List<?>) value) {
                if (!LABEL_KEYS.contains(label)) {
                    String text = String.valueOf(label);
                    String nearest = NearestName.of(text, LABEL_KEYS);
                    throw new ConfigException(
                            name,
                            '\'' + text + '\'',
                            "is not a label" + (nearest == null ? "" : ", the nearest is " + nearest) + ": must be "
                                    + this);
                }
            }
        }

        @Override
        public String toString() {
            return "a list of " + String.join(", ", LABEL_KEYS);
        }
    }
}
