"""Takes objects apart and puts them together, without running any method of the program.

`pickle` and `copy` call a subclass's `__init__`, `__iter__` or `__setitem__`. The program does not
expect these calls, so they can fail, or build something else.
"""

import collections
import copy
import enum
import functools
import gc
import types
from collections.abc import Callable, Iterator
from typing import Any

FILE_NAME = "program.py"
PATH_PARTS_MAX = 6
# The flag of built-in classes that only Python itself can instantiate, such as generators.
DISALLOW_INSTANTIATION = 1 << 7

# For each built-in base whose content cannot change: a function that returns that content.
FIXED_CONTENT: dict[Any, Callable[[Any], Any]] = {
    tuple: lambda value: list(tuple.__iter__(value)),
    frozenset: lambda value: set(frozenset.__iter__(value)),
    bytes: lambda value: list(bytes.__iter__(value)),
    str: str.__str__,
    int: int.__int__,
    float: float.__float__,
}


def fill_ordered(target: Any, content: dict[object, object]) -> None:
    for key, part in content.items():
        collections.OrderedDict.__setitem__(target, key, part)


def read_dict(value: Any) -> dict[object, object]:
    return dict(dict.items(value))


# For each other base: functions that return its content, and fill a new instance with it.
CHANGING_CONTENT: dict[Any, tuple[Callable[[Any], Any], Callable[[Any, Any], object]]] = {
    list: (list.copy, list.extend),
    set: (lambda value: set(set.__iter__(value)), set.update),
    dict: (read_dict, dict.update),
    collections.defaultdict: (read_dict, dict.update),
    collections.OrderedDict: (
        lambda value: dict(collections.OrderedDict.items(value)),
        fill_ordered,
    ),
    collections.deque: (
        lambda value: list(collections.deque.__iter__(value)),
        collections.deque.extend,
    ),
    bytearray: (lambda value: list(bytearray.__iter__(value)), bytearray.extend),
    BaseException: (lambda value: list(value.args), vars(BaseException)["args"].__set__),
}
# Bases whose instances are nothing but their attributes.
EMPTY_BASES = (object, types.SimpleNamespace)
# The methods by which a class says how to copy it.
HOOKS = ("__reduce_ex__", "__reduce__", "__getstate__", "__setstate__")

VIEWS: dict[Any, Any] = {
    type(vars(cls)[name](cls())): vars(cls)[name]
    for cls in (dict, collections.OrderedDict)
    for name in ("keys", "values", "items")
} | {types.MappingProxyType: types.MappingProxyType}


def is_program_function(value: object) -> bool:
    return isinstance(value, types.FunctionType) and value.__code__.co_filename == FILE_NAME


@functools.cache
def find_base(cls: Any) -> Any:
    """Returns the built-in class that holds an instance's content, or None for an unknown one."""
    if issubclass(cls, BaseException):
        native = next(base for base in cls.__mro__ if base.__module__ == "builtins")
        return BaseException if native.__basicsize__ == BaseException.__basicsize__ else None
    for base in cls.__mro__:
        if base is object and has_hidden_fields(cls):
            return None
        if base in FIXED_CONTENT or base in CHANGING_CONTENT or base in EMPTY_BASES:
            return base
        has_own_new = isinstance(vars(base).get("__new__"), types.BuiltinFunctionType)
        if has_own_new or base.__flags__ & DISALLOW_INSTANTIATION:
            return None


def has_hidden_fields(cls: Any) -> bool:
    """Returns whether instances are larger than their slots, as those of classes written in C."""
    bases = (base for base in cls.__mro__ if "__slots__" in vars(base))
    members = (each for base in bases for each in vars(base).values())
    count = sum(isinstance(each, types.MemberDescriptorType) for each in members)
    return cls.__basicsize__ > object.__basicsize__ + count * tuple.__itemsize__


@functools.cache
def list_slots(cls: Any) -> dict[str, Any]:
    return {
        name: slot
        for base in reversed(cls.__mro__)
        if "__slots__" in vars(base)
        for name, slot in vars(base).items()
        if isinstance(slot, types.MemberDescriptorType)
    }


def has_own_hooks(cls: Any) -> bool:
    return any(is_program_function(getattr(cls, name, None)) for name in HOOKS)


def is_plain_named_tuple(cls: Any) -> bool:
    """Returns whether instances are nothing but their items, and the program cannot disguise them."""
    names = (*HOOKS, "__new__", "__getnewargs__", "__iter__", "__len__", "__getattr__")
    is_plain = not any(is_program_function(getattr(cls, name, None)) for name in names)
    return (
        issubclass(cls, tuple) and hasattr(cls, "_fields") and not cls.__dictoffset__ and is_plain
    )


