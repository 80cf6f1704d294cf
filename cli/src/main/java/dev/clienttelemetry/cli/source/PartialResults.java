/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.source;

import dev.clienttelemetry.core.message.Causes;
import dev.clienttelemetry.core.message.Quoted;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Collects the successful parts of batched Admin requests, and one gap for each request with failed parts. For one thread. */
final class PartialResults {
    private final Set<Gap> gaps = new LinkedHashSet<>();

    /**
     * Waits for all results.
     *
     * @param subject what the request reads, for the message of a gap
     */
    <K, V> Map<K, V> required(String subject, Map<K, KafkaFuture<V>> futures) {
        Map<K, KafkaException> failures = new LinkedHashMap<>();
        Map<K, V> results = collect(futures, failures);
        failures.values().removeIf(PartialResults::isDeleted);
        failures.entrySet().stream()
                .findFirst()
                .ifPresent(first -> failed(
                        subject + " " + Quoted.text(first.getKey().toString())
                                + (failures.size() > 1 ? " and " + (failures.size() - 1) + " more" : ""),
                        first.getValue()));
        return results;
    }

    /** Waits for all results, and ignores failures. */
    static <K, V> Map<K, V> optional(Map<K, KafkaFuture<V>> futures) {
        return collect(futures, new HashMap<>());
    }

    /** Returns the future of each key, for results that do not offer them as a map. */
    static <K, V> Map<K, KafkaFuture<V>> byKey(Collection<K> keys, Function<K, KafkaFuture<V>> future) {
        return keys.stream().collect(Collectors.toMap(Function.identity(), future));
    }

    private static <K, V> Map<K, V> collect(Map<K, KafkaFuture<V>> futures, Map<K, KafkaException> failures) {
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

    /** Returns whether a resource was deleted after it was listed. */
    private static boolean isDeleted(KafkaException failure) {
        return failure instanceof GroupIdNotFoundException
                || failure instanceof UnknownTopicOrPartitionException
                || failure instanceof TransactionalIdNotFoundException;
    }

    void failed(String subject, Throwable failure) {
        gaps.add(
                failure instanceof AuthorizationException
                        ? new Gap(
                                Gap.Kind.DENIED,
                                "Cannot read " + subject
                                        + ": the principal needs DESCRIBE on groups, topics and transactional ids.")
                        : new Gap(Gap.Kind.UNAVAILABLE, "Cannot read " + subject + ": " + Causes.text(failure)));
    }

    List<Gap> gaps() {
        return List.copyOf(gaps);
    }
}
