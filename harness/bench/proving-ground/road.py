"""Measures the road from a failure to a confirmed fix, for bugs of the stores beside this file and of the gallery."""

import argparse
import json
import os
import re
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
SEEDS = 4
FRESH_RUNS = 10
SECONDS_MAX = 600


def failed_run(results: Path) -> Path | None:
    verdicts = sorted(results.glob("*/2*/verdict.json"))
    return next((it.parent for it in verdicts if json.loads(it.read_text())["verdict"] == "invalid"), None)


@dataclass
class Ended:
    code: int
    seconds: float
    output: str

    def __str__(self) -> str:
        return f"exit {self.code} in {self.seconds:.0f} s"


@dataclass
class Failure:
    """A bug, and the folder that keeps its failed run from one build to the next."""

    run_options: list[str]
    folder: Path
    planted_bug: str = ""
    # For a store of the gallery: the system with the bug, and the one without it.
    versions: tuple[str, str] | None = None

    @staticmethod
    def named(name: str, work: Path) -> "Failure":
        store, bug, *options = name.split(":", 2)
        if "@" in store:
            return Failure(["--system", store, *"".join(options).split()], work / store, versions=(store, bug))
        nodes = "1" if store == "storage" else "3"
        return Failure(["--program", str(HERE / store / "minos.yaml"), "--nodes", nodes], work / f"{store}-{bug}", bug)

    def minos(self, launcher: str, step: str, *arguments: str, fixed: bool = False) -> Ended:
        began = time.monotonic()
        done = subprocess.run(
            ["timeout", str(SECONDS_MAX), launcher, *arguments],
            env=os.environ | {"BUG": "" if fixed else self.planted_bug},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        (self.folder / f"{step}.txt").write_text(done.stdout)
        return Ended(done.returncode, time.monotonic() - began, done.stdout)

    def find(self, launcher: str) -> Path | None:
        found = self.folder / "found"
        for seed in range(1, SEEDS + 1):
            if failed_run(found):
                break
            self.minos(
                launcher, "find", "run", *self.run_options,
                "--seed", str(seed), "--fail-fast", "--check-nodes", "--results", str(found),
            )  # fmt: skip
        return failed_run(found)

    def measure(self, launcher: str, failed: Path, steps: list[str], budget: str) -> list[str]:
        """Works on a copy of the failed run, since shrinking may write into it."""
        results = self.folder / "results"
        shutil.rmtree(results, ignore_errors=True)
        run = str(shutil.copytree(failed, results / failed.parent.name / failed.name))
        into = ("--results", str(results))
        cells = []
        if "replay" in steps:
            cells.append(f"replay {self.minos(launcher, 'replay', 'replay', run, *into)}")
        if "shrink" not in steps:
            return cells
        cells.append(f"shrink {self.minos(launcher, 'shrink', 'shrink', run, '--budget', budget, *into)}")
        scenario = max(results.glob("*/2*/scenario.json"), key=os.path.getmtime, default=None)
        if scenario is None:
            return cells
        stored = json.loads(scenario.read_text())
        cells.append(f"{len(stored['test'].get('script', []))} faults, claims {stored['failed']} of {stored['runs']}")
        replay: tuple[str, ...] = ("replay", str(scenario), *into)
        if "fresh" in steps:
            fresh = self.minos(launcher, "fresh", *replay, "--times", str(FRESH_RUNS))
            rate = re.search(r"(\d+ of \d+) now", fresh.output)
            cells.append(f"fresh {rate[1] if rate else '?'}, {fresh}")
        if "confirm" in steps:
            if self.versions:
                fixed = self.folder / "fixed.json"
                fixed.write_text(scenario.read_text().replace(*self.versions))
                replay = ("replay", str(fixed), *into)
            cells.append(f"fixed {self.minos(launcher, 'confirm', *replay, fixed=True)}")
        return cells


@contextmanager
def busy_loops(count: int) -> Iterator[None]:
    loops = [subprocess.Popen(["sh", "-c", "while :; do :; done"]) for _ in range(count)]
    try:
        yield
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("failures", nargs="+", metavar="STORE:BUG", help="or SYSTEM@VERSION:FIXED_SYSTEM:OPTIONS")
    parser.add_argument("--minos", default=str(HERE.parents[2] / "minos"), help="the build to measure")
    parser.add_argument("--work", type=Path, required=True, help="keeps the failed runs and all output")
    parser.add_argument("--steps", default="replay,shrink,fresh,confirm")
    parser.add_argument("--budget", default="90s", help="of shrink, whose own default is 5m")
    parser.add_argument("--busy-loops", type=int, default=0, help="other work on the machine during the steps")
    options = parser.parse_args()
    steps = options.steps.split(",")
    for name in options.failures:
        failure = Failure.named(name, options.work)
        failure.folder.mkdir(parents=True, exist_ok=True)
        failed = failure.find(options.minos)
        with busy_loops(options.busy_loops):
            cells = failure.measure(options.minos, failed, steps, options.budget) if failed else ["not found"]
        print(" | ".join([name, *cells]), flush=True)


if __name__ == "__main__":
    main()
