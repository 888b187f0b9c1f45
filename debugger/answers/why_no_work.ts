/**
 * Goes on from a test such as `lastApplied < commitIndex`, which only says that there was nothing to
 * do. Its cursor is the number that the skipped code advances, and its bound is the other one.
 */
import { type Code, findFunction } from "../recording/code_tree.ts";
import { findSource, listOperands } from "../recording/operands.ts";
import { isSameValue, type Report } from "../recording/recording.ts";
import type { Fact } from "./fact.ts";
import type { History, Scope } from "./history.ts";
import { findInputPart } from "./input_parts.ts";
import { ValueTracer } from "./trace_value.ts";
import { type Chain, findChain, isWithinNode } from "./why_not_run.ts";
import { listWriters, listWritingCode } from "./writers.ts";

/** Maximum number of facts about where the value of a bound came from. */
const ORIGINS_MAX = 3;

/** If a chain ends at such a test, adds why no line raised the bound, or what the last one set. */
export function explainBound(history: History, chain: Chain, scope: Scope): Chain {
  const bound = findBound(history, chain);
  if (bound === undefined) return chain;
  const reads = history.listRuns(bound.code, { ...scope, nodes: [bound.frame.turn.node] });
  const read = reads.findLast(({ frame }) => !frame.turn.isAfterStory) ?? bound;
  // The lines of other roles did not run either, so prefer the functions on the way to the test.
  const entered = new Set(read.frame.turn.reports.map(({ frame }) => frame.code));
  const hasNear = listWritingCode(history, read.code).some((code) =>
    entered.has(findFunction(code))
  );
  const isNear = (code: Code) => !hasNear || entered.has(findFunction(code));
  const { lastStep, stepCount } = history.recording;
  const idle = listWriters(history, { read, write: read })
    .filter(({ code, scope }) => isNear(code) && scope.to === lastStep);
  const next = findChain(history, idle, bound.code);
  if (isWithinNode(next) && isNear(next.facts.at(-1)!.code!)) {
    return { ...next, facts: [...chain.facts, ...next.facts] };
  }
  // If the run goes on without the test and those lines, their last values were probably right.
  const isStale = idle.length > 0 && read === reads.at(-1) && lastStep > stepCount;
  const facts = isStale ? next.facts.slice(0, 1) : traceBound(history, read);
  const focus = facts.findLast(({ turn }) => turn === read.frame.turn) ?? chain.focus;
  return { ...chain, facts: [...chain.facts, ...facts], focus };
}

function findBound(history: History, { facts, focus, ending }: Chain): Report | undefined {
  const test = focus?.shown;
  if (test === undefined || ending === "ran") return undefined;
  const way = facts.map(({ code }) => code && findFunction(code));
  const isSkipped = (code: Code) =>
    findFunction(code) === test.frame.code
      ? code.id > test.code.id
      : way.slice(0, way.indexOf(test.frame.code)).includes(findFunction(code));
  const numbers = listNumbers(history, test);
  const cursors = numbers.filter(({ code }) => listWritingCode(history, code).some(isSkipped));
  const bounds = numbers.filter((number) => !cursors.includes(number));
  return bounds.find(({ code, value }) =>
    cursors.some((cursor) => [0, 1].includes(+cursor.value.brief - +value.brief)) &&
    // A comparison with a part of a message says more than the question did.
    !findInputPart(code, history.recording.tree)
  );
}

/** Returns the reads of the whole numbers from which a value was computed, also in a helper or list. */
function listNumbers(history: History, report: Report): Report[] {
  const { code, value, callee } = report;
  const isRead = code.kind === "name" || code.kind === "field";
  if (isRead && /^-?\d+$/.test(value.brief)) return code.constant ? [] : [report];
  const write = code.kind === "name" && value.object
    ? history.listWrites(report).at(-1)
    : undefined;
  const source = write
    ? findSource(write)
    : callee?.reports.findLast((each) => each.code.parent?.kind === "exit");
  return (source ? [source] : listOperands(report)).flatMap((each) => listNumbers(history, each));
}

/** Follows the value of a bound back from its last write. */
function traceBound(history: History, read: Report): Fact[] {
  const tracer = new ValueTracer(history);
  tracer.trace(read);
  const [write] = tracer.facts;
  if (write?.turn === read.frame.turn && tracer.facts.length === 1) tracer.trace(write.shown);
  // Earlier writes of the same value add nothing.
  return tracer.facts.filter(({ shown, turn }) =>
    shown && isSameValue(shown.value, read.value) &&
    (turn === write.turn || turn?.node !== read.frame.turn.node)
  ).slice(0, ORIGINS_MAX);
}
