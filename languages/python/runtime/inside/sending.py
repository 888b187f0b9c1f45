"""Gives a label and a content to each value that is sent or saved, if the engine lacks its type.

| label                      | content                                                    |
| -------------------------- | ---------------------------------------------------------- |
| an enum                    | the member's name, or a flag's value                       |
| a class                    | its items, or its attributes if it has no items            |
| `deque 3`, `defaultdict f` | its items. The second word is the length limit or factory. |
| a class and `parts`        | a dict with its items, its setting and its attributes      |
| a class and `text`         | the text that the class parses, as for a UUID              |
| a class and `reduced`      | the result of `__reduce__`                                 |
| `int`, `str`               | the value in hexadecimal, or with escapes                  |
| `named`                    | the name of a class or function                            |
| `function`, `method`       | the parts of a default factory                             |

Saved data has these labels, so they must keep their meaning.
"""

import collections
import enum
import functools
import gc
import sys
import types
from collections.abc import Callable
from typing import Any

import library
import parts
import saving
import shapes

ALLOWED_DATA = (
    "Only data can be sent, saved or returned: None, numbers, strings, tuples, lists, dicts, sets, "
    "and instances of classes from the top level of your file"
)
# Functions that the library's `__reduce__` methods return, and that no program imports.
HELPERS = (
    ("copyreg", "__newobj__"),
    ("copyreg", "__newobj_ex__"),
    ("re", "_compile"),
    ("array", "_array_reconstructor"),
)


class Refusal(Exception):
    """A value cannot be copied. The message follows "... is a generator"."""


class Code:
    """A function in a place where it can be copied: a default factory, or in `__reduce__`."""

    def __init__(self, function: Any) -> None:
        self.function = function


@functools.cache
def list_named() -> dict[str, Any]:
    """Returns the classes and functions that every process of this program knows by name."""
    helpers = {name: getattr(sys.modules.get(module), name, None) for module, name in HELPERS}
    spaces: list[Any] = [saving.program_globals["__builtins__"], helpers]
    spaces += [vars(module) for module in library.modules.values()]
    spaces += [vars(module) for name, module in sys.modules.items() if name.startswith("own_")]
    found = [*shapes.own_classes.items(), *COMMON.items(), *shapes.own_functions]
    found += [(name, each) for space in spaces for name, each in space.items() if callable(each)]
    # A class such as `date` may stand in for its base, whose instances the library still returns.
    classes = [value for _, value in found if isinstance(value, type)]
    found += [(base.__name__, base) for cls in classes for base in cls.__bases__]
    named: dict[str, Any] = {}
    seen: set[int] = set()
    for name, value in found:
        if id(value) not in seen:
            seen.add(id(value))
            named[shapes.find_free_name(name, named)] = value
    return named


@functools.cache
def list_names() -> dict[int, str]:
    return {id(value): name for name, value in list_named().items()}


# Most programs need only these, and so are spared the long list.
COMMON: dict[str, Any] = {
    cls.__name__: cls
    for cls in (int, float, bool, str, list, dict, set, frozenset, bytes, bytearray)
    + (collections.Counter, collections.OrderedDict, collections.deque, collections.defaultdict)
}


def look_up(name: str) -> Any:
    return shapes.own_classes.get(name) or COMMON.get(name) or list_named()[name]


def find_name(value: Any) -> str | None:
    name = getattr(value, "__qualname__", "") if isinstance(value, type) else ""
    if (shapes.own_classes.get(name) or COMMON.get(name)) is value:
        return name
    return list_names().get(id(value))


# What `to_data` has found out: how to split the instances of classes, and enums' members.
splitters: dict[type, Callable[[Any], tuple[str, object, bool]]] = {}
members: dict[int, tuple[str, object, bool]] = {}


def to_data(value: Any) -> tuple[str, object, bool] | str:
    """Returns a label, the content, and whether the value's identity matters. Or else a reason."""
    try:
        if split := splitters.get(type(value)):
            return split(value)
        if known := members.get(id(value)):
            return known
        if type(value) is Code:
            return *split_function(value.function), False
        if isinstance(value, type):
            return "named", name_class(value), False
        if isinstance(value, enum.Enum):
            data = name_class(type(value)), read_member(value), False
            # A flag's combination may be freed, and another object get its address.
            return data if isinstance(value, enum.Flag) else members.setdefault(id(value), data)
        return split_instance(value)
    except Refusal as refusal:
        subject = value.function if type(value) is Code else value
        return f"is {parts.describe(subject)}{refusal}"


