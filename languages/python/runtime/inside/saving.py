"""Pickles a program's objects for the same interpreter, so that no node can tell it was copied.

Unlike `pickle` itself, it copies lambdas, closures and any bound method. It ignores `__getstate__`
and the like, which describe copies that the program knows of.
"""

import ast
import copyreg
import enum
import functools
import gc
import io
import itertools
import pickle
import sys
import types
from collections.abc import Iterable
from typing import Any

import parts
from parts import FILE_NAME as FILE_NAME  # noqa: PLC0414
from parts import is_program_function as is_program_function  # noqa: PLC0414

FUNCTION_ATTRIBUTES = (
    *("__name__", "__qualname__", "__module__", "__doc__"),
    *("__defaults__", "__kwdefaults__", "__dict__"),
)
# `pickle` would call these on an instance that is not complete, or not as the program expects.
DISTURBING_METHODS = (
    *parts.HOOKS,
    *("__new__", "__getnewargs__", "__getnewargs_ex__", "__getattr__", "__getattribute__"),
)
# Types whose instances no program tells apart by `is`.
VALUE_TYPES = (str, bytes, tuple, frozenset, types.BuiltinFunctionType, types.MethodDescriptorType)

# Objects that stay themselves in a copy: classes, functions, code and the program's constants.
constants: list[object] = []
places: dict[int, int] = {}
program_globals: dict[str, object] = {}
# Classes of the program whose instances `pickle` itself copies exactly, which is fastest.
plain_classes: set[type] = set()
# Those of them whose instances are nothing but a `__dict__`.
dict_classes: set[type] = set()
# Named tuples that are nothing but their items.
tuple_classes: set[type] = set()
create_tuple = tuple.__new__
create_empty = vars(copyreg)["__newobj__"]


def add_constants(values: Iterable[object]) -> None:
    for value in values:
        keep(value)


def keep(value: object) -> int:
    """Makes a value a constant, and returns its place."""
    place = places.setdefault(id(value), len(constants))
    if place == len(constants):
        constants.append(value)
    return place


def store_slot_names(classes: Iterable[type]) -> None:
    """Prepares classes for being frozen. `pickle` would fail to store this list for each instance."""
    for cls in classes:
        vars(copyreg)["_slotnames"](cls)


def list_code(code: types.CodeType) -> list[types.CodeType]:
    """Returns a code object and all that are nested in it."""
    nested = (part for part in code.co_consts if isinstance(part, types.CodeType))
    return [code, *itertools.chain.from_iterable(map(list_code, nested))]


class Pickler(pickle.Pickler):
    # True if loading runs code that may fail, such as the program's `__hash__`.
    needs_trial = False

    def reducer_override(self, value: Any) -> Any:
        if (place := places.get(id(value))) is not None:
            return get_constant, (place,)
        cls = type(value)
        if cls in dict_classes:
            # The same as `__reduce_ex__` returns, after looking for a dozen special names.
            return create_empty, (cls,), value.__dict__
        if cls in tuple_classes:
            return create_tuple, (cls, (*value,))
        if cls in plain_classes or value is get_constant:
            return NotImplemented
        self.needs_trial |= may_fail_to_load(cls)
        return reduce(value)


@functools.cache
def may_fail_to_load(cls: Any) -> bool:
    if cls.__module__ != "program":
        return False
    parameters = getattr(cls, "__dataclass_params__", None)
    has_own_hash = is_program_function(cls.__hash__) or parameters and parameters.unsafe_hash
    return bool(has_own_hash) or parts.find_base(cls) is None


def reduce(value: Any) -> Any:
    """Returns what `__reduce__` should return, or NotImplemented if that can be trusted."""
    cls = type(value)
    if is_from_library(value):
        return get_constant, (keep(value),)
    if cls is types.FunctionType:
        state = {name: getattr(value, name) for name in FUNCTION_ATTRIBUTES}
        arguments = keep(value.__code__), keep(value.__globals__), value.__closure__
        return create_function, arguments, state, None, None, fill_function
    if cls is types.MethodType:
        # Its name need not be the one under which its class has it.
        return cls, (value.__func__, value.__self__)
    if cls is types.CellType:
        # The content is set later, since it may refer to the cell.
        return cls, (), gc.get_referents(value), None, None, fill_cell
    if cls is types.BuiltinMethodType and type(value.__self__).__module__ == "program":
        return reduce_inherited_method(value)
    if cls in parts.VIEWS:
        return parts.reduce_view(value)
    if isinstance(value, type):
        raise pickle.PicklingError("A class from inside a function may refer to its variables")
    if isinstance(value, enum.Enum):
        return cls, (value._value_,)
    return reduce_instance(value)


def is_from_library(value: Any) -> bool:
    """Returns whether a value is a module, or a class or function at the top level of one."""
    if isinstance(value, type):
        return value.__module__ != "program"
    if type(value) is not types.FunctionType or is_program_function(value):
        return isinstance(value, types.ModuleType)
    is_named = getattr(sys.modules.get(value.__module__), value.__qualname__, None) is value
    return is_named or "<locals>" not in value.__code__.co_qualname


def reduce_inherited_method(method: Any) -> Any:
    """Reduces a method such as `super().append`, whose name may lead to an override."""
    owner = method.__self__
    for base in type(owner).__mro__:
        found = vars(base).get(method.__name__)
        if isinstance(found, types.MethodDescriptorType) and found.__get__(owner) == method:
            return bind, (found, owner)
    return NotImplemented


