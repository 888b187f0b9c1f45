"""Copies a syntax tree, and adds calls of the hooks of `probe_hooks.ts` to its functions.

A hook takes a site's number and a value, and returns that value. The copy has no new variables or
functions, and evaluates everything as often as the original, in the same order and the same lines.
"""

import ast
import copy
from typing import Any

from sites import CHANGING_METHODS, Sites

# Each function's code has a constant that consists of this text and its site's number.
FUNCTION_MARK = "<function>"
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda)
# Expressions whose value is that of the operand that ran last.
CHOOSING = (ast.BoolOp, ast.IfExp)
FOLDED = (ast.Constant, ast.Tuple, ast.BinOp, ast.UnaryOp, ast.operator, ast.unaryop, ast.Load)


class Instrumenter:
    def __init__(self, sites: Sites) -> None:
        self._numbers = sites.numbers
        self._captures = sites.captures
        # The attributes of `self` that the current function assigns.
        self._attributes: list[ast.expr] = []

    def copy_unreported(self, node: Any) -> Any:
        """Copies the top level or a class. Only the functions in it report."""
        if type(node) is list:
            return [self.copy_unreported(each) for each in node]
        if isinstance(node, FUNCTIONS):
            return self._copy_function(node) if node in self._numbers else node
        if not isinstance(node, ast.AST):
            return node
        fields = {name: self.copy_unreported(part) for name, part in ast.iter_fields(node)}
        return copy.replace(node, **fields)

    def _copy_function(self, node: Any) -> Any:
        first = node.body if type(node) is ast.Lambda else node.body[0]
        mark: Any = FUNCTION_MARK, self._numbers[node]
        start = [call("value", mark, first), *self._report_captures(node, first)]
        if isinstance(node, ast.Lambda):
            start.append(call("statement", self._numbers[first] - 1, first))
            return copy.replace(node, body=evaluate_after(start, self._copy(first)))
        outer, self._attributes = self._attributes, []
        body = self._copy(node.body)
        index = 0 if ast.get_docstring(node, clean=False) is None else 1
        body[index:index] = to_statements(start)
        if self._attributes:
            # Code that never runs keeps them in `__static_attributes__`, which `shapes.py` reads.
            never = create(ast.Constant, first, False)
            assignment = create(ast.Assign, first, self._attributes, never)
            body.append(create(ast.If, first, never, [assignment]))
        self._attributes = outer
        return copy.replace(node, body=body)

    def _copy(self, node: Any) -> Any:
        """Copies any part of a function."""
        if isinstance(node, ast.expr):
            return self._copy_expression(node)
        if type(node) is list:
            if node and isinstance(node[0], ast.stmt):
                return [new for each in node for new in self._copy_statement(each)]
            return [self._copy(each) for each in node]
        if not isinstance(node, ast.AST) or not node._fields or isinstance(node, ast.pattern):
            return node
        new = self._copy_fields(node)
        match node:
            case ast.ExceptHandler():
                new.body[:0] = to_statements(self._report_captures(node, node))
            case ast.comprehension(target) if writes := self._report_writes([target]):
                new.ifs.insert(0, create(ast.Tuple, target, writes))
            case ast.match_case(pattern) if writes := self._report_captures(node, pattern):
                guard = new.guard or create(ast.Constant, pattern, True)
                operands = [create(ast.Tuple, pattern, writes), guard]
                new.guard = create(ast.BoolOp, pattern, ast.And(), operands)
        return new

    def _copy_fields(self, node: Any) -> Any:
        fields = vars(node).copy()
        for name in node._fields:
            part = fields.get(name)
            if name in ("test", "guard") and part:
                fields[name] = self._copy_test(part)
            elif name == "ifs":
                fields[name] = [self._copy_test(each) for each in part]
            elif name == "func":
                fields[name] = self._copy_callee(part)
            elif name == "iter" and type(part) is ast.Set and is_folded(part):
                fields[name] = evaluate_after([self._copy(part)], list_in_order(part))
            elif name != "ctx":
                fields[name] = self._copy(part)
        return type(node)(**fields)

    def _copy_statement(self, node: Any) -> list[ast.stmt]:
        if node not in self._numbers or isinstance(node, FUNCTIONS):
            return [self.copy_unreported(node)]
        new, writes = self._copy_fields(node), []
        match node:
            case ast.Assign(targets):
                writes = self._report_writes(targets)
            case ast.AnnAssign(target) | ast.AugAssign(target):
                writes = self._report_writes([target])
                if type(node) is ast.AugAssign and target in self._attributes:
                    self._attributes.remove(target)
            case ast.For(target) | ast.AsyncFor(target):
                new.body[:0] = to_statements(self._report_writes([target]))
            case ast.With(items) | ast.AsyncWith(items):
                body = new.body
                for item, copied in reversed([*zip(items, new.items)]):
                    start = to_statements(self._report_writes([item.optional_vars]))
                    body = [create(type(node), node, [copied], start + body)]
                [new] = body
        start = to_statements([call("statement", self._numbers[node], node)])
        return [*start, new, *to_statements(writes)]

    def _copy_expression(self, node: Any, is_test: bool = False) -> ast.expr:
        if (number := self._numbers.get(node)) is None:
            return self._copy_fields(node)
        if isinstance(getattr(node, "ctx", None), (ast.Store, ast.Del)):
            return node if type(node) is ast.Name else self._copy_target(node)
        match node:
            case ast.Name() | ast.Constant():
                new = node
            case ast.BoolOp() | ast.IfExp():
                return call("chosen", number, node, self._copy_operand(node, False))
            case ast.UnaryOp(ast.Not(), operand) if is_test:
                new = copy.replace(node, operand=self._copy_test(operand))
            case ast.Compare(ops=[_, _, *_]) if is_test:
                answers = [create(ast.Constant, node, each) for each in (True, False)]
                new = create(ast.IfExp, node, self._copy_fields(node), *answers)
            case ast.NamedExpr(target):
                new = call("write", self._numbers[target], node, self._copy_fields(node))
            case ast.Lambda():
                new = self._copy_function(node)
            case ast.Set() | ast.Tuple() | ast.BinOp() if is_folded(node):
                new = evaluate_after([self._copy_fields(node)], node)
            case _:
                new = self._copy_fields(node)
        return call("value", number, node, new)

    def _copy_test(self, node: ast.expr) -> ast.expr:
        """A hook around `a and b` would make Python ask for the truth of `a` a second time."""
        new = self._copy_operand(node, True)
        if not isinstance(node, CHOOSING):
            return new
        answers = [self._report_chosen(node, each) for each in (True, False)]
        return create(ast.IfExp, node, new, *answers)

    def _copy_operand(self, node: ast.expr, is_test: bool) -> ast.expr:
        """Leaves the report of a choosing expression to the next call of the hook `chosen`."""
        if type(node) is ast.IfExp:
            branches = [self._copy_operand(each, is_test) for each in (node.body, node.orelse)]
            return create(ast.IfExp, node, self._copy_test(node.test), *branches)
        if type(node) is not ast.BoolOp:
            return self._copy_expression(node, is_test)
        operands = []
        for each in node.values:
            operands.append(self._copy_operand(each, is_test))
            if isinstance(each, CHOOSING) and each is not node.values[-1]:
                operands.append(self._report_chosen(each, type(node.op) is ast.And))
        return copy.replace(node, values=operands)

    def _copy_target(self, node: Any) -> ast.expr:
        new = self._copy_fields(node)
        reported = node if type(node.ctx) is ast.Store else node.value
        new.value = call("target", self._numbers[reported], node.value, new.value)
        match node:
            case ast.Attribute(ast.Name("self"), _, ast.Store()):
                self._attributes.append(node)
        return new

    def _copy_callee(self, node: ast.expr) -> ast.expr:
        if node not in self._numbers or type(node) is ast.Name:
            return node
        if type(node) is not ast.Attribute:
            return self._copy(node)
        new = self._copy_fields(node)
        if node.attr in CHANGING_METHODS.split():
            new.value = call("receiver", self._numbers[node.value], node.value, new.value)
        return new

    def _report_chosen(self, node: ast.expr, result: bool) -> ast.expr:
        return call("chosen", self._numbers[node], node, create(ast.Constant, node, result))

    def _report_captures(self, owner: ast.AST, place: ast.AST) -> list[ast.expr]:
        return [self._report_write(name, place) for name in self._captures.get(owner, [])]

    def _report_writes(self, targets: list[Any]) -> list[ast.expr]:
        """Reports the variables among the targets. Of `_, _`, only the last still has its value."""
        last = {name.id: name for name in list_variables(targets)}
        return [self._report_write(name, name) for name in last.values()]

    def _report_write(self, name: ast.Name, place: ast.AST) -> ast.expr:
        return call("write", self._numbers[name], place, create(ast.Name, place, name.id))


