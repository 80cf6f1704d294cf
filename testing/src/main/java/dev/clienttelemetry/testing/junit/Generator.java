/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.testing.junit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates the data of a {@link Property}. The same seed gives the same data. All ranges include both ends. */
public final class Generator extends Random {
    private static final int MAX_ATTEMPTS = 10_000;

    /** Scrambles the seed, because {@link Random} starts with similar values for similar seeds. */
    public Generator(long seed) {
        super(new SplittableRandom(seed).nextLong());
    }

    /** Returns true with a probability. */
    public boolean chance(double probability) {
        return nextDouble() < probability;
    }

    /** Runs an action with a probability. */
    public void maybe(double probability, Runnable action) {
        if (chance(probability)) {
            action.run();
        }
    }

    /** Returns the index of a weight, with a probability that is proportional to the weight. */
    public int weighted(int... weights) {
        int left = nextInt(Arrays.stream(weights).sum());
        int index = 0;
        while (left >= weights[index]) {
            left -= weights[index++];
        }
        return index;
    }

    @SafeVarargs
    public final <T> T oneOf(T... values) {
        return values[nextInt(values.length)];
    }

    public <T> T oneOf(List<T> values) {
        return values.get(nextInt(values.size()));
    }

    /** Returns a number in a range. It prefers the bounds and small numbers, because bugs are most likely there. */
    public int between(int min, int max) {
        return switch (weighted(1, 4, 5)) {
            case 0 -> oneOf(min, max);
            case 1 -> min + (int) Math.pow(max - min + 2, nextDouble()) - 1;
            default -> min + nextInt(max - min + 1);
        };
    }

    /** Returns any long. Each number of significant bits is equally likely. */
    public long anyLong() {
        return nextLong() >> nextInt(Long.SIZE);
    }

    /** Returns any int. Each number of significant bits is equally likely. */
    public int anyInt() {
        return nextInt() >> nextInt(Integer.SIZE);
    }

    public byte[] bytes(int maxLength) {
        byte[] bytes = new byte[between(0, maxLength)];
        nextBytes(bytes);
        return bytes;
    }

    /** Returns a text of code points of a range, without lone surrogates. */
    public String text(int maxLength, int minCodePoint, int maxCodePoint) {
        StringBuilder text = new StringBuilder();
        for (int left = between(0, maxLength); left > 0; left--) {
            text.appendCodePoint(
                    until(() -> between(minCodePoint, maxCodePoint), c -> Character.getType(c) != Character.SURROGATE));
        }
        return text.toString();
    }

    public <T> List<T> list(int minSize, int maxSize, Supplier<T> elements) {
        List<T> list = new ArrayList<>();
        for (int left = minSize + nextInt(maxSize - minSize + 1); left > 0; left--) {
            list.add(elements.get());
        }
        return list;
    }

    public <E extends Enum<E>> EnumSet<E> subset(Class<E> type, int minSize, int maxSize) {
        EnumSet<E> subset = EnumSet.noneOf(type);
        List<E> others = new ArrayList<>(EnumSet.allOf(type));
        subset.addAll(list(minSize, maxSize, () -> others.remove(nextInt(others.size()))));
        return subset;
    }

    /** Returns the first value that meets a condition. Fails if such values are too rare. */
    public <T> T until(Supplier<T> values, Predicate<T> condition) {
        return Stream.generate(values)
                .limit(MAX_ATTEMPTS)
                .filter(condition)
                .findFirst()
                .orElseThrow(() -> new AssertionError("None of " + MAX_ATTEMPTS + " values meets the condition"));
    }
}