def reduce_instance(value: Any) -> Any:
    cls = type(value)
    base = parts.find_base(cls)
    if base is None:
        return reduce_with_attributes(value) if cls.__module__ == "program" else NotImplemented
    if is_plain(cls):
        plain_classes.add(cls)
        if has_only_dict(cls):
            dict_classes.add(cls)
    elif base is tuple and parts.is_plain_named_tuple(cls) and not may_fail_to_load(cls):
        tuple_classes.add(cls)
        keep(create_tuple)
    elif cls.__module__ not in ("program", "api", "collections"):
        return NotImplemented
    content, attributes = parts.read_content(value, base), parts.list_attributes(value)
    if base in parts.FIXED_CONTENT:
        arguments, state = (cls, content), (None, None, attributes) if attributes else None
    else:
        arguments, state = (cls,), (content, parts.read_setting(value, base), attributes)
    return parts.create, arguments, state, None, None, parts.fill


@functools.cache
def is_plain(cls: Any) -> bool:
    return is_ordinary(cls) and not may_fail_to_load(cls)


def is_ordinary(cls: Any) -> bool:
    # `pickle` assigns to slots, but writes straight into a `__dict__`.
    names = DISTURBING_METHODS + ("__setattr__",) * bool(parts.list_slots(cls))
    return all(getattr(cls, name, None) is getattr(object, name, None) for name in names)


def has_only_dict(cls: type) -> bool:
    found = (vars(base)["__dict__"] for base in cls.__mro__ if "__dict__" in vars(base))
    return type(next(found, None)) is types.GetSetDescriptorType and not parts.list_slots(cls)


def reduce_with_attributes(value: Any) -> Any:
    """Reduces an instance of a subclass of Random or the like, which would lose its attributes."""
    function, arguments, state, *_ = *value.__reduce_ex__(pickle.HIGHEST_PROTOCOL), None
    return function, arguments, (state, parts.list_attributes(value)), None, None, fill_both


def fill_both(value: object, state: tuple[object, dict[str, object]]) -> None:
    parts.set_attributes(parts.rebuild(lambda: value, (), state[0]), state[1])


def get_constant(place: int) -> Any:
    return constants[place]


def bind(method: Any, owner: object) -> object:
    return method.__get__(owner)


def create_function(code_place: int, globals_place: int, closure: Any) -> types.FunctionType:
    return types.FunctionType(
        get_constant(code_place), get_constant(globals_place), closure=closure
    )


def fill_function(function: object, state: dict[str, object]) -> None:
    for name, value in state.items():
        setattr(function, name, value)


def fill_cell(cell: types.CellType, content: list[object]) -> None:
    for value in content:
        cell.cell_contents = value


def reduce_count(counter: itertools.count[Any]) -> Any:
    """A counter shows its state only in its repr: `count(5)` or `count(5, 2)`."""
    return itertools.count, tuple(ast.literal_eval(f"[{repr(counter)[len('count(') : -1]}]"))


copyreg.pickle(itertools.count, reduce_count)


def reduce_by_itself(value: Any) -> Any:
    """Reduces a value as `pickle` and `copy` do."""
    registered: Any = copyreg.dispatch_table.get(type(value))
    return registered(value) if registered else value.__reduce_ex__(4)


def dump(values: tuple[object, ...]) -> tuple[bytes, Pickler]:
    file = io.BytesIO()
    pickler = Pickler(file, pickle.HIGHEST_PROTOCOL)
    pickler.dump(values)
    if pickler.needs_trial:
        pickle.loads(file.getvalue())
    return file.getvalue(), pickler


def pickle_all(*values: object) -> bytes | None:
    """Returns None if a value cannot be pickled, or could not be loaded again."""
    try:
        return dump(values)[0]
    except Exception:  # noqa: BLE001 - the program's __hash__ may raise anything
        return None


def find_shared(objects: tuple[object, ...], variables: object) -> tuple[bytes, dict[int, object]]:
    """Pickles objects. Also returns the parts that they share with variables, by address."""
    pickled, pickler = dump(objects)
    memo, other_memo = pickler.memo.copy(), dump((variables,))[1].memo.copy()
    common = (memo[address][1] for address in memo.keys() & other_memo.keys() - places.keys())
    return pickled, {
        id(each): each
        for each in common
        if type(each) not in VALUE_TYPES and each is not get_constant
    }


def pickle_apart(*values: object) -> bytes | None:
    """Takes objects, and then their variables. Returns None if they share a part."""
    middle = len(values) // 2
    try:
        pickled, shared = find_shared(values[:middle], values[middle:])
    except Exception:  # noqa: BLE001
        return None
    return None if shared else pickled


def pickle_sharing(value: object, variables: list[object], count: int) -> bytes | None:
    """Pickles an object without its shared parts, which it adds to the `count` variables."""
    try:
        shared = find_shared((value,), variables)[1]
        known = {id(each): place for place, each in enumerate(variables) if place >= count}

        def find_place(part: object) -> int | None:
            if id(part) in shared and id(part) not in known:
                known[id(part)] = len(variables)
                variables.append(part)
            return known.get(id(part))

        file = io.BytesIO()
        pickler: Any = Pickler(file, pickle.HIGHEST_PROTOCOL)
        pickler.persistent_id = find_place
        pickler.dump((value,))
    except Exception:  # noqa: BLE001
        return None
    return file.getvalue()


def unpickle(pickled: bytes, index: int, variables: list[object] | None) -> object:
    if variables is None:
        return pickle.loads(pickled)[index]
    unpickler: Any = pickle.Unpickler(io.BytesIO(pickled))
    unpickler.persistent_load = variables.__getitem__
    return unpickler.load()[index]


def explain_failure(name: str, root: object) -> str:
    """Returns a sentence on the part of a value that `pickle_all` fails for."""
    path, value = (), root
    for inner_path, part in parts.walk(root):
        if inner_path[: len(path)] == path and pickle_all(part) is None:
            path, value = inner_path, part
    return f"{name}{parts.format_path(path)} is {parts.describe(value)}, which cannot be copied"
