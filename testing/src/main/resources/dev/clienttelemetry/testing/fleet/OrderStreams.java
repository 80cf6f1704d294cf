/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package fleet;

import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;

/** Two Streams applications: fraud-check is exactly-once, order-stats has state. Arguments: servers, application id, output. */
public class OrderStreams {
    public static void main(String[] args) {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", args[0]);
        settings.put("application.id", args[1]);
        settings.put("state.dir", "state");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        StreamsBuilder topology = new StreamsBuilder();
        KStream<String, String> records =
                topology.<String, String>stream("orders.v1").peek((key, value) -> System.out.println("CONSUMED"));
        if (args[1].equals("fraud-check")) {
            settings.put("processing.guarantee", "exactly_once_v2");
        } else {
            // The cache would hold results for the commit interval of 30 seconds.
            settings.put("statestore.cache.max.bytes", 0);
            records = records.groupByKey().count().toStream().mapValues(count -> count.toString());
        }
        records.peek((key, value) -> System.out.println("SENT")).to(args[2]);
        KafkaStreams streams = new KafkaStreams(topology.build(), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
