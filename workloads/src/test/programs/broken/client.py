"""client.py ADDRESS PORT: the client program for server.py."""
import json
import socket
import sys

server = None
for line in sys.stdin:
    request = json.loads(line)
    if request["f"] == "cas":
        request["old"], request["value"] = request["value"]
    answer = {"type": "fail", "error": "no connection"}
    try:
        server = server or socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=2).makefile("rwb")
        answer = {"type": "info", "error": "no answer"}
        server.write(json.dumps(request).encode() + b"\n")
        server.flush()
        answer = json.loads(server.readline())
    except (OSError, ValueError):
        server = None
    print(json.dumps({"id": request["id"], **answer}), flush=True)
