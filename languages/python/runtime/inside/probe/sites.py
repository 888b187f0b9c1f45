"""Lists a program's functions, statements and expressions, as defined in `languages/probe.ts`."""

import ast
import enum
import inspect
import json
from collections.abc import Iterator
from typing import Any

from source_text import SourceText

# A key, or the class and the index of a positional pattern, or None if it is unknown.
type Key = str | tuple[ast.expr, int] | None
type Path = tuple[Key, ...]

CHANGING_METHODS = """
    add append appendleft clear difference_update discard extend extendleft insert
    intersection_update move_to_end pop popitem popleft remove reverse rotate setdefault sort
    subtract symmetric_difference_update update
"""

# By class of node: the kind of its site, and the roles of its fields in the order of the code.
FORMS: dict[type, tuple[str, dict[str, str]]] = {
    ast.If: ("if", {"test": "test", "body": "then", "orelse": "else"}),
    ast.While: ("loop", {"test": "test", "body": "body", "orelse": "else"}),
    ast.For: ("loop", {"target": "target", "iter": "subject", "body": "body", "orelse": "else"}),
    ast.Try: (
        "try",
        {"body": "body", "handlers": "catch", "orelse": "else", "finalbody": "finally"},
    ),
    ast.Return: ("exit", {"value": "value"}),
    ast.Raise: ("exit", {"exc": "value", "cause": "value"}),
    ast.Break: ("exit", {}),
    ast.Continue: ("exit", {}),
    ast.Expr: ("statement", {"value": "value"}),
    ast.Assert: ("statement", {"test": "test", "msg": "value"}),
    ast.Delete: ("statement", {"targets": "target"}),
    ast.With: ("statement", {"items": "value", "body": "body"}),
    ast.Pass: ("statement", {}),
    ast.Attribute: ("field", {"value": "object"}),
    ast.Subscript: ("field", {"value": "object", "slice": "key"}),
    ast.Compare: ("comparison", {"left": "operand", "comparators": "operand"}),
    ast.BoolOp: ("logic", {"values": "operand"}),
    ast.BinOp: ("arithmetic", {"left": "operand", "right": "operand"}),
    ast.UnaryOp: ("arithmetic", {"operand": "operand"}),
    ast.IfExp: ("choice", {"body": "then", "test": "test", "orelse": "else"}),
    ast.List: ("list", {"elts": "value"}),
    ast.NamedExpr: ("assignment", {"target": "target", "value": "value"}),
    ast.Slice: ("expression", {"lower": "operand", "upper": "operand", "step": "operand"}),
    ast.Yield: ("expression", {"value": "operand"}),
}
FORMS[ast.AsyncFor] = FORMS[ast.For]
FORMS[ast.AsyncWith] = FORMS[ast.With]
FORMS[ast.TryStar] = FORMS[ast.Try]
FORMS[ast.Tuple] = FORMS[ast.Set] = FORMS[ast.List]
FORMS[ast.YieldFrom] = FORMS[ast.Await] = FORMS[ast.Yield]

# The names of sites, by the class of their node or operator.
NAMES: dict[type, str] = (
    {ast.Return: "return", ast.Raise: "throw", ast.Break: "break", ast.Continue: "continue"}
    | {ast.Eq: "equal", ast.Is: "equal", ast.NotEq: "unequal", ast.IsNot: "unequal"}
    | {ast.And: "and", ast.Or: "or", ast.In: "member", ast.NotIn: "member"}
    | {ast.Add: "+=", ast.Sub: "-=", ast.Mult: "*=", ast.Div: "/=", ast.FloorDiv: "//="}
    | {ast.Mod: "%=", ast.Pow: "**=", ast.MatMult: "@=", ast.LShift: "<<=", ast.RShift: ">>="}
    | {ast.BitAnd: "&=", ast.BitOr: "|=", ast.BitXor: "^="}
)


class Scope:
    def __init__(self, node: ast.AST, outer: Scope | None = None) -> None:
        self.node = node
        self.outer = outer
        self.bound: set[str] = set()
        self.declared: dict[str, type] = {}

    def find_owner(self, name: str, is_global: bool = False) -> Scope:
        is_global = is_global or self.declared.get(name) is ast.Global
        is_own = name in self.bound and name not in self.declared and not is_global
        if is_own or (outer := self.outer) is None:
            return self
        while type(outer.node) is ast.ClassDef and outer.outer:
            outer = outer.outer
        return outer.find_owner(name, is_global)


