"""node.py DEFECT: serves shards.py in the protocol of Maelstrom."""
import itertools
import json
import queue
import sys
import threading

from shards import Shards, Unreachable

ids, waiting, output = itertools.count(1), {}, threading.Lock()


def send(to, body):
    with output:
        print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)


def call(position, request):
    number = next(ids)
    answers = waiting[number] = queue.Queue()
    send(nodes[position], {"type": "forward", "msg_id": number, "request": request})
    try:
        return answers.get(timeout=0.4)
    except queue.Empty:
        raise Unreachable()
    finally:
        del waiting[number]


def reply(body):
    f = body["type"]
    if f == "forward":
        return {"type": "forward_ok", "answer": store.answer(body["request"])}
    answer = store.answer({"f": f, "key": body["key"], "old": body.get("from"), "value": body.get("value", body.get("to"))})
    if answer["type"] != "ok":
        return {"type": "error", "code": 13 if answer["type"] == "info" else 22 if f == "cas" else 11}
    if f == "read":
        return {"type": "error", "code": 20} if answer["value"] is None else {"type": "read_ok", "value": answer["value"]}
    return {"type": f + "_ok"}


def serve(sender, body):
    send(sender, {**reply(body), "in_reply_to": body["msg_id"]})


for line in sys.stdin:
    message = json.loads(line)
    content = message["body"]
    if content["type"] == "init":
        me, nodes = content["node_id"], content["node_ids"]
        store = Shards(sys.argv[1], nodes.index(me), len(nodes), None, call)
        send(message["src"], {"type": "init_ok", "in_reply_to": content["msg_id"]})
    elif content["type"] == "forward_ok":
        waiting.get(content["in_reply_to"], queue.Queue()).put(content["answer"])
    else:
        threading.Thread(target=serve, args=(message["src"], content), daemon=True).start()
