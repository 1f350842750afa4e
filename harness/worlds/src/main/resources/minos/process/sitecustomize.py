"""Makes a server in Python print its stacks on SIGQUIT, as one in Java or Go does, and on a fatal signal."""

import faulthandler
import os
import signal
import sys


def print_stacks(number: int, interrupted: object) -> None:
    """faulthandler would print only the newest 100 threads, while the oldest ones hold the locks."""
    import traceback

    for thread, frame in sys._current_frames().items():
        stack = traceback.format_stack(frame.f_back if frame.f_code is print_stacks.__code__ else frame)
        sys.stderr.write("\nThread %d (most recent call last):\n%s" % (thread, "".join(stack)))
    sys.stderr.flush()


def run_hidden_module() -> None:
    """This file hides the sitecustomize that Python would have found without it."""
    this = sys.modules.pop(__name__)
    sys.path.remove(os.path.dirname(__file__))
    try:
        __import__(__name__)
    except ImportError:
        sys.modules[__name__] = this


if sys.stderr is not None:
    faulthandler.enable(all_threads=False)
    signal.signal(signal.SIGQUIT, print_stacks)
run_hidden_module()
