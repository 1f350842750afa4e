"""A correct store for one node: sharing.py PORT DATA. The file 'habit' says where its data goes.

own: a log in DATA. log: a log in a fixed folder. files: a file for each key there, open only briefly.
port NUMBER: as own, and it listens on a second port; 0 for a random one.
"""
import os
import shutil
import socket
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

port, data = int(sys.argv[1]), sys.argv[2]
with open("habit") as file:
    habit, *numbers = file.read().split()
folder = data if habit in ("own", "port") else "fixed"
if not os.listdir(data):
    shutil.rmtree("fixed", ignore_errors=True)
    os.makedirs(folder, exist_ok=True)
    open(data + "/initialized", "w").close()
if habit == "port":
    second = socket.create_server(("127.0.0.1", int(numbers[0])))
log = None if habit == "files" else open(folder + "/log", "a")
lock = threading.Lock()


def read(key):
    try:
        with open(folder + ("/log" if log else key)) as file:
            values = dict(line.split() for line in file)
        return values.get(key)
    except FileNotFoundError:
        return None


class Handler(BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def do_GET(self):
        with lock:
            value = read(self.path)
        self.reply(200 if value else 404, value or "")

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with lock:
            if log:
                print(self.path, value, file=log, flush=True)
            else:
                with open(folder + self.path, "w") as file:
                    print(self.path, value, file=file)
        self.reply(200, "")

    def reply(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *words):
        pass


ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever()
