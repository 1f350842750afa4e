"""Registers in SQLite behind HTTP: sqlite.py ADDRESS PORT FILE JOURNAL_MODE SYNCHRONOUS."""

import sqlite3
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

address, port, file, journal_mode, synchronous = sys.argv[1:]
database = sqlite3.connect(file, isolation_level=None, check_same_thread=False)
database.executescript(
    f"""PRAGMA synchronous = {synchronous};
    PRAGMA journal_mode = {journal_mode};
    PRAGMA wal_autocheckpoint = 100;
    CREATE TABLE IF NOT EXISTS registers (key TEXT PRIMARY KEY, value BLOB);"""
)
lock = threading.Lock()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.execute("SELECT value FROM registers WHERE key = ?")

    def do_PUT(self) -> None:
        length = int(self.headers["Content-Length"])
        value = self.rfile.read(length)
        if len(value) == length:  # a client that times out leaves a part
            self.execute("REPLACE INTO registers VALUES (?, ?)", value)

    def do_DELETE(self) -> None:
        self.execute("DELETE FROM registers WHERE key = ?")

    def execute(self, statement: str, *values: bytes) -> None:
        with lock:
            rows = database.execute(statement, (self.path, *values)).fetchall()
        body = rows[0][0] if rows else b""
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer((address, int(port)), Handler).serve_forever()