def list_variables(target: object) -> list[ast.Name]:
    match target:
        case ast.Name():
            return [target]
        case ast.Starred(inner) | ast.Tuple(inner) | ast.List(inner):
            return list_variables(inner)
        case list():
            return [name for each in target for name in list_variables(each)]
    return []


def is_folded(node: ast.AST) -> bool:
    """Returns whether the compiler may compute a value, which decides its identity and order."""
    return all(isinstance(each, FOLDED) and is_folded(each) for each in ast.iter_child_nodes(node))


def list_in_order(node: ast.Set) -> ast.expr:
    """Directly in a loop's head, a set of constants becomes a frozenset with its own order."""
    loop = ast.comprehension(create(ast.Name, node, "<item>", ast.Store()), node, [], 0)
    return create(ast.ListComp, node, create(ast.Name, node, "<item>"), [loop])


def evaluate_after(reports: list[ast.expr], node: ast.expr) -> ast.expr:
    values = create(ast.Tuple, node, [*reports, node])
    return create(ast.Subscript, node, values, create(ast.Constant, node, -1))


def to_statements(reports: list[ast.expr]) -> list[ast.stmt]:
    return [create(ast.Expr, each, each) for each in reports]


def call(hook: str, site: int, place: ast.AST, *values: ast.expr) -> ast.expr:
    function = create(ast.Name, place, f"<{hook}>")
    return create(ast.Call, place, function, [create(ast.Constant, place, site), *values], [])


def create(cls: Any, place: Any, *fields: object) -> Any:
    node = cls(*fields)
    node.lineno = node.end_lineno = place.lineno
    node.col_offset = node.end_col_offset = 0
    return node
