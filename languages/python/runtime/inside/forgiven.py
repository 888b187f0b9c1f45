"""Notices code that works here, but would fail in separate processes.

All nodes share one interpreter. So equal strings and small numbers are often the same object, and
`hash` has one seed. Only suspicious expressions are rewritten, and their results stay the same.
"""

import ast
import dataclasses
import enum
import itertools
import json
from collections.abc import Iterator
from typing import Any

from outline import list_assignments, read_last_name
from simulator import noticed


def compare_identity(one: Any, other: Any, line: int) -> bool:
    if isinstance(one, enum.Enum) and isinstance(other, enum.Enum):
        return one is other
    if isinstance(one, str) and isinstance(other, str):
        if str.__eq__(one, other):
            noticed.add((line, "strings"))
    elif type(one) in (int, float) and type(other) in (int, float):
        if one == other:
            noticed.add((line, "numbers"))
    elif one is not other and type(one) is type(other) and are_equal_values(one, other):
        noticed.add((line, "copies"))
    return one is other


def are_equal_values(one: Any, other: Any) -> bool:
    """Compares immutable values without running the program's `__eq__`."""
    if type(one) is not type(other):
        return False
    if isinstance(one, tuple):
        return len(one) == len(other) and all(map(are_equal_values, one, other))
    if is_frozen(one):
        return are_equal_values(read_fields(one), read_fields(other))
    return one is other or type(one) in (str, bytes, int, float) and one == other


def is_frozen(value: object) -> bool:
    parameters = getattr(type(value), "__dataclass_params__", None)
    return parameters is not None and parameters.frozen and parameters.eq


def read_fields(value: Any) -> tuple[object, ...]:
    return tuple(getattr(value, field.name, None) for field in dataclasses.fields(value))


def check_hashed(value: object, line: int) -> object:
    if has_text(value):
        noticed.add((line, "hash"))
    return value


def has_text(value: object) -> bool:
    if isinstance(value, tuple | frozenset):
        return any(map(has_text, value))
    return has_text(read_fields(value)) if is_frozen(value) else isinstance(value, str | bytes)


# No program can write these names.
BUILTINS = {"<is>": compare_identity, "<hashed>": check_hashed}


def list_noticed() -> str:
    return json.dumps(sorted(noticed))


def rewrite(source: str, nodes: list[ast.AST]) -> bool:
    """Changes a program's syntax tree in place. Returns False if there was nothing to change."""
    comparisons = list_suspicious_comparisons(nodes)
    for node in comparisons:
        node.left = create_call("<is>", node, [node.left, node.comparators[0]])
        node.comparators = [ast.copy_location(ast.Constant(True), node)]
    hashes = list_hash_calls(nodes) if "hash(" in source else []
    for node in hashes:
        node.args = [create_call("<hashed>", node, node.args)]
    return bool(comparisons or hashes)


def create_call(name: str, place: ast.expr, values: list[ast.expr]) -> ast.expr:
    function = ast.copy_location(ast.Name(name), place)
    line = ast.copy_location(ast.Constant(place.lineno), place)
    return ast.copy_location(ast.Call(function, [*values, line]), place)


def list_suspicious_comparisons(nodes: list[ast.AST]) -> list[ast.Compare]:
    found = [
        node
        for node in nodes
        if type(node) is ast.Compare
        and isinstance(node.ops[0], ast.Is | ast.IsNot)
        and len(node.ops) == 1
        and not is_singleton(node.left)
        and not is_singleton(node.comparators[0])
    ]
    if not found:
        return found
    module: Any = nodes[0]
    enums = {
        node.name
        for node in module.body
        if type(node) is ast.ClassDef and list(map(read_last_name, node.bases)) == ["Enum"]
    }
    found = [
        node
        for node in found
        if not any(
            type(side) is ast.Attribute and read_last_name(side.value) in enums
            for side in (node.left, *node.comparators)
        )
    ]
    return list(itertools.filterfalse(Evidence(nodes).is_deliberate, found)) if found else found


def is_singleton(node: ast.expr) -> bool:
    if type(node) is ast.Constant:
        return node.value is None or isinstance(node.value, bool)
    return type(node) is ast.Call and read_last_name(node.func) == "type"


def is_constant(node: ast.expr) -> bool:
    if type(node) is ast.IfExp:
        return is_constant(node.body) and is_constant(node.orelse)
    return isinstance(node, ast.Name | ast.Attribute) and read_last_name(node).isupper()


class Evidence:
    """Signs that an `is` is right in separate processes, too."""

    def __init__(self, nodes: list[ast.AST]) -> None:
        constant_targets = set(list_constant_targets(nodes))
        stores = [n for n in nodes if type(n) is ast.Attribute and type(n.ctx) is ast.Store]
        # Attributes that only ever get a named constant, and so never a copy.
        self.states = {n.attr for n in stores} - {
            n.attr for n in stores if n not in constant_targets
        }
        self.sentinels: set[str] = set()
        # Comparisons as in `a is b or a == b`.
        self.shortcuts: list[ast.expr] = []
        for node in nodes:
            if type(node) is ast.Call and read_last_name(node) in ("get", "pop", "getattr", "next"):
                self.sentinels.update(map(read_last_name, filter(is_constant, node.args[1:])))
            elif type(node) is ast.arguments:
                self.sentinels.update(map(read_last_name, filter(is_constant, node.defaults)))
            elif type(node) is ast.BoolOp:
                pairs = [read_sides(each) for each in node.values]
                self.shortcuts += [n for n in node.values if pairs.count(read_sides(n)) > 1]

    def is_deliberate(self, node: ast.Compare) -> bool:
        sides = node.left, node.comparators[0]
        return node in self.shortcuts or any(
            is_constant(one)
            and (
                read_last_name(one) in self.sentinels
                or type(other) is ast.Attribute
                and read_last_name(other.value) == "self"
                and other.attr in self.states
            )
            for one, other in (sides, sides[::-1])
        )


def list_constant_targets(nodes: list[ast.AST]) -> Iterator[ast.expr]:
    """Yields the targets that get a named constant, also through a method like `become(role)`."""
    yield from (target for target, value in list_assignments(nodes) if is_constant(value))
    calls = [node for node in nodes if type(node) is ast.Call]
    for function in (node for node in nodes if type(node) is ast.FunctionDef):
        uses = [each.args for each in calls if read_last_name(each.func) == function.name]
        names = [
            parameter.arg
            for place, parameter in enumerate(function.args.args[1:])
            if uses and all(len(values) > place and is_constant(values[place]) for values in uses)
        ]
        for target, value in list_assignments(ast.walk(function) if names else ()):
            if type(value) is ast.Name and value.id in names:
                yield target


def read_sides(node: ast.expr) -> object:
    if type(node) is not ast.Compare:
        return node
    return {*map(ast.dump, (node.left, *node.comparators))}


def list_hash_calls(nodes: list[ast.AST]) -> list[ast.Call]:
    functions = [node for node in nodes if type(node) is ast.FunctionDef]
    if any(each.name == "hash" for each in functions):
        return []
    # The value of `__hash__` never leaves its process.
    private = {node for each in functions if each.name == "__hash__" for node in ast.walk(each)}
    return [
        node
        for node in nodes
        if type(node) is ast.Call
        and type(node.func) is ast.Name
        and node.func.id == "hash"
        and len(node.args) == 1
        and type(node.args[0]) is not ast.Starred
        and node not in private
    ]
