"""Finds the usual slips in the source of a program that has failed.

It runs in an interpreter of its own, which never runs the program. A rule stays silent unless what
it says is certain. Text between backticks is code.
"""

import ast
import builtins
import json
import re
from collections.abc import Iterator

from outline import (
    EMPTY_BASES,
    Class,
    Function,
    Outline,
    find_respelling,
    find_similar,
    is_self,
    list_assignments,
    read_docstring,
    read_last_name,
)

# A line, and what is wrong with it.
type Slip = tuple[int, str]

# Parts of the names that people give to a handler.
HANDLER_WORDS = {"on_message": "message|msg|receive", "on_timer": "timer|timeout|tick"}


def list_slips(source: str, api_source: str, exports: str) -> str:
    """Returns the slips as JSON, in the order of their lines."""
    program = Outline(ast.parse(source.removeprefix("\ufeff"), optimize=0))
    api = Outline(ast.parse(api_source, optimize=0))
    stars = [
        n.module for n in program.nodes if type(n) is ast.ImportFrom and n.names[0].name == "*"
    ]
    if stars == ["api"]:
        program.globals = program.globals - {"*"} | api.globals
    protocols = {name: find_protocol(api, name) for name in json.loads(exports)}
    slips = [*check_names_in_strings(program, api), *check_tests_of_class(program, api)]
    for cls in program.classes.values():
        heirs = (each for each in program.classes.values() if cls in each.family)
        protocol = next(filter(None, (protocols.get(each.name) for each in heirs)), None)
        slips += check_class(program, cls, protocol)
        if protocol and cls.name in protocols and is_fully_known(program, api, cls):
            slips += check_missing_methods(program, cls, protocol)
    for name, protocol in protocols.items():
        if protocol and name in program.functions and name in protocol.methods:
            slips += check_parameters(program.functions[name], protocol.methods[name], False)
    # Of several slips in one line, the first causes the others.
    return json.dumps(sorted(dict(reversed(slips)).items()))


def find_protocol(api: Outline, export: str) -> Class | None:
    for cls in api.classes.values():
        text = read_docstring(cls)
        is_for_functions = "at the top level" in text and export in cls.methods
        if is_for_functions or f"class named {export} " in text:
            return cls
    return None


def check_class(program: Outline, cls: Class, protocol: Class | None) -> Iterator[Slip]:
    expected = protocol.methods if protocol else {}
    yield from check_constructor(program, cls)
    yield from check_fields(cls)
    for method in cls.functions:
        if method.name in expected and cls.methods[method.name] is method:
            yield from check_parameters(method, expected[method.name], True)
        yield from check_first_parameter(program, cls, method)
        if method.parameters[:1] == ["self"]:
            yield from check_reads_without_self(program, cls, method)
            yield from check_writes_without_self(program, cls, method)
            yield from check_hidden_methods(program, cls, method, expected)
            yield from check_misspelled_writes(program, cls, method)
            yield from check_calls(program, cls, method)


def format_header(model: Function, is_method: bool = True) -> str:
    return f"`def {model.name}({', '.join(model.parameters[0 if is_method else 1 :])}):`"


def check_parameters(function: Function, model: Function, is_method: bool) -> Iterator[Slip]:
    name, header = function.name, format_header(model, is_method)
    count = len(model.parameters) - (not is_method)
    if function.decorators or function.accepts(count):
        return
    has_self = function.parameters[:1] == ["self"]
    if is_method and not has_self:
        problem = "lacks `self` as its first parameter"
    elif has_self and not is_method:
        problem = "is a function and not a method, so it has no `self`"
    else:
        problem = f"has too {'many' if len(function.parameters) > count else 'few'} parameters"
    yield function.line, f"`{name}` {problem}. Write {header}"


def check_first_parameter(program: Outline, cls: Class, method: Function) -> Iterator[Slip]:
    name = method.name
    if "self" in method.bound or "self" in program.globals or "staticmethod" in method.decorators:
        return
    uses_self = any(map(is_self, method.reads))
    is_called_on_self = any(each.attr == name for each in cls.own_attributes)
    is_called = is_called_on_self or name == "__init__"
    if "classmethod" not in method.decorators and (
        uses_self or is_called and not method.parameters and not method.accepts(1)
    ):
        header = f"`def {name}({', '.join(['self', *method.parameters])}):`"
        yield method.line, f"`{name}` lacks `self` as its first parameter. Write {header}"


