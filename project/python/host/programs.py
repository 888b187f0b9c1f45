"""Allows for every design that the course accepts. Delete what your programs don't need."""

import inspect
import sys
from enum import Enum
from functools import cache
from importlib import import_module
from typing import Any

RAFT_MESSAGES = ("RequestVote", "AppendEntries", "InstallSnapshot")


def load_class(folder: str, name: str) -> Any:
    """Both programs import `api`, and each means the file in its own folder."""
    sys.modules["api"] = import_module(f"{folder}.api")
    return getattr(import_module(f"{folder}.{folder}"), name)


def create_raft(context: object) -> Any:
    """The election exercise gave the constructor a log. If it still requires one, it's empty."""
    cls = load_class("raft", "RaftNode")
    parameters = inspect.signature(cls).parameters.values()
    needs_log = sum(each.default is each.empty for each in parameters) > 1
    return cls(context, []) if needs_log else cls(context)


def call(program: object, handler: str, *arguments: object) -> None:
    """Calls a handler, unless the program has left it out."""
    if hasattr(program, handler):
        getattr(program, handler)(*arguments)


def find_body(command: Any) -> str | None:
    """Raft may pass on a whole command, only its body, or a None of its own."""
    return getattr(command, "body", command)


def find_raft_type(message: object) -> str | None:
    """Returns the name that the Raft paper has for a message, whose class may be your own."""
    name: Any = getattr(message, "type", None)
    return name if name is not None and is_raft_type(name) else find_class_type(type(message))


@cache
def find_class_type(cls: type) -> str | None:
    return next(filter(is_raft_type, (each.__name__ for each in cls.__mro__)), None)


def is_raft_type(name: object) -> bool:
    return str(name).removesuffix("Reply") in RAFT_MESSAGES


def equate_with_value(name: object) -> None:
    """If an enum names a timer, lets `on_timer` compare it with either a member or its string."""
    if isinstance(name, Enum) and not isinstance(name, str) and isinstance(name.value, str):
        cls: Any = type(name)
        cls.__eq__ = lambda member, other: other is member or other == member.value
