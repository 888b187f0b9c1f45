"""The functions that `probe_hooks.ts` calls. Only a replay for the debugger imports this folder."""

import ast
import sys
import types
from typing import Any

import describing
import saving
from instrumenting import FUNCTION_MARK, Instrumenter
from sites import Sites

TOOL = 1
EVENTS = sys.monitoring.events

# The host's functions, under names that no program can write.
hooks: dict[str, Any] = {}
sites: Sites

classify = describing.classify
describe = describing.describe


def connect(*functions: Any) -> None:
    hooks.update((f"<{each.__name__}>", each) for each in functions)
    # A stand-in adds a frame to a call, and describing needs some at the deepest point.
    sys.setrecursionlimit(3 * sys.getrecursionlimit())


def find_sites(source: str, tree: ast.Module) -> None:
    """Call it before anything rewrites the tree."""
    global sites
    sites = Sites(source, tree)


def instrument(tree: ast.Module) -> ast.Module:
    return Instrumenter(sites).copy_unreported(tree)


def watch_functions(program: types.CodeType) -> None:
    """Lets Python itself tell when a function starts and ends, also through `yield` or an error."""
    sys.monitoring.use_tool_id(TOOL, "probe")
    for event in (EVENTS.PY_START, EVENTS.PY_RESUME, EVENTS.PY_THROW):
        sys.monitoring.register_callback(TOOL, event, hooks["<enter>"])
    for event in (EVENTS.PY_RETURN, EVENTS.PY_YIELD, EVENTS.PY_UNWIND):
        sys.monitoring.register_callback(TOOL, event, hooks["<leave>"])
    # These two cannot be limited to some functions.
    sys.monitoring.set_events(TOOL, EVENTS.PY_THROW | EVENTS.PY_UNWIND)
    events = EVENTS.PY_START | EVENTS.PY_RESUME | EVENTS.PY_RETURN | EVENTS.PY_YIELD
    for code in saving.list_code(program):
        sys.monitoring.set_local_events(TOOL, code, events)
        marks = (each for each in code.co_consts if type(each) is tuple)
        site = next((each[-1] for each in marks if each[:1] == (FUNCTION_MARK,)), None)
        hooks["<register>"](site, code)


class Target(tuple[int, Any]):
    """A site and an object. It stands for `a` in `a.b = c` or `del a[b]`, and sees the change."""

    def __getattribute__(self, name: str) -> Any:
        _, owner = self
        return getattr(owner, name)

    def __getitem__(self, key: Any) -> Any:
        _, owner = self
        return owner[key]

    def __setattr__(self, name: str, value: object) -> None:
        site, owner = self
        setattr(owner, name, value)
        hooks["<write>"](site, value)

    def __setitem__(self, key: object, value: object) -> None:
        site, owner = self
        owner[key] = value
        hooks["<write>"](site, value)

    def __delattr__(self, name: str) -> None:
        site, owner = self
        delattr(owner, name)
        hooks["<change>"](site, owner)

    def __delitem__(self, key: object) -> None:
        site, owner = self
        del owner[key]
        hooks["<change>"](site, owner)


class Receiver(tuple[int, Any]):
    """A site and an object. It stands for `a` in `a.append(b)`, and sees the call return."""

    def __getattribute__(self, name: str) -> Any:
        site, owner = self
        method = getattr(owner, name)
        if not is_collection_method(method):
            return method

        def call(*values: object, **keywords: object) -> object:
            result = method(*values, **keywords)
            hooks["<change>"](site, method.__self__)
            return result

        return call


def is_collection_method(method: Any) -> bool:
    if type(method) is types.MethodType:
        function = method.__func__
        return type(function) is types.FunctionType and function.__module__ == "collections"
    is_built_in = issubclass(type(method), types.BuiltinMethodType)
    return is_built_in and issubclass(type(method.__self__), describing.CONTAINERS)


def create_target(site: int, owner: object) -> Target:
    return Target((site, owner))


def create_receiver(site: int, owner: object) -> Receiver:
    return Receiver((site, owner))
