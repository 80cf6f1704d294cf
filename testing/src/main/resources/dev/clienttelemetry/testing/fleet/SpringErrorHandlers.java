/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package fleet;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.ExponentialBackOff;
import org.springframework.util.backoff.FixedBackOff;

/** Runs three Spring Boot applications that retry a bad record forever. An application's name is also its topic and its group. */
@EnableAutoConfiguration
public class SpringErrorHandlers {
    public static void main(String[] args) throws InterruptedException {
        run("spring-one-second", new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS), args[0]);
        run("spring-five-seconds", new FixedBackOff(5000, FixedBackOff.UNLIMITED_ATTEMPTS), args[0]);
        run("spring-exponential", new ExponentialBackOff(), args[0]);
        System.out.println("STARTED");
        Thread.currentThread().join();
    }

    private static void run(String name, BackOff backOff, String servers) {
        SpringApplication application = new SpringApplication(SpringErrorHandlers.class);
        application.addInitializers(
                context -> context.getBeanFactory().registerSingleton("errorHandler", new DefaultErrorHandler(backOff)));
        application.run(
                "--spring.application.name=" + name,
                "--spring.kafka.consumer.group-id=" + name,
                "--spring.kafka.bootstrap-servers=" + servers);
    }

    @KafkaListener(topics = "${spring.application.name}")
    void listen(String value) {
        if (value.equals("bad")) {
            throw new IllegalArgumentException("cannot process the record");
        }
    }
}
