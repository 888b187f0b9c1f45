"""Writes any value as Python's code, within a maximum length.

It reads values through their built-in base classes. If that still leads to a function of the
program, as with a metaclass, the host raises an error before its first line, and only the class's
name is shown.
"""

import collections
import dataclasses
import enum
import functools
import itertools
import types
import typing
from collections.abc import Iterable
from typing import Any

import parts
import shapes

DEPTH_MAX = 20
INT_BITS_MAX = 6_000
SORTED_COUNT_MAX = 100
# A string is left out if less than this would remain of it.
CUT_LENGTH_MIN = 12
# The room that a long field leaves for each field after it.
FIELD_LENGTH = 50

# The brackets of containers. Subclasses come before their bases.
BRACKETS: dict[Any, str] = {
    **dict.fromkeys([collections.OrderedDict, dict, set, frozenset], "{}"),
    **dict.fromkeys([list, collections.deque, *parts.VIEWS], "[]"),
    tuple: "()",
}
del BRACKETS[types.MappingProxyType]
CONTAINERS = tuple(BRACKETS)
UNNAMED = (list, tuple, dict, set, collections.defaultdict, shapes.Record)
SCALARS = (enum.Enum, type, str, bytes, int, float, types.NoneType)
KEYS = (str, tuple, frozenset)
DATACLASS_OPTIONS: Any = vars(dataclasses)["_DataclassParams"]
RECORDS = (types.SimpleNamespace, BaseException, collections.UserDict, collections.UserList)
FUNCTIONS = (types.FunctionType, types.MethodType, types.BuiltinFunctionType)
# Classes and modules whose `repr` is short, and shows only the value.
READABLE_CLASSES = (bool, types.NoneType, types.EllipsisType, complex, range, itertools.count)
READABLE_MODULES = ("datetime", "own_datetime", "decimal", "fractions", "uuid")

read_name = vars(type)["__name__"].__get__
read_namespace = vars(type)["__dict__"].__get__


def classify(cls: type) -> str:
    """Returns a `Category` of `probed_values.ts`."""
    if issubclass(cls, SCALARS):
        return "scalar"
    module = read_namespace(cls).get("__module__")
    is_own = type(module) is str and module in ("program", "api")
    return "object" if is_own or issubclass(cls, (CONTAINERS, RECORDS)) else "opaque"


def describe_key(value: Any, room: int) -> str:
    """Returns the text of a value that equals others with the same contents, or else nothing."""
    options = read_namespace(type(value)).get("__dataclass_params__")
    is_frozen = type(options) is DATACLASS_OPTIONS and options.frozen and options.eq
    return describe(value, room) if is_frozen or issubclass(type(value), KEYS) else ""


def list_parts(value: Any, count_max: int) -> tuple[object, ...]:
    """Returns 1 if a collection has keys, or else 0, and then each key and its part in turn."""
    base = next((each for each in BRACKETS if issubclass(type(value), each)), None)
    if base is None or base in parts.VIEWS or base.__len__(value) > count_max:
        return ()
    pairs = ((key if sign else part, part) for sign, key, part in list_entries(value, base))
    return int(BRACKETS[base] == "{}"), *itertools.chain.from_iterable(pairs)


def describe_cached(value: Any, room: int) -> str:
    """Remembers the texts of flat dicts and lists, such as a clock that a loop reads many times."""
    cls = type(value)
    if (cls is dict or cls is list) and len(value) <= room:
        items = tuple(value)
        values = tuple(value.values()) if cls is dict else None
        # Hashing or comparing the classes themselves could call a metaclass.
        if {id(str), id(int)}.issuperset(map(id, map(type, items + (values or ())))):
            return describe_flat(items, values, room)
    return describe(value, room)


@functools.lru_cache(maxsize=16)
def describe_flat(items: tuple[object, ...], values: tuple[object, ...] | None, room: int) -> str:
    return describe(list(items) if values is None else dict(zip(items, values)), room)


def describe(value: Any, room: int, outer: tuple[int, ...] = ()) -> str:
    """`outer` has the addresses of the values around this one."""
    cls = type(value)
    try:
        if cls is int or cls is str or classify(cls) != "object":
            return cut(describe_whole(value, room), room, not outer)
        opening, entries, count, closing = split(value)
        room -= len(opening) + len(closing)
        if room < min(count, 1):
            return "…"
        if id(value) in outer or len(outer) >= DEPTH_MAX:
            return f"{opening}…{closing}"
        around = *outer, id(value)
        if cls is list:
            # The end of a list has its newest items.
            texts = describe_entries(
                (("", None, each) for each in reversed(value)), count, room, around
            )
            return opening + ", ".join(reversed(texts)) + closing
        return opening + ", ".join(describe_entries(entries, count, room, around)) + closing
    except Exception:  # noqa: BLE001 - the program must not notice that it is watched
        return cut("<" + str.__str__(read_name(cls)) + " …>", room, not outer)


