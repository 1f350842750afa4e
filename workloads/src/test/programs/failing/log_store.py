"""log_store.py PORT FOLDER MODE: registers in a synced log. Each mode but 'correct' adds one peculiarity."""

import contextlib
import ctypes
import itertools
import json
import os
import signal
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

IO_URING_SETUP, ENOSYS = 425, 38

port, folder, mode = sys.argv[1:]
log = open(folder + "/log", "a+")
lock = threading.Lock()
values: dict[str, str] = {}


def recover() -> None:
    log.seek(0)
    records = list(itertools.takewhile(lambda line: line.endswith("\n") and "\0" not in line, log))
    log.truncate(sum(map(len, records)))
    os.fsync(log.fileno())
    if mode == "crash-in-recovery" and records:
        raise ValueError(f"{len(records)} records are too many")
    if mode != "forgets":
        values.update(json.loads(line) for line in records)


def compact() -> None:
    with lock:
        pass


def put(key: str, value: str) -> None:
    values[key] = value[:255] if mode == "cuts-values" else value
    print(json.dumps([key, values[key]]), file=log, flush=True)
    if mode == "ignores-failed-sync":
        with contextlib.suppress(OSError):
            os.fsync(log.fileno())
    elif mode != "no-sync":
        os.fsync(log.fileno())
    if mode == "moves-in":
        with open(folder + ".outside", "w") as outside:
            outside.write(value)
        os.rename(outside.name, folder + "/latest")
    if mode == "deadlock" and log.tell() > 300:
        compact()


def audit() -> None:
    raise AssertionError("index out of order")


def fail_thrice() -> None:
    """Three bugs in a quiet log: a thread dies, a line is forbidden, and the server crashes."""
    time.sleep(0.8)
    threading.Thread(target=audit).start()
    time.sleep(0.2)
    print("CORRUPT page", file=sys.stderr, flush=True)
    time.sleep(1.5)
    raise KeyError("segment")


def exit_on_eintr() -> None:
    """Python repeats no rename that a signal has interrupted."""
    signal.signal(signal.SIGALRM, lambda *ignored: None)
    signal.setitimer(signal.ITIMER_REAL, 1, 0.0002)
    signal.pause()
    try:
        while True:
            os.rename(log.name, log.name)
    except OSError as error:
        signal.setitimer(signal.ITIMER_REAL, 0)
        sys.exit(str(error))


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        with lock:
            value = values.get(self.path, "")
        self.reply(value)

    def do_PUT(self) -> None:
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with lock:
            put(self.path, value)
        self.reply("")

    def reply(self, body: str) -> None:
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


if mode == "needs-io-uring":
    ctypes.CDLL(None, use_errno=True).syscall(IO_URING_SETUP, 0, 0)
    if ctypes.get_errno() == ENOSYS:
        sys.exit("no io_uring")
if mode == "assertions":
    with open(os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"], "w") as assertions:
        for kind in "always", "sometimes":
            fields = {"assert_type": kind, "message": kind + " ok", "hit": True, "must_hit": True, "condition": False}
            print(json.dumps({"antithesis_assert": fields}), file=assertions)
recover()
ThreadingHTTPServer.request_queue_size = 128
server = threading.Thread(target=ThreadingHTTPServer(("127.0.0.1", int(port)), Handler).serve_forever, daemon=True)
server.start()
if mode == "eintr" and not values:
    exit_on_eintr()
if mode == "fails-thrice":
    fail_thrice()
server.join()
