"""Gives the library a node's output, random numbers, clock and variables."""

import sys
import types
from collections.abc import Callable
from typing import Any

PRINTED_LENGTH_MAX = 1_000
# The places that `engine_calls.ts` reserves in `call_engine`.
RANDOM_PLACE = -2
CLOCK_PLACE = -3

# The host sets these two.
call_engine: Any = None
on_print: Any = None
is_printing = True
# True until the program's top level has run. It runs once, for all nodes.
is_loading = True
# The library's variables, of which each node has its own, as an owner and an attribute's name.
variables: list[tuple[object, str]] = []
# The lines outside of functions that have led to a random number while the program loaded.
drawing_lines: set[int] = set()
# The line and the kind of each warning so far. `list_warnings.ts` has their texts.
noticed: set[tuple[int, str]] = set()
after_loading: list[Callable[[], None]] = []


def write(text: str) -> None:
    """Shows a line of output, if anybody listens."""
    if is_printing:
        on_print(text[:PRINTED_LENGTH_MAX])


class Stream:
    """Standard output and standard error. It has no buffer, since all nodes would share it."""

    __slots__ = ()
    encoding = "utf-8"

    def write(self, text: str) -> int:
        if text.removesuffix("\n"):
            write(text.removesuffix("\n"))
        return len(text)

    def writelines(self, lines: list[str]) -> None:
        self.write("".join(lines))

    def flush(self) -> None:
        pass

    def reconfigure(self, **_settings: object) -> None:
        pass

    def isatty(self) -> bool:
        return False

    def __reduce__(self) -> str:
        return "STREAM"


STREAM = Stream()


def find_program_frame() -> types.FrameType | None:
    """Returns the frame of the program's innermost running line."""
    frame = sys._getframe()
    while frame and frame.f_code.co_filename != "program.py":
        frame = frame.f_back
    return frame


def notice(kind: str) -> None:
    """Records a warning for the program's running line."""
    if frame := find_program_frame():
        noticed.add((frame.f_lineno, kind))


def draw() -> float | None:
    """Returns the node's next random number, with 32 bits or more, or None outside of a node."""
    number = call_engine(RANDOM_PLACE)
    return float(number) if isinstance(number, int | float) else None


def read_clock() -> float | None:
    """Returns the time on the node's clock in seconds, or None if it has no clock."""
    time_ms = call_engine(CLOCK_PLACE)
    return time_ms / 1_000 if isinstance(time_ms, int | float) else None


def finish_loading() -> None:
    global is_loading
    is_loading = False
    for callback in after_loading:
        callback()
