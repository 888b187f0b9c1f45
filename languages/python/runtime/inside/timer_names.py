"""Lets a member of an enum name a timer, and hands the same member to `on_timer`.

The engine gets `Timer.ELECTION` as a string. Programs without such names run unchanged.
"""

import ast
import enum
import functools
import re
import types
from collections.abc import Callable
from typing import Any

import saving
from outline import read_last_name

NAME_IS_NO_LITERAL = re.compile(r"""set_timer\b(?!\(\s*f?["'])""")


def allow_enums(source: str, nodes: list[ast.AST], classes: list[type], context: Any) -> None:
    """Changes the context's class and the program's classes, before they are frozen."""
    # A member of a StrEnum is equal to the string that `on_timer` gets.
    enums = [cls for cls in classes if issubclass(cls, enum.Enum) and not issubclass(cls, str)]
    if not enums or not hasattr(context, "set_timer") or not NAME_IS_NO_LITERAL.search(source):
        return
    members = {
        f"{cls.__name__}.{member.name}": member
        for cls in enums
        if not is_used_by_value(cls, nodes)
        for member in cls
    }
    if not members:
        return
    names = {member: name for name, member in members.items()}
    context.set_timer = convert_name(context.set_timer, enum.Enum, names)
    context.clear_timer = convert_name(context.clear_timer, enum.Enum, names)
    for cls in classes:
        if isinstance(handler := vars(cls).get("on_timer"), types.FunctionType):
            type.__setattr__(cls, "on_timer", convert_name(handler, str, members))


def is_used_by_value(cls: type[enum.Enum], nodes: list[ast.AST]) -> bool:
    """Returns whether `on_timer` expects the member's string, as in `name == Timer.A.value`."""
    if not all(isinstance(member.value, str) for member in cls):
        return False
    compared: list[ast.expr | None] = []
    for node in nodes:
        match node:
            case ast.Call(ast.Name(cls.__name__)) | ast.Subscript(ast.Name(cls.__name__)):
                return True
            case ast.Compare(left, _, others):
                compared += [
                    part for each in (left, *others) for part in getattr(each, "elts", [each])
                ]
            case ast.MatchValue(value) | ast.Subscript(slice=value):
                compared.append(value)
            case ast.Dict(keys):
                compared += keys
            case _:
                pass
    owners = (read_last_name(each.value) for each in compared if type(each) is ast.Attribute)
    return cls.__name__ not in owners


def convert_name(method: Any, kind: type, table: dict[Any, Any]) -> Callable[..., object]:
    @functools.wraps(method)
    def converting(self: object, *values: object, **keywords: object) -> object:
        if values and isinstance(values[0], kind):
            values = table.get(values[0], values[0]), *values[1:]
        elif isinstance(name := keywords.get("name"), kind):
            keywords["name"] = table.get(name, name)
        return method(self, *values, **keywords)

    saving.add_constants([converting])
    return converting
