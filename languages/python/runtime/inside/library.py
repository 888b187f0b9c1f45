"""The modules that a program gets. `../../modules.ts` lists those that work.

None of this is a security boundary: the interpreter has no files, clock or network to hide. It
turns mistakes into clear errors, and keeps runs repeatable.
"""

import ast
import builtins
import dataclasses
import decimal
import enum
import gc
import importlib
import operator
import sys
import types
from typing import Any, NoReturn

import archive
import refusals

# Modules of which a program gets only these names, and those of the file in `stand_ins/`. Without
# an entry, it gets the whole module, or only its stand-in if it has one.
KEPT_NAMES = {
    "ast": "literal_eval",
    "concurrent": "",
    "csv": """DictReader DictWriter Error QUOTE_ALL QUOTE_MINIMAL QUOTE_NONE QUOTE_NONNUMERIC reader
        writer""",
    "datetime": "MAXYEAR MINYEAR UTC time timedelta timezone tzinfo",
    "decimal": """Context ConversionSyntax Decimal DecimalException DivisionByZero Inexact
        InvalidOperation Overflow ROUND_CEILING ROUND_DOWN ROUND_FLOOR ROUND_HALF_DOWN
        ROUND_HALF_EVEN ROUND_HALF_UP ROUND_UP Rounded getcontext localcontext setcontext""",
    "inspect": """Parameter Signature cleandoc currentframe get_annotations getdoc getfullargspec
        getmembers getmro isabstract isclass iscoroutinefunction isfunction isgenerator
        isgeneratorfunction ismethod isroutine signature unwrap""",
    "io": "BytesIO IOBase SEEK_CUR SEEK_END SEEK_SET StringIO TextIOBase UnsupportedOperation",
    "os": "PathLike curdir devnull extsep fspath linesep name pardir pathsep sep",
    "os.path": "basename dirname isabs join normpath sep split splitext",
    "reprlib": "Repr recursive_repr repr",
    "sys": """byteorder exc_info exception exit float_info getrecursionlimit getsizeof hexversion
        int_info intern maxunicode platform version version_info""",
    "time": "struct_time",
    "uuid": "NAMESPACE_DNS NAMESPACE_OID NAMESPACE_URL NAMESPACE_X500 NIL UUID uuid3 uuid5",
}
SUBMODULES = "collections.abc concurrent.futures json.decoder logging.handlers os.path"
ALIASES = {"typing_extensions": "typing"}
# Not in the standard library, but a file may hold its own tests.
TEST_FRAMEWORKS = ("pytest",)
MODULES_WITH_STATE = """
    _blake2 _csv _io _md5 _sha1 _sha2 _sha3 array csv difflib graphlib hmac own_concurrent_futures
    own_logging own_queue own_random own_threading own_weakref pprint reprlib textwrap
"""
# The image has these ready. The runtime needs most of them itself.
COMMON_MODULES = """
    __future__ abc bisect collections contextlib copy dataclasses enum functools heapq itertools
    json math operator re string typing
"""
IMPORT_ADVICE = (
    "a program is one file, and can import only api and the standard library, so paste the code "
    "that you need into it"
)

working_names: list[str] = []
modules: dict[str, ReadOnlyModule] = {}


def seal(value: object) -> object:
    """Wraps a function in a method, which cannot get attributes."""
    # NamedTuple and TypedDict are functions, but must stay usable as base classes.
    if isinstance(value, types.FunctionType) and not hasattr(value, "__mro_entries__"):
        return types.MethodType(operator.call, value)
    return value


class ReadOnlyModule(types.ModuleType):
    """The public names of a module. All nodes see the same one, so none may change it."""

    def __init__(self, name: str, values: dict[str, Any]) -> None:
        super().__init__(name)
        vars(self).update(
            (key, seal(value))
            for key, value in values.items()
            if not key.startswith("_")
            and not isinstance(value, types.ModuleType | dict | list | set)
        )
        if "__all__" in values:
            vars(self)["__all__"] = tuple(key for key in values["__all__"] if key in vars(self))

    def __setattr__(self, name: str, value: object) -> NoReturn:
        raise AttributeError(f"The module {self.__name__} cannot be changed")

    def __delattr__(self, name: str) -> NoReturn:
        raise AttributeError(f"The module {self.__name__} cannot be changed")


