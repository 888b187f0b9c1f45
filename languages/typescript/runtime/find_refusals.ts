import type { SourcePosition } from "@/engine/types.ts";
import type { Topic } from "./advice.ts";
import { allDeclaredNames } from "./bound_names.ts";
import { MISSING_GLOBALS } from "./known_globals.ts";
import { METER } from "./realm.ts";
import type { StrippedProgram } from "./strip_types.ts";
import { type AstNode, isFunction, isRead, nameOf, walkSyntax } from "./syntax_tree.ts";

/** A place where a program uses something that the sandbox does not have. */
export interface Refusal {
  /** The subject of "... is not available here". It contains no text of the program. */
  readonly subject: string;
  readonly topic: Topic;
  /** True for a global, which does no harm in code that never runs, such as the file's own tests. */
  readonly isGlobal?: boolean;
  readonly line: number;
  locate(): Required<SourcePosition>;
}

type Kind = Pick<Refusal, "subject" | "topic" | "isGlobal">;

/** Returns all unsupported syntax and all missing globals of a program, in the order of their lines. */
export function findRefusals(program: AstNode, stripped: StrippedProgram): Refusal[] {
  const refusals: Refusal[] = stripped.namespaces.map((position) => ({
    subject: "`namespace`",
    topic: "namespace",
    line: position.line,
    locate: () => position,
  }));
  const declared = allDeclaredNames(program);
  walkSyntax(program, (node, ancestors) => {
    const kind = classifySyntax(node) ?? classifyGlobal(node, ancestors, declared);
    if (kind === undefined) return;
    const { line, column } = node.loc!.start;
    refusals.push({ ...kind, line, locate: () => stripped.locate(line, column) });
  });
  return refusals.sort((one, other) => one.line - other.line);
}

function classifySyntax(node: AstNode): Kind | undefined {
  if (isFunction(node) && node.async === true) return { subject: "`async`", topic: "async" };
  switch (node.type) {
    case "ImportDeclaration":
      return classifyImport("`import`", node);
    case "ImportExpression":
      return classifyImport("`import()`", node);
    case "ExportAllDeclaration":
    case "ExportNamedDeclaration":
      return node.source ? classifyImport("`export … from`", node) : undefined;
    case "MetaProperty":
      return nameOf(node.meta) === "import"
        ? { subject: "`import.meta`", topic: "host" }
        : undefined;
    case "AwaitExpression":
      return { subject: "`await`", topic: "async" };
    case "ForOfStatement":
      return node.await === true ? { subject: "`for await`", topic: "async" } : undefined;
    case "VariableDeclaration":
      return /using/.test(node.kind as string) ? { subject: "`using`", topic: "using" } : undefined;
    case "Identifier":
      if (node.name === "eval") return { subject: "`eval`", topic: "code" };
      return (node.name as string).startsWith(METER)
        ? { subject: `A name with \`${METER}\``, topic: "meter" }
        : undefined;
    default:
      return undefined;
  }
}

function classifyImport(subject: string, { source }: AstNode): Kind {
  return { subject, topic: /^[./]|^[@~]\//.test(nameOf(source) ?? ".") ? "ownFile" : "package" };
}

function classifyGlobal(
  node: AstNode,
  ancestors: readonly AstNode[],
  declared: ReadonlySet<string>,
): Kind | undefined {
  const name = node.name as string;
  const topic = node.type === "Identifier" ? MISSING_GLOBALS.get(name) : undefined;
  if (topic === undefined || declared.has(name) || !isRead(node, ancestors)) return undefined;
  // The import is reported, and its names need no second advice.
  if (ancestors.some(({ type }) => type === "ImportDeclaration")) return undefined;
  return { subject: `\`${name}\``, topic, isGlobal: true };
}
