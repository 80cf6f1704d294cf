# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
"""Reads orders and writes scores with confluent-kafka-python. Argument: servers."""
import signal
import sys

from confluent_kafka import Consumer, Producer

signal.signal(signal.SIGTERM, lambda *_: sys.exit())
producer = Producer({"bootstrap.servers": sys.argv[1]})
consumer = Consumer({"bootstrap.servers": sys.argv[1], "group.id": "ml-scoring", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders.v1"])
try:
    while True:
        order = consumer.poll(1)
        if order is not None and not order.error():
            print("CONSUMED", flush=True)
            producer.produce("scores.v1", "a score", order.key())
        producer.poll(0)
finally:
    consumer.close()
    producer.flush(10)
