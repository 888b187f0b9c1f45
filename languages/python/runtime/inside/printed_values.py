"""Finds the values whose text is only printed or logged, and hands them to `printed_text.py`.

Each expression still runs, and so does each format such as `:d`.
"""

import ast
import collections
import re
from collections.abc import Iterator

import printed_text
from outline import list_assignments, read_last_name
from printed_text import CONVERTING_METHODS

# An expression, and the letter of its conversion: see `printed_text.CONVERSIONS`.
type Converted = tuple[ast.expr, str]

LEVELS = ("debug", "info", "warning", "error", "exception", "critical")
# The library's functions and methods that change nothing.
READING_CALLS = (
    r"(str|repr|format|len|type|id|hex|int|round|min|max|sum|sorted|list|dict|map|enumerate"
    r"|isinstance|super|join|get|items|keys|values|upper|lower|title|__repr__|__str__)$"
)


def rewrite(source: str, nodes: list[ast.AST]) -> bool:
    """Changes a program's syntax tree in place. Returns False if there was nothing to change."""
    if "print" not in source and "logging" not in source:
        return False
    printed_text.is_noticed = can_notice_conversion(source, nodes)
    if printed_text.is_noticed:
        return False
    printed_text.has_own_methods = any(name in source for name in CONVERTING_METHODS)
    outputs = Outputs(nodes)
    name = "<logged>" if outputs.loggers else "<printed>"
    wrappers = {value: (name, letter) for value, letter in outputs.converted.items()}
    for value, letter in list_returned_parts(nodes):
        wrappers[value] = ("<part>", letter)

    class Wrapper(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> ast.AST:
            self.generic_visit(node)
            if not isinstance(node, ast.expr) or node not in wrappers:
                return node
            function, letter = wrappers[node]
            call = ast.Call(ast.Name(function), [node, ast.Constant(letter)])
            return ast.fix_missing_locations(ast.copy_location(call, node))

    if wrappers:
        Wrapper().visit(nodes[0])
    return bool(wrappers)


def can_notice_conversion(source: str, nodes: list[ast.AST]) -> bool:
    """Returns True if converting a value to text may change something, so that it must happen."""
    if not any(name in source for name in CONVERTING_METHODS):
        return False
    definitions: list[tuple[str, ast.AST]] = [
        (each.name, each) for each in nodes if type(each) is ast.FunctionDef
    ]
    own_names = {name for name, _ in definitions}
    assigned = ((read_last_name(target), value) for target, value in list_assignments(nodes))
    definitions += [each for each in assigned if each[0] in CONVERTING_METHODS]
    reached = [*CONVERTING_METHODS, "__getattr__", "__getattribute__"]
    for name in reached:
        for node in (part for key, each in definitions if key == name for part in ast.walk(each)):
            if may_change_state(node, own_names, source):
                return True
            used = read_last_name(node)
            if used in own_names and used not in reached:
                reached.append(used)
    return False


def may_change_state(node: ast.AST, own_names: set[str], source: str) -> bool:
    match node:
        case ast.Call():
            name = read_last_name(node)
            return name not in own_names and not re.match(READING_CALLS, name)
        case ast.Subscript(ctx=ast.Load()):
            return "defaultdict" in source
        case ast.Subscript(ctx=context) | ast.Attribute(ctx=context):
            return type(context) is not ast.Load
        case ast.FunctionDef(decorator_list=decorators):
            return any(read_last_name(each) not in ("property", "override") for each in decorators)
        case _:
            return isinstance(node, ast.Global | ast.Nonlocal)


class Outputs:
    """Follows texts backward from `print` and loggers, through local variables and parameters."""

    def __init__(self, nodes: list[ast.AST]) -> None:
        self._bindings = collections.Counter(map(read_bound_name, nodes))
        self.loggers = self._find_loggers(nodes)
        self.converted: dict[ast.expr, str] = {}
        self._shown: set[ast.expr] = set()
        self._calls = [node for node in nodes if type(node) is ast.Call]
        for call in filter(self._is_output, self._calls):
            for value in call.args:
                self._show(value)
        functions = [node for node in nodes if type(node) is ast.FunctionDef]
        count = 0
        while count < len(self._shown):
            count = len(self._shown)
            for function in functions:
                self._follow_variables(function)

    def _find_loggers(self, nodes: list[ast.AST]) -> set[str]:
        names = collections.Counter(
            read_name(target)
            for target, value in list_assignments(nodes)
            if read_last_name(value) == "getLogger"
        )
        names.update(
            node.name for node in nodes if type(node) is ast.alias and node.name == "logging"
        )
        return {name for name, count in names.items() if self._bindings[name] == count}

    def _is_output(self, call: ast.Call) -> bool:
        files = (each.value for each in call.keywords if each.arg in ("file", None))
        if any(read_path(file) not in ("sys.stdout", "sys.stderr") for file in files):
            return False
        match call.func:
            case ast.Name("print"):
                return self._bindings["print"] == 0
            case ast.Attribute(owner, level):
                return level in LEVELS and read_name(owner) in self.loggers
            case _:
                return False

    def _show(self, text: ast.expr) -> None:
        self._shown.add(text)
        for value, letter in list_converted(text):
            self.converted[value] = letter
            self._show(value)
        for piece in list_pieces(text):
            self._show(piece)

    def _follow_variables(self, function: ast.FunctionDef) -> None:
        """Shows the values of those variables and parameters that a function only shows."""
        nodes = list(ast.walk(function))
        if any(isinstance(node, ast.Global | ast.Nonlocal | ast.ClassDef) for node in nodes):
            return
        reads = [node for node in nodes if type(node) is ast.Name and type(node.ctx) is ast.Load]
        used = {node.id for node in reads if node not in self._shown}
        only_shown = {node.id for node in reads} - used
        if not only_shown or used & {"locals", "vars"}:
            return
        for node in nodes:
            match node:
                case ast.Assign([ast.Name(name)], value) if name in only_shown:
                    self._show(value)
        for name, value in self._list_arguments(function):
            if name in only_shown:
                self._show(value)

    def _list_arguments(self, function: ast.FunctionDef) -> Iterator[tuple[str, ast.expr]]:
        """Lists the parameters and arguments of the calls that can only mean this function."""
        if function.decorator_list or self._bindings[read_bound_name(function)] != 1:
            return
        names = [each.arg for each in function.args.posonlyargs + function.args.args]
        callee = f"self.{function.name}" if names[:1] == ["self"] else function.name
        names = [name for name in names if name != "self"]
        rest = function.args.vararg.arg if function.args.vararg else ""
        for call in self._calls:
            if read_path(call.func) == callee and not has_star(call.args):
                yield from zip(names + [rest] * len(call.args), call.args)


def list_converted(text: ast.expr) -> list[Converted]:
    """Lists the values that an expression converts to text without any further format."""
    match text:
        case ast.FormattedValue(value, conversion, None):
            return [(value, "f" if conversion < 0 else chr(conversion))]
        case ast.Call(ast.Name("str" | "repr" as name), [value], []) if not has_star([value]):
            return [(value, name[0])]
        case ast.Call(ast.Attribute(ast.Constant(str(template)), "format"), values, []):
            is_plain = not re.search(r"\{(?!\d*\})", template) and not has_star(values)
            return [(value, "f") for value in values if is_plain]
        case ast.BinOp(ast.Constant(str(template)), ast.Mod(), ast.Tuple(values)):
            letters = re.findall(r"%(.)", template)
            is_plain = set(letters) <= set("srd") and not has_star(values)
            return [each for each in zip(values, letters) if is_plain and each[1] != "d"]
        case _:
            return []


def list_pieces(text: ast.expr) -> list[ast.expr]:
    """Lists the expressions whose results a text is made of."""
    match text:
        case ast.JoinedStr(values):
            return values
        case ast.BinOp(one, ast.Add(), other) | ast.IfExp(_, one, other):
            return [one, other]
        case ast.Starred(value) | ast.ListComp(value) | ast.GeneratorExp(value):
            return [value]
        case ast.Call(ast.Attribute(ast.Constant(str()), "join"), values):
            return values
        case _:
            return []


def list_returned_parts(nodes: list[ast.AST]) -> Iterator[Converted]:
    """Lists the values in each `return f"..."` at the end of a method such as `__repr__`."""
    for node in nodes:
        match node:
            case ast.FunctionDef(name, body=[*_, ast.Return(ast.JoinedStr(values))]):
                if name in CONVERTING_METHODS:
                    yield from (each for value in values for each in list_converted(value))


def has_star(values: list[ast.expr]) -> bool:
    return any(type(value) is ast.Starred for value in values)


def read_name(node: ast.AST) -> str:
    """Returns `log` for a variable and `.log` for an attribute: a Raft may well have both."""
    return f".{node.attr}" if type(node) is ast.Attribute else getattr(node, "id", "")


def read_path(node: ast.AST) -> str:
    """Returns the text of an expression such as `debug` or `self.debug`."""
    owner = read_name(node.value) if type(node) is ast.Attribute else ""
    return owner + read_name(node)


def read_bound_name(node: ast.AST) -> str | None:
    """Returns the name that a node assigns, imports or defines."""
    match node:
        case ast.Name(ctx=ast.Store()) | ast.Attribute(ctx=ast.Store()):
            return read_name(node)
        case ast.FunctionDef(name, ast.arguments(args=[ast.arg("self"), *_])):
            return f".{name}"
        case ast.arg(name):
            return name
        case ast.alias(name, other):
            return other or name
        case _:
            return getattr(node, "name", None)
