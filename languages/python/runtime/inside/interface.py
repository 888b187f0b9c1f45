"""Reads an exercise's api.py, and checks that a program has what it describes."""

import functools
import inspect
import types
from collections.abc import Callable
from typing import Any

import shapes
from parts import is_program_function


class ProgramError(Exception):
    """The program cannot be graded. The message is for the learner."""

    def __init__(self, message: str, function: object = None) -> None:
        """The error gets the line of `function`, if that is a function in Python."""
        code = getattr(function, "__code__", None)
        self.line: int | None = code and code.co_firstlineno
        super().__init__(f"Line {self.line}: {message}" if self.line else message)


def list_protocols(api: types.ModuleType) -> list[type]:
    classes = (value for value in vars(api).values() if isinstance(value, type))
    return [cls for cls in classes if cls.__module__ == "api" and getattr(cls, "_is_protocol", 0)]


def list_methods(protocol: type) -> list[types.FunctionType]:
    values = (value for name, value in vars(protocol).items() if not name.startswith("_"))
    return [value for value in values if isinstance(value, types.FunctionType)]


def list_parameters(method: types.FunctionType) -> list[inspect.Parameter]:
    return list(inspect.signature(method).parameters.values())[1:]


def describe_signature(method: types.FunctionType) -> dict[str, Any]:
    """Returns a `Signature` of `load_program.ts`."""

    def describe_use(name: str, annotation: object, is_optional: bool = False) -> dict[str, object]:
        kind = "none" if annotation is None else "open" if shapes.is_open(annotation) else "plain"
        return {"kind": kind, "isOptional": is_optional, "name": name}

    return {
        "name": method.__name__,
        "key": shapes.to_key(method.__name__),
        "parameters": [
            describe_use(each.name, each.annotation, each.default is None)
            for each in list_parameters(method)
        ],
        "result": describe_use(f"{method.__name__}()", method.__annotations__["return"]),
    }


def define_context(protocol: type, call_engine: Callable[..., object]) -> Any:
    """Returns a class with the methods of the API's `Context`, each of which calls the engine."""
    attributes = list(protocol.__annotations__)
    lines = ["class Context:", f"    __slots__ = {['_place', *attributes]}"]
    for number, method in enumerate(list_methods(protocol)):
        parameters = list_parameters(method)
        declared = [str(each.replace(annotation=each.empty)) for each in parameters]
        passed = [each.name for each in parameters]
        lines.append(f"    def {method.__name__}({', '.join(['self', *declared])}):")
        lines.append(
            f"        return call_engine({', '.join(['self._place', str(number), *passed])})"
        )
    namespace: dict[str, Any] = {"call_engine": call_engine, "__name__": "api"}
    exec("\n".join(lines), namespace)  # noqa: S102
    return namespace["Context"]


def describe_export(
    module: types.ModuleType, key: str, kind: str, signatures: list[dict[str, Any]]
) -> list[dict[str, Any]]:
    """Returns the signature of a function, or those of the methods that a class has."""
    if kind == "function":
        signature = next(each for each in signatures if each["key"] == key)
        if not callable(vars(module).get(signature["name"])):
            name = signature["name"]
            raise ProgramError(f"Your file must have a function named {name}: write `def {name}`.")
        return [describe_definition(signature, vars(module)[signature["name"]])]
    cls = vars(module).get(key)
    if not isinstance(cls, type):
        raise ProgramError(f"Your file must have a class named {key}: write `class {key}:`.")
    for signature in signatures:
        check_method(cls, signature["name"], signature["key"])
    methods = ((each, getattr(cls, each["name"], None)) for each in signatures)
    return [describe_definition(each, method) for each, method in methods if callable(method)]


def describe_constructor(cls: Any) -> dict[str, object]:
    line = getattr(cls, "__firstlineno__", None)
    return {"argumentCount": count_required_arguments(cls), "line": line}


def count_required_arguments(cls: type) -> int:
    """Returns the number of arguments that a constructor requires, but at least 1."""
    for base in cls.__mro__:
        init = inspect.unwrap(base.__init__)
        # A constructor with only *args passes them to its base class.
        if isinstance(init, types.FunctionType) and init.__code__.co_argcount > 1:
            return max(1, init.__code__.co_argcount - 1 - len(init.__defaults__ or ()))
    return 1


def describe_definition(signature: dict[str, Any], function: Any) -> dict[str, Any]:
    function = inspect.unwrap(function)
    place = {"line": function.__code__.co_firstlineno} if is_program_function(function) else {}
    return signature | place | {"isAsync": inspect.iscoroutinefunction(function)}


def check_method(cls: type, name: str, engine_name: str) -> None:
    """Refuses a method that the program has, but in a form that the engine cannot call."""
    method = getattr(cls, name, None)
    if method is None and hasattr(cls, engine_name) and engine_name != name:
        message = f"Nobody calls the method {engine_name} of {cls.__name__}: name it {name}."
        raise ProgramError(message, getattr(cls, engine_name))
    if isinstance(method, property | functools.cached_property):
        raise ProgramError(
            f"{name} is a property of {cls.__name__}, but the simulator calls it as a method, "
            f"{name}(). Remove @{type(method).__name__}.",
            method.fget if isinstance(method, property) else method.func,
        )
