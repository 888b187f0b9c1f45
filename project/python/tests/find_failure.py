"""Plays the seeds on all cores.

Helper processes start at the last seed, and mark the runs that pass. The main process starts at the
first one and plays all unmarked runs, so it finds the same failure with any number of cores,
unless a program changes module variables.
"""

import multiprocessing
import os
import sys
from contextlib import ExitStack
from typing import Any

from .attempt import attempt
from .simulator import BrokenRule, Event

# A process with fewer runs would spend most of its time starting.
SEEDS_PER_PROCESS_MIN = 50


def find_failure(seeds: int) -> tuple[str, list[Event], BrokenRule | None]:
    """Returns the first seed that fails, with its events and its failure."""
    context = multiprocessing.get_context("spawn")  # Every operating system has this method.
    passed = context.RawArray("b", seeds + 1)
    cores = getattr(os, "process_cpu_count", os.cpu_count)() or 1  # New in Python 3.13.
    count = min(cores, seeds // SEEDS_PER_PROCESS_MIN) - 1
    with ExitStack() as helpers:
        for index in range(count):
            share = range(seeds - index, 0, -count)
            helper = context.Process(target=play_share, args=(share, passed))
            helper.start()
            helpers.callback(helper.kill)
        for seed in range(1, seeds + 1):
            if not passed[seed]:
                events, failure = attempt(str(seed))
                if failure:
                    return str(seed), events, failure
    return "", [], None


def play_share(share: range, passed: Any) -> None:
    with open(os.devnull, "w") as nowhere:
        sys.stdout = sys.stderr = nowhere  # Hides what your programs print in a helper.
        for seed in share:
            _, failure = attempt(str(seed))
            passed[seed] = failure is None