class PartialModule(ReadOnlyModule):
    """A module of which only a part works."""

    def __getattr__(self, name: str) -> object:
        return refusals.find_unavailable(self.__name__, name)


def rename(stand_in: Any, name: str) -> None:
    """Gives a function or class the name of the one that it replaces, since errors show it."""
    stand_in.__name__ = stand_in.__qualname__ = name


def prepare(working_modules: list[str]) -> None:
    rename(ReadOnlyModule, "module")
    rename(PartialModule, "module")
    working_names.extend(name.partition(".")[0] for name in working_modules)
    for name in COMMON_MODULES.split():
        load_module(name)


def load_module(name: str) -> ReadOnlyModule:
    stand_in = f"own_{name.replace('.', '_')}"
    if name not in KEPT_NAMES and stand_in not in archive.codes:
        module = ReadOnlyModule(name, vars(importlib.import_module(ALIASES.get(name, name))))
    else:
        kept = KEPT_NAMES.get(name, "").split()
        values = {key: getattr(importlib.import_module(name), key) for key in kept}
        if stand_in in archive.codes:
            values |= vars(importlib.import_module(stand_in))
        module = PartialModule(name, values)
    for parent, _, child in (each.partition(".") for each in SUBMODULES.split()):
        if parent == name:
            vars(module)[child] = load_module(f"{name}.{child}")
    modules[name] = module
    return module


def load_imports(nodes: list[ast.AST]) -> list[type]:
    """Loads the modules that a program imports anywhere, and returns their classes.

    If a module were loaded by the first handler that needs it, that run would differ from the next.
    """
    imports = [node for node in nodes if isinstance(node, (ast.Import, ast.ImportFrom))]
    names = [alias.name for node in imports if type(node) is ast.Import for alias in node.names]
    names += [node.module or "" for node in imports if type(node) is ast.ImportFrom]
    packages = {name.partition(".")[0] for name in names}
    missing = [name for name in working_names if name in packages and name not in modules]
    if not missing:
        return []
    for name in missing:
        load_module(name)
    # Leaves out the image's objects, which the collector has frozen.
    classes = [each for each in gc.get_objects() if isinstance(each, type)]
    return [cls for cls in classes if cls.__module__ != "api"]


names_type_of_module = dataclasses.__dict__["_is_type"]


def names_type(annotation: str, cls: type, module: types.ModuleType, *rest: object) -> bool:
    """Lets a dataclass recognize the string "typing.ClassVar" if `typing` is the read-only copy."""
    candidates = module, modules.get(module.__name__, module)
    return any(names_type_of_module(annotation, cls, each, *rest) for each in candidates)


dataclasses.__dict__["_is_type"] = names_type


def import_module(
    name: str,
    _globals: object = None,
    _locals: object = None,
    fromlist: tuple[str, ...] | list[str] | None = (),
    level: int = 0,
) -> object:
    # C code imports its helpers, such as copyreg, through the caller's built-ins, with a list.
    if isinstance(fromlist, list):
        return builtins.__import__(name)
    package = name.partition(".")[0]
    wanted = name if fromlist or level else package
    if wanted in modules:
        return modules[wanted]
    if package in sys.stdlib_module_names or package in TEST_FRAMEWORKS:
        return refusals.Unavailable(wanted)
    raise ModuleNotFoundError(f"No module named {name!r}: {IMPORT_ADVICE}", name=name)


def has_state(value: object) -> bool:
    """Returns whether a value is an object of the library that can change."""
    module = type(value).__module__
    is_configurable = isinstance(value, types.SimpleNamespace | decimal.Context)
    return is_configurable or module in MODULES_WITH_STATE.split()


def seal_members(cls: Any) -> None:
    """Makes the members of an enum read-only. A Flag still creates its combinations later."""

    def set_attribute(member: enum.Enum, name: str, value: object) -> None:
        if not name.startswith("_"):
            raise AttributeError(f"All nodes share {member!r}, so it cannot be changed")
        object.__setattr__(member, name, value)

    cls.__setattr__ = set_attribute