def check_constructor(program: Outline, cls: Class) -> Iterator[Slip]:
    if "__init__" in cls.methods or cls.node.decorator_list:
        return
    for method in cls.functions:
        name = method.name
        is_alike = re.fullmatch(r"_*(in+it|int|inti|ini|initi?alize|constructor)_*", name.lower())
        sets_attributes = any(type(each.ctx) is ast.Store for each in method.own_attributes)
        if (is_alike or name == cls.name) and sets_attributes and not program.is_used(name):
            advice = "Name the constructor `__init__`, with two underscores on each side."
            yield method.line, f"Python never calls `{name}`. {advice}"


def check_fields(cls: Class) -> Iterator[Slip]:
    """Finds a variable in the body of a class that has the name of a method."""
    is_dataclass = "dataclass" in map(read_last_name, cls.node.decorator_list)
    methods = {each.name: each for each in cls.functions if not each.decorators}
    for node in cls.node.body:
        match node:
            case ast.AnnAssign(ast.Name(name)) if is_dataclass and name in methods:
                yield node.lineno, describe_hiding(name)
            case ast.Assign([ast.Name(name)], value) if name in methods:
                if node.lineno > methods[name].line and not isinstance(value, ast.Call | ast.Name):
                    yield node.lineno, describe_hiding(name)
            case _:
                pass


def describe_hiding(name: str) -> str:
    advice = f"Give the attribute another name, such as `_{name}`."
    return f"Your attribute `{name}` hides the method `{name}()`. {advice}"


def is_fully_known(program: Outline, api: Outline, cls: Class) -> bool:
    """Returns whether a class has only the methods that its source shows."""
    known = {*program.classes, *api.classes, *EMPTY_BASES}
    is_patched = any(
        type(each.ctx) is ast.Store and read_last_name(each.value) == cls.name
        for each in program.attributes
    )
    return not is_patched and all(
        known.issuperset(each.base_names)
        and not each.node.keywords
        and "__init_subclass__" not in each.methods
        and all(read_last_name(part) == "dataclass" for part in each.node.decorator_list)
        for each in cls.family
    )


def is_required(protocol: Class, name: str) -> bool:
    """Reads "You may leave out ..." and "Only ... are required" in the API."""
    text = read_docstring(protocol)
    if only := re.search(r"Only ([^.]*) required", text):
        return name in only[1]
    optional = re.search(r"leave out ([^.]*)", text)
    return name not in ("on_start", "on_timer") and not (optional and name in optional[1])


def check_missing_methods(program: Outline, cls: Class, protocol: Class) -> Iterator[Slip]:
    nodes = [node for each in cls.family for method in each.functions for node in method.nodes]
    timers = [n.lineno for n in nodes if type(n) is ast.Attribute and n.attr == "set_timer"]
    inner = [each for each in nodes if type(each) is ast.FunctionDef]
    outer = [each.node for each in program.functions.values()]
    unused = [
        name
        for name, method in cls.methods.items()
        if name not in protocol.methods and not method.decorators and not program.is_used(name)
    ]
    for name, model in protocol.methods.items():
        if name in cls.methods or name in cls.variables:
            continue
        is_needed = is_required(protocol, name) or name == "on_timer" and bool(timers)
        words = HANDLER_WORDS.get(name, name.removeprefix("on_"))
        # The name of an optional handler must be closer, or any unused helper would match.
        pattern = rf"(on|handle|process)?_?({words})\w*" if is_needed else rf"(on_?)?({words})"
        alike = [each for each in unused if re.fullmatch(pattern, each, re.IGNORECASE)]
        similar = find_similar(name, unused) or next(iter(alike), None)
        stray = next((each for each in inner + outer if each.name == name), None)
        header = format_header(model)
        if stray and not program.is_used(name):
            advice = "Indent it like the other methods of the class."
            yield stray.lineno, f"`{name}` is not a method of `{cls.name}`. {advice}"
        elif similar and "getattr" not in program.read_names:
            text = f"Nothing calls `{similar}`, and `{cls.name}` has no `{name}`. Write {header}"
            yield cls.methods[similar].line, text
        elif name == "on_timer" and timers:
            yield min(timers), f"This sets a timer, but `{cls.name}` has no `{name}`. Add {header}"
        elif is_needed:
            yield cls.node.lineno, f"`{cls.name}` has no method `{name}`. Add {header}"


