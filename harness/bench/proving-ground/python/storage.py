"""What a server keeps on disk: the files `vote`, `log` and `snapshot`.

Each file consists of records, one per line: a CRC-32 in hex, a blank and JSON. The first record
of the log is the index after which its entries start.
"""

import json
import os
import zlib
from pathlib import Path

from bugs import bug


class Damaged(Exception):
    """The files are in a state that no crash can have left behind."""


def encode(record):
    text = json.dumps(record).encode()
    return b"%08x %s\n" % (zlib.crc32(text), text)


def is_intact(line):
    return line[:9] == b"%08x " % zlib.crc32(line[9:])


def decode(line):
    return json.loads(line[9:])


class Storage:
    """Every change is durable when its method returns. The caller does the locking."""

    def __init__(self, folder):
        self.folder = Path(folder)
        self.folder.mkdir(parents=True, exist_ok=True)
        self.log_file = None
        vote = self._read_record("vote")
        self.term, self.voted_for = vote or (0, None)
        self.snapshot = self._read_record("snapshot") or {"index": 0, "term": 0, "values": {}}
        self.base, self.entries = 0, []
        if (self.folder / "log").exists():
            self._read_log()
        elif vote or self.snapshot["index"]:
            raise Damaged("the log is missing")
        if self.last_index and not vote:
            raise Damaged("the vote is missing")
        if self.base > self.snapshot["index"]:
            raise Damaged("entries between the snapshot and the log are missing")
        # Removes a torn tail, and completes a compaction that a crash has interrupted.
        self._start_log_at_snapshot()

    @property
    def last_index(self):
        return self.base + len(self.entries)

    @property
    def last_term(self):
        return self.term_at(self.last_index)

    def entry(self, index):
        return self.entries[index - self.base - 1]

    def entries_from(self, index, limit):
        start = index - self.base - 1
        return self.entries[start:start + limit]

    def term_at(self, index):
        """None if the index is compacted or beyond the end."""
        if self.base < index <= self.last_index:
            return self.entry(index)["term"]
        return self.snapshot["term"] if index == self.snapshot["index"] else None

    def save_vote(self, term, voted_for):
        self.term, self.voted_for = term, voted_for
        self._replace("vote", [[term, None if bug("vote_not_saved") else voted_for]])

    def append(self, entries):
        self.entries += entries
        try:
            self.log_file.write(b"".join(map(encode, entries)))
            if not bug("log_not_flushed"):
                self.log_file.flush()
            os.fsync(self.log_file.fileno())
        except OSError:
            os._exit(1)  # The next append could follow half a record.

    def truncate_after(self, index):
        if index >= self.last_index:
            return
        del self.entries[index - self.base:]
        if not bug("truncate_in_memory"):
            self._rewrite_log()

    def save_snapshot(self, snapshot):
        self._replace("snapshot", [snapshot])
        self.snapshot = snapshot
        self._start_log_at_snapshot()

    def _start_log_at_snapshot(self):
        index = self.snapshot["index"]
        # Later entries are only valid if they continue the history that the snapshot ends.
        continues = self.term_at(index) == self.snapshot["term"]
        self.entries = self.entries[index - self.base:] if continues else []
        self.base = index
        self._rewrite_log()

    def _rewrite_log(self):
        if self.log_file:
            self.log_file.close()
        self._replace("log", [self.base, *self.entries])
        self.log_file = open(self.folder / "log", "ab")

    def _read_log(self):
        # What follows the last line break was never acknowledged, unless only the break is wrong.
        *lines, tail = (self.folder / "log").read_bytes().split(b"\n")
        if not lines or not is_intact(lines[0]):
            raise Damaged("the log has no valid header")
        if is_intact(tail[:-1]):
            raise Damaged("the last record of the log has a wrong end")
        self.base = decode(lines[0])
        for line in lines[1:]:
            if not is_intact(line):
                if bug("damage_as_torn_tail"):
                    break
                raise Damaged(f"wrong checksum in entry {self.last_index + 1} of the log")
            self.entries.append(decode(line))

    def _read_record(self, name):
        path = self.folder / name
        if not path.exists():
            return None
        line = path.read_bytes().removesuffix(b"\n")
        if not is_intact(line):
            raise Damaged(f"wrong checksum in the {name}")
        return decode(line)

    def _replace(self, name, records):
        temporary = self.folder / f"{name}.new"
        with open(temporary, "wb") as file:
            file.write(b"".join(map(encode, records)))
            file.flush()
            os.fsync(file.fileno())
        os.replace(temporary, self.folder / name)
        folder = os.open(self.folder, os.O_RDONLY)
        try:
            os.fsync(folder)
        finally:
            os.close(folder)
