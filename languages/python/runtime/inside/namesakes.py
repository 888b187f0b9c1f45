"""Decides what a program's class means if it has the name of one of the API's message types."""

import ast
import dataclasses
from typing import Any

import saving
import shapes


def classify(cls: Any, nodes: list[ast.AST]) -> None:
    """Call it before `shapes.add_own_class`. By default, the class replaces that of the API."""
    model = shapes.find_model(cls)
    if model is None or shapes.find_api_base(cls) is not None:
        return
    own = set(map(shapes.to_key, shapes.list_known_attributes(cls)))
    keys = {shapes.to_key(field.name) for field in dataclasses.fields(model)}
    required = {
        shapes.to_key(name) for name, each in (shapes.list_fields(model) or {}).items() if each
    }
    if is_used(model, nodes):
        (shapes.unrelated if own and not required <= own else shapes.twins).append(cls)
    elif own and keys and own.isdisjoint(keys):
        shapes.twins.append(cls)


def is_used(model: type, nodes: list[ast.AST]) -> bool:
    """Returns whether the program refers to a class of the API, other than in an annotation."""
    if any(value is model for value in saving.program_globals.values()):
        return True
    imported = (alias for node in nodes if type(node) is ast.Import for alias in node.names)
    modules = {alias.asname or alias.name for alias in imported if alias.name == "api"}
    annotations = (getattr(node, key, None) for node in nodes for key in ("annotation", "returns"))
    ignored = {id(part) for each in annotations if each for part in ast.walk(each)}
    for node in nodes:
        match node:
            case (
                ast.Attribute(ast.Name(module), model.__name__)
                | ast.Call(args=[ast.Name(module), *_])
            ) if module in modules and id(node) not in ignored:
                return True
            case _:
                pass
    return False
