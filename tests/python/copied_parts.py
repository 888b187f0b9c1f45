"""The program of copies_test.ts. It builds values from parts, and portrays them."""

import copy
import enum
import functools
import itertools
import json
import math
import operator
import re
import types
from collections import (
    ChainMap,
    Counter,
    OrderedDict,
    UserDict,
    UserList,
    defaultdict,
    deque,
    namedtuple,
)
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from random import Random
from typing import NamedTuple
from uuid import UUID


class Owned(dict):
    def __init__(self, owner):
        super().__init__(a=1)
        self.owner = owner


class Doubling(dict):
    def __setitem__(self, key, value):
        super().__setitem__(key, [value, 0])


class Backward(list):
    __slots__ = ("note", "unset")

    def __init__(self, first, note):
        super().__init__([first, 0])
        self.note = note

    def __iter__(self):
        return reversed(self)

    def append(self, item):
        raise NotImplementedError

    def count(self, item):
        return "overridden"

    def find_counter(self):
        return super().count


class Members(set):
    def __init__(self, member, note):
        super().__init__([member])
        self.note = note


class Span(tuple):
    def __new__(cls, start, end):
        return super().__new__(cls, (start, end))


class Name(str):
    def __new__(cls, first, note):
        name = super().__new__(cls, first.title())
        name.note = note
        return name

    def __str__(self):
        return "hidden"


class Term(int):
    def __new__(cls, note):
        term = super().__new__(cls, 2**70)
        term.note = note
        return term


class Seconds(float):
    pass


class Groups(defaultdict):
    def __init__(self, first):
        super().__init__(list, first=first)


class Window(deque):
    def __init__(self, first):
        super().__init__([first], 2)


class Tally(Counter):
    def __init__(self, note):
        super().__init__("aab")
        self.note = note


class Recent(OrderedDict):
    def __init__(self, first):
        super().__init__(a=first, b=0)
        self.move_to_end("a")


class Settings(UserDict):
    def __init__(self, first):
        super().__init__(first=first)


class Attributes(dict):
    __getattr__ = dict.__getitem__


class Rejected(Exception):
    def __init__(self, term, note):
        super().__init__(f"term {term}")
        self.note = note


class Dice(Random):
    pass


@dataclass
class Record:
    value: object


@dataclass(frozen=True, slots=True)
class Slotted:
    value: object


@dataclass(frozen=True)
class Cached:
    value: object

    @functools.cached_property
    def again(self):
        return [self.value]


@dataclass
class Late:
    value: object
    later: int = field(init=False)


@dataclass
class Typed:
    type: object


class Pair(NamedTuple):
    first: object
    second: object = 0


class Point(namedtuple("Point", "x")):
    pass


class Plain:
    def __init__(self, **attributes):
        vars(self).update(attributes)

    @dataclass
    class Nested:
        value: object


class Guarded:
    def __init__(self, value):
        self.value = value

    @property
    def value(self):
        return vars(self)["value"]

    @value.setter
    def value(self, value):
        vars(self)["value"] = [value]


class Proxy:
    def __init__(self, target):
        self.target = target

    def __getattr__(self, name):
        return getattr(self.target, name)


class Created:
    def __new__(cls, value):
        created = super().__new__(cls)
        created.value = value
        return created


class Packed:
    def __init__(self, value):
        self.value, self.double = value, lambda: 2

    def __getstate__(self):
        return [self.value]

    def __setstate__(self, state):
        self.__init__(*state)


class Reduced:
    def __init__(self, value):
        self.value = value

    def __reduce__(self):
        return Reduced, ([],), {"value": self.value}


class SelfCopying:
    def __init__(self, value):
        self.value = value

    def __deepcopy__(self, memo):
        return SelfCopying(copy.deepcopy(self.value, memo))


class Key:
    def __init__(self, name):
        self.name = name

    def __eq__(self, other):
        return isinstance(other, Key) and self.name == other.name

    def __hash__(self):
        return hash(self.name)


def traced(method):
    def wrapper(self):
        return method(self)

    return wrapper


def wrapped(method):
    return functools.wraps(method)(traced(method))


class Handlers:
    def __init__(self, value):
        self.value = value

    def public(self, *_):
        return self.value

    def __private(self):
        return self.value

    def find_private(self):
        return self.__private

    def find_factory(self):
        return lambda: self.value

    decorated = traced(public)
    renamed = wrapped(public)
    partly = functools.partialmethod(public, 1)
    dispatched = functools.singledispatchmethod(public)

    @staticmethod
    def static():
        return "static"

    @classmethod
    def of_class(cls):
        return cls.__name__


class Role(enum.Enum):
    LEADER = (1, 2)
    BOSS = (1, 2)  # noqa: PIE796


class Level(enum.IntEnum):
    HIGH = 3


class Order(enum.StrEnum):
    ATTACK = enum.auto()


class Bits(enum.IntFlag):
    A = 1
    B = 2