class Sites:
    def __init__(self, source: str, tree: ast.Module) -> None:
        # The outermost site of each node that has one.
        self.numbers: dict[ast.AST, int] = {}
        # The variables that a function, a case or an `except` starts with.
        self.captures: dict[ast.AST, list[ast.Name]] = {}
        self._sites: list[dict[str, Any]] = []
        self._text = SourceText(source)
        self._scope = Scope(tree)
        self._bindings: list[tuple[int, Scope, str]] = []
        self._uses: list[tuple[int, Scope, str]] = []
        self._visit(tree.body, None, None)

    def to_json(self, variables: dict[str, object]) -> str:
        """Returns the outline. It takes the program's globals, which have the patterns' classes."""
        first = {(scope.find_owner(name), name): n for n, scope, name in reversed(self._bindings)}
        for number, scope, name in self._uses:
            self._sites[number]["variable"] = first.get((scope.find_owner(name), name))
        for site in self._sites:
            if "key" in site:
                site["key"] = resolve_key(site["key"], variables)
            if "path" in site:
                site["path"] = [resolve_key(key, variables) or "…" for key in site["path"]] or None
        outline = {
            "code": self._text.blank_comments(),
            "sites": self._sites,
            "constants": list(self._list_constants(variables)),
            "changingMethods": CHANGING_METHODS.split(),
        }
        return json.dumps(outline)

    def _list_constants(self, variables: dict[str, object]) -> Iterator[tuple[int, object]]:
        global_uses = {n for n, scope, name in self._uses if scope.find_owner(name).outer is None}
        for node, number in self.numbers.items():
            root = named = node.cls if type(node) is ast.MatchClass else node
            while type(root) is ast.Attribute:
                root = root.value
            is_global = named is not node or self.numbers.get(root) in global_uses
            if is_global and (constant := describe_constant(look_up(named, variables))):
                yield number, constant

    def _add(self, kind: str, node: ast.AST, site: dict[str, Any], name: str | None = None) -> int:
        number = len(self._sites)
        self._sites.append({"kind": kind, "name": name, **site, **self._text.locate(node)})
        self.numbers.setdefault(node, number)
        return number

    def _visit(self, node: Any, parent: int | None, role: str | None, **site: Any) -> None:
        """Adds the sites of a node, or of a list of nodes. `site` has more fields for the first."""
        if type(node) is list:
            for each in node:
                self._visit(each, parent, role, **site)
        elif isinstance(node, ast.expr):
            self._visit_expression(node, {"parent": parent, "role": role, **site})
        elif isinstance(node, ast.stmt):
            if type(self._scope.node) is ast.ClassDef:
                site["className"] = self._scope.node.name
            self._visit_statement(node, {"parent": parent, "role": role, **site})
        elif type(node) is ast.keyword:
            self._visit(node.value, parent, role, key=node.arg, isSpread=not node.arg or None)
        elif type(node) is ast.withitem:
            self._visit(node.context_expr, parent, role)
            self._visit(node.optional_vars, parent, "target")
        elif type(node) is ast.ExceptHandler:
            if node.name:
                name = self._capture(node, node.name, find_end(node.type))
                self._visit(name, parent, "target")
            self._visit(node.body, parent, role)

    def _visit_form(self, node: ast.AST, site: dict[str, Any], name: str | None = None) -> None:
        kind, roles = FORMS[type(node)]
        number = self._add(kind, node, site, name)
        for field, role in roles.items():
            self._visit(getattr(node, field), number, role)

    def _visit_statement(self, node: ast.stmt, site: dict[str, Any]) -> None:
        match node:
            case ast.Expr(ast.Constant(str())) | ast.AnnAssign(value=None):
                pass
            case ast.FunctionDef() if "coroutine" in map(read_name, node.decorator_list):
                # `types.coroutine` replaces its code, so Python would not tell when it starts.
                pass
            case _ if type(node) in FORMS:
                self._visit_form(node, site, NAMES.get(type(node)))
            case ast.Assign(targets) | ast.AnnAssign(targets) | ast.AugAssign(targets):
                inner = {"parent": self._add("statement", node, site), "role": "value"}
                operator = NAMES[type(node.op)] if type(node) is ast.AugAssign else None
                number = self._add("assignment", node, inner, operator)
                self._visit(targets, number, "target")
                named = {"name": read_name(targets)} if type(node.value) is ast.Lambda else {}
                self._visit(node.value, number, "value", **named)
            case ast.FunctionDef(name) | ast.AsyncFunctionDef(name):
                self._bind(len(self._sites), self._scope, name)
                self._visit_function(node, site | {"name": name})
            case ast.ClassDef():
                outer, self._scope = self._scope, Scope(node, self._scope)
                self._visit(node.body, site["parent"], site["role"])
                self._scope = outer
            case ast.Match(subject, cases):
                number = self._add("switch", node, site)
                self._visit(subject, number, "subject")
                for before, case in zip([subject, *(each.body[-1] for each in cases)], cases):
                    self._visit_case(case, number, before)
            case ast.Global(names) | ast.Nonlocal(names):
                self._scope.declared |= dict.fromkeys(names, type(node))

    def _visit_expression(self, node: ast.expr, site: dict[str, Any]) -> None:
        match node:
            case ast.Name():
                self._visit_name(node, site)
            case ast.Attribute():
                self._visit_form(node, site, node.attr)
            case ast.Constant(value) | ast.UnaryOp(
                ast.USub(), ast.Constant(int(value) | float(value))
            ):
                self._add("literal", node, site, value if type(value) is str else None)
            case ast.Call(ast.Name("isinstance"), [_, _] as operands, []):
                self._visit(operands, self._add("comparison", node, site, "instance"), "operand")
            case ast.Call(callee, values, keywords):
                number = self._add("call", node, site, read_name(callee))
                self._visit(callee, number, "callee")
                self._visit(sorted([*values, *keywords], key=find_start), number, "argument")
            case ast.Compare(ops=[operator]) | ast.BoolOp(operator):
                self._visit_form(node, site, NAMES.get(type(operator)))
            case ast.UnaryOp(ast.Not(), operand):
                self._visit(operand, self._add("logic", node, site, "not"), "operand")
            case ast.Starred(value):
                self._visit_expression(value, site | {"isSpread": True})
            case ast.Tuple(items) | ast.List(items) if site["role"] == "target":
                for key, item in index_items(items):
                    self._visit_expression(item, site | {"path": (*site.get("path", ()), key)})
            case ast.Dict(keys, values):
                number = self._add("record", node, site)
                for key, value in zip(keys, values):
                    if (fixed := read_key(key)) is None:
                        self._visit(key, number, "key")
                    self._visit(value, number, "value", key=fixed, isSpread=not key or None)
            case ast.Lambda():
                self._visit_function(node, site)
            case ast.JoinedStr() | ast.TemplateStr():
                self._visit([*list_inserted(node)], self._add("expression", node, site), "operand")
            case ast.ListComp() | ast.SetComp() | ast.DictComp() | ast.GeneratorExp():
                self._visit_comprehension(node, self._add("expression", node, site))
            case _:
                self._visit_form(node, site)

    def _visit_name(self, node: ast.Name, site: dict[str, Any]) -> None:
        number, scope = self._add("name", node, site, node.id), self._scope
        if type(node.ctx) is ast.Store:
            # `:=` binds its variable outside of all comprehensions.
            is_assigned = self._sites[site["parent"]]["kind"] == "assignment"
            while is_assigned and hasattr(scope.node, "generators") and scope.outer:
                scope = scope.outer
            self._bind(number, scope, node.id)
        self._uses.append((number, scope, node.id))

    def _bind(self, number: int, scope: Scope, name: str) -> None:
        scope.bound.add(name)
        self._bindings.append((number, scope, name))

    def _capture(self, owner: ast.AST, name: str, after: tuple[int, int]) -> ast.Name:
        """Returns a node for a variable that the syntax tree has only as a string."""
        node = ast.Name(name, ast.Store(), **self._text.find_word(name, *after))
        self.captures.setdefault(owner, []).append(node)
        return node

    def _visit_function(self, node: Any, site: dict[str, Any]) -> None:
        number = self._add("function", node, site)
        outer, self._scope = self._scope, Scope(node, self._scope)
        has_self = "className" in site and "staticmethod" not in map(read_name, node.decorator_list)
        listed = node.args
        ordered = [*listed.posonlyargs, *listed.args]
        passed = [*(ordered[1:] if has_self else ordered), listed.vararg]
        for each in filter(None, [*ordered, listed.vararg, *listed.kwonlyargs, listed.kwarg]):
            name = self._capture(node, each.arg, find_start(each))
            position = passed.index(each) if each in passed else None
            is_spread = each in (listed.vararg, listed.kwarg)
            self._visit(name, number, "parameter", position=position, isSpread=is_spread or None)
        if type(node) is ast.Lambda:
            self._visit(ast.copy_location(ast.Return(node.body), node.body), number, "body")
        else:
            self._visit(node.body, number, "body")
        self._scope = outer

    def _visit_comprehension(self, node: Any, number: int) -> None:
        outer = self._scope
        inner = self._scope = Scope(node, outer)
        values = [node.key, node.value] if type(node) is ast.DictComp else node.elt
        self._visit(values, number, "value")
        for loop in node.generators:
            self._visit(loop.target, number, "target")
            self._scope = outer if loop is node.generators[0] else inner
            self._visit(loop.iter, number, "subject")
            self._scope = inner
            self._visit(loop.ifs, number, "test")
        self._scope = outer

    def _visit_case(self, case: ast.match_case, parent: int, before: ast.AST) -> None:
        place = ast.Pass(**self._text.find_word("case", *find_end(before)))
        place.end_lineno, place.end_col_offset = find_end(case.body[-1])
        number = self._add("case", place, {"parent": parent, "role": "body"})
        self._visit_pattern(case.pattern, {"parent": number, "role": "test"})
        captures = list(list_captures(case.pattern, ()))
        # Each alternative binds the same names, but maybe to other parts.
        for name, node in {name: node for name, node, _ in captures}.items():
            paths = {path for other, _, path in captures if other == name}
            inner = [*ast.iter_child_nodes(node)]
            target = self._capture(case, name, find_end(inner[-1]) if inner else find_start(node))
            path = paths.pop() if len(paths) == 1 else (None,)
            is_spread = type(node) is not ast.MatchAs
            self._visit(target, number, "target", path=path, isSpread=is_spread or None)
        self._visit(case.guard, number, "guard")
        self._visit(case.body, number, "body")

    def _visit_pattern(self, node: ast.AST, site: dict[str, Any]) -> None:
        match node:
            case ast.MatchValue(value):
                self._visit_expression(value, site)
            case ast.MatchSingleton():
                self._add("literal", node, site)
            case ast.MatchOr() | ast.MatchAs() | ast.MatchStar():
                for each in ast.iter_child_nodes(node):
                    self._visit_pattern(each, site)
            case _:
                number = self._add("pattern", node, site, read_name(getattr(node, "cls", None)))
                for key, each in list_subpatterns(node):
                    self._visit_pattern(each, {"parent": number, "role": "value", "key": key})


