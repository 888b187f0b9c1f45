/** Removes inserted code from the messages in which an engine quotes a program. */
import type { Edits } from "./edits.ts";
import { METER } from "./realm.ts";
import { type AstNode, walkSyntax } from "./syntax_tree.ts";
import { nameKey } from "./probe/classify_syntax.ts";

/** A call of `Reporter.values`, as an engine quotes it. */
const QUOTED_REPORT =
  /\$meter\$reporter\.values\[(\d+)\](?:\(\.\.\.\))?( is not a function or its return value)?/g;
const UNQUOTED = "(intermediate value)";

/** The words with which V8 says that it cannot spread the result of the meter's call. */
const QUOTED_SPREAD =
  /\$meter\$\.\w+(?: is not a function or its return value|\(\.\.\.\)(?= is not iterable))/;
/** A member of a metered value. In messages about iterating, V8 leaves out the parentheses. */
const QUOTED_MEMBER = /\$meter\$\.\w+(?:\(\.\.\.\))?\??\.\w+/g;
/** Any call of the meter, and the call that `replaceSpreadsByConcat` inserts. */
const QUOTED_CALL = /\$meter\$[\w.[\]]*\((?:\.\.\.|.*)\)|\[\]\.concat\(\.\.\.\)/gs;

/** The body of a function or class. V8 quotes its source, and cuts out the middle of a long one. */
const FUNCTION_BODY =
  /(?:\/\*\$meter\$\*\/|\{[^{]*\$meter\$\.[fld]|\(--\$meter\$|\$meter\$\.runWithDepth)(?:.*<omitted>\.\.\...|.*(?:\}|[^']\)))/s;

/** Takes the message of an error, and the line that has thrown it. */
export type RestoreMessage = (message: string, line: number | undefined) => string;

/**
 * Returns a function that puts the learner's code back where a message quotes inserted code.
 *
 * @param probed the syntax node of each site, if the program reports to a probe.
 */
export function createRestoreMessage(
  program: AstNode,
  edits: Edits,
  probed: readonly AstNode[] = [],
): RestoreMessage {
  // A program may catch the same error in a loop.
  const quotesByLine = new Map<number, MeteredQuotes>();
  return (message, line = 0) => {
    if (!message.includes(METER) && !message.includes("[].concat(")) return message;
    const { members, spreads } = quotesByLine.get(line) ?? listQuotes(program, line, edits);
    quotesByLine.set(line, { members, spreads });
    return hideProbe(message, probed, edits)
      .replace(/ \((?:In|evaluating) '.*\$meter\$.*/s, "")
      .replace(QUOTED_SPREAD, () => [...spreads].join(" or ") || "the spread value")
      .replace(
        QUOTED_MEMBER,
        (text) => [...members.get(text.replace("(...)", "")) ?? [text]].join(" or "),
      )
      .replace(FUNCTION_BODY, "{ ... }")
      .replace(QUOTED_CALL, UNQUOTED)
      .replace(/\$meter\$[\w.]*/g, UNQUOTED);
  };
}

/** The learner's code for the metered expressions of one line. */
interface MeteredQuotes {
  /** By the text that V8 quotes: the members such as `this.log.map` that it may stand for. */
  readonly members: ReadonlyMap<string, ReadonlySet<string>>;
  /** The values that are spread. */
  readonly spreads: ReadonlySet<string>;
}

function listQuotes(program: AstNode, line: number, edits: Edits): MeteredQuotes {
  const members = new Map<string, Set<string>>();
  const spreads = new Set<string>();
  walkSyntax(program, (node, ancestors) => {
    const parent = ancestors.at(-1) ?? node;
    // A chain of calls can fail some lines below its beginning.
    const { loc } = ancestors.find((each) => each.start === node.start && each !== program) ??
      parent;
    if (line < loc!.start.line || line > loc!.end.line) return;
    if (node.type === "SpreadElement" && parent.type !== "ObjectExpression") {
      spreads.add(quote(node.argument as AstNode));
    } else if (node.type === "MemberExpression") {
      const metered = quote(node, edits).replace("(...)", "");
      members.set(metered, (members.get(metered) ?? new Set<string>()).add(quote(node)));
    }
  });
  return { members, spreads };
}

/** Returns the message that an error has without a probe. It is part of the trace. */
function hideProbe(message: string, nodes: readonly AstNode[], edits: Edits): string {
  return message.replace(QUOTED_REPORT, (text, site: string, aboutCall?: string) => {
    const node = nodes[Number(site)];
    if (node === undefined) return text;
    const code = quote(node, edits);
    if (aboutCall === undefined) return code;
    return code.replaceAll("(...)", "") + (code.endsWith("(...)") ? aboutCall : "");
  });
}

/** Returns an expression as V8 quotes it. With `edits`, that includes the calls of the meter. */
function quote(node: AstNode, edits?: Edits): string {
  const meterCall = edits?.listOpenings(node).find((text) => text.startsWith(` ${METER}.`));
  if (meterCall !== undefined) return meterCall.trim().replace(/\(.*/, "(...)");
  const part = (field: string): string => quote(node[field] as AstNode, edits);
  switch (node.type) {
    case "Identifier":
      return node.name as string;
    case "SpreadElement":
      return `...${part("argument")}`;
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
