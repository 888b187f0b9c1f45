/** Answers "Why this value?": where it came from, and why no other line has changed it. */
import { words } from "@/explanations/sentence.ts";
import { findChild } from "../recording/code_tree.ts";
import { listDeciding, listOperands } from "../recording/operands.ts";
import type { Report } from "../recording/recording.ts";
import {
  describeTurn,
  type Fact,
  factAt,
  type Findings,
  mentionCode,
  shorten,
  tidyFacts,
} from "./fact.ts";
import { findLastTest } from "./find_blocker.ts";
import type { History } from "./history.ts";
import type { Target } from "./targets.ts";
import { ValueTracer } from "./trace_value.ts";
import { findChain, offerTargets } from "./why_not_run.ts";
import { findWriteBeforeCrash, listWriters } from "./writers.ts";

/** Maximum number of facts about a line that did not run. A longer chain is offered as a question. */
const CHAIN_LENGTH_MAX = 8;
/** Maximum number of lines whose chains are compared. */
const WRITERS_MAX = 8;

export function explainValue(history: History, report: Report): Findings {
  const { code, value, frame: { turn } } = report;
  const tracer = new ValueTracer(history);
  tracer.trace(report);
  const hasOrigin = tracer.facts.length > 0;
  const stored = hasOrigin ? tracer.stored : [{ read: report, write: report }];
  const writers = stored.flatMap((each) => listWriters(history, each));
  const facts = [
    ...listCalculations(report),
    ...hasOrigin ? tracer.facts : explainConstant(report),
    ...stored.flatMap(({ write }) => findWriteBeforeCrash(history, write) ?? []),
    ...tracer.hasListedParts ? [] : explainLikeliestWriter(history, writers, report),
  ];
  const others = writers.filter((writer) => !facts.some(({ code }) => code === writer.code));
  const name = code.key === undefined ? mentionCode(code) : [{ code: shorten(code.key) }];
  const subject = value.object === undefined
    ? words`did ${name} have the value ${{ code: value.brief }}`
    : words`did ${name} have this value`;
  const title = words`Why ${subject} ${describeTurn(turn)}?`;
  return {
    title,
    facts: tidyFacts(facts, history.recording),
    followUps: offerTargets(history, others),
  };
}

/** Spells out arithmetic when a note shows only its result. */
function listCalculations(report: Report): Fact[] {
  if (report.kind !== "value") return [];
  if (report.code.kind === "arithmetic") return [factAt(report, ["computed it"])];
  return listDeciding(report).filter(({ code }) => code.kind === "comparison").flatMap(listOperands)
    .filter(({ code }) => code.kind === "arithmetic").map((side) =>
      factAt(side, ["computed one side"])
    );
}

/** Returns the chain for one of the lines that could have changed a value, if one stands out. */
function explainLikeliestWriter(
  history: History,
  writers: readonly Target[],
  asked: Report,
): readonly Fact[] {
  const { tree, lastStep } = history.recording;
  const idle = writers.filter(({ scope }) => scope.to === lastStep);
  const setsTestedString = ({ code }: Target) => {
    const { kind, name } = findChild(code.parent, "value") ?? {};
    return name !== undefined &&
      tree.some((each) =>
        each.line === asked.code.line && each.kind === kind && each.name === name
      );
  };
  const groups = [
    idle.filter(setsTestedString),
    writers.filter(({ code }) => code.role === "object"),
    idle.filter(({ scope }) => scope.from === 0),
  ];
  for (const group of groups) {
    const [shortest] = group.slice(0, WRITERS_MAX).map((writer) =>
      findChain(history, [writer], asked.code)
    )
      .filter(({ ending, facts }) => ending && ending !== "ran" && facts.length <= CHAIN_LENGTH_MAX)
      .sort((one, other) => one.facts.length - other.facts.length);
    if (shortest !== undefined) return shortest.facts;
  }
  return [];
}

/** If no earlier line has a part in a value, the reason for it is the test that led to its line. */
function explainConstant(report: Report): Fact[] {
  const test = findLastTest(report);
  return [factAt(report, ["had this value"]), ...test ? [test] : []];
}
