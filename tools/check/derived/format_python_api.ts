import { type Api, type Method, WRITTEN_LINE } from "./describe_api.ts";
import type { DataType } from "./sample_answer_types.ts";

const TYPE_NAMES: Readonly<Record<string, string>> = {
  unknown: "Any",
  null: "None",
  boolean: "bool",
  number: "float",
  string: "str",
};

/** The names of the module itself, which no command's class can have. */
const TAKEN_NAMES = ["Answer", "Any", "Command", "Context", "None", "Protocol", "Request"];

const KEYWORDS =
  ("and as assert async await break class continue def del elif else except finally for " +
    "from global if import in is lambda nonlocal not or pass raise return try while with yield")
    .split(" ");

/** Returns the text of a service's `api.py`. */
export function formatPythonApi({ className, commands, answer, methods }: Api): string {
  const classes = commands.map(({ op, fields, answer }) =>
    [
      `@dataclass(frozen=True)\nclass ${nameClass(op)}:`,
      `    # Answer: ${formatUnion(answer, JSON.stringify)}`,
      `    op: ClassVar = "${op}"`,
      ...fields.map(([name, types]) =>
        `    ${toSnakeCase(name)}: ${formatUnion(types).replace("float", "int")}`
      ),
    ].join("\n")
  );
  return `# ${WRITTEN_LINE}
from dataclasses import dataclass
from typing import Any, ClassVar, Protocol

# The name of a node: n1, n2, ...
NodeId = str


${classes.join("\n\n\n")}


# What a client asks a node to do.
Request = ${commands.map(({ op }) => nameClass(op)).join(" | ")}

Answer = ${formatUnion(answer)}


@dataclass(frozen=True)
class Command:
    """A client's request. It is sent once, to one node, and its id is unique."""

    id: str
    client: str
    body: Request


class Context(Protocol):
    """Everything that a node can use."""

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

${methods.map(formatMethod).join("\n\n")}


class ${className}Node(Protocol):
    """Your file has a class named ${className} with these methods.

    Its constructor gets the context. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_command(self, command: Command) -> None: ...

    def on_message(self, sender: NodeId, message: Any) -> None: ...

    def on_timer(self, name: str) -> None: ...
`;
}

function formatMethod({ name, parameters, returns = "null", comment }: Method): string {
  const list = parameters.map(([name, type]) => `, ${toSnakeCase(name)}: ${formatType(type)}`);
  return `    def ${toSnakeCase(name)}(self${list.join("")}) -> ${formatType(returns)}:
        """${comment.replaceAll("`", "")}"""
        ...`;
}

/** @param formatLiteral Default: each literal becomes `str`. */
function formatUnion(types: readonly DataType[], formatLiteral?: (text: string) => string): string {
  const texts = types.map((type) =>
    formatLiteral !== undefined && typeof type === "object" && "literal" in type
      ? formatLiteral(type.literal)
      : formatType(type)
  );
  return [...new Set(texts)].join(" | ") || "Any";
}

function formatType(type: DataType | "NodeId" | "Answer"): string {
  if (typeof type === "string") return TYPE_NAMES[type] ?? type;
  return "literal" in type ? "str" : `list[${formatUnion(type.items)}]`;
}

function nameClass(op: string): string {
  const name = op[0].toUpperCase() + op.slice(1);
  return TAKEN_NAMES.includes(name) ? `${name}Op` : name;
}

function toSnakeCase(name: string): string {
  if (KEYWORDS.includes(name)) return `${name}_`;
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
