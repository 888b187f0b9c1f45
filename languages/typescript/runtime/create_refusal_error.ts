import { joinNames } from "@/engine/counterexamples/name_node.ts";
import type { SourcePosition } from "@/engine/types.ts";
import { LoadError } from "@/languages/load_error.ts";
import { advise } from "./advice.ts";
import type { Refusal } from "./find_refusals.ts";
import { type AstNode, nameOf, walkSyntax } from "./syntax_tree.ts";

/** Maximum number of lines that are named for one subject. */
const LINES_SHOWN_MAX = 8;

/** Methods that the simulator calls only in exercises with a context. */
const HANDLER_NAME = /^on(?:Start|Message|Timer|Command)$/;
const CONTEXT_NAME = /^(?:context|ctx)$/;

/**
 * Creates one error for all of a program's refusals, with a paragraph for each topic. Subjects and
 * topics are few, so the message has less than 8,000 characters.
 */
export function createRefusalError(refusals: readonly Refusal[], program: AstNode): LoadError {
  const hasContext = expectsContext(program);
  const paragraphs = [...Map.groupBy(refusals, ({ topic }) => topic)].map(([topic, group]) => {
    const bySubject = [...Map.groupBy(group, ({ subject }) => subject)];
    const lines = bySubject.map(([subject, places]) =>
      `${formatLines(places)}: ${subject} is not available here.`
    );
    return [...lines, advise(topic, hasContext)].join("\n");
  });
  return new LoadError(paragraphs.join("\n\n"), refusals[0].locate());
}

export function createDecoratorError(position: SourcePosition): LoadError {
  const problem = `Line ${position.line}: A decorator is not available here.`;
  return new LoadError(`${problem}\n${advise("decorator", false)}`, position);
}

function formatLines(places: readonly Refusal[]): string {
  const lines = [...new Set(places.map(({ line }) => line))];
  if (lines.length === 1) return `Line ${lines[0]}`;
  const hiddenCount = lines.length - LINES_SHOWN_MAX;
  const shown = hiddenCount > 0
    ? [...lines.slice(0, LINES_SHOWN_MAX), `${hiddenCount} more`]
    : lines;
  return `Lines ${joinNames(shown.map(String))}`;
}

/** The sandbox does not know the exercise's API, so it looks at what the program's classes take. */
function expectsContext(program: AstNode): boolean {
  let isExpected = false;
  walkSyntax(program, (node, ancestors) => {
    if (node.type !== "MethodDefinition") return;
    const isExported = ancestors.at(-3)?.type === "ExportNamedDeclaration";
    const [first] = (node.value as AstNode).params as AstNode[];
    isExpected ||= node.kind === "constructor"
      ? isExported && CONTEXT_NAME.test(nameOf(first) ?? "")
      : HANDLER_NAME.test(nameOf(node.key) ?? "");
  });
  return isExpected;
}
