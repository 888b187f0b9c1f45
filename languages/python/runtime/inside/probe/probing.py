"""The functions that `probe_hooks.ts` calls. Only a replay for the debugger imports this folder."""

import ast
import sys
import types
from typing import Any

import describing
import host
import printed_text
import saving
from host import hooks
from instrumenting import FUNCTION_MARK, Instrumenter
from sites import Sites

TOOL = 1
EVENTS = sys.monitoring.events

sites: Sites

classify = describing.classify
describe = describing.describe_cached
describe_key = describing.describe_key
list_parts = describing.list_parts


def compile_again(source: str, *functions: Any) -> None:
    """Replaces the program's code with code that calls the host's functions."""
    global sites
    # No program can write these names.
    hooks.update((f"<{each.__name__}>", each) for each in functions)
    # A stand-in adds a frame to a call, and describing needs some at the deepest point.
    sys.setrecursionlimit(3 * host.DEPTH_MAX)
    printed_text.is_probed = True
    tree = ast.parse(host.program_source, optimize=0)
    sites = Sites(source, tree)
    host.rewrite(tree, list(ast.walk(tree)))
    tree = Instrumenter(sites).copy_unreported(tree)
    code = compile(tree, saving.FILE_NAME, "exec", dont_inherit=True, optimize=0)
    constants = (part for each in saving.list_code(host.code) for part in each.co_consts)
    sets = {frozenset(map(repr, each)): each for each in constants if type(each) is frozenset}
    host.code = restore_sets(code, sets)
    watch_functions(host.code)


def restore_sets(constant: Any, sets: dict[frozenset[str], Any]) -> Any:
    """Keeps the first compilation's sets. Their order depends on the strings interned before."""
    if type(constant) is types.CodeType:
        parts = (restore_sets(each, sets) for each in constant.co_consts)
        return constant.replace(co_consts=tuple(parts))
    if type(constant) is frozenset:
        return sets.get(frozenset(map(repr, constant)), constant)
    return constant


def read_outline() -> str:
    return sites.to_json(saving.program_globals)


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

        # An error about its arguments has this name.
        call.__module__, call.__qualname__ = method.__module__, method.__qualname__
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
