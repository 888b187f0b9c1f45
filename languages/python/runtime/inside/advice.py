"""Adds to an exception's message what to write instead, and finds a line for one that has none."""

import ast
import dataclasses
import re
from typing import Any, TypeGuard

import saving
import shapes
from outline import find_respelling, find_similar, is_self, list_assignments

KEYWORD_AS_NAME = re.compile(
    r"[\w)\]]\.(from|class|global)\b|\b(from|class|global)\s*(?:[=!,:)\]}]|in\b|not\b|$)"
)
# The operators of other languages, with Python's.
OPERATORS = {"===": "==", "!==": "!=", "&&": "and", "||": "or", "++": "+= 1"}


def advise_on_syntax(error: SyntaxError) -> str:
    text, start = error.text or "", max((error.offset or 1) - 1, 0)
    # Strings and comments may contain anything.
    code = re.sub(r"""("[^"]*"|'[^']*'|#.*)""", lambda match: " " * len(match[0]), text)
    if match := KEYWORD_AS_NAME.search(code):
        name = match[1] or match[2]
        return f"'{name}' is a keyword in Python, so write '{name}_'"
    nearby = code[max(start - 2, 0) : start + 3]
    found = next((each for each in OPERATORS if each in nearby), None)
    return f"Write '{OPERATORS[found]}' instead of '{found}'" if found else ""


def advise(error: BaseException, line: int | None, nodes: list[ast.AST]) -> str:
    if isinstance(error, AttributeError) and error.name:
        return advise_on_attribute(error.obj, error.name)
    if isinstance(error, KeyError) and error.args and isinstance(key := error.args[0], str):
        keys = {k.value for n in nodes if type(n) is ast.Dict for k in n.keys if is_string(k)}
        meant = None if key in keys else find_respelling(key, keys)
        return f"Did you mean: {meant!r}?" if meant else ""
    pattern = (
        r"'(\w+)' (object is not subscriptable|object does not support item|is not a container)"
    )
    match = re.search(pattern, str(error)) if isinstance(error, TypeError) else None
    cls = match and (shapes.own_classes.get(match[1]) or shapes.api_classes.get(match[1]))
    if cls is None or not dataclasses.is_dataclass(cls):
        return ""
    strings = [n.value for n in nodes if is_string(n) and n.lineno == line]
    return advise_on_fields(cls, strings)


def is_string(node: Any) -> TypeGuard[Any]:
    return type(node) is ast.Constant and type(node.value) is str


def advise_on_attribute(owner: Any, name: str) -> str:
    if isinstance(owner, dict) and name in owner:
        return f"Read a key of a dict with brackets: [{name!r}]"
    if name in ("get", "keys", "items", "values") and dataclasses.is_dataclass(owner):
        return advise_on_fields(owner, [])
    if type(owner).__module__ == "program":
        for key, part in getattr(owner, "__dict__", {}).items():
            if type(part).__name__ == "Context" and hasattr(part, name):
                return f"Did you mean: '{key}.{name}'?"
    similar = find_similar(name, dir(owner))
    return f"Did you mean: {similar!r}?" if similar else ""


def advise_on_fields(cls: Any, keys: list[str]) -> str:
    """`keys` are the strings in the line, one of which may be meant as a field."""
    fields = list(cls.__dataclass_fields__)
    meant = (key if key in fields else find_respelling(key, fields) for key in keys)
    example = next(filter(None, meant), fields[-1] if fields else None)
    return f"It is not a dict: its fields follow a dot, as in .{example}" if example else ""


def explain_failed_call(
    error: TypeError, program: dict[str, Any], nodes: list[ast.AST]
) -> tuple[str, int | None]:
    """Returns advice and a line if the simulator could not even start one of the functions."""
    text = str(error)
    if text.endswith("object is not callable"):
        classes = (each for each in nodes if type(each) is ast.ClassDef)
        if hiding := next(filter(None, map(find_hiding_attribute, classes)), None):
            return f"Your attribute '{hiding.attr}' hides the method '{hiding.attr}'", hiding.lineno
    call = re.match(r"(\w+)(?:\.(\w+))?\(\) (takes|missing)", text)
    owner = program.get(call[1]) if call else None
    if call is None or owner is None:
        return "", None
    function: Any = getattr(owner, call[2], None) if call[2] else owner
    function = getattr(function, "__wrapped__", function)
    advice = "The simulator passes the arguments that api.py lists"
    if saving.is_program_function(function):
        return advice, function.__code__.co_firstlineno
    if text.endswith("takes no arguments"):
        advice = f"{call[1]} has no constructor named '__init__'"
    return advice, getattr(owner, "__firstlineno__", None)


def find_hiding_attribute(cls: ast.ClassDef) -> ast.Attribute | None:
    methods = {n.name for n in cls.body if type(n) is ast.FunctionDef and not n.decorator_list}
    for target, value in list_assignments(ast.walk(cls)):
        is_function = (
            type(value) is ast.Lambda or type(value) is ast.Attribute and value.attr in methods
        )
        if type(target) is not ast.Attribute or not is_self(target.value):
            continue
        if target.attr in methods and not is_function:
            return target
    return None
