/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source.admin;

import dev.clienttelemetry.cli.source.CoverageGap;
import dev.clienttelemetry.cli.source.connection.Connection;
import dev.clienttelemetry.core.connection.ConnectionFailure;
import dev.clienttelemetry.core.message.ExceptionText;
import dev.clienttelemetry.core.message.Quoted;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Tracks the deadline of one sample and collects the successful parts of its batched requests. Each request with failed
 * parts adds one gap. Not thread-safe.
 */
public final class PartialResults {
    private final Set<CoverageGap> gaps = new LinkedHashSet<>();
    private final long deadlineNanos;

    PartialResults(long timeoutMs) {
        deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /** Sets the timeout of a request to half of the remaining time, so that time is left for later requests. */
    <T extends AbstractOptions<T>> T timed(T options) {
        return options.timeoutMs(
                (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) / 2));
    }

    /**
     * Waits for all results.
     *
     * @param subject what the request reads, for the message of a gap
     */
    <K, V> Map<K, V> required(String subject, Map<K, KafkaFuture<V>> futures) {
        return required(subject, futures, key -> {});
    }

    /** Waits for all results, and reports the resources that do not exist. */
    <K, V> Map<K, V> required(String subject, Map<K, KafkaFuture<V>> futures, Consumer<K> deleted) {
        Map<K, KafkaException> failures = new LinkedHashMap<>();
        Map<K, V> results = collect(futures, failures);
        failed(subject, failures, deleted);
        return results;
    }

    <K> void failed(String subject, Map<K, KafkaException> failures, Consumer<K> deleted) {
        SortedMap<String, KafkaException> unreadable = new TreeMap<>();
        // These are reported separately, so that the note about one broker cannot hide the failure of another.
        SortedMap<String, KafkaException> unsupported = new TreeMap<>();
        failures.forEach((key, failure) -> {
            if (isDeleted(failure)) {
                deleted.accept(key);
            } else {
                (isUnsupported(failure) ? unsupported : unreadable).put(key.toString(), failure);
            }
        });
        addFirst(subject, unreadable);
        addFirst(subject, unsupported);
    }

    private void addFirst(String subject, SortedMap<String, KafkaException> byName) {
        if (!byName.isEmpty()) {
            failed(
                    subject + " " + Quoted.text(byName.firstKey())
                            + (byName.size() > 1 ? " and " + (byName.size() - 1) + " more" : ""),
                    byName.values().iterator().next());
        }
    }

    /** Waits for all results, and ignores failures. */
    static <K, V> Map<K, V> optional(Map<K, KafkaFuture<V>> futures) {
        return collect(futures, new HashMap<>());
    }

    /** Returns the future of each key, for results that do not offer them as a map. */
    static <K, V> Map<K, KafkaFuture<V>> byKey(Collection<K> keys, Function<K, KafkaFuture<V>> future) {
        return keys.stream().collect(Collectors.toMap(Function.identity(), future));
    }

    public static <K, V> Map<K, V> collect(Map<K, KafkaFuture<V>> futures, Map<K, KafkaException> failures) {
        Map<K, V> results = new HashMap<>();
        futures.forEach((key, future) -> {
            try {
                results.put(key, Connection.get(future));
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                failures.put(key, e);
            }
        });
        return results;
    }

    /** Returns whether a resource was deleted after it was listed, or has a name that a member has invented. */
    private static boolean isDeleted(KafkaException failure) {
        return failure instanceof GroupIdNotFoundException
                || failure instanceof UnknownTopicOrPartitionException
                || failure instanceof InvalidTopicException
                || failure instanceof TransactionalIdNotFoundException;
    }

    /** Returns whether a request failed because the broker lacks its API, or has only versions that are too old. */
    public static boolean isUnsupported(Throwable failure) {
        return failure instanceof UnsupportedVersionException && !ConnectionFailure.isController(failure);
    }

    void failed(String subject, Throwable failure) {
        if (isUnsupported(failure)) {
            gaps.add(CoverageGap.unsupported(CoverageGap.Kind.UNSUPPORTED, subject, failure));
        } else if (failure instanceof AuthorizationException) {
            gaps.add(new CoverageGap(
                    CoverageGap.Kind.DENIED,
                    "Cannot read " + subject + ": the principal needs DESCRIBE on " + deniedResources(failure) + ". "
                            + CoverageGap.ACL_RECIPE));
        } else {
            gaps.add(new CoverageGap(
                    CoverageGap.Kind.UNAVAILABLE, "Cannot read " + subject + ": " + ExceptionText.text(failure)));
        }
    }

    private static String deniedResources(Throwable failure) {
        if (failure instanceof GroupAuthorizationException) {
            return "groups";
        }
        if (failure instanceof TopicAuthorizationException) {
            return "topics";
        }
        return failure instanceof TransactionalIdAuthorizationException
                ? "transactional ids"
                : "groups, topics and transactional ids";
    }

    /** Returns one of the failures that are due to a missing API, if there is any. */
    public static <T extends Throwable> Optional<T> anyUnsupported(Collection<T> failures) {
        return failures.stream().filter(PartialResults::isUnsupported).findFirst();
    }

    void add(CoverageGap gap) {
        gaps.add(gap);
    }

    List<CoverageGap> gaps() {
        return List.copyOf(gaps);
    }
}