def list_attributes(value: object) -> dict[str, object]:
    cls = type(value)
    attributes = dict(object.__getattribute__(value, "__dict__")) if cls.__dictoffset__ else {}
    for name, slot in list_slots(cls).items():
        try:
            attributes[name] = slot.__get__(value)
        except AttributeError:
            continue
    return attributes


def set_attributes(value: object, attributes: dict[str, object]) -> object:
    slots = list_slots(type(value))
    if attributes and not slots:
        object.__getattribute__(value, "__dict__").update(attributes)
        return value
    for name, part in attributes.items():
        if name in slots:
            slots[name].__set__(value, part)
        else:
            object.__getattribute__(value, "__dict__")[name] = part
    return value


def read_content(value: object, base: Any) -> Any:
    if base in EMPTY_BASES:
        return None
    return (FIXED_CONTENT.get(base) or CHANGING_CONTENT[base][0])(value)


def read_setting(value: object, base: Any) -> Any:
    """Returns the length limit of a deque, or the factory of a defaultdict."""
    if base is collections.deque:
        return vars(base)["maxlen"].__get__(value)
    return vars(base)["default_factory"].__get__(value) if base is collections.defaultdict else None


def create(cls: Any, content: object = None) -> Any:
    """Returns an instance, which has its content only if that cannot be added later."""
    base = find_base(cls)
    return base.__new__(cls, content) if base in FIXED_CONTENT else base.__new__(cls)


def fill(value: Any, state: tuple[object, object, dict[str, object]]) -> object:
    """Completes a result of `create`. A part may refer to the value itself."""
    content, setting, attributes = state
    base = find_base(type(value))
    set_attributes(value, attributes)
    if base is collections.deque:
        base.__init__(value, (), setting)
    elif base is collections.defaultdict:
        vars(base)["default_factory"].__set__(value, setting)
    if base in CHANGING_CONTENT:
        CHANGING_CONTENT[base][1](value, content)
    return value


def reduce_view(value: object) -> tuple[Any, ...]:
    """Reduces a view of a dict, which only the garbage collector can get the dict from."""
    return VIEWS[type(value)], (gc.get_referents(value)[0],)


def rebuild(function: Any, arguments: Any, *rest: Any) -> object:
    """Carries out a result of `__reduce__`."""
    return vars(copy)["_reconstruct"](None, None, function, arguments, *rest)


def list_children(value: Any) -> Iterator[tuple[str, object]]:
    """Yields the parts of a value, each with the code that leads to it."""
    if isinstance(value, type | types.FunctionType | types.ModuleType):
        return
    base = find_base(type(value))
    content = read_content(value, base) if base and base not in (str, bytes, bytearray) else None
    if isinstance(content, dict):
        for key, part in content.items():
            yield f"[{format_key(key):.40}]", part
            yield " (one of its keys)", key
    elif isinstance(content, list):
        fields = getattr(type(value), "_fields", ())
        for index, part in enumerate(content):
            yield f".{fields[index]}" if index < len(fields) else f"[{index}]", part
    elif isinstance(content, set):
        yield from ((" (one of its items)", part) for part in content)
    if base is collections.defaultdict:
        yield ".default_factory", read_setting(value, base)
    for name, part in list_attributes(value).items():
        yield f".{name!s:.40}", part


def format_key(key: object) -> str:
    if isinstance(key, enum.Enum):
        return f"{type(key).__name__}.{key._name_}"
    return key.__name__ if isinstance(key, type) else repr(key) if type(key) in (str, int) else "…"


def walk(root: object) -> Iterator[tuple[tuple[str, ...], object]]:
    """Yields each part of a value once, with its shortest path, from the outside in."""
    queue: list[tuple[tuple[str, ...], object]] = [((), root)]
    seen = {id(root)}
    for path, value in queue:
        yield path, value
        for step, part in list_children(value):
            if id(part) not in seen:
                seen.add(id(part))
                queue.append(((*path[:PATH_PARTS_MAX], step), part))


def format_path(path: tuple[str, ...]) -> str:
    return "".join(path[:PATH_PARTS_MAX]) + "…" * (len(path) > PATH_PARTS_MAX)


def describe(value: Any) -> str:
    """Returns words for a value in a sentence: "a generator", "the lambda in line 9"."""
    if is_program_function(value):
        code = value.__code__
        name = "lambda" if code.co_name == "<lambda>" else f"function {code.co_name}"
        return f"the {name} in line {code.co_firstlineno}"
    if type(value) is types.MethodType and is_program_function(value.__func__):
        return describe(value.__func__).replace("function", "method", 1)
    if isinstance(value, type):
        return f"the class {value.__name__}"
    if isinstance(value, types.ModuleType):
        return "a module"
    if callable(value) and type(value).__module__ in ("builtins", "host"):
        return "a function"
    name = str(type(value).__name__)
    return f"{'an' if name[0] in 'aeioAEIO' else 'a'} {name}"
