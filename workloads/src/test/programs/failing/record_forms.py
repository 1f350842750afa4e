"""record_forms.py PORT DATA FORM BUG: registers in a log whose records have one of several forms."""

import mmap
import os
import sys
import zlib
from http.server import BaseHTTPRequestHandler, HTTPServer

port, data, form, bug = sys.argv[1:5]
values: dict[str, bytes] = {}
log = os.open(f"{data}/log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
if form == "mapped":
    os.ftruncate(log, 1 << 20)
    mapped = mmap.mmap(log, 1 << 20)
if bug == "unsynced-meta" and os.path.exists(f"{data}/meta") and os.path.getsize(f"{data}/meta") == 0:
    sys.exit("the metadata are empty")
folder = os.open(data, os.O_RDONLY)
os.fsync(folder)


def append(record: bytes) -> None:
    if form == "mapped":
        mapped.write(record)
        mapped.flush()
    elif form == "split":
        os.write(log, record[:-5])
        os.write(log, record[-5:])
    elif form == "compressed":
        os.write(log, zlib.compress(record * 9))
    elif form == "encrypted":
        os.write(log, bytes(byte ^ 0x5A for byte in record))
    else:
        os.write(log, record)
    if bug != "no-sync":
        os.fsync(log)
    if bug == "unsynced-meta":
        with open(f"{data}/meta.new", "wb") as meta:
            meta.write(record)
        os.rename(f"{data}/meta.new", f"{data}/meta")
        os.fsync(folder)


class Handler(BaseHTTPRequestHandler):
    """Never reads the log, so each restart loses all writes."""

    def answer(self, status: int, body: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        self.answer(200, values.get(self.path, b""))

    def do_PUT(self) -> None:
        value = self.rfile.read(int(self.headers["Content-Length"]))
        if not value.isdigit() or (form == "short" and len(value) > 5):
            return self.answer(400)
        if form == "16-bit":
            value = b"%d" % (int(value) % 65536)
        if form == "5-digit":
            value = b"%d" % (int(value) % 100000)
        append(b"%s %s\n" % (self.path.encode(), value))
        values[self.path] = value
        self.answer(200)

    def log_message(self, format: str, *args: object) -> None:
        pass


HTTPServer.request_queue_size = 99
HTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