def cut(text: str, room: int, is_outermost: bool) -> str:
    if len(text) <= room:
        return text
    if text.endswith('"') and room >= CUT_LENGTH_MIN:
        return text[: room - 2].rstrip("\\") + '…"'
    return text[: room - 1] + "…" if is_outermost else "…"


def describe_whole(value: Any, room: int) -> str:
    cls = type(value)
    if issubclass(cls, enum.Enum):
        member = parts.list_attributes(value)
        if name := member["_name_"]:
            return " | ".join(f"{read_name(cls)}.{each}" for each in str(name).split("|"))
        return f"{read_name(cls)}({member['_value_']})"
    if issubclass(cls, str):
        # With a double quote in it, `repr` always escapes the single ones.
        escaped = repr('"' + str.__getitem__(value, slice(room)))[2:-1]
        return '"' + escaped.replace("\\'", "'").replace('"', '\\"') + '"'
    if issubclass(cls, int) and cls is not bool:
        return int.__repr__(value) if int.bit_length(value) <= INT_BITS_MAX else "<int …>"
    if issubclass(cls, float):
        return float.__repr__(value)
    if cls in READABLE_CLASSES or cls.__module__ in READABLE_MODULES:
        return repr(value).removeprefix("datetime.")
    if cls in (bytes, bytearray):
        return repr(value[:room])
    if issubclass(cls, type):
        return "None" if value is types.NoneType else f"{read_name(value)}"
    if cls is typing.Union:
        return " | ".join(describe_whole(each, room) for each in value.__args__)
    if cls is slice:
        bounds = value.start, value.stop, value.step
        texts = ("" if each is None else describe_bound(each) for each in bounds)
        return ":".join(texts).removesuffix(":")
    if issubclass(cls, types.ModuleType):
        return f"<module {value.__name__}>"
    if cls in FUNCTIONS:
        # `library.seal` has made methods of the library's functions.
        is_sealed = type(getattr(value, "__self__", None)) is types.FunctionType
        return f"<function {(value.__self__ if is_sealed else value).__name__.strip('<>')}>"
    return "<function>" if cls.__module__ == "host" else f"<{read_name(cls)}>"


def describe_bound(bound: object) -> str:
    return repr(bound) if type(bound) is int else "…"


# A part of a value: the sign after its key ("=", ": ", or "" without a key), the key, the part.
type Entry = tuple[str, Any, object]


def split(value: Any) -> tuple[str, Iterable[Entry], int, str]:
    """Returns the text before an object's parts, the parts, their number, and the text after."""
    cls = type(value)
    name = read_name(cls)
    if issubclass(cls, BaseException):
        values = vars(BaseException)["args"].__get__(value)
        return f"{name}(", (("", None, each) for each in values), len(values), ")"
    if issubclass(cls, tuple) and type(keys := getattr(cls, "_fields", None)) is tuple:
        return f"{name}(", zip(itertools.repeat("="), keys, tuple.__iter__(value)), len(keys), ")"
    if not issubclass(cls, CONTAINERS):
        fields = parts.list_attributes(value)
        if cls.__module__ == "api":
            fields.pop("_place", None)
        return f"{name}(", zip(itertools.repeat("="), fields, fields.values()), len(fields), ")"
    base = cls if cls in BRACKETS else next(each for each in BRACKETS if issubclass(cls, each))
    count, (opening, closing) = base.__len__(value), BRACKETS[base]
    if count == 0 and base in (set, frozenset):
        return f"{name}(", (), 0, ")"
    if base is tuple and count == 1:
        closing = ",)"
    if cls not in UNNAMED:
        opening, closing = f"{name}({opening}", f"{closing})"
    return opening, list_entries(value, base), count, closing


def list_entries(value: Any, base: Any) -> Iterable[Entry]:
    if base in (dict, collections.OrderedDict):
        return ((": ", key, part) for key, part in base.items(value))
    items = base.__iter__(value)
    if base in (set, frozenset) and base.__len__(value) <= SORTED_COUNT_MAX:
        items = list(items)
        if {*map(type, items)} in ({str}, {int}):
            items.sort()
    return (("", None, each) for each in items)


def describe_entries(
    entries: Iterable[Entry], count: int, room: int, outer: tuple[int, ...]
) -> list[str]:
    texts: list[str] = []
    for sign, key, part in entries:
        count -= 1
        free = room - len(", …") if count else room
        if sign == "=" and free > FIELD_LENGTH:
            free -= min(count * FIELD_LENGTH, free // 2)
        label = describe(key, free, outer) + sign if sign == ": " else sign and key + sign
        text = describe(part, free - len(label), outer)
        if text == "…" or label == "…: ":
            return [*texts, "…"]
        texts.append(label + text)
        room -= len(texts[-1]) + len(", ")
    return texts
