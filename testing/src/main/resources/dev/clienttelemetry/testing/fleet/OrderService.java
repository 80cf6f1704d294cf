/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package fleet;

import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A Spring Boot service that writes orders and reads payments. */
@SpringBootApplication
@EnableScheduling
public class OrderService {
    private final KafkaTemplate<String, String> kafka;
    private int orders;

    OrderService(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    public static void main(String[] args) {
        SpringApplication.run(OrderService.class, args);
    }

    @Scheduled(fixedDelay = 250)
    void order() {
        if (!Files.exists(Path.of("paused"))) {
            kafka.send("orders.v1", "customer-" + orders++ % 100, "an order").thenRun(() -> System.out.println("SENT"));
        }
    }

    @KafkaListener(topics = "payments.v1", groupId = "order-service", concurrency = "3")
    void paid(String payment) {
        System.out.println("CONSUMED");
    }
}