def name_class(cls: type) -> str:
    if (name := find_name(cls)) is not None:
        return name
    if cls.__module__ == "program":
        raise Refusal(f". Other nodes do not know {cls.__name__}: define it at the top level")
    raise Refusal(f". {ALLOWED_DATA}")


def read_member(member: Any) -> object:
    if isinstance(member, enum.Flag):
        return member._value_
    if type(member).__members__.get(member._name_) is not member:
        raise Refusal(" that is not one of its enum's members: use its value")
    return member._name_


def split_instance(value: Any) -> tuple[str, object, bool]:
    cls = type(value)
    # A state may hold thousands of these as tags, so they skip the trial in `to_text`.
    if cls.__module__ == "uuid":
        return f"{name_class(cls)} text", str(value), False
    base = parts.find_base(cls)
    if callable(value) and cls.__module__ != "program" or cls is object:
        raise Refusal(f". {ALLOWED_DATA}")
    if cls in parts.VIEWS or base is None and hasattr(cls, "__next__"):
        return f"{cls.__name__} reduced", reduce(value), True
    name = name_class(cls)
    is_own = cls.__module__ == "program"
    if not is_own and (text := to_text(value)) is not None:
        return f"{name} text", text, False
    has_hooks = parts.has_own_hooks(cls) if is_own else base is object and has_any_hook(cls)
    if base is None or has_hooks:
        return f"{name} reduced", reduce(value), cls is not range and cls is not complex
    if (is_own or not may_have_text(cls)) and not issubclass(cls, type):
        splitters[cls] = create_splitter(cls, name, base)
    return split_content(value, name, base)


def create_splitter(cls: Any, name: str, base: Any) -> Callable[[Any], tuple[str, object, bool]]:
    """Returns `split_content` for a class, with a shortcut for a library's collection."""
    has_setting = base is collections.deque or base is collections.defaultdict
    if has_setting or cls not in COMMON.values():
        return lambda value: split_content(value, name, base)
    can_change = base not in parts.FIXED_CONTENT
    read = parts.CHANGING_CONTENT[base][0] if can_change else parts.FIXED_CONTENT[base]

    def split(value: Any) -> tuple[str, object, bool]:
        if cls.__dictoffset__ and value.__dict__:
            return split_content(value, name, base)
        return name, read(value), can_change

    return split


def split_content(value: Any, name: str, base: Any) -> tuple[str, object, bool]:
    content, attributes = parts.read_content(value, base), shapes.list_sent(value)
    if base in parts.EMPTY_BASES:
        return name, attributes, True
    setting = parts.read_setting(value, base)
    word = find_name(setting) if callable(setting) else ""
    can_change = base not in parts.FIXED_CONTENT or bool(attributes)
    if attributes or word is None:
        optional = {"setting": mark_code(setting), "attributes": attributes or None}
        found = {key: part for key, part in optional.items() if part is not None}
        return f"{name} parts", {"items": content} | found, can_change
    if base is collections.deque or base is collections.defaultdict:
        # The host remembers the text of an interned string.
        name = sys.intern(f"{name} {setting if base is collections.deque else word}")
    return name, content, can_change


def has_any_hook(cls: type) -> bool:
    return any(getattr(cls, name, None) is not getattr(object, name, None) for name in parts.HOOKS)


def escape(text: str) -> str:
    return text.encode("unicode_escape").decode()


def may_have_text(cls: Any) -> bool:
    is_value = cls.__hash__ not in (None, object.__hash__)
    return is_value and cls.__str__ is not object.__str__ and cls is not bytes


def to_text(value: Any) -> str | None:
    """Returns the text that a value of the library can be parsed from, since traces show it."""
    cls = type(value)
    if not may_have_text(cls):
        return None
    try:
        return str(value) if repr(parse_text(cls, str(value))) == repr(value) else None
    except TypeError, ValueError:
        return None


def parse_text(cls: Any, text: str) -> object:
    return getattr(cls, "fromisoformat", cls)(text)


def reduce(value: Any) -> list[object]:
    """Returns the arguments for `rebuild`."""
    cls = type(value)
    is_own = parts.has_own_hooks(cls)
    try:
        reduced = parts.reduce_view(value) if cls in parts.VIEWS else saving.reduce_by_itself(value)
    except Exception as error:
        if is_own:
            raise
        if hasattr(cls, "__next__"):
            raise Refusal(", which computes its items later: use list(...)") from error
        raise Refusal(f". {ALLOWED_DATA}") from error
    if isinstance(reduced, str):
        if saving.program_globals.get(reduced) is not value:
            raise Refusal(f". {ALLOWED_DATA}")
        return [reduced]
    function, arguments, state, items, entries, *_ = *reduced, None, None, None
    # The library's `__reduce__` may not know of the attributes of the program's subclass.
    attributes = shapes.list_sent(value) if cls.__module__ == "program" and not is_own else {}
    lists = [None if each is None else list(each) for each in (items, entries)]
    return [mark_code(function), mark_code(arguments), mark_code(state), *lists, attributes]


