"""Says how the instances of classes are copied to the engine and back."""

import collections
import dataclasses
import enum
import functools
import inspect
import itertools
import re
import types
from collections.abc import Iterable, Mapping
from typing import Any

import parts
import saving
from parts import list_attributes

# The classes at the top level of the API and of the program, by name.
api_classes: dict[str, Any] = {}
own_classes: dict[str, Any] = {}
# Classes of the program that have the name of a message type, but do not replace the API's class: see
# `namesakes.py`. Checks take a twin for a message of that type, and an unrelated class for none.
twins: list[type] = []
unrelated: list[type] = []
# Its functions, each with its name.
own_functions: list[tuple[str, object]] = []
# Words with a meaning in the labels of `sending.py`, which a program could also use as names.
LABEL_WORDS = ("function", "method", "named", "parts", "reduced", "text")
TUPLE_FIELD = type(vars(collections.namedtuple("Pair", "first"))["first"])
# The flag of classes whose instances keep their attributes right behind their header.
INLINE_VALUES = 1 << 2


class Record(dict[str, object]):
    """A plain object of the engine for which the API has no class. It returns as a plain object."""

    def copy(self) -> Record:
        return Record(self)


def to_key(name: str) -> str:
    """Returns the engine's spelling of a name: `vote_granted` becomes `voteGranted`."""
    return re.sub(r"(?<=[a-z0-9])_([a-z])", lambda match: match[1].upper(), name.rstrip("_"))


def is_open(annotation: Any) -> bool:
    """Returns whether a type of the API allows any data, which the checks then do not read."""
    if hasattr(annotation, "__value__"):
        return is_open(annotation.__value__)
    if isinstance(annotation, types.UnionType):
        return any(map(is_open, annotation.__args__))
    return annotation in (object, Any) or type(annotation).__name__ == "TypeVar"


def read_constants(cls: Any) -> dict[str, str]:
    """Returns the strings that an API class declares with `ClassVar`, such as its `type`."""
    names = {field.name for field in dataclasses.fields(cls)}
    return {name: getattr(cls, name) for name in cls.__dataclass_fields__ if name not in names}


def find_api_base(cls: Any) -> Any:
    return next((base for base in cls.__mro__ if base in api_classes.values()), None)


def find_model(cls: Any) -> Any:
    """Returns the class of the API that a class stands for, by inheriting or by having its name."""
    name = cls.__qualname__
    namesakes = (each for each in api_classes.values() if getattr(each, "type", None) == name)
    return None if cls in unrelated else find_api_base(cls) or next(namesakes, None)


def find_free_name(name: str, taken: Mapping[str, object]) -> str:
    """Returns a name without spaces, with a number if another class or function has it."""
    first = free = name.replace(" ", "_")
    numbers = itertools.count(2)
    while free in taken or free in LABEL_WORDS:
        free = f"{first}#{next(numbers)}"
    return free


def add_own_class(cls: type) -> None:
    taken = own_classes | ({cls.__qualname__: cls} if cls in unrelated else {})
    own_classes[find_free_name(cls.__qualname__, taken)] = cls


def list_known_attributes(cls: type) -> set[str]:
    """Returns the attributes that a class declares, or that its methods assign."""
    keys = ("__static_attributes__", "__dataclass_fields__", "_fields")
    names = {name for base in cls.__mro__ for key in keys for name in vars(base).get(key, ())}
    return names | parts.list_slots(cls).keys()


def has_stored_fields(cls: Any) -> bool:
    """Returns whether each field of a dataclass always has a value, and is read without code."""
    for field in dataclasses.fields(cls):
        found = next(
            (vars(each)[field.name] for each in cls.__mro__ if field.name in vars(each)), 0
        )
        is_computed = hasattr(found, "__set__") and type(found) is not types.MemberDescriptorType
        if is_computed or not field.init:
            return False
    is_generated = not parts.is_program_function(cls.__init__)
    return is_generated and cls.__getattribute__ is object.__getattribute__


def list_fields(cls: Any) -> dict[str, bool] | None:
    """Returns for each field whether it is required, or None if instances can have any."""
    if issubclass(cls, tuple):
        return dict.fromkeys(inspect.getattr_static(cls, "_fields"), True)
    if not dataclasses.is_dataclass(cls):
        return None
    is_open_class = hasattr(cls, "__post_init__") or "__dataclass_fields__" not in vars(cls)
    if is_open_class and find_api_base(cls) is None:
        return None
    if find_model(cls) is None and not has_stored_fields(cls):
        return None
    missing = dataclasses.MISSING
    return {
        field.name: field.default is missing and field.default_factory is missing
        for field in dataclasses.fields(cls)
    }


def has_shape(cls: Any) -> bool:
    """Returns whether instances are nothing but their attributes, or are named tuples."""
    if parts.has_own_hooks(cls) and find_model(cls) is None:
        return False
    if issubclass(cls, tuple):
        names = getattr(cls, "_fields", None)
        return names is not None and all(
            type(getattr(cls, each, 0)) is TUPLE_FIELD for each in names
        )
    return cls.__new__ is object.__new__ and not getattr(cls, "_is_protocol", False)


