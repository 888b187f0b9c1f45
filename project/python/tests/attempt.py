"""Plays one run, and catches its failure."""

import random
import traceback

from host.advice import advise_on_version

from .plan import Plan
from .scenario import Scenario
from .simulator import BrokenRule, Event, Simulator

USE_SYSTEM = "Nodes get timers and files from `system`, so that the tests can fake them."


def attempt(name: str, events_max: int = 200_000) -> tuple[list[Event], BrokenRule | None]:
    """`name` is a seed, and maybe a variant of its plan, as in "7" or "7.12"."""
    sim = Simulator(name, events_max)
    random.seed(name)
    try:
        Scenario(sim, Plan(*map(int, name.split(".")))).play()
    except BrokenRule as failure:
        return sim.events, failure
    except Exception as error:  # noqa: BLE001 - any exception gets its story
        is_real_call = isinstance(error, OSError) or "event loop" in str(error)
        advice = USE_SYSTEM if is_real_call else advise_on_version(error) or ""
        how = "".join([*traceback.format_exception(error, limit=-2), advice]).strip()
        return sim.events, BrokenRule("No code raises an exception.", how, sim.events[-1:])
    return sim.events, None
