"""Gives each node its own variables outside of objects.

Running the file again for each node would take too long. So all nodes use the same classes and
functions, and before each call, the host installs the node's values of everything that can change:
globals, class attributes, default arguments and closures. Classes without such an attribute are
frozen.
"""

import ast
import collections
import dataclasses
import enum
import functools
import gc
import types
from collections.abc import Iterator
from typing import Any

import library
import parts
import saving

type Variable = tuple[object, str]

MUTABLE_TYPES = (
    list,
    dict,
    set,
    bytearray,
    collections.deque,
    collections.UserDict,
    collections.UserList,
    collections.ChainMap,
    Iterator,
    *parts.VIEWS,
)
ATOMS = (int, float, str)
CACHE_TYPE = type(functools.cache(len))
WRAPPER_TYPES = (
    CACHE_TYPE,
    types.FunctionType,
    functools.cached_property,
    functools.partialmethod,
    functools.singledispatchmethod,
)


class Missing:
    """Stands for a variable that has no value yet."""


class SharedState:
    def __init__(self, module: types.ModuleType, nodes: list[ast.AST]) -> None:
        self.variables: list[Variable] = []
        self.classes: list[type] = []
        self.functions: list[types.FunctionType] = []
        self.caches: list[Any] = []
        self._installed: list[object] = []
        self._has_nonlocal = any(isinstance(node, ast.Nonlocal) for node in nodes)
        self._seen: set[int] = set()
        self._changes_classes = False
        # A dataclass's `__init__` recognizes this default with `is`.
        saving.add_constants([vars(dataclasses)["_HAS_DEFAULT_FACTORY"]])
        self._visit_attributes(module)
        self._add_assigned(module, nodes)

    def read(self) -> list[object]:
        return [read_variable(owner, name) for owner, name in self.variables]

    def store(self) -> None:
        """Stores the current values in the list that was installed last, which may be longer."""
        self._installed[: len(self.variables)] = self.read()

    def install(self, values: list[object]) -> None:
        self.store()
        self._installed = values
        for (owner, name), value in zip(self.variables, values):
            if value is not Missing:
                setattr(owner, name, value)
            elif read_variable(owner, name) is not Missing:
                delattr(owner, name)
        for cache in self.caches:
            cache.cache_clear()

    def list_unchanging_classes(self) -> list[type]:
        # Python refuses to change the class of an object from or to a frozen one.
        if self._changes_classes:
            return []
        return [cls for cls in self.classes if all(cls is not each for each, _ in self.variables)]

    def _visit_attributes(self, owner: object) -> None:
        for name, value in list(vars(owner).items()):
            is_internal = name.startswith("_") and name.endswith("_") or name == "_field_defaults"
            # Special methods are searched for default arguments, too.
            if not is_internal or callable(value):
                self._visit(owner, name, value)

    def _visit(self, owner: object, name: str, value: Any) -> None:
        if can_change(value):
            self.variables.append((owner, name))
            self._visit_parts(value)
        else:
            self._visit_constant(value)

    def _visit_parts(self, value: object) -> None:
        """Finds the classes and sentinels that only a table or the like holds."""
        queue, seen = [value], {id(value)}
        for part in queue:
            if type(part) is object or isinstance(part, type):
                self._visit_constant(part)
            elif not isinstance(part, types.FunctionType | types.ModuleType):
                inner = {
                    id(each): each for each in gc.get_referents(part) if type(each) not in ATOMS
                }
                queue += [each for address, each in inner.items() if address not in seen]
                seen.update(inner)

    def _visit_constant(self, value: Any) -> None:
        if id(value) in self._seen:
            return
        self._seen.add(id(value))
        saving.add_constants([value])
        if isinstance(value, type):
            if value.__module__ == "program":
                self.classes.append(value)
                self._visit_attributes(value)
                self._visit_fields(value)
                for base in value.__bases__:
                    self._visit_constant(base)
        elif isinstance(value, CACHE_TYPE):
            self.caches.append(value)
        elif saving.is_program_function(value):
            self._visit_function(value)
        elif isinstance(value, tuple | frozenset):
            for part in value:
                self._visit_constant(part)
        for function in list_wrapped(value):
            self._visit_constant(function)

    def _visit_fields(self, cls: type) -> None:
        """Finds the defaults and factories in the constructor of a dataclass or named tuple."""
        init = cls.__new__ if issubclass(cls, tuple) else vars(cls).get("__init__")
        if not isinstance(init, types.FunctionType) or saving.is_program_function(init):
            return
        self._visit_defaults(init)
        for name, cell in zip(init.__code__.co_freevars, init.__closure__ or ()):
            if name.startswith("__dataclass_dflt_"):
                self._visit(cell, "cell_contents", cell.cell_contents)

    def _visit_defaults(self, function: types.FunctionType) -> None:
        self._visit(function, "__defaults__", function.__defaults__)
        if can_change(tuple((function.__kwdefaults__ or {}).values())):
            self.variables.append((function, "__kwdefaults__"))

    def _visit_function(self, function: types.FunctionType) -> None:
        self.functions.append(function)
        self._visit_attributes(function)
        self._visit_defaults(function)
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
            if (
                name.startswith("__")
                or (content := read_variable(cell, "cell_contents")) is Missing
            ):
                continue
            if self._has_nonlocal:
                self.variables.append((cell, "cell_contents"))
            self._visit(cell, "cell_contents", content)

    def _add_assigned(self, module: types.ModuleType, nodes: list[ast.AST]) -> None:
        """Adds what the code assigns with `global x`, `Class.x = ` or `cls.x = `."""
        counting: dict[str, list[object]] = {}
        for function in self.functions:
            for name in vars(function):
                counting.setdefault(name, []).append(function)
        for node in nodes:
            match node:
                case ast.Global(names=names):
                    self.variables += [(module, name) for name in names]
                case ast.Attribute(attr="__class__", ctx=ast.Store()) | ast.Constant("__class__"):
                    self._changes_classes = True
                case ast.Attribute(base, name, ast.Store() | ast.Del()) | ast.Call(
                    ast.Name("setattr"), [base, ast.Constant(str(name)), _]
                ):
                    # A decorator knows its wrapper under another name: `wrapper.calls += 1`.
                    owners = self._find_owners(module, base) or counting.get(name, ())
                    self.variables += [
                        (owner, each) for owner in owners for each in self._list_spellings(name)
                    ]

    def _list_spellings(self, name: str) -> list[str]:
        """Inside a class `A`, Python spells the private name `__x` as `_A__x`."""
        if not name.startswith("__") or name.endswith("__"):
            return [name]
        return [name, *(f"_{cls.__name__.lstrip('_')}{name}" for cls in self.classes)]

    def _find_owners(self, module: types.ModuleType, base: ast.expr) -> list[Any]:
        match base:
            case ast.Name("cls") | ast.Call(ast.Name("type")) | ast.Attribute(attr="__class__"):
                return [cls for cls in self.classes if not issubclass(cls, enum.Enum)]
            case ast.Name(name):
                owner = vars(module).get(name)
                is_class = any(owner is cls for cls in self.classes)
                return [owner] if is_class or saving.is_program_function(owner) else []
            case ast.Attribute(attr=name):
                return [cls for cls in self.classes if cls.__qualname__.endswith(f".{name}")]
            case _:
                return []


