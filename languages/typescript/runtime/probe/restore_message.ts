import type { Edits } from "../edits.ts";
import { METER } from "../meter.ts";
import type { AstNode } from "../syntax_tree.ts";
import { nameKey } from "./classify_syntax.ts";
import { readOwn } from "./value_describer.ts";

/** A call of `Reporter.values`, as an engine quotes it. */
const QUOTED_REPORT =
  /\$meter\$reporter\.values\[(\d+)\](?:\(\.\.\.\))?( is not a function or its return value)?/g;
const UNQUOTED = "(intermediate value)";

/**
 * Gives an error the message that it has without a probe. Engines quote code in messages such as
 * "this.log.add is not a function", and those are part of the trace.
 */
export function restoreMessage(thrown: unknown, nodes: readonly AstNode[], edits: Edits): unknown {
  const message = thrown instanceof TypeError && readOwn(thrown, "message");
  if (typeof message !== "string") return thrown;
  const value = message.replace(QUOTED_REPORT, (text, site: string, aboutCall?: string) => {
    const node = nodes[Number(site)];
    if (node === undefined) return text;
    const code = quote(node, edits);
    if (aboutCall === undefined) return code;
    return code.replaceAll("(...)", "") + (code.endsWith("(...)") ? aboutCall : "");
  });
  Reflect.defineProperty(thrown as Error, "message", { value });
  return thrown;
}

/** Returns a metered expression as V8 quotes it. */
function quote(node: AstNode, edits: Edits): string {
  const meterCall = edits.listOpenings(node).find((text) => text.startsWith(` ${METER}.`));
  if (meterCall !== undefined) return meterCall.trim().replace(/\(.*/, "(...)");
  const part = (field: string): string => quote(node[field] as AstNode, edits);
  switch (node.type) {
    case "Identifier":
      return node.name as string;
    case "ThisExpression":
      return "this";
    case "Literal":
      return typeof node.value === "string" ? `"${node.value}"` : String(node.value);
    case "ChainExpression":
      return part("expression");
    case "CallExpression":
      return `${part("callee")}(...)`;
    case "MemberExpression": {
      const key = node.property as AstNode;
      return node.computed && typeof key.value !== "string"
        ? `${part("object")}${node.optional ? "?." : ""}[${part("property")}]`
        : `${part("object")}${node.optional ? "?." : "."}${nameKey(key)}`;
    }
    case "BinaryExpression":
    case "LogicalExpression":
      return `(${part("left")} ${node.operator} ${part("right")})`;
    case "UnaryExpression":
      return `${node.operator}${part("argument")}`;
    case "ConditionalExpression":
      return UNQUOTED.repeat(3);
    case "ObjectExpression":
      return `{${UNQUOTED.repeat((node.properties as AstNode[]).length)}}`;
    case "ArrayExpression":
      return `[${(node.elements as (AstNode | null)[]).map((item) => item && quote(item, edits))}]`;
    default:
      return UNQUOTED;
  }
}