def describe(cls: Any) -> dict[str, object]:
    """Returns a `Description` of `shapes.ts`."""
    name = next((name for name, each in own_classes.items() if each is cls), cls.__qualname__)
    base, model, fields = find_api_base(cls), find_model(cls), list_fields(cls)
    if base is None:
        constants = {} if fields is None else {"class" if "type" in fields else "type": name}
        constants |= {"class": name} if cls in twins else {}
    else:
        constants = read_constants(base) | ({} if base is cls else {"class": name})
    annotations = {field.name: field.type for field in dataclasses.fields(model)} if model else {}
    parameters: Any = getattr(cls, "__dataclass_params__", None)
    is_tuple = issubclass(cls, tuple)
    return {
        "name": name,
        "origin": "api" if base is cls else "own",
        "constants": list(constants.items()),
        "fields": [
            {
                "name": field,
                "key": to_key(field) if field in annotations else field,
                "isRequired": is_required,
                "isChecked": field in annotations,
                "isPlain": not is_open(annotations.get(field, object)),
            }
            for field, is_required in (fields or {}).items()
        ],
        "isOpen": fields is None,
        "isFrozen": is_tuple or fields is not None and parameters.frozen and parameters.eq,
        "isTuple": is_tuple,
        "countOffset": find_count_offset(cls, fields or {}),
    }


def find_count_offset(cls: Any, fields: dict[str, bool]) -> int:
    slots = parts.list_slots(cls)
    if not cls.__dictoffset__:
        return 0 if slots.keys() <= fields.keys() else -1
    return cls.__basicsize__ if cls.__flags__ & INLINE_VALUES and not slots else -1


def find_receiver(api_class: Any) -> Any:
    """Returns the class that a message of a scripted node gets: the program's only subclass."""
    subclasses = [cls for cls in own_classes.values() if issubclass(cls, api_class)]
    if len(subclasses) != 1:
        return api_class
    api_fields = list_fields(api_class) or {}
    fields = list_fields(subclasses[0]) or {}
    is_complete = all(name in api_fields or not required for name, required in fields.items())
    return subclasses[0] if is_complete else api_class


def add_defaults(instance: Any) -> object:
    for field in dataclasses.fields(instance):
        if not hasattr(instance, field.name):
            factory: Any = field.default_factory
            value = field.default if factory is dataclasses.MISSING else factory()
            object.__setattr__(instance, field.name, value)
    return instance


def list_sent(instance: object) -> dict[str, object]:
    """Returns the attributes, except for the annotation that a call of `Box[int](...)` leaves."""
    attributes = list_attributes(instance)
    attributes.pop("__orig_class__", None)
    return attributes


def list_extras(instance: Any) -> dict[str, object]:
    """Returns the attributes of a dataclass or named tuple that are none of its fields."""
    fields = () if isinstance(instance, tuple) else list_field_names(type(instance))
    return {name: part for name, part in list_sent(instance).items() if name not in fields}


@functools.cache
def list_field_names(cls: Any) -> set[str]:
    return {field.name for field in dataclasses.fields(cls)}


def has_extras(instance: object) -> bool:
    return bool(list_extras(instance))


def read_attributes(instance: object) -> dict[str, object] | None:
    """Returns None if an object of the engine could not hold the attributes and the class."""
    cls, attributes = type(instance), list_sent(instance)
    if "class" in attributes or own_classes.get(cls.__qualname__) is not cls:
        return None
    # An object would put names such as "10" first.
    if not {str}.issuperset(map(type, attributes)) or not all(map(str.isidentifier, attributes)):
        return None
    keys = ["class"] if "type" in attributes else ["type", "class"] if cls in twins else ["type"]
    return dict.fromkeys(keys, cls.__qualname__) | attributes


def create_instance(cls: Any, attributes: dict[str, object]) -> object:
    del attributes["class" if "class" in attributes else "type"]
    is_marked = cls in twins and attributes.get("type") == cls.__qualname__
    if is_marked and "type" not in list_known_attributes(cls):
        del attributes["type"]
    return parts.set_attributes(object.__new__(cls), attributes)


COPIED_BASES = (dict, list, set, frozenset, tuple, bytes, bytearray, str, int, float)


def simplify(value: Any) -> object:
    """Returns the content of a value as a built-in type."""
    if isinstance(value, enum.Enum):
        return value.value
    if isinstance(value, Mapping):
        return dict(value)
    for cls in (str, int, float):
        if isinstance(value, cls):
            return cls(value)
    if hasattr(value, "__float__"):
        return float(value)
    if not isinstance(value, Iterable):
        return str(value)
    return set(value) if isinstance(value, set | frozenset) else list(value)


def show(value: Any) -> tuple[str, object]:
    """Returns the "fields" of any object, or the "value", "enum" or "code" that stands for it."""
    if isinstance(value, enum.Enum):
        return "enum", value.name
    if isinstance(value, (*COPIED_BASES, collections.deque)):
        attributes = list_attributes(value) if hasattr(value, "__dict__") else {}
        content = simplify(value)
        return ("fields", attributes | {"items": content}) if attributes else ("value", content)
    if isinstance(value, types.MethodType | types.BuiltinMethodType):
        return "code", f"({value.__qualname__})"
    if saving.is_program_function(value):
        cells = zip(value.__code__.co_freevars, value.__closure__ or ())
        closure = {name: cell.cell_contents for name, cell in cells if name != "self"}
        return "fields", {"function": f"line {value.__code__.co_firstlineno}"} | closure
    module = type(value).__module__
    if isinstance(value, type | itertools.count) or module == "own_threading":
        return "code", repr(value)
    if module in ("program", "own_queue") or type(value) is types.SimpleNamespace:
        return "fields", list_attributes(value)
    return "code", f"({type(value).__name__})"