def mark_code(value: Any) -> object:
    if type(value) is tuple:
        return tuple(map(mark_code, value))
    is_function = callable(value) and type(value).__module__ != "program"
    return Code(value) if is_function and not isinstance(value, type) else value


def split_function(function: Any) -> tuple[str, object]:
    if (name := find_name(function)) is not None:
        return "named", name
    if type(function) is types.MethodType:
        return "method", [mark_code(function.__func__), mark_code(function.__self__)]
    if type(function) is types.FunctionType and not parts.is_program_function(function):
        raise Refusal(" of the library that other nodes cannot look up")
    if type(function) is not types.FunctionType:
        return "function reduced", reduce(function)
    if "self" in function.__code__.co_freevars:
        raise Refusal(", which uses self, and so belongs to one node: use dict(...)")
    # An empty list stands for an empty cell, and None for the function itself.
    contents = (gc.get_referents(cell) for cell in function.__closure__ or ())
    cells = [None if each and each[0] is function else mark_code(tuple(each)) for each in contents]
    state = {name: mark_code(getattr(function, name)) for name in saving.FUNCTION_ATTRIBUTES}
    return "function", [saving.places[id(function.__code__)], cells, state]


def from_data(label: str, content: Any) -> object:
    return find_joiner(label)(content)


@functools.cache
def find_joiner(label: str) -> Callable[[Any], object]:
    """Returns the function that makes a value of the content. A program has few labels."""
    match label.split(" "):
        case ["int"]:
            return lambda content: int(content, 16)
        case ["str"]:
            return lambda content: content.encode().decode("unicode_escape")
        case ["named"]:
            return look_up
        case ["method"]:
            return lambda content: types.MethodType(*content)
        case ["function"]:
            return lambda content: join_function(*content)
        case [_, "reduced"]:
            return join_reduced
        case [name, "text"]:
            return functools.partial(parse_text, look_up(name))
        case [name, "parts"]:
            return functools.partial(join_parts, look_up(name))
        case [name, word]:
            cls = look_up(name)
            if issubclass(cls, collections.deque):
                setting = None if word == "None" else int(word)
            else:
                setting = look_up(word) if word else None
            if cls is collections.defaultdict and word:
                return functools.partial(collections.defaultdict, look_up(word))
            return lambda content: join(cls, content, setting, {})
        case _:
            return find_class_joiner(look_up(label))


def find_class_joiner(cls: Any) -> Callable[[Any], object]:
    if issubclass(cls, enum.Enum):
        return cls if issubclass(cls, enum.Flag) else cls.__members__.__getitem__
    base = parts.find_base(cls)
    if base in parts.EMPTY_BASES:
        return functools.partial(join, cls, None, None)
    if base in parts.FIXED_CONTENT:
        return functools.partial(base.__new__, cls)
    fill = parts.CHANGING_CONTENT[base][1]

    def create(content: object) -> object:
        fill(value := base.__new__(cls), content)
        return value

    return create


def join_reduced(content: list[Any]) -> object:
    if len(content) == 1:
        return saving.program_globals[content[0]]
    return parts.set_attributes(parts.rebuild(*content[:-1]), content[-1])


def join_parts(cls: type, content: dict[str, Any]) -> object:
    return join(cls, content["items"], content.get("setting"), content.get("attributes", {}))


def join(cls: type, content: object, setting: object, attributes: dict[str, object]) -> object:
    return parts.fill(parts.create(cls, content), (content, setting, attributes))


def join_function(place: int, contents: list[Any], state: dict[str, object]) -> object:
    cells = tuple(types.CellType() for _ in contents)
    function = saving.create_function(place, saving.keep(saving.program_globals), cells)
    for cell, content in zip(cells, contents):
        saving.fill_cell(cell, [function] if content is None else content)
    saving.fill_function(function, state)
    return function


def find_path(root: object, *targets: object) -> str:
    """Returns the code that leads from a value to the first of the targets that is part of it."""
    paths = {id(value): path for path, value in parts.walk(root)}
    for target in targets:
        value = target.function if type(target) is Code else target
        if id(value) in paths:
            return parts.format_path(paths[id(value)]) + (
                "" if target is targets[0] else " (a part)"
            )
    return ""
