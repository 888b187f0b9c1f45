"""The built-in functions that a program gets."""

import ast
import builtins
import inspect
import re
import sys
import types
from typing import Any, NoReturn

import library
import printed_text
import refusals
import simulator

REMOVED = "copyright credits license"
REFUSED = "compile eval exec help input open"
# Functions whose arguments or results are only there to be read by a person.
DISPLAYING = (
    r"(__repr__|__str__|p?print|getLogger|getChild|_?log|debug|info|warning|error|exception)$"
)

# A program that runs its own coroutines must start them, suspend them or see them end.
OWN_LOOP = r"\.send\(None\)|__await__|@(types\.)?coroutine|StopIteration"

# The program's syntax tree. Set by the host.
nodes: list[ast.AST] = []


def create_builtins() -> dict[str, object]:
    kept = {name: value for name, value in vars(builtins).items() if name not in REMOVED.split()}
    refused = {name: refusals.Unavailable(name) for name in REFUSED.split()}
    return {
        **kept,
        **refused,
        "__import__": library.import_module,
        "__build_class__": build_class,
        "breakpoint": skip_breakpoint,
        "exit": sys.exit,
        "globals": read_globals,
        "id": Identity,
        "print": print_text,
        "quit": sys.exit,
    }


def build_class(*arguments: Any, **keywords: Any) -> Any:
    """Leaves out code that would run whenever the garbage collector does."""
    cls = builtins.__build_class__(*arguments, **keywords)
    if "__del__" in getattr(cls, "__dict__", ()):
        del cls.__del__
        simulator.notice("finalizer")
    if hasattr(cls, "__del__"):
        raise TypeError("A class cannot have __del__: a node that crashes cleans nothing up")
    return cls


def print_text(
    *values: object, sep: str | None = " ", end: str | None = "\n", file: Any = None, **_: object
) -> None:
    if file is not None and file is not simulator.STREAM:
        print(*values, sep=sep, end=end, file=file)
    elif simulator.is_printing or printed_text.has_own_methods or sep != " ":
        convert = str if printed_text.is_noticed else printed_text.convert_printed
        simulator.write((" " if sep is None else sep).join(map(convert, values)))


def skip_breakpoint(*_values: object, **_keywords: object) -> None:
    simulator.write("breakpoint() was skipped: only your own Python has a debugger.")


def read_globals() -> types.MappingProxyType[str, object]:
    """Returns a read-only view, since all nodes would share a variable that is added through it."""
    return types.MappingProxyType(vars(sys.modules["program"]))


class Identity:
    """The result of `id`. It can be compared and be a key, but has a text only for display."""

    __slots__ = ("_value",)

    def __init__(self, value: object, /) -> None:
        self._value = value

    def __eq__(self, other: object) -> bool:
        return type(other) is Identity and other._value is self._value

    def __hash__(self) -> int:
        return 0

    def __index__(self) -> int:
        require_display()
        return 0

    def __format__(self, _format: str) -> str:
        return repr(self)

    def __repr__(self) -> str:
        require_display()
        return "(address)"

    def __lt__(self, _other: object) -> NoReturn:
        refuse_address()

    __gt__ = __mod__ = __and__ = __add__ = __lt__


library.rename(print_text, "print")
library.rename(skip_breakpoint, "breakpoint")
library.rename(read_globals, "globals")
library.rename(Identity, "id")
library.rename(Identity.__init__, "id")


def refuse_address() -> NoReturn:
    reason = "id() gives no number here, since an address differs from run to run"
    raise RuntimeError(f"{reason}: {refusals.advise('names')}")


def require_display() -> None:
    frame = simulator.find_program_frame()
    if frame is None or re.match(DISPLAYING, frame.f_code.co_name):
        return
    if not display_lines:
        display_lines.update([0], *map(list_display_lines, nodes))
    if frame.f_lineno not in display_lines:
        refuse_address()


# Filled at the first use, since few programs call `id`.
display_lines: set[int] = set()


def list_display_lines(node: ast.AST) -> range:
    match node:
        case ast.Call(ast.Name(name) | ast.Attribute(attr=name)) if re.match(DISPLAYING, name):
            return range(node.lineno, (node.end_lineno or 0) + 1)
        case _:
            return range(0)


def has_own_loop(source: str) -> bool:
    """There is no event loop, but a program can be its own."""
    return re.search(OWN_LOOP, source) is not None


def describe_async(name: str) -> str:
    return f"async def {name}() is not available: {refusals.advise('waiting')}"


def refuse_unstarted(result: object) -> None:
    """Raises an error, at the line of its `def`, if the simulator would have to await a result."""
    if inspect.iscoroutine(result) and inspect.getcoroutinestate(result) == inspect.CORO_CREATED:
        result.throw(RuntimeError(describe_async(result.__name__)))


def refuse_async_calls(tree: ast.Module) -> None:
    """Makes each `async def` raise an error, since nothing would run it."""

    class Transformer(ast.NodeTransformer):
        def visit_AsyncFunctionDef(self, node: ast.AsyncFunctionDef) -> ast.AST:
            message = describe_async(node.name)
            error = ast.Call(ast.Name("RuntimeError"), [ast.Constant(message)])
            fields: Any = dict(ast.iter_fields(node)) | {"body": [ast.Raise(error)]}
            return ast.copy_location(ast.FunctionDef(**fields), node)

    ast.fix_missing_locations(Transformer().visit(tree))
