"""Finds all that a program's source uses and the sandbox refuses, so that one attempt shows it.

Like `slips.py`, it runs in an interpreter of its own, which never runs the program.
"""

import ast
import json
import re
from collections.abc import Iterator

import built_ins
import library
import refusals
from outline import list_bound_names

LINES_SHOWN_MAX = 8
NAME_LENGTH_MAX = 60
# These can be created, but not started.
THREADS = ("threading.Thread", "threading.Timer")
# A file may hold its own tests and demos, which the simulator never runs.
OWN_TEST = re.compile(r"main$|demo|[tT]est")


def list_refused_uses(source: str) -> str:
    """Returns JSON with a line and a text for each name, in the order of their first lines."""
    tree = ast.parse(source.removeprefix("\ufeff"), optimize=0)
    nodes = list(walk_used(tree))
    library.load_imports(nodes)
    uses = [*list_missing_imports(tree), *list_calls(nodes)]
    if not built_ins.has_own_loop(source):
        advice = refusals.advise("waiting")
        uses += [(n.lineno, "async def", advice) for n in nodes if type(n) is ast.AsyncFunctionDef]
    grouped: dict[tuple[str, str], list[int]] = {}
    for line, name, advice in sorted(set(uses)):
        grouped.setdefault((name, advice), []).append(line)
    return json.dumps([(lines[0], describe(*key, lines[1:])) for key, lines in grouped.items()])


def describe(name: str, advice: str, other_lines: list[int]) -> str:
    text = f"`{name:.{NAME_LENGTH_MAX}}` is not available: {advice}."
    shown = ", ".join(map(str, other_lines[:LINES_SHOWN_MAX]))
    return f"{text} It is also in line{'s' * (len(other_lines) > 1)} {shown}." if shown else text


def walk_used(node: ast.AST) -> Iterator[ast.AST]:
    match node:
        case ast.If(ast.Compare(ast.Name("__name__"))):
            return
        case ast.FunctionDef(name) | ast.ClassDef(name) if OWN_TEST.match(name):
            return
        case _:
            yield node
    for child in ast.iter_child_nodes(node):
        yield from walk_used(child)


def list_missing_imports(tree: ast.Module) -> Iterator[tuple[int, str, str]]:
    """Leaves out nested imports, since a program may expect them to fail."""
    for node in tree.body:
        names = [each.name for each in node.names] if type(node) is ast.Import else []
        for name in [node.module or "."] if type(node) is ast.ImportFrom else names:
            if look_up(name.partition(".")[0]) is None:
                yield node.lineno, f"import {name}", library.IMPORT_ADVICE


def list_calls(nodes: list[ast.AST]) -> Iterator[tuple[int, str, str]]:
    paths: dict[str, str] = {}
    for node in nodes:
        if type(node) is ast.Import:
            paths |= {each.asname or each.name: each.name for each in node.names}
        elif type(node) is ast.ImportFrom:
            paths |= {each.asname or each.name: f"{node.module}.{each.name}" for each in node.names}
    bound = set(list_bound_names(node for node in nodes if type(node) is not ast.alias))
    for call in (node for node in nodes if type(node) is ast.Call):
        root, dot, rest = read_path(call.func).partition(".")
        name = paths.get(root, root) + dot + rest
        if root in bound or refusals.PREPARATION.fullmatch(name):
            continue
        is_refused = root in paths and type(look_up(name)) is refusals.Unavailable
        if is_refused or name in THREADS or name in built_ins.REFUSED.split():
            yield call.lineno, f"{name}()", refusals.advise(refusals.find_topic(name))


def read_path(node: ast.expr) -> str:
    """Returns `a.b.c` for that code. Any other start than a name is left empty."""
    if type(node) is ast.Attribute:
        return f"{read_path(node.value)}.{node.attr}"
    return node.id if type(node) is ast.Name else ""


def look_up(path: str) -> object:
    """Returns what a program would get for a name such as `os.path.join`, or None."""
    module, *names = path.split(".")
    try:
        value = library.import_module(module)
    except ModuleNotFoundError:
        return None
    for name in names:
        value = getattr(value, name, None)
    return value
