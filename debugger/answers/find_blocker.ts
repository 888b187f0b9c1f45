/** Finds what kept a function from reaching some of its code. */
import { type Sentence, words } from "@/explanations/sentence.ts";
import { formatCount } from "@/lib/format_count.ts";
import {
  type Code,
  findChild,
  findFunction,
  isInside,
  isStatement,
  listAroundInFunction,
} from "../recording/code_tree.ts";
import { listDeciding, listOperands } from "../recording/operands.ts";
import { findReport, type Frame, type Report, stepOf } from "../recording/recording.ts";
import { type Fact, factAt } from "./fact.ts";
import type { History } from "./history.ts";
import { findLoopVariable } from "./subject.ts";
import type { Target } from "./targets.ts";

export interface Blocker {
  readonly skipped: Code;
  /** The value that decided. Without one, the last statement on the way. */
  readonly report: Report;
  /** The statement that left the function or loop early. */
  readonly exit?: Code;
}

/**
 * Returns the last decision on the way to a target, for each call of its function. With a subject, it
 * does so for each round of the target's loop, unless that was about another one.
 */
export function listBlockers(history: History, { code, scope, subject }: Target): Blocker[] {
  return history.listRuns(findFunction(code)!, scope)
    .flatMap(({ frame }) => subject ? splitRounds(frame, code) : [frame])
    .filter(({ reports }) => !reports.some((each) => each.code === code))
    .map((frame) => ({ skipped: code, ...findDecision(code, frame) }))
    .filter(({ report }) => !subject?.isOther(report));
}

/** Returns a copy of a frame for each round of the loop around some code. */
function splitRounds(frame: Frame, code: Code): Frame[] {
  const variable = findLoopVariable(code);
  const starts = frame.reports.filter((each) => each.code === variable).map(({ place }) => place);
  if (starts.length === 0) return [frame];
  return starts.map((start, index) => ({
    ...frame,
    reports: frame.reports.slice(start, starts[index + 1]),
  }));
}

type Decision = Omit<Blocker, "skipped">;

function findDecision(target: Code, frame: Frame): Decision {
  const end = { frame, place: frame.reports.length };
  for (const code of listAroundInFunction(target)) {
    const earlier = code.parent!.children.findLast((each) =>
      each.id < code.id && each.role === code.role && findReport(each, end) !== undefined
    );
    if (earlier !== undefined && isStatement(earlier)) return findExit(earlier, frame);
    const hasLeftLoop = code.role === "else" && code.parent!.kind === "loop" &&
      findReport(code.parent, end);
    if (hasLeftLoop) return findExit(code.parent!, frame);
    const decider = code.parent!.kind === "logic" ? earlier : findDecider(code.parent!);
    const report = findReport(decider, end);
    if (report !== undefined && report !== frame.turn.beforeException) return { report };
    const around = isStatement(code.parent!) ? findReport(code.parent, end) : undefined;
    if (around !== undefined) return { report: around };
  }
  return { report: frame.reports[0] };
}

/**
 * Of the blockers that let a function get furthest, returns the latest that the reader's trace has.
 * If its values are a repetition, returns the first one with them.
 */
export function chooseBlocker(
  blockers: readonly Blocker[],
  shownStepCount: number,
): { blocker: Blocker; fact: Fact } {
  const furthest = blockers.reduce((id, { report }) => Math.max(id, report.code.id), 0);
  const atFurthest = blockers.filter(({ report }) => report.code.id === furthest);
  const candidates = atFurthest.some(isStop) ? atFurthest.filter(isStop) : atFurthest;
  const latest = candidates.findLast(({ report }) => stepOf(report) <= shownStepCount) ??
    candidates[0];
  const values = listValues(latest);
  const blocker = candidates.find((each) => listValues(each) === values)!;
  const others = new Set(
    atFurthest.filter(({ exit }) => exit === blocker.exit).map(({ report }) => report.frame),
  ).size - 1;
  const total = others > 0 ? [`, as in ${formatCount(others, "other call")}`] : [];
  return { blocker, fact: factAt(blocker.report, describeDecision(blocker), total) };
}

/** Returns whether a node got an input, and then sent nothing, and set no timer after the decision. */
export function isStop({ report: { order, frame: { turn } } }: Blocker): boolean {
  return turn.input.kind !== "start" &&
    !turn.requests.some(({ kind, call }) =>
      call && (kind === "send" || kind === "reply" || (kind === "setTimer" && call.order > order))
    );
}

/** Names the last test before a report, or what a loop ran over, in its function or a caller. */
export function findLastTest(report: Report): Fact | undefined {
  let { frame, place } = report;
  while (frame.caller !== undefined) {
    const test = frame.reports.slice(0, place).findLast(({ kind, code }) =>
      kind === "value" && (code.role === "test" || code.role === "subject") &&
      !isInside(code, report.code)
    );
    if (test !== undefined) return factAt(test, ["made the last decision before it"]);
    [frame, place] = [frame.caller, frame.callerPlace];
  }
}

/** Finds out why the code after a statement did not run. */
function findExit(statement: Code, frame: Frame): Decision {
  const last = frame.reports.findLast(({ kind, code }) =>
    kind === "statement" && isInside(code, statement)
  )!;
  if (last.code.kind !== "exit") return { report: last };
  const test = listAroundInFunction(last.code).filter((code) => isInside(code, statement))
    .map(findDecider).find((code) => code !== undefined);
  return { report: findReport(test, last) ?? last, exit: last.code };
}

function findDecider(code: Code): Code | undefined {
  if (code.kind === "case") return findChild(code, "guard");
  return findChild(code, "test") ?? findChild(code, "subject");
}

function listValues({ report }: Blocker): string {
  const values = listDeciding(report).flatMap((test) => [test, ...listOperands(test)]);
  return [
    report.frame.turn.node,
    ...values.map(({ value }) => value.object === undefined && value.brief),
  ].join();
}

function describeDecision({ report: { kind, code }, exit, skipped }: Blocker): Sentence {
  const keyword = { code: /^\w*/.exec(exit?.text ?? "")![0] };
  if (kind !== "value") {
    return exit ? words`ran an early ${keyword}` : ["was the closest line that ran"];
  }
  if (exit !== undefined) return words`led to an early ${keyword}`;
  if (code.role === "subject" && code.parent?.kind === "loop") return ["had nothing to loop over"];
  return [skipped.line === code.line ? "skipped that part" : `skipped line ${skipped.line}`];
}
