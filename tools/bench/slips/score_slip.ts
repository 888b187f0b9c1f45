/** Asks the debugger about a stall as a learner would, and sees whether it shows the slip. */
import { parse } from "acorn";
import { debugRun } from "@/debugger/debug_run.ts";
import type { DebugQuestion, DebugReply, Link } from "@/debugger/protocol.ts";
import { findStartStep } from "@/explanations/story/find_start_step.ts";
import { stripTypes } from "@/languages/typescript/runtime/strip_types.ts";
import {
  type AstNode,
  isFunction,
  walkSyntax,
} from "@/languages/typescript/runtime/syntax_tree.ts";
import { openSlip, type Slip, type StalledSlip } from "./draw_slips.ts";

/** "step" is the baseline: the lines that ran in the step at which the story starts. */
export const LEVELS = ["step", "chain", "one-value", "two-values"] as const;

export interface Score {
  readonly isReached: boolean;
  readonly lineCount: number;
  /** Probability that as many random statement lines reach the slip. */
  readonly chance: number;
}

/** Returns a score for each of the `LEVELS`. */
export async function scoreSlip(slip: StalledSlip): Promise<Score[]> {
  const options = await openSlip(slip, slip.suite);
  const ask = (question: DebugQuestion): DebugReply =>
    debugRun({ claim: slip.run, stepCount: slip.run.trace.events.length, question }, options)!;
  const askWhy = ({ note, step }: Link): readonly Link[] => {
    const value = note?.parts.findLast((part) => typeof part !== "string");
    if (value === undefined) return [];
    return ask({ kind: "value", step: step!, id: value.id }).answer?.links ?? [];
  };
  const { links: chain = [], focus = 0 } = ask({ kind: "stall" }).answer ?? {};
  const first = chain.length === 0 ? [] : askWhy(chain[focus]);
  const second = first.flatMap(askWhy);

  const step = findStartStep(slip.run);
  const { statements, steps } = ask({ kind: "values", step });
  const sites = steps.find((values) => values.step === step)?.ran ?? [];
  const ran = statements.filter(({ site }) => sites.includes(site));
  return [ran, chain, [...chain, ...first], [...chain, ...first, ...second]]
    .map((shown) => scoreLines(slip, shown.flatMap(({ line }) => line ?? [])));
}

/** A line reaches a slip if its statement's head contains the slip, or is next to a deleted line. */
export function scoreLines(slip: Pick<Slip, "source" | "line">, lines: readonly number[]): Score {
  const heads = listHeads(slip.source);
  const hits = heads.filter(({ from, to }) => from - 0.5 <= slip.line && slip.line <= to + 0.5);
  const isHit = (line: number): boolean => hits.some(({ from, to }) => from <= line && line <= to);
  const pool = [...new Set(heads.map(({ from }) => from))];
  const missCount = pool.filter((line) => !isHit(line)).length;
  const lineCount = new Set(lines).size;
  let missChance = 1;
  for (let drawn = 0; drawn < Math.min(lineCount, pool.length); drawn++) {
    missChance *= Math.max(0, missCount - drawn) / (pool.length - drawn);
  }
  return { isReached: lines.some(isHit), lineCount, chance: 1 - missChance };
}

/** Lists the lines of each statement in a function, without the body of a branch or a loop. */
function listHeads(source: string): { from: number; to: number }[] {
  const options = { ecmaVersion: "latest", sourceType: "module", locations: true } as const;
  const heads: { from: number; to: number }[] = [];
  walkSyntax(parse(stripTypes(source).code, options) as unknown as AstNode, (node, ancestors) => {
    if (!ancestors.some(isFunction)) return;
    if (!/(?<!Block|Empty|Try)Statement$|^VariableDeclaration$/.test(node.type)) return;
    const head = (node.test ?? node.discriminant ?? node.right ?? node) as AstNode;
    heads.push({ from: node.loc!.start.line, to: head.loc!.end.line });
  });
  return heads;
}
