"""The classes, methods and names of a source file, read without running it."""

import _suggestions  # pyright: ignore[reportMissingImports]
import ast
import collections
import re
from collections.abc import Iterable, Iterator

# Base classes that give a class no method which an exercise could ask for.
EMPTY_BASES = ("object", "ABC", "Generic", "Protocol")


class Function:
    """A function or method. Its names include those of the functions inside of it."""

    def __init__(self, node: ast.FunctionDef) -> None:
        self.node = node
        self.name = node.name
        self.line = node.lineno
        self.nodes = list(ast.walk(node))
        self.decorators = [read_last_name(each) for each in node.decorator_list]
        self.parameters = [each.arg for each in (*node.args.posonlyargs, *node.args.args)]
        self.bound = collections.Counter(list_bound_names(self.nodes[1:]))
        names = [each for each in self.nodes if type(each) is ast.Name]
        self.reads = [each for each in names if type(each.ctx) is not ast.Store]
        self.own_attributes = [
            each for each in self.nodes if type(each) is ast.Attribute and is_self(each.value)
        ]

    def accepts(self, count: int) -> bool:
        arguments = self.node.args
        is_too_many = count > len(self.parameters) and arguments.vararg is None
        return not is_too_many and count >= len(self.parameters) - len(arguments.defaults)


class Class:
    def __init__(self, node: ast.ClassDef, earlier: dict[str, Class]) -> None:
        self.node = node
        self.name = node.name
        self.functions = [Function(each) for each in node.body if type(each) is ast.FunctionDef]
        self.base_names = [read_last_name(each) for each in node.bases]
        bases = [earlier[name] for name in self.base_names if name in earlier]
        self.family: list[Class] = [self, *(each for base in bases for each in base.family)]
        # With the inherited ones.
        self.methods = {f.name: f for cls in reversed(self.family) for f in cls.functions}
        statements = [each for each in node.body if type(each) is not ast.FunctionDef]
        self.body = [part for each in statements for part in ast.walk(each)]
        self.variables: set[str] = set(list_bound_names(self.body)).union(
            *(base.variables for base in bases)
        )
        self.own_attributes = [
            each for cls in self.family for f in cls.functions for each in f.own_attributes
        ]
        self.members = self.variables | {*self.methods, *(a.attr for a in self.own_attributes)}


class Outline:
    def __init__(self, tree: ast.Module) -> None:
        self.classes: dict[str, Class] = {}
        self.functions: dict[str, Function] = {}
        self.nodes: list[ast.AST] = []
        # The names that are bound outside of functions and classes.
        self.globals: set[str] = set()
        for statement in tree.body:
            self._add(statement)
        self.attributes = [each for each in self.nodes if type(each) is ast.Attribute]
        self.globals.update(*(each.names for each in self.nodes if type(each) is ast.Global))
        self.strings = {
            each.value
            for each in self.nodes
            if type(each) is ast.Constant and type(each.value) is str
        }
        self.read_attributes = {a.attr for a in self.attributes if type(a.ctx) is ast.Load}
        self.read_names = {
            each.id for each in self.nodes if type(each) is ast.Name and type(each.ctx) is ast.Load
        }
        self.calls = [each for each in self.nodes if type(each) is ast.Call]

    def is_used(self, name: str) -> bool:
        return name in self.read_attributes or name in self.read_names or name in self.strings

    def _add(self, statement: ast.stmt) -> None:
        if isinstance(statement, ast.ClassDef):
            cls = self.classes[statement.name] = Class(statement, self.classes)
            decorators = (part for each in statement.decorator_list for part in ast.walk(each))
            self.nodes += [*cls.body, *decorators, *(n for f in cls.functions for n in f.nodes)]
            self.globals.add(statement.name)
        elif isinstance(statement, ast.FunctionDef):
            function = self.functions[statement.name] = Function(statement)
            self.nodes += function.nodes
            self.globals.add(statement.name)
        else:
            nodes = list(ast.walk(statement))
            self.nodes += nodes
            self.globals.update(list_bound_names(nodes))


def list_bound_names(nodes: Iterable[ast.AST]) -> Iterator[str]:
    for node in nodes:
        match node:
            case ast.Name(name, ast.Store()) | ast.arg(name):
                yield name
            case ast.Name() | ast.Attribute() | ast.expr_context():
                pass
            case ast.alias(name, other_name):
                yield other_name or name.partition(".")[0]
            case _ if isinstance(name := getattr(node, "name", getattr(node, "rest", 0)), str):
                yield name


def is_self(node: ast.AST) -> bool:
    return type(node) is ast.Name and node.id == "self"


def read_last_name(node: ast.AST | None) -> str:
    """Returns `b` for `b`, `a.b`, `a.b(c)` and `b[c]`."""
    match node:
        case ast.Name(name) | ast.Attribute(attr=name):
            return name
        case ast.Call(inner) | ast.Subscript(inner):
            return read_last_name(inner)
        case _:
            return ""


def list_assignments(nodes: Iterable[ast.AST]) -> Iterator[tuple[ast.expr, ast.expr]]:
    """Yields the target and the value of each `=`."""
    for node in nodes:
        if type(node) is ast.Assign:
            for target in node.targets:
                match target, node.value:
                    case ast.Tuple(targets), ast.Tuple(values) if len(targets) == len(values):
                        yield from zip(targets, values)
                    case _:
                        yield target, node.value
        elif type(node) is ast.AnnAssign and node.value is not None:
            yield node.target, node.value


def find_respelling(name: str, names: Iterable[str]) -> str | None:
    """Finds a name that differs only in case and underscores, like `from_` from `from`."""
    letters = name.replace("_", "").lower()
    others = (each for each in sorted(names) if each != name)
    return next((each for each in others if each.replace("_", "").lower() == letters), None)


def find_similar(name: str, names: Iterable[str]) -> str | None:
    others = sorted(each for each in names if each != name)
    return find_respelling(name, others) or _suggestions._generate_suggestions(others, name)


def read_docstring(cls: Class) -> str:
    return re.sub(r"\s+", " ", ast.get_docstring(cls.node, clean=False) or "")
