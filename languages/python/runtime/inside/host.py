"""The functions that the host calls. Descriptions cross as JSON, and data through the C API."""

import ast
import dataclasses
import enum
import gc
import importlib
import json
import string
import sys
import types
import typing
import warnings
from typing import Any

import advice
import built_ins
import comparing
import deep_copies
import forgiven
import interface
import library
import namesakes
import parts
import printed_text
import printed_values
import redraws
import refused_uses
import saving
import sending
import shapes
import simulator
import slips
import timer_names
from shared_state import SharedState

# The same limit as for TypeScript.
DEPTH_MAX = 1_200
MESSAGE_LENGTH_MAX = 300
# Modules that Python itself imports at their first use, and `random`, whose import needs entropy.
LATE_IMPORTS = ("_pylong", "unicodedata", "encodings.unicode_escape", "encodings.latin_1", "random")
TOOL = 0
EVENTS = sys.monitoring.events

# The classes that `build_image.ts` freezes.
LIBRARY_CLASSES: list[type] = []

api = sys.modules["api"] = types.ModuleType("api")
program = sys.modules["program"] = types.ModuleType("program")
# Stays None in an interpreter that only reads the source.
call_engine: Any = None
context_class: Any = None
code: types.CodeType
# The functions that the program calls if `probe/probing.py` has compiled it.
hooks: dict[str, Any] = {}
nodes: list[ast.AST] = []
program_source: str
state: SharedState

Record = shapes.Record
add_defaults = shapes.add_defaults
create_instance = shapes.create_instance
create_tuple = tuple.__new__
find_receiver = shapes.find_receiver
escape = sending.escape
find_path = sending.find_path
from_data = sending.from_data
has_extras = shapes.has_extras
list_extras = shapes.list_extras
read_attributes = shapes.read_attributes
set_attributes = parts.set_attributes
simplify = shapes.simplify
to_data = sending.to_data
unpickle = saving.unpickle
list_noticed = forgiven.list_noticed
refuse_unstarted = built_ins.refuse_unstarted
list_refused_uses = refused_uses.list_refused_uses
list_slips = slips.list_slips
collect_garbage = gc.collect
format_int = hex
import_module = importlib.import_module


def connect(engine: Any, on_raise: Any, on_line: Any, printer: Any) -> None:
    """Takes the host's functions. `on_raise` sees each exception before any `except` does."""
    global call_engine
    call_engine = simulator.call_engine = engine
    simulator.on_print = printer
    sys.monitoring.register_callback(TOOL, EVENTS.RAISE, on_raise)
    sys.monitoring.register_callback(TOOL, EVENTS.LINE, on_line)


def listen(tells_lines: bool, prints: bool) -> None:
    simulator.is_printing = prints or printed_text.is_noticed
    for each in saving.list_code(code):
        sys.monitoring.set_local_events(TOOL, each, EVENTS.LINE if tells_lines else 0)


def load_api(source: str) -> None:
    global context_class
    exec(compile(source, "api.py", "exec", dont_inherit=True), vars(api))  # noqa: S102
    library.modules["api"] = library.ReadOnlyModule("api", vars(api))
    for name, value in vars(api).items():
        if isinstance(value, type) and dataclasses.is_dataclass(value):
            shapes.api_classes[name] = value
            deep_copies.add_class(value)
    if hasattr(api, "Context"):
        context_class = interface.define_context(api.Context, call_engine)
        saving.add_constants([context_class])
    saving.add_constants(shapes.api_classes.values())


def compile_program(source: str) -> None:
    global code, nodes, program_source
    source = program_source = source.removeprefix("\ufeff")
    code = compile(source, saving.FILE_NAME, "exec", dont_inherit=True, optimize=0)
    tree = ast.parse(source, optimize=0)
    nodes = built_ins.nodes = list(ast.walk(tree))
    if rewrite(tree, nodes):
        code = compile(tree, saving.FILE_NAME, "exec", dont_inherit=True, optimize=0)