def define_twin():
    @dataclass
    class Twin:
        value: object

    return Twin


Color = enum.Enum("Colors of light", "RED")
TWINS = (define_twin(), define_twin())


def assign(target, **attributes):
    for name, value in attributes.items():
        setattr(target, name, value)
    return target


def touch(target, action):
    action(target)
    return target


def parts():
    """Has a name that the labels of data use, too."""
    return defaultdict(parts)


def create_local_tree():
    def grow():
        return defaultdict(grow)

    return grow()


def create_friends(value):
    one, other = Key("one"), Key("other")
    other.friends = {one}
    return assign(one, friends={other}, value=value)


# Each part is a function of the value inside it.
DATA = (
    ("list", lambda x: [x, 2.0, -0.0, 1e300]),
    ("tuple", lambda x: (x, b"\xff", bytearray(b"a"), 1j, range(1, 9, 2))),
    ("dict", lambda x: {"10": x, "9": 0, 1: 0, "1": 0, (1,): 0, None: 0}),
    ("surrogates", lambda x: {"\ud83d\ude00": x, "\U0001f600": 0}),
    ("message", lambda x: {"type": "Record", "value": x}),
    ("label", lambda x: {"(tuple)": [x]}),
    ("sets", lambda x: [x, {2.0, 3}, frozenset([(1, 2)])]),
    ("twice", lambda x: [x, Record(x), {"again": x}]),
    ("rows", lambda x: [[x]] * 2),
    ("owned", Owned),
    ("two NaNs", lambda x: {float("nan"): x, float("nan"): 0}),
    ("seconds", lambda x: assign(Seconds(2), note=x)),
    ("settings", Settings),
    ("wrappers", lambda x: ChainMap({"a": UserList([x])}, {})),
    ("library", lambda x: [Counter(a=2), OrderedDict(a=x), deque([1], 3)]),
    ("extra", lambda x: assign(Record(1), extra=x)),
    ("slotted", Slotted),
    ("cached", lambda x: touch(Cached(x), lambda each: each.again)),
    ("late", Late),
    ("typed", Typed),
    ("pair", Pair),
    ("point", lambda x: assign(Point(1), note=x)),
    ("plain", lambda x: Plain(value=x)),
    ("type", lambda x: Plain(type="Record", value=x)),
    ("class", lambda x: Plain(**{"class": x, "type": 1, "10": 0, "9": 0})),
    ("nested", Plain.Nested),
    ("twins", lambda x: [TWINS[0](x), TWINS[1](1)]),
    ("guarded", Guarded),
    ("packed", Packed),
    ("reduced", Reduced),
    ("self-copying", SelfCopying),
    ("key", lambda x: {Key("a"): x}),
    ("enums", lambda x: [x, Role.BOSS, Level.HIGH, Order.ATTACK, Color.RED]),
    ("flags", lambda x: {Bits.A | Bits.B: x, Bits(8): Bits(0)}),
    ("classes", lambda x: [x, Record, int, Counter]),
    ("factory", lambda x: defaultdict(lambda: 0, a=x)),
    ("no factory", lambda x: defaultdict(None, a=x)),
    (
        "closure factory",
        lambda x: defaultdict(lambda y=1: [[y], len([x])], a=x),
    ),
    ("nested factory", lambda x: defaultdict(lambda: defaultdict(set), a=x)),
    (
        "partial factory",
        lambda x: [x, defaultdict(functools.partial(max, 1, 2))],
    ),
    ("method factory", lambda x: [x, defaultdict(Handlers(1).find_private())]),
    ("trees", lambda x: [x, parts(), create_local_tree(), defaultdict(Plain)]),
    ("iterator", lambda x: touch(iter([0, x]), next)),
    ("namespace", lambda x: types.SimpleNamespace(type=x)),
    ("numbers", lambda x: [x, Fraction(1, 3), Decimal("1.50"), UUID(int=7)]),
    ("times", lambda x: {date(2020, 1, 2): x, timedelta(1, 2): 0}),
    ("moment", lambda x: [x, datetime(2020, 1, 2, 3, tzinfo=UTC)]),
    ("pattern", lambda x: {re.compile("a+"): x}),
    ("random", lambda x: [x, touch(Random(1), Random.random)]),
)
# `copy.deepcopy` fails for these, or returns something else.
DATA_BEYOND_DEEPCOPY = (
    ("doubling", lambda x: Doubling(a=x)),
    ("backward", lambda x: Backward(x, "note")),
    ("members", lambda x: Members(1, x)),
    ("view", lambda x: {"a": x}.values()),
    ("span", lambda x: Span(x, 2)),
    ("name", lambda x: Name("n1", x)),
    ("term", Term),
    ("groups", Groups),
    ("window", Window),
    ("tally", Tally),
    ("recent", Recent),
    ("attributes", lambda x: Attributes(a=x)),
    ("rejected", lambda x: Rejected(1, x)),
    ("proxy", lambda x: Proxy([x])),
    ("created", Created),
    ("dice", lambda x: assign(Dice(1), note=x)),
    ("read-only", lambda x: types.MappingProxyType({"a": x})),
    ("count", lambda x: [x, itertools.count(5)]),
)
# A node may hold these, but cannot send them.
CODE = (
    ("lambda", lambda x: lambda: x),
    ("default", lambda x: lambda y=x, *, z=1: [y, z]),
    ("function attribute", lambda x: assign(lambda: 0, note=x)),
    ("wraps", lambda x: functools.partial(wrapped(lambda y: y), x)),
    ("bound", lambda x: Handlers(x).public),
    ("private", lambda x: Handlers(x).find_private()),
    ("decorated", lambda x: Handlers(x).decorated),
    ("renamed", lambda x: Handlers(x).renamed),
    ("partial method", lambda x: Handlers(x).partly),
    ("dispatched", lambda x: functools.partial(Handlers(x).dispatched, 1)),
    ("static", lambda x: [x, Handlers.static, Handlers.of_class]),
    ("built-in method", lambda x: [x].copy),
    (
        "inherited",
        lambda x: [x, functools.partial(Backward(0, 0).find_counter(), 0)],
    ),
    ("library function", lambda x: [x, functools.partial(json.dumps, [1])]),
    (
        "built-ins",
        lambda x: [x, math, math.sqrt, str.lower, operator.itemgetter(1)],
    ),
    ("factory with self", lambda x: defaultdict(Handlers(x).find_factory())),
    ("cycle", lambda x: touch([x], lambda each: each.append(each))),
)
# Nothing can copy these.
UNCOPYABLE = (
    ("generator", lambda x: (each for each in [x])),
    ("local class", lambda x: define_twin()(x)),
    ("cycle of keys", create_friends),
)
KINDS = (
    ("data", DATA),
    ("beyond deepcopy", DATA_BEYOND_DEEPCOPY),
    ("code", CODE),
    ("uncopyable", UNCOPYABLE),
)
CORES = (1, 1.0, True, "1", (1,), None)
BASES = (dict, list, tuple, deque, set, frozenset)


