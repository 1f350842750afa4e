"""late_exit.py PORT FOLDER SHARED MODE PEERS: registers in files that all servers share.

From its third start on, a server exits if its snapshot is damaged. In the mode 'crashes' it always does.
"""

import sys
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

SNAPSHOT = "x" * 1000

port, folder, shared, mode = sys.argv[1:5]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        register = Path(shared + self.path)
        self.reply(register.read_bytes() if register.exists() else b"")

    def do_PUT(self) -> None:
        draft = Path(shared, uuid.uuid4().hex)
        draft.write_bytes(self.rfile.read(int(self.headers["Content-Length"])))
        draft.rename(shared + self.path)
        self.reply(b"")

    def reply(self, body: bytes) -> None:
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


with open(folder + "/starts", "a") as starts:
    starts.write("x")
    start = starts.tell()
snapshot = Path(folder, "snapshot")
if start == 1:
    snapshot.write_text(SNAPSHOT)
    for leftover in Path(shared).iterdir():
        leftover.unlink(missing_ok=True)
if start >= 3 and (mode == "crashes" or snapshot.read_text() != SNAPSHOT):
    raise ValueError("cannot load the snapshot")
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