def rewrite(tree: ast.Module, nodes: list[ast.AST]) -> bool:
    """Changes the program's syntax tree in place. Returns False if there was nothing to change."""
    has_changed = forgiven.rewrite(program_source, nodes)
    has_changed |= printed_values.rewrite(program_source, nodes)
    has_async = any(type(node) is ast.AsyncFunctionDef for node in nodes)
    if has_async and not built_ins.has_own_loop(program_source):
        built_ins.refuse_async_calls(tree)
        return True
    return has_changed


def load_imports() -> list[type]:
    return library.load_imports(nodes)


def run_program() -> None:
    builtins = built_ins.create_builtins() | forgiven.BUILTINS | printed_text.BUILTINS | hooks
    vars(program).update(__builtins__=builtins, __file__=saving.FILE_NAME)
    saving.program_globals = vars(program)
    saving.add_constants(saving.list_code(code))
    exec(code, vars(program))  # noqa: S102
    redraws.prepare(program, nodes[0], code)
    simulator.finish_loading()
    # `dataclass(slots=True)` replaces a class. `__subclasses__` would list both until the first sweep.
    gc.collect()


def describe_program(exports: str) -> str:
    """Returns a `LoadedProgram` of `load_program.ts`."""
    global state
    state = SharedState(program, nodes)
    state.variables += simulator.variables
    for (_, name), value in zip(state.variables, state.read()):
        if saving.pickle_all(value) is None:
            reason = saving.explain_failure(name, value)
            raise interface.ProgramError(
                f"Each node needs its own copy of {name}, but {reason}: create it in __init__."
            )
    shapes.own_functions.extend((each.__qualname__, each) for each in state.functions)
    for cls in state.classes:
        prepare_class(cls)
    timer_names.allow_enums(program_source, nodes, state.classes, context_class)
    context = getattr(api, "Context", None)
    signatures = {
        method.__name__: interface.describe_signature(method)
        for protocol in interface.list_protocols(api)
        if protocol is not context
        for method in interface.list_methods(protocol)
    }
    methods = interface.list_methods(context) if context else []
    classes = {
        key: vars(program).get(key) for key, kind in json.loads(exports).items() if kind == "class"
    }
    numbers = (node.value for node in nodes if isinstance(node, ast.Constant))
    return json.dumps(
        {
            "context": [interface.describe_signature(method) for method in methods],
            "attributes": [shapes.to_key(name) for name in context.__annotations__]
            if context
            else [],
            "exports": {
                key: interface.describe_export(program, key, kind, list(signatures.values()))
                for key, kind in json.loads(exports).items()
            },
            "constructors": {
                key: interface.describe_constructor(cls) for key, cls in classes.items()
            },
            "hasState": bool(state.variables or state.caches),
            "literals": [
                each for each in numbers if isinstance(each, int | float) and 2 <= each < 2**53
            ],
        }
    )


def prepare_class(cls: Any) -> None:
    """Makes the changes that a class needs before it is frozen."""
    namesakes.classify(cls, nodes)
    shapes.add_own_class(cls)
    deep_copies.add_class(cls)
    if issubclass(cls, enum.Enum):
        library.seal_members(cls)
    # A class that inherits from a protocol would look up its __init__ at its first use.
    placeholder = vars(typing)["_no_init_or_replace_init"]
    if cls.__init__ is placeholder and not vars(cls)["_is_protocol"]:
        inits = (vars(base).get("__init__", placeholder) for base in cls.__mro__)
        cls.__init__ = next(init for init in inits if init is not placeholder)


def list_frozen_classes() -> list[type]:
    shared = [*shapes.api_classes.values(), *interface.list_protocols(api)]
    classes = [*state.list_unchanging_classes(), *shared, *filter(None, [context_class])]
    saving.store_slot_names(classes)
    return classes


def list_classes() -> list[type]:
    return [*shapes.api_classes.values(), *filter(shapes.has_shape, state.classes)]


def describe_class(cls: type) -> str:
    return json.dumps(shapes.describe(cls))


def get_module() -> types.ModuleType:
    return program


def read_globals() -> list[object]:
    return state.read()


def install_globals(values: list[object]) -> None:
    state.install(values)
    if redraws.is_due:
        redraws.run()