def list_wrapped(value: Any) -> list[object]:
    """Returns the functions in a wrapper. Its other parts are helpers that cannot be pickled."""
    if isinstance(value, staticmethod | classmethod | types.MethodType):
        return [value.__func__]
    if isinstance(value, property):
        return [value.fget, value.fset, value.fdel]
    if isinstance(value, functools.partial):
        return [value.func]
    if not isinstance(value, WRAPPER_TYPES) or saving.is_program_function(value):
        return []
    # `singledispatch` keeps its functions in a registry.
    registry = getattr(getattr(value, "dispatcher", value), "registry", {})
    found = *vars(value).values(), *registry.values()
    return [each for each in found if isinstance(each, types.FunctionType)]


def read_variable(owner: object, name: str) -> object:
    if isinstance(owner, type):
        return vars(owner).get(name, Missing)
    try:
        return getattr(owner, name)
    except AttributeError, ValueError:
        return Missing


def can_change(value: Any) -> bool:
    if isinstance(value, tuple | frozenset):
        return any(map(can_change, value))
    if isinstance(value, type | enum.Enum):
        return False
    if library.has_state(value):
        return True
    if isinstance(value, types.MethodType | types.BuiltinMethodType | types.MethodWrapperType):
        return can_change(value.__self__)
    if isinstance(value, functools.partial):
        return can_change((value.func, *value.args, *value.keywords.values()))
    parameters = getattr(value, "__dataclass_params__", None)
    if parameters is not None and parameters.frozen:
        members = (each for base in type(value).__mro__ for each in vars(base).values())
        has_cache = any(isinstance(each, functools.cached_property) for each in members)
        fields = (getattr(value, field.name) for field in dataclasses.fields(value))
        return has_cache or any(map(can_change, fields))
    return isinstance(value, MUTABLE_TYPES) or type(value).__module__ in ("program", "api")
