"""Registers in an embedded database, behind HTTP.

embedded.py ADDRESS PORT PATH sqlite JOURNAL_MODE SYNCHRONOUS
embedded.py ADDRESS PORT PATH lmdb|leveldb|rocksdb on|off
"""

import ctypes
import os
import sqlite3
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from importlib import import_module
from typing import Callable, Protocol


class Database(Protocol):
    def get(self, key: bytes) -> bytes: ...

    def put(self, key: bytes, value: bytes) -> None: ...

    def delete(self, key: bytes) -> None: ...


class Sqlite:
    def __init__(self, path: str, journal_mode: str, synchronous: str) -> None:
        self.db = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
        self.db.executescript(
            f"""PRAGMA synchronous = {synchronous};
            PRAGMA journal_mode = {journal_mode};
            PRAGMA wal_autocheckpoint = 100;
            CREATE TABLE IF NOT EXISTS registers (key BLOB PRIMARY KEY, value BLOB);"""
        )

    def get(self, key: bytes) -> bytes:
        rows = self.db.execute("SELECT value FROM registers WHERE key = ?", (key,)).fetchall()
        return bytes(rows[0][0]) if rows else b""

    def put(self, key: bytes, value: bytes) -> None:
        self.db.execute("REPLACE INTO registers VALUES (?, ?)", (key, value))

    def delete(self, key: bytes) -> None:
        self.db.execute("DELETE FROM registers WHERE key = ?", (key,))


class Lmdb:
    def __init__(self, path: str, sync: str) -> None:
        self.db = import_module("lmdb").open(path, map_size=1 << 30, sync=sync == "on")

    def get(self, key: bytes) -> bytes:
        with self.db.begin() as transaction:
            return bytes(transaction.get(key, b""))

    def put(self, key: bytes, value: bytes) -> None:
        with self.db.begin(write=True) as transaction:
            transaction.put(key, value)

    def delete(self, key: bytes) -> None:
        with self.db.begin(write=True) as transaction:
            transaction.delete(key)


class LevelDb:
    def __init__(self, path: str, sync: str) -> None:
        self.db = import_module("plyvel").DB(path, create_if_missing=True)
        self.sync = sync == "on"

    def get(self, key: bytes) -> bytes:
        return bytes(self.db.get(key, b""))

    def put(self, key: bytes, value: bytes) -> None:
        self.change(self.db.put, key, value)

    def delete(self, key: bytes) -> None:
        self.change(self.db.delete, key)

    def change(self, operation: Callable[..., None], *arguments: bytes) -> None:
        try:
            operation(*arguments, sync=self.sync)
        except import_module("plyvel").Error as error:
            # After a failed write to its log, LevelDB 1.23 acknowledges writes that its recovery drops.
            print(error, file=sys.stderr, flush=True)
            os._exit(1)


class RocksDb:
    """Uses the C interface. The server goes on after an error, since RocksDB then refuses writes by itself."""

    def __init__(self, path: str, sync: str) -> None:
        self.library = ctypes.CDLL("librocksdb.so")
        options = self.call("options_create")
        self.call("options_set_create_if_missing", options, 1)
        self.call("options_set_write_buffer_size", options, ctypes.c_size_t(4 << 20))
        self.db = self.checked("open", options, path.encode())
        self.reading = self.call("readoptions_create")
        self.writing = self.call("writeoptions_create")
        self.call("writeoptions_set_sync", self.writing, sync == "on")

    def get(self, key: bytes) -> bytes:
        length = ctypes.c_size_t()
        found = self.checked("get", self.db, self.reading, *self.sized(key), ctypes.byref(length))
        value = ctypes.string_at(found, length.value) if found else b""
        self.call("free", found)
        return value

    def put(self, key: bytes, value: bytes) -> None:
        self.checked("put", self.db, self.writing, *self.sized(key), *self.sized(value))

    def delete(self, key: bytes) -> None:
        self.checked("delete", self.db, self.writing, *self.sized(key))

    @staticmethod
    def sized(data: bytes) -> tuple[bytes, ctypes.c_size_t]:
        return data, ctypes.c_size_t(len(data))

    def call(self, name: str, *arguments: object) -> ctypes.c_void_p:
        function = self.library["rocksdb_" + name]
        function.restype = ctypes.c_void_p
        return ctypes.c_void_p(function(*arguments))

    def checked(self, name: str, *arguments: object) -> ctypes.c_void_p:
        error = ctypes.c_char_p()
        result = self.call(name, *arguments, ctypes.byref(error))
        if error.value:
            raise OSError(error.value.decode())
        return result


ENGINES: dict[str, Callable[..., Database]] = {"sqlite": Sqlite, "lmdb": Lmdb, "leveldb": LevelDb, "rocksdb": RocksDb}

address, port, location, engine, *settings = sys.argv[1:]
database = ENGINES[engine](location, *settings)
lock = threading.Lock()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.perform(database.get)

    def do_PUT(self) -> None:
        length = int(self.headers["Content-Length"])
        value = self.rfile.read(length)
        if len(value) == length:  # a client that times out leaves a part
            self.perform(lambda key: database.put(key, value))

    def do_DELETE(self) -> None:
        self.perform(database.delete)

    def perform(self, operation: Callable[[bytes], bytes | None]) -> None:
        with lock:
            body = operation(self.path.encode()) or b""
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer((address, int(port)), Handler).serve_forever()