def list_variables(values: list[object], *objects: object) -> list[object]:
    state.store()
    variables = values[: len(state.variables)]
    # Whether a node has logged yet must not set its states apart, or a search would cover less.
    if (logging := sys.modules.get("own_logging")) is not None:
        variables = [each for each in variables if not logging._affects_only_output(each)]
    return [*variables, *objects]


def pickle_all(*values: object) -> bytes | None:
    state.store()
    return saving.pickle_all(*values)


def pickle_apart(*values: object) -> bytes | None:
    state.store()
    return saving.pickle_apart(*values)


def pickle_sharing(value: object, variables: list[object]) -> bytes | None:
    return saving.pickle_sharing(value, variables, len(state.variables))


def explain_pickling(value: object) -> str:
    return json.dumps(saving.explain_failure("globals" if type(value) is list else "self", value))


class EngineFunction:
    """A function that the engine has passed to a constructor, such as `random`."""

    __slots__ = ("_place",)

    def __init__(self, place: int) -> None:
        self._place = place

    def __call__(self, *values: object) -> object:
        return call_engine(self._place, -1, *values)


def create_context(place: int, values: list[object]) -> object:
    context = context_class()
    for name, value in zip(context_class.__slots__, [place, *values]):
        setattr(context, name, value)
    return context


def show(value: Any) -> tuple[str, object, str]:
    is_from_engine = type(value) is context_class or type(value) is EngineFunction
    kind, content = ("engine", value._place) if is_from_engine else shapes.show(value)
    if kind == "code" and (text := sending.to_text(value)) is not None:
        kind, content = "value", text
    return kind, content, type(value).__name__


def list_state(value: Any) -> object:
    is_from_engine = type(value) is context_class or type(value) is EngineFunction
    return (False, None, value._place) if is_from_engine else comparing.list_state(value)


def explain(error: BaseException) -> str:
    """Returns an exception's class, message, whether it is a ValueError, its line and column."""
    line = column = None
    trace = error.__traceback__
    while trace:
        if trace.tb_frame.f_code.co_filename == saving.FILE_NAME:
            line = trace.tb_lineno
        trace = trace.tb_next
    try:
        message = str(error)[:MESSAGE_LENGTH_MAX]
        if isinstance(error, SyntaxError) and line is None:
            message, line, column = error.msg, error.lineno, max(error.offset or 1, 1)
            addition = advice.advise_on_syntax(error)
        elif isinstance(error, interface.ProgramError):
            addition, line = "", error.line
        elif line is None and isinstance(error, TypeError):
            addition, line = advice.explain_failed_call(error, vars(program), nodes)
        else:
            addition = advice.advise(error, line, nodes)
        message += f". {addition}" if addition else ""
    except BaseException:  # noqa: BLE001 - the program's __str__ may raise anything
        message = "something that cannot be shown"
    name = type(error).__name__[:MESSAGE_LENGTH_MAX]
    return json.dumps([name, message, isinstance(error, ValueError), line, column])


def finish_image(working_modules: list[str]) -> None:
    """Prepares the interpreter for its snapshot. Afterward, it has no files to import from."""
    for name in LATE_IMPORTS:
        importlib.import_module(name)
    library.prepare(working_modules)
    warnings.simplefilter("ignore")
    sys.stdout = sys.stderr = simulator.STREAM
    sys.stdin = None
    sys.unraisablehook = lambda _: None
    sys.path.clear()
    sys.path_importer_cache.clear()
    sys.setrecursionlimit(DEPTH_MAX)
    sys.monitoring.use_tool_id(TOOL, "truthlab")
    sys.monitoring.set_events(TOOL, EVENTS.RAISE)
    # Compiles our own patterns once, and that of Template while its class can still change.
    shapes.to_key(string.Template("").substitute())
    gc.collect()
    LIBRARY_CLASSES.extend(each for each in gc.get_objects() if isinstance(each, type))
    # The collector's timing would depend on earlier runs. It runs only when the host sweeps.
    gc.freeze()
    gc.disable()