def build(recipe):
    core, *names = recipe
    value = [CORES[core]]
    for name in names:
        value = dict(part for _, parts in KINDS for part in parts)[name](value)
    return value


def portray(value, seen, calls=2):
    """Returns the types, attributes, aliases and behavior of a value. This uses the value up."""
    cls = type(value)
    if isinstance(value, type | types.ModuleType | enum.Enum):
        return [repr(value), value in TWINS and TWINS.index(value)]
    if cls in (int, float, bool, str, bytes, range, complex, type(None)):
        return ascii(value)
    if cls in (list, dict, Record, Plain, Owned, Key, defaultdict):
        for place, each in enumerate(seen):
            if each is value:
                return f"alias {place}"
        seen.append(value)
    parts = [portray(each, seen, calls) for each in list_parts(value)]
    if calls > 0:
        parts.append(portray(use(value), seen, calls - 1))
    return [portray(cls, seen), parts]


def list_parts(value):
    cls = type(value)
    if cls.__dictoffset__ and cls.__module__ != "functools":
        yield from itertools.chain(*vars(value).items())
    for name in getattr(cls, "__slots__", ()):
        yield getattr(value, name, "unset") if name[:2] != "__" else None
    if issubclass(cls, dict):
        base = OrderedDict if issubclass(cls, OrderedDict) else dict
        yield from itertools.chain(*base.items(value))
    elif base := next((each for each in BASES if issubclass(cls, each)), None):
        items = base.__iter__(value)
        yield from sorted(items, key=repr) if base is set else items
    for base in (
        str,
        int,
        float,
        Exception,
        re.Pattern,
        bytearray,
        date,
        timedelta,
        Decimal,
    ):
        if issubclass(cls, base):
            yield base.__repr__(value)


def use(value):
    cls = type(value)
    if issubclass(cls, defaultdict):
        return value.default_factory and [value.default_factory()]
    if issubclass(cls, deque):
        return value.maxlen
    if issubclass(cls, Random):
        return value.random()
    if cls in (types.MappingProxyType, type({}.values())):
        return list(value.items() if cls is types.MappingProxyType else value)
    if hasattr(cls, "__next__"):
        return [next(value, None)]
    try:
        return [value()] if callable(value) else None
    except TypeError:
        return repr(value)


def list_kinds(_):
    return {kind: [name for name, _ in parts] for kind, parts in KINDS}


def show(value):
    return json.dumps(portray(value, []))


def show_original(recipe):
    return show(build(recipe))


def show_deepcopy(recipe):
    return show(copy.deepcopy(build(recipe)))


class Node:
    def __init__(self, context, recipe):
        self.context = context
        self.field = build(recipe)

    def send_field(self):
        self.context.send(self.field)

    def save_field(self):
        self.context.save(self.field)

    def state(self):
        return self.field

    def show_field(self):
        return show(self.field)
