# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
"""Does for librdkafka what ProgramRun.java does for the Java client. Arguments: servers, and the names of the runs."""
import os
import sys
import threading
import time
import traceback

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient

RECORDS = 10
CLOSE_TIMEOUT_SECONDS = 30
POLLS_WHILE_DOWN = 5


class Run:
    def __init__(self, name):
        self.name = name
        _, self.kind, self.moment = name.split("_")
        self.client = None
        self.offsets = []
        self.expected = 0

    def report(self, event):
        os.write(1, f"{self.name} {event}\n".encode())

    def attempt(self, step):
        try:
            step()
        except Exception as e:
            traceback.print_exc()
            self.report(f"threw {type(e).__name__}")

    def open(self):
        settings = {"bootstrap.servers": sys.argv[1], "client.id": self.name}
        if self.kind == "admin":
            self.client = AdminClient(settings)
        elif self.kind == "producer":
            self.client = Producer(settings)
        elif self.kind == "transactional":
            self.client = Producer(settings | {"transactional.id": self.name})
            self.client.init_transactions()
        else:
            # The binding requires a group id even for a consumer that joins no group.
            self.client = Consumer(settings | {
                "group.id": self.name,
                "group.protocol": "consumer" if self.kind == "kip848" else "classic",
                "enable.auto.commit": self.kind in ("classic", "kip848"),
                "auto.offset.reset": "earliest"})
            if self.kind == "assign":
                self.client.assign([TopicPartition(self.moment, 0, OFFSET_BEGINNING)])
            elif self.kind != "offsets":
                self.client.subscribe([self.moment])

    def work(self):
        if self.kind == "admin":
            return list(self.client.list_topics(self.moment).topics)
        if self.kind == "offsets":
            return self.client.get_watermark_offsets(TopicPartition(self.moment, 0))
        if isinstance(self.client, Consumer):
            self.expected += RECORDS
            while len(self.offsets) < self.expected:
                self.idle()
            return self.offsets
        if self.kind == "transactional":
            self.client.begin_transaction()
        for _ in range(RECORDS):
            self.client.produce("output", self.name, on_delivery=lambda e, _: e and self.report(f"threw {e.name()}"))
        if self.kind == "transactional":
            self.client.commit_transaction()
        return RECORDS

    def idle(self):
        record = self.client.poll(1)
        if isinstance(self.client, Consumer) and record is not None:
            if record.error():
                raise KafkaException(record.error())
            self.offsets.append(record.offset())

    def close(self):
        if isinstance(self.client, Consumer):
            self.client.close()
        elif isinstance(self.client, Producer):
            self.client.flush()
        # Releasing the last reference destroys the client, which sends the terminating push.
        self.client = None

    def run(self):
        self.open()
        self.report(f"worked {self.work()}")
        while self.moment != "first" and not os.path.exists(self.moment):
            self.idle()
        if self.moment == "pushed":
            self.report(f"worked {self.work()}")
        elif self.moment == "down":
            for _ in range(POLLS_WHILE_DOWN):
                self.idle()

        # librdkafka's close has no timeout.
        start = time.monotonic()
        closing = threading.Thread(target=self.attempt, args=[self.close])
        closing.start()
        closing.join(CLOSE_TIMEOUT_SECONDS)
        os.write(2, f"{self.name} closed in {1000 * (time.monotonic() - start):.0f} ms\n".encode())
        self.report("timed out in close" if closing.is_alive() else "closed")

        deadline = time.monotonic() + CLOSE_TIMEOUT_SECONDS
        while (left := len(os.listdir("/proc/self/task")) - 1) and time.monotonic() < deadline:
            time.sleep(0.1)
        if left:
            self.report("left threads")


# Each run has its own process, so that its native threads can be counted.
for run in map(Run, sys.argv[2:]):
    if os.fork() == 0:
        run.attempt(run.run)
        run.report("ended")
        os._exit(0)
for _ in sys.argv[2:]:
    os.wait()