def list_captures(node: ast.AST, path: Path) -> Iterator[tuple[str, ast.AST, Path]]:
    if isinstance(node, ast.MatchOr | ast.MatchAs):
        for each in ast.iter_child_nodes(node):
            yield from list_captures(each, path)
    for key, each in list_subpatterns(node):
        yield from list_captures(each, (*path, key))
    if name := getattr(node, "name", None) or getattr(node, "rest", None):
        yield name, node, path


def list_subpatterns(node: ast.AST) -> Iterator[tuple[Key, ast.pattern]]:
    match node:
        case ast.MatchClass(cls, positional, keys, patterns):
            yield from (((cls, index), each) for index, each in enumerate(positional))
            yield from zip(keys, patterns)
        case ast.MatchMapping(keys, patterns):
            yield from zip(map(read_key, keys), patterns)
        case ast.MatchSequence(patterns):
            yield from index_items(patterns)


def index_items(items: list[Any]) -> Iterator[tuple[Key, Any]]:
    """Yields each item with its index, which is unknown from a starred item on."""
    is_known = True
    for index, item in enumerate(items):
        is_known = is_known and not isinstance(item, ast.Starred | ast.MatchStar)
        yield str(index) if is_known else None, item


def resolve_key(key: Key, variables: dict[str, object]) -> str | None:
    if not isinstance(key, tuple):
        return key
    cls, index = key
    found = look_up(ast.Attribute(cls, "__match_args__"), variables)
    name = found[index] if type(found) is tuple and index < len(found) else None
    return name if type(name) is str else None


