/** Finds where a stalled run got furthest. Missing code leaves no test to show, but often belongs there. */
import { words } from "@/explanations/sentence.ts";
import { hasValue } from "../notes/list_notes.ts";
import { type Code, findChild, isInside } from "../recording/code_tree.ts";
import { findReport, isAbsent, type Report, type Turn } from "../recording/recording.ts";
import { describeSteps, type Fact, factAt, mentionFunction } from "./fact.ts";
import type { History, Scope } from "./history.ts";
import type { Subject } from "./subject.ts";

/** Returns the end of the last turn, on any node, that ran a line for the first time in a scope. */
export function findLastProgress(
  history: History,
  scope: Scope,
  subject?: Subject,
): Fact | undefined {
  const seen = new Set<Code>();
  let turn: Turn | undefined;
  let lastOtherStep = 0;
  for (const each of history.listTurns({ ...scope, nodes: history.recording.nodes })) {
    if (subject?.isOtherMessage(each.input)) {
      lastOtherStep = each.step;
      continue;
    }
    const count = seen.size;
    for (const { code } of each.reports.filter(isLine)) seen.add(code);
    if (seen.size > count) turn = each;
  }
  const last = turn?.reports.findLast((report) => isLine(report) && !isInHelper(report));
  if (last === undefined) {
    return scope.from > 0 ? findLastProgress(history, { ...scope, from: 0 }, subject) : undefined;
  }
  if (last.frame.turn.isAfterStory || (subject?.isCommand && subject.isOther(last))) {
    return undefined;
  }
  const rest = { ...scope, from: last.frame.turn.step + 1 };
  const addition = rest.from >= rest.to || lastOtherStep >= rest.from
    ? []
    : words`. No new line ran ${describeSteps(rest, history.recording)}`;
  const deed = words`ran last in ${mentionFunction(last.frame.code!)}`;
  return { ...factAt(last, deed, addition), shown: findValue(last) };
}

function isLine({ kind }: Report): boolean {
  return kind === "statement" || kind === "enter";
}

/** The end of a function that returns a value or only saves says little about its caller. */
function isInHelper({ frame }: Report): boolean {
  const { code, caller, reports, turn } = frame;
  if (code?.name === undefined) return true;
  if (caller?.code === undefined) return false;
  const result = reports.findLast((each) => each.code.parent?.kind === "exit");
  const requests = turn.requests.filter(({ call }) => call?.frame === frame);
  return (result !== undefined && !isAbsent(result)) ||
    (requests.length > 0 && requests.every(({ kind }) => kind === "save"));
}

/** Returns the last value of a statement, or else the test before it on its line. */
function findValue(statement: Report): Report | undefined {
  const { code, frame, place } = statement;
  const test = findChild(code.parent, "test");
  return frame.reports.slice(place).findLast((each) =>
    hasValue(each) && isInside(each.code, code)
  ) ??
    (test?.line === code.line ? findReport(test, statement) : undefined);
}
