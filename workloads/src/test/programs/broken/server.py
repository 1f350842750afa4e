"""server.py DEFECT NUMBER FOLDER PORT MEMBER...: serves shards.py over HTTP, and as Redis and etcd do."""
import base64
import json
import socket
import socketserver
import sys
import threading

from shards import Shards, Unreachable

defect, number, folder, port, *members = sys.argv[1:]
connections = threading.local()


def call(position, request):
    kept = connections.__dict__
    try:
        if position not in kept:
            host, link = members[position].split(":")
            kept[position] = socket.create_connection((host, int(link)), timeout=0.4).makefile("rwb")
        kept[position].write(json.dumps(request).encode() + b"\n")
        kept[position].flush()
        return json.loads(kept[position].readline())
    except (OSError, ValueError):
        kept.pop(position, None)
        raise Unreachable()


store = Shards(defect, int(number) - 1, len(members), folder, call)


def plain(method, path, body):
    """GET /KEY, and PUT /KEY or /KEY/OLD with the value."""
    key, *old = map(int, path.strip("/").split("/"))
    request = {"f": "read"} if method == "GET" else {"f": "cas" if old else "write", "value": int(body)}
    answer = store.answer({**request, "key": key, "old": old and old[0]})
    return {"ok": 200, "fail": 409, "info": 504}[answer["type"]], json.dumps(answer.get("value"))


def etcd(method, path, body):
    request = json.loads(body)
    key = int(base64.b64decode(request["key"]).split(b"/")[1])
    if path.endswith("range"):
        answer = store.answer({"f": "read", "key": key})
    else:
        answer = store.answer({"f": "write", "key": key, "value": int(base64.b64decode(request["value"]))})
    value = answer.get("value")
    found = [] if value is None else [{"value": base64.b64encode(str(value).encode()).decode()}]
    return 200 if answer["type"] == "ok" else 503, json.dumps({"kvs": found})


def redis(command, *words):
    if command == "ROLE":
        return "*1\r\n$6\r\nmaster"
    key = int(words[0].split(":")[1])
    answer = store.answer({"f": "read", "key": key} if command == "GET" else {"f": "write", "key": key, "value": int(words[1])})
    if answer["type"] != "ok":
        return "-READONLY refused" if answer["type"] == "fail" else "-ERR timeout"
    return "+OK" if command == "SET" else "$-1" if answer["value"] is None else "+%d" % answer["value"]


class Connection(socketserver.StreamRequestHandler):
    """Tells the protocol of each request by its first character."""

    def handle(self):
        try:
            while first := self.line():
                self.wfile.write(self.answer(first).encode())
        except (OSError, ValueError):
            pass

    def line(self):
        line = self.rfile.readline()
        if not line.endswith(b"\n"):
            raise OSError("closed")
        return line.decode().strip()

    def answer(self, first):
        if first[0] == "{":
            return json.dumps(store.answer(json.loads(first))) + "\n"
        if first[0] == "*":
            return redis(*[self.line() for _ in range(2 * int(first[1:]))][1::2]) + "\r\n"
        method, path, _ = first.split()
        headers = dict(header.lower().split(": ", 1) for header in iter(self.line, ""))
        length = int(headers.get("content-length", 0))
        body = self.rfile.read(length)
        if len(body) < length:
            raise OSError("closed")
        status, text = (etcd if path.startswith("/v3") else plain)(method, path, body)
        return "HTTP/1.1 %d -\r\nContent-Length: %d\r\n\r\n%s" % (status, len(text), text)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


Server((socket.gethostbyname(members[int(number) - 1].split(":")[0]), int(port)), Connection).serve_forever()