def look_up(node: Any, variables: dict[str, object]) -> object:
    if type(node) is ast.Name:
        return variables.get(node.id)
    owner = look_up(node.value, variables)
    is_of_member = issubclass(type(owner), enum.Enum) and node.attr in ("name", "value")
    return inspect.getattr_static(owner, f"_{node.attr}_" if is_of_member else node.attr, None)


def describe_constant(value: Any) -> dict[str, object] | None:
    """Returns a `Constant` of `languages/probe.ts`."""
    cls, forms = type(value), [value]
    if issubclass(cls, type):
        for each in forms:
            forms += type.__subclasses__(each) if each.__module__ in ("program", "api") else []
        names = [each.__name__ for each in forms]
        return None if issubclass(value, enum.Enum) else {"forms": names, "isClass": True}
    if issubclass(cls, enum.Enum):
        # A message has its name, and a timer also its class: see `timer_names.py`.
        forms = [value._name_, value._value_, f"{cls.__name__}.{value._name_}"]
    forms = [each for each in forms if type(each) is str or type(each) is int and abs(each) < 2**53]
    return {"forms": forms} if forms else None


def list_inserted(text: Any) -> Iterator[ast.expr]:
    for part in text.values if text else ():
        if type(part) is not ast.Constant:
            yield part.value
            yield from list_inserted(part.format_spec)


def read_key(node: ast.expr | None) -> str | None:
    return (
        str(node.value) if type(node) is ast.Constant and type(node.value) in (str, int) else None
    )


def read_name(node: object) -> str | None:
    match node:
        case ast.Name(name) | ast.Attribute(attr=name):
            return name
        case [only]:
            return read_name(only)


def find_start(node: Any) -> tuple[int, int]:
    return node.lineno, node.col_offset


def find_end(node: Any) -> tuple[int, int]:
    return node.end_lineno, node.end_col_offset
