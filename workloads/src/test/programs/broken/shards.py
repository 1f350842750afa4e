"""A store of registers in which each key lives on one node, and the defects that can be planted in it.

Without a defect it is linearizable: all other nodes pass requests on to the home of the key. Any
fault hits the home of some key, so no defect depends on the luck of a schedule.
"""
import json
import os
import threading
import time

DEFECTS = {
    "none": "correct",
    "split-brain": "a node that cannot reach the home of a key takes it over, with its copy",
    "empty-takeover": "the same, but without any data",
    "stale-follower": "nodes answer reads from copies that arrive 0.3 s late",
    "stale-last-node": "only the last node does that",
    "stale-when-cut-off": "a node that cannot reach the home answers reads from its copy",
    "ack-when-cut-off": "a node that cannot reach the home acknowledges writes, and drops them",
    "local-writes": "the last node keeps writes to itself, but passes reads on",
    "nil-when-cut-off": "a node that cannot reach the home answers that the key does not exist",
    "refuses-but-writes": "the last node passes writes on, but answers that it refused them",
    "no-disk": "a node keeps its keys only in memory",
}


class Unreachable(Exception):
    """The request may or may not have arrived."""


class Shards:
    """Answers requests such as {"f": "cas", "key": 1, "old": 2, "value": 3} with a type and a value."""

    def __init__(self, defect, position, count, folder, call):
        """call(position, request) returns the answer of another node, or raises Unreachable."""
        assert defect in DEFECTS, defect
        self.defect, self.position, self.count, self.call = defect, position, count, call
        self.is_last = position == count - 1
        self.lock = threading.Lock()
        self.own, self.copies, self.taken_over = {}, {}, {}
        self.log = None
        if folder and defect != "no-disk":
            self.log = open(os.path.join(folder, "log"), "a+")
            self.log.seek(0)
            self.own.update(json.loads(line) for line in self.log if line.endswith("]\n"))
            self.log.write("\n")  # ends a line that a kill has cut off

    def answer(self, request):
        f, key = request["f"], request["key"]
        home = key % self.count
        if f == "copy":
            self.copies[key] = request["value"]
            return {"type": "ok"}
        if home == self.position:
            return self.at_home(request)
        if f == "read" and (self.defect == "stale-follower" or self.defect == "stale-last-node" and self.is_last):
            return self.apply(self.copies, request)
        if f == "write" and self.defect == "local-writes" and self.is_last:
            return self.apply(self.copies, request)
        try:
            answer = self.call(home, request)
        except Unreachable:
            return self.when_cut_off(request)
        if f == "write" and self.defect == "refuses-but-writes" and self.is_last:
            return {"type": "fail"}
        if f == "read" and self.defect in ("split-brain", "stale-when-cut-off"):
            self.copies[key] = answer.get("value")
        return answer

    def when_cut_off(self, request):
        f = request["f"]
        if self.defect == "split-brain" or (self.defect, f) == ("stale-when-cut-off", "read"):
            return self.apply(self.copies, request)
        if self.defect == "empty-takeover":
            return self.apply(self.taken_over, request)
        if (self.defect, f) in (("ack-when-cut-off", "write"), ("nil-when-cut-off", "read")):
            return {"type": "ok", "value": None}
        return {"type": "info"}

    def at_home(self, request):
        with self.lock:
            answer = self.apply(self.own, request)
            if request["f"] != "read" and answer["type"] == "ok":
                self.store(request["key"], request["value"])
            return answer

    def store(self, key, value):
        if self.log:
            self.log.write(json.dumps([key, value]) + "\n")
            self.log.flush()
            os.fsync(self.log.fileno())
        if self.defect in ("stale-follower", "stale-last-node"):
            threading.Thread(target=self.send_copies, args=(key, value), daemon=True).start()

    def send_copies(self, key, value):
        time.sleep(0.3)
        for other in range(self.count):
            try:
                if other != self.position:
                    self.call(other, {"f": "copy", "key": key, "value": value})
            except Unreachable:
                pass

    @staticmethod
    def apply(values, request):
        key = request["key"]
        if request["f"] == "read":
            return {"type": "ok", "value": values.get(key)}
        if request["f"] == "cas" and values.get(key) != request["old"]:
            return {"type": "fail"}
        values[key] = request["value"]
        return {"type": "ok"}
