/** Answers "Why this value?": where it came from, and which lines could have changed it since. */
import { mentionStep, words } from "@/explanations/sentence.ts";
import {
  type Code,
  findChild,
  findFunction,
  findReceiver,
  isConstructor,
} from "../recording/code_tree.ts";
import { type Report, stepOf } from "../recording/recording.ts";
import { describeTurn, type Fact, factAt, type Findings, mentionCode } from "./fact.ts";
import type { History } from "./history.ts";
import { type Target, toTargets } from "./targets.ts";
import { ValueTracer } from "./trace_value.ts";
import { findChain, listRuns, offerTargets } from "./why_not_run.ts";

/** Methods that change a collection, in both languages. */
const CHANGING_METHOD =
  /^(push|pop|shift|unshift|splice|add|set|delete|clear|append|extend|remove|discard|update|popleft)$/;

export function explainValue(history: History, report: Report): Findings {
  const tracer = new ValueTracer(history);
  tracer.trace(report);
  const { code, value, frame: { turn } } = report;
  const isComputed = report.kind === "value" && code.kind === "arithmetic";
  const facts = [
    ...isComputed ? [factAt(report, ["computed it"])] : [],
    ...tracer.facts,
    ...tracer.fields.flatMap(({ write }) => findWriteBeforeCrash(history, write) ?? []),
  ];
  const writers = tracer.fields.flatMap(({ read, write }) => listWriters(history, read, write));
  const unused = writers.filter((writer) => listRuns(history, widen(writer)).length === 0);
  const chain = findChain(history, unused);
  if (chain.isConclusive) facts.push(...chain.facts);
  if (facts.length === 0) {
    facts.push(
      factAt(report, ["had this value"], [". The recording shows no earlier line for it"]),
    );
  }
  const subject = value.object === undefined
    ? words`was ${mentionCode(code)} ${{ code: value.brief }}`
    : words`did ${mentionCode(code)} have this value`;
  return {
    title: words`Why ${subject} ${describeTurn(turn)}?`,
    facts,
    followUps: offerTargets(
      history,
      writers.filter(({ code }) => !facts.some((f) => f.code === code)),
    ),
  };
}

function widen(target: Target): Target {
  return { ...target, scope: { ...target.scope, from: 0 } };
}

/** Returns the lines that can change a field, for the time between its write and a read. */
function listWriters(history: History, read: Report, write: Report): Target[] {
  const { node, step } = read.frame.turn;
  if (write.frame.turn.node !== node || stepOf(write) === step) return [];
  const writers = listWritingCode(history, findFieldName(read.code))
    .filter((code) => !isConstructor(findFunction(code)) && code !== write.code);
  const scope = { nodes: [node], from: stepOf(write) + 1, to: step };
  return toTargets(history, writers, scope, (code) => words`can change ${mentionCode(code)}`);
}

/** If a field was set during a restart, returns its last write before that. */
function findWriteBeforeCrash(history: History, write: Report): Fact | undefined {
  const { input, node, step } = write.frame.turn;
  if (input.kind !== "start" || step === 0) return undefined;
  const scope = { nodes: [node], from: 0, to: step - 1 };
  const codes = new Set(listWritingCode(history, findFieldName(write.code)));
  const turns = history.listTurns(scope);
  const last = turns.filter(({ input }) => input.kind !== "start").flatMap(({ reports }) => reports)
    .findLast(({ kind, code }) => kind !== "value" && codes.has(code));
  const crash = last &&
    turns.find(({ input, step }) => input.kind === "crash" && step >= stepOf(last));
  if (last === undefined || crash === undefined) return undefined;
  const addition = words`, before the crash at ${mentionStep(crash.step)}`;
  return factAt(last, words`changed ${mentionCode(last.code)} in memory`, addition);
}

/** Returns the targets and collections that have the name of a field. */
function listWritingCode(history: History, name: string | undefined): Code[] {
  return history.recording.tree.flatMap((code) => {
    const isChange = code.kind === "call" && CHANGING_METHOD.test(code.name ?? "");
    const written = code.role === "target" ? code : isChange ? findReceiver(code) : undefined;
    return written && name !== undefined && findFieldName(written) === name ? [written] : [];
  });
}

/** Returns "next" for both `this.next` and `this.next[peer]`. */
function findFieldName(code: Code | undefined): string | undefined {
  return code?.kind === "field" ? code.name ?? findFieldName(findChild(code, "object")) : undefined;
}