def check_reads_without_self(program: Outline, cls: Class, method: Function) -> Iterator[Slip]:
    called = [each.func for each in method.nodes if type(each) is ast.Call]
    # Decorators and defaults see the names in the body of the class.
    start = method.node.body[0].lineno, method.node.body[0].col_offset
    for read in (each for each in method.reads if (each.lineno, each.col_offset) >= start):
        name = read.id
        if name not in cls.members or name in method.bound or name in program.globals:
            continue
        if not hasattr(builtins, name) and "*" not in program.globals:
            kind = "a method" if name in cls.methods else "an attribute"
            yield read.lineno, f"`{name}` is {kind}, not a variable. Write `self.{name}`."
        elif name == "id" and read not in called and not is_keyword_value(method, read):
            yield read.lineno, "`id` alone is Python's built-in function. Write `self.id`."


def is_keyword_value(method: Function, node: ast.expr) -> bool:
    return any(type(n) is ast.keyword and n.arg == "key" and n.value is node for n in method.nodes)


def check_writes_without_self(program: Outline, cls: Class, method: Function) -> Iterator[Slip]:
    outer = {n for each in method.nodes if isinstance(each, ast.Global) for n in each.names}
    fields = cls.members - outer - {*cls.methods}
    for node in method.nodes:
        if type(node) is ast.AugAssign and type(node.target) is ast.Name:
            name = node.target.id
            if name in fields and method.bound[name] == count_updates(method, name):
                yield node.lineno, f"`{name}` is an attribute, not a variable. Write `self.{name}`."
    pairs = list(list_assignments(method.nodes))
    for target, value in pairs:
        parts = target.elts if isinstance(target, ast.Tuple) else [target]
        names = [each.id for each in parts if type(each) is ast.Name and each.id in fields]
        is_alias = type(value) is ast.Attribute and is_self(value.value) and [value.attr] == names
        # As in `self.votes = votes = 0`.
        is_stored = any(other is value and type(each) is ast.Attribute for each, other in pairs)
        if not names or len(names) < len(parts) or is_alias or is_stored:
            continue
        if (
            (type(value) is ast.Name and [value.id] == names)
            or not any(is_read_after(method, name, value) for name in names)
            or all(is_never_set(program, cls, method, name) for name in names)
        ):
            text = f"This sets a local variable `{names[0]}`, which is gone when `{method.name}`"
            yield target.lineno, f"{text} returns. To set the attribute, write `self.{names[0]}`."


def count_updates(method: Function, name: str) -> int:
    updates = (each.target for each in method.nodes if type(each) is ast.AugAssign)
    return sum(type(each) is ast.Name and each.id == name for each in updates)


def is_read_after(method: Function, name: str, value: ast.expr) -> bool:
    end = value.end_lineno or 0, value.end_col_offset or 0
    for node in method.nodes[1:]:
        is_function = isinstance(node, ast.FunctionDef | ast.Lambda)
        if isinstance(node, ast.For | ast.While | ast.FunctionDef | ast.Lambda) and (
            is_function or node.lineno <= end[0] <= (node.end_lineno or 0)
        ):
            end = min(end, (node.lineno, node.col_offset))
    is_read = any(n.id == name and (n.lineno, n.col_offset) >= end for n in method.reads)
    return is_read or count_updates(method, name) > 0


def is_never_set(program: Outline, cls: Class, method: Function, name: str) -> bool:
    """Returns whether an attribute is read, but has no value, or only its first None or 0."""
    if name in cls.variables or any(map(program.is_used, ("setattr", "vars", "__dict__"))):
        return False
    if any(each.attr == name for each in method.own_attributes if type(each.ctx) is ast.Store):
        return False
    stores = [a for a in program.attributes if a.attr == name and type(a.ctx) is ast.Store]
    constructor = cls.methods.get("__init__")
    first = [
        target
        for target, value in list_assignments(constructor.nodes if constructor else [])
        if type(value) is ast.Constant and not value.value
    ]
    is_read = any(a.attr == name and type(a.ctx) is ast.Load for a in cls.own_attributes)
    is_inherited = not stores and bool(cls.base_names or "__getattr__" in cls.methods)
    return is_read and not is_inherited and all(each in first for each in stores)


