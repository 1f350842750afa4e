"""client.py HOST PORT QUEUE-TYPE: a client program for queues, with confirmed publishes and acknowledged deliveries."""
import json
import os
import signal
import sys

import pika

host, port, kind = sys.argv[1:]
channel, declared = None, set()


def give_up(*ignored):
    raise TimeoutError("no answer within 3 s")


def queue(key):
    global channel
    if channel is None:
        channel = pika.BlockingConnection(pika.ConnectionParameters(host, int(port), heartbeat=0)).channel()
        channel.confirm_delivery()
    name = f"{kind}-{key}"
    if name not in declared:
        channel.queue_declare(name, durable=True, arguments={"x-queue-type": kind})
        declared.add(name)
    return name


def perform(name, request):
    if request["f"] == "enqueue":
        channel.basic_publish("", name, str(request["value"]), pika.BasicProperties(delivery_mode=2), mandatory=True)
        return None
    delivery, _, body = channel.basic_get(name)
    if delivery is None:
        return None
    channel.basic_ack(delivery.delivery_tag)
    return int(body)


signal.signal(signal.SIGALRM, give_up)
for line in sys.stdin:
    request = json.loads(line)
    outcome = "fail"
    signal.alarm(3)
    try:
        name = queue(request["key"])
        # A message that was delivered but not acknowledged returns to its queue.
        outcome = "info" if request["f"] == "enqueue" else "fail"
        result = {"type": "ok", "value": perform(name, request)}
    except Exception as e:
        result = {"type": outcome, "error": repr(e)[:100]}
    signal.alarm(0)
    print(json.dumps({"id": request["id"], **result}), flush=True)
    if result["type"] != "ok":
        # A clean close would wait for the server; a new program has no connection.
        os.execv(sys.executable, [sys.executable, *sys.argv])
