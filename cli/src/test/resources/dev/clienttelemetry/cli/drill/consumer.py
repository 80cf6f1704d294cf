"""A consumer of the drill. Arguments: bootstrap servers, topic and group, behaviour."""
import sys
import time

from confluent_kafka import Consumer

servers, name, behaviour = sys.argv[1:]
consumer = Consumer({
    "bootstrap.servers": servers,
    "group.id": name,
    "client.id": name + ".reader",
    "auto.offset.reset": "earliest",
    "auto.commit.interval.ms": 120000 if behaviour == "sink" else 5000,
    **({"max.poll.interval.ms": 10000, "session.timeout.ms": 10000} if behaviour == "late" else {}),
})
consumer.subscribe([name])
fault_time = time.monotonic() + 30
while True:
    message = consumer.poll(1)
    if message is None or message.error():
        continue
    if behaviour == "slow":
        time.sleep(0.1)
    elif behaviour == "late":
        time.sleep(15)
    elif behaviour == "hang" and time.monotonic() > fault_time:
        time.sleep(3600)
    elif behaviour == "pause" and time.monotonic() > fault_time and message.partition() == 1:
        consumer.pause([p for p in consumer.assignment() if p.partition == 1])
