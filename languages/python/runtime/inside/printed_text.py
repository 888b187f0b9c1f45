"""Converts printed values to text only while somebody listens. That is most of a print's cost.

A run must end the same way with and without a listener. So both try out the program's own
`__repr__` on a sample of each value, where an error is raised as usual. An error in the rest of the
conversion, which only a listener needs, becomes part of the text.
"""

import dataclasses
import functools
import sys
from collections.abc import Iterable
from typing import Any

import parts
import simulator

CONVERSIONS = {"f": format, "s": str, "r": repr, "a": ascii}
CONVERTING_METHODS = ("__repr__", "__str__", "__format__")
ATOMS = frozenset((str, int, float, bool, type(None)))

# True if the program defines one of these methods.
has_own_methods = False
# True if they have side effects. The program then always runs as if somebody listened.
is_noticed = False
# True if the debugger shows the program's values, which include its texts.
is_probed = False
# The addresses of the values that are being tried out, from the outside in.
tried: list[int] = []


class Text(str):
    """A converted value, which the program's own `!r` or `%r` leaves as it is."""

    __slots__ = ()
    __repr__ = str.__str__


def convert_printed(value: object, conversion: str = "s", is_needed: bool = False) -> str:
    if has_own_methods and type(value) not in ATOMS:
        try_out(value, conversion)
    if not (simulator.is_printing or is_needed or is_probed):
        return ""
    try:
        return Text(CONVERSIONS[conversion](value))
    except Exception as error:  # noqa: BLE001 - the program's __repr__ may raise anything
        return Text(f"(cannot be shown: {error!r})")


def convert_logged(value: object, conversion: str) -> str:
    """Like `convert_printed`, for a program whose own handler may get the text."""
    logging = sys.modules.get("own_logging")
    return convert_printed(value, conversion, logging is not None and logging._node.is_observed)


def convert_part(value: object, conversion: str) -> object:
    """Stands around each value in the result of a `__repr__`, so that trying it out stays cheap."""
    if not tried:
        return value
    if type(value) not in ATOMS:
        try_out(value, conversion)
    return ""


def try_out(value: Any, conversion: str) -> None:
    """Calls the program's own conversion of a value, or of a few of its parts."""
    is_own = has_own_method(type(value))
    if not is_own and id(value) in tried:
        return
    tried.append(id(value))
    try:
        if is_own:
            CONVERSIONS[conversion](value)
            return
        for part in list_sample(value):
            if type(part) not in ATOMS:
                try_out(part, "r")
    finally:
        tried.pop()


def list_sample(value: Any) -> Iterable[object]:
    """Returns the last item of a collection, or the fields that a dataclass shows."""
    cls = type(value)
    if cls is list or cls is tuple:
        return value[-1:]
    if cls is dict:
        return next(reversed(value.items()), ())
    return [getattr(value, name) for name in list_shown_fields(cls)]


@functools.cache
def list_shown_fields(cls: Any) -> list[str]:
    if not dataclasses.is_dataclass(cls) or cls.__repr__ is object.__repr__:
        return []
    return [field.name for field in dataclasses.fields(cls) if field.repr]


@functools.cache
def has_own_method(cls: type) -> bool:
    return any(parts.is_program_function(getattr(cls, name)) for name in CONVERTING_METHODS)


# No program can write these names.
BUILTINS = {"<printed>": convert_printed, "<logged>": convert_logged, "<part>": convert_part}
