"""Gives each node its own value for `TIMEOUT = random.uniform(...)` at the top level of a file.

The top level runs once, for all nodes. So each node repeats the assignments that have drawn a random
number, and those that depend on them, before its first call.
"""

import ast
import dataclasses
import dis
import enum
import sys
import types
from collections.abc import Iterator
from typing import Any

import saving
import simulator


@dataclasses.dataclass
class Assignment:
    owner: object
    names: list[str]
    value: ast.expr


# Each assignment to repeat, with the code of its value.
repeated: list[tuple[Assignment, types.CodeType]] = []
# Each node has its own.
is_due = False


def prepare(module: types.ModuleType, tree: Any, code: types.CodeType) -> None:
    """Call it after the top level has run, and before `simulator.variables` is read."""
    global is_due
    if not simulator.drawing_lines:
        return
    # A demo at the end of the file draws, too, but no function reads its variables.
    needed = set(list_read_globals(code))
    for each in reversed(list(list_drawn(module, tree))):
        if each.owner is not module or needed.intersection(each.names):
            needed.update(list_names(each.value))
            value = compile(ast.Expression(each.value), saving.FILE_NAME, "eval")
            saving.add_constants(saving.list_code(value))
            repeated.insert(0, (each, value))
            simulator.variables.extend((each.owner, name) for name in each.names)
    if repeated:
        is_due = True
        simulator.variables.append((sys.modules[__name__], "is_due"))


def run() -> None:
    global is_due
    is_due = False
    for each, code in repeated:
        value = eval(code, saving.program_globals, vars(each.owner))
        for name in each.names:
            setattr(each.owner, name, value)


def list_drawn(module: types.ModuleType, tree: ast.Module) -> Iterator[Assignment]:
    """Yields the assignments of random values. Any other use of one gets a warning."""
    drawn: set[str] = set()
    for owner, statement in list_statements(module, tree):
        lines = range(statement.lineno, (statement.end_lineno or 0) + 1)
        has_drawn = not simulator.drawing_lines.isdisjoint(lines)
        if isinstance(statement, ast.FunctionDef):
            # Only its defaults are computed at the top level.
            has_drawn = has_drawn or not drawn.isdisjoint(list_names(statement.args))
        assignment = read_assignment(owner, statement)
        if not has_drawn and (assignment is None or drawn.isdisjoint(list_names(assignment.value))):
            continue
        if assignment is None or keeps_copy(owner):
            simulator.noticed.add((statement.lineno, "drawn"))
        else:
            drawn.update(assignment.names)
            yield assignment


def list_statements(module: types.ModuleType, tree: ast.Module) -> Iterator[tuple[Any, ast.stmt]]:
    for statement in tree.body:
        if isinstance(statement, ast.ClassDef) and statement.name in vars(module):
            yield from ((vars(module)[statement.name], each) for each in statement.body)
        else:
            yield module, statement


def read_assignment(owner: object, statement: ast.stmt) -> Assignment | None:
    match statement:
        case ast.AnnAssign(target=ast.Name(name), value=ast.expr() as value):
            return Assignment(owner, [name], value)
        case ast.Assign(targets, value) if all(type(each) is ast.Name for each in targets):
            return Assignment(owner, [name for each in targets for name in list_names(each)], value)
        case _:
            return None


def keeps_copy(owner: Any) -> bool:
    """Returns whether a class has built its constructor or its members from its attributes."""
    is_class = isinstance(owner, type)
    return is_class and (dataclasses.is_dataclass(owner) or issubclass(owner, enum.Enum | tuple))


def list_names(node: ast.AST) -> list[str]:
    return [each.id for each in ast.walk(node) if type(each) is ast.Name]


def list_read_globals(code: types.CodeType) -> Iterator[str]:
    for each in saving.list_code(code):
        yield from (op.argval for op in dis.get_instructions(each) if op.opname == "LOAD_GLOBAL")
