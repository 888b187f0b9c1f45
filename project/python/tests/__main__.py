"""`python3 -m tests` plays many runs, and reports the first broken rule with its shortest run."""

import inspect
import os
import re
import subprocess
import sys

from host.programs import load_class

from .attempt import attempt
from .find_failure import find_failure
from .simulator import BrokenRule, Event
from .story import describe, tell

SHRINKING_EVENTS_MAX = 200_000


def shrink(seed: str, events: list[Event], failure: BrokenRule) -> tuple[str, str]:
    """Tries the same plan with fewer faults. Returns the shortest failure's name and story."""
    name, spent = seed, 0
    for variant in range(1, 500):
        new_events, new_failure = attempt(f"{seed}.{variant}", len(events))
        if len(new_events) < len(events) and new_failure and new_failure.rule == failure.rule:
            name, events, failure = f"{seed}.{variant}", new_events, new_failure
        if (spent := spent + len(new_events)) > SHRINKING_EVENTS_MAX:
            break
    return name, tell(failure, events)


def list_module_state() -> set[tuple[str, str]]:
    """Returns the names and values of your programs' module variables and class attributes."""
    modules = [sys.modules[name] for name in sys.modules if name.startswith(("raft.", "store."))]
    return {
        (f"{name}.{field}".rstrip("."), repr(part))
        for module in modules
        for name, value in vars(module).items()
        for field, part in getattr(value, "__dict__", {"": value}).items()
        if not (name.startswith("__") or field.startswith("__") or inspect.ismodule(value))
    }


# The order of a set of strings differs from process to process, unless this variable fixes it.
if os.environ.get("PYTHONHASHSEED") != "0":
    environment = {**os.environ, "PYTHONHASHSEED": "0"}
    sys.exit(subprocess.call([sys.executable, "-m", "tests"], env=environment))
seed, seeds = os.environ.get("SEED", ""), os.environ.get("SEEDS", "250")
if not re.fullmatch(r"(\d+(\.\d+)?)? [1-9]\d*", f"{seed} {seeds}"):
    sys.exit("SEED must name a run, such as 7.12. SEEDS must be a count, such as 5000.")
load_class("raft", "RaftNode")
load_class("store", "Store")
first_state = list_module_state()
os.chdir("tests")  # A node that bypasses `system` must not reach the real data/.

if seed:
    events, failure = attempt(seed)
    print(*map(describe, events), "", sep="\n")
else:
    name, events, failure = find_failure(int(seeds))
if failure:
    shared = ", ".join(sorted(each for each, _ in list_module_state() - first_state))
    shortest, story = (seed, tell(failure, events)) if seed else shrink(name, events, failure)
    if shared:
        story += f"\n\nAll nodes share these module variables: {shared}"
        story += "\nThat may be the whole cause. Move them into `self`."
    print(f"{story}\n\nRepeat this run: SEED={shortest} python3 -m tests")
    sys.exit(1)
print(f"No rule was broken. Runs: {1 if seed else seeds}.")
