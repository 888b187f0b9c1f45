import { type Api, type Method, WRITTEN_LINE } from "./describe_api.ts";
import type { DataType } from "./sample_answer_types.ts";

/** Returns the text of a service's `api.ts`. */
export function formatTypeScriptApi({ className, commands, answer, methods }: Api): string {
  const bodies = commands.map(({ op, fields, answer }) => {
    const parts = fields.map(([name, types]) => `; readonly ${name}: ${formatUnion(types)}`);
    return `\n  // Answer: ${formatUnion(answer)}\n  | { readonly op: "${op}"${parts.join("")} }`;
  });
  return `// ${WRITTEN_LINE}

/** The name of a node: \`n1\`, \`n2\`, ... */
export type NodeId = string;

/** What a client asks a node to do. */
export type Request =${bodies.join("")};

export type Answer = ${formatUnion(answer)};

/** A client's request. It is sent once, to one node, and its id is unique. */
export interface Command {
  readonly id: string;
  readonly body: Request;
}

/** Everything that a node can use. */
export interface Context {
  readonly id: NodeId;
  /** The other nodes, always in the same order. */
  readonly peers: readonly NodeId[];
${methods.map(formatMethod).join("\n")}
}

/**
 * The methods of your class \`${className}\`, whose constructor gets the context.
 * \`Message\` is the type of the messages that you send.
 */
export interface ${className}Node<Message> {
  /** Called at the start, and after each crash. */
  onStart?(): void;
  onCommand(command: Command): void;
  onMessage(from: NodeId, message: Message): void;
  onTimer?(name: string): void;
}
`;
}

function formatMethod({ name, parameters, returns, comment }: Method): string {
  const list = parameters.map(([name, type]) => `${name}: ${type}`).join(", ");
  return `  /** ${comment} */\n  ${name}(${list}): ${returns ?? "void"};`;
}

function formatUnion(types: readonly DataType[]): string {
  return [...new Set(types.map(formatType))].join(" | ") || "unknown";
}

function formatType(type: DataType): string {
  if (typeof type === "string") return type;
  if ("literal" in type) return JSON.stringify(type.literal);
  const items = formatUnion(type.items);
  return items.includes(" ") ? `readonly (${items})[]` : `readonly ${items}[]`;
}
