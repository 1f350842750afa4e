"""A store in memory: forgetful.py PORT NUMBER FIRST_MEMBER. The file 'bugs' chooses its bugs.

The first server has all data, and the others redirect to it.
"""
import itertools
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

port, number, first = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
with open("bugs") as file:
    bugs = file.read().split()
values = {}
reads, writes, polls = itertools.count(1), itertools.count(1), itertools.count(1)
answers = itertools.count(0)


class Handler(BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def do_GET(self):
        if self.path == "/leads":
            return self.claim()
        if self.path == "/state":
            return self.reply(200, b"b" if "diverge" in bugs and number == 3 else b"a")
        if number > 1:
            return self.reply(307)
        versions = values.get(self.path, [])
        if "stale" in bugs and len(versions) > 1 and next(reads) % 7 == 0:
            versions = versions[:-1]
        if "garbage" in bugs and versions and next(answers) % 2 == 0:
            return self.reply(200, b"1234567")
        return self.reply(200, versions[-1]) if versions else self.reply(404)

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"]))
        if number > 1:
            return self.reply(307)
        count = next(writes)
        overwrites_ballast = self.path.startswith("/40000") and len(values.get(self.path, [])) > 1
        is_droppable = "drop" in bugs or ("drop-ballast" in bugs and overwrites_ballast)
        if not (is_droppable and count > 30 and count % 2 == 0):
            values.setdefault(self.path, []).append(value)
        return self.reply(200)

    def claim(self):
        """The first server leads in term 2. The second turns up later, with a claim of term 1."""
        has_claim = number == 1 or (number == 2 and next(polls) > 1)
        return self.reply(200 if has_claim else 503, b'{"term": %d}' % (3 - number))

    def reply(self, status, body=b""):
        self.send_response(status)
        self.send_header("Location", first + self.path)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *words):
        pass


ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever()
