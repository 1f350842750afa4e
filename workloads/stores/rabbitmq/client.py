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


def perform(request, result):
    """Keeps in result what to answer if the next call raises an exception."""
    name = queue(request["key"])
    if request["f"] == "enqueue":
        result.update(type="info")
        channel.basic_publish("", name, str(request["value"]), pika.BasicProperties(delivery_mode=2), mandatory=True)
        result.update(type="ok", value=None)
        return
    # A message that was delivered but not acknowledged returns to its queue.
    delivery, _, body = channel.basic_get(name)
    # The acknowledgement may arrive although sending it raises an exception. If it does not, the message only comes twice.
    result.update(type="ok", value=None if delivery is None else int(body))
    if delivery is not None:
        channel.basic_ack(delivery.delivery_tag)


signal.signal(signal.SIGALRM, give_up)
for line in sys.stdin:
    request = json.loads(line)
    result, error = {"type": "fail"}, None
    signal.alarm(3)
    try:
        perform(request, result)
    except Exception as e:
        error = repr(e)[:100]
    signal.alarm(0)
    if result["type"] != "ok":
        result["error"] = error
    print(json.dumps({"id": request["id"], **result}), flush=True)
    if error and channel is not None:
        # A clean close would wait for the server; a new program has no connection.
        os.execv(sys.executable, [sys.executable, *sys.argv])