def check_hidden_methods(
    program: Outline, cls: Class, method: Function, expected: dict[str, Function]
) -> Iterator[Slip]:
    functions = {*program.functions, *(n for c in program.classes.values() for n in c.methods)}
    functions |= {each.name for each in method.nodes if type(each) is ast.FunctionDef}
    for target, value in list_assignments(method.nodes):
        if type(target) is not ast.Attribute or not is_self(target.value):
            continue
        name = target.attr
        if name not in cls.methods or cls.methods[name].decorators:
            continue
        is_called = name in expected or any(read_last_name(c.func) == name for c in program.calls)
        # A program may replace a method with another function on purpose.
        called = [each.func for each in ast.walk(value) if type(each) is ast.Call]
        is_function = any(
            type(each) is ast.Lambda
            and each is value
            or each not in called
            and isinstance(each, ast.Name | ast.Attribute)
            and read_last_name(each) in functions - {*method.parameters}
            for each in ast.walk(value)
        )
        if is_called and not is_function:
            yield target.lineno, describe_hiding(name)


def check_misspelled_writes(program: Outline, cls: Class, method: Function) -> Iterator[Slip]:
    stores = [each for each in cls.own_attributes if type(each.ctx) is ast.Store]
    constructor = cls.methods.get("__init__")
    declared = {each.attr for each in stores if constructor and each in constructor.own_attributes}
    for write in method.own_attributes:
        name = write.attr
        if name in declared or name in program.read_attributes or name in program.strings:
            continue
        is_of_class = name in cls.variables or name in cls.methods
        if not is_of_class and (meant := find_similar(name, declared)):
            yield write.lineno, f"Nothing reads `self.{name}`. Did you mean `self.{meant}`?"


def check_calls(program: Outline, cls: Class, method: Function) -> Iterator[Slip]:
    """Finds a method without its parentheses."""
    stored = {each.attr for each in program.attributes if type(each.ctx) is ast.Store}
    for node in method.nodes:
        match node:
            case ast.Expr(value) | ast.If(value) | ast.While(value) | ast.IfExp(value):
                values = [value]
            case ast.UnaryOp(ast.Not(), value):
                values = [value]
            case ast.BoolOp(ast.And(), values):
                pass
            case _:
                continue
        for each in values:
            if type(each) is not ast.Attribute or not is_self(each.value) or each.attr in stored:
                continue
            name = each.attr
            if (
                name in cls.methods
                and not cls.methods[name].decorators
                and name not in cls.variables
            ):
                yield each.lineno, f"This does not call the method `{name}`. Write `self.{name}()`."


def check_names_in_strings(program: Outline, api: Outline) -> Iterator[Slip]:
    """Finds `getattr(event, "from", None)`, which raises no exception."""
    fields = {name for cls in api.classes.values() for name in cls.variables}
    own = {name for cls in program.classes.values() for name in cls.members}
    for call in program.calls:
        match call:
            case ast.Call(ast.Name("getattr" | "hasattr"), [_, ast.Constant(str(name)), *_]):
                if name not in fields | own and (meant := find_respelling(name, fields)):
                    yield call.lineno, f"In `api.py`, this field is named `{meant}`, not `{name}`."
            case _:
                pass


def check_tests_of_class(program: Outline, api: Outline) -> Iterator[Slip]:
    """Finds tests of a message's class that are never true, or always."""
    classes = {name for name, cls in api.classes.items() if "type" in cls.variables}
    for node in program.nodes:
        match node:
            case ast.MatchAs(None, name) if name in classes:
                yield node.lineno, f"`case {name}:` matches everything. Write `case {name}():`"
            case ast.Compare(
                ast.Name("message" | "msg" | "event" as subject)
                | ast.Attribute(ast.Name("message" | "msg" | "event" as subject), "type"),
                [ast.Eq() | ast.NotEq() | ast.Is() | ast.IsNot()],
                [ast.Name(name)],
            ) if name in classes:
                left = subject if type(node.left) is ast.Name else f"{subject}.type"
                problem = f"`{left}` is never the class `{name}` itself."
                yield node.lineno, f"{problem} Test `isinstance({subject}, {name})`."
            case _:
                pass
