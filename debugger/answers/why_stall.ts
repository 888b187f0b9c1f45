/** Turns what a check waited for into the first question about its run. */
import { nameAnyOf } from "@/engine/counterexamples/name_node.ts";
import type { AwaitedCall } from "@/engine/types.ts";
import { words } from "@/explanations/sentence.ts";
import { isPrevented } from "../notes/list_notes.ts";
import { type Code, findFunction, isInside, isSameName } from "../recording/code_tree.ts";
import { isRestart, type Report, stepOf } from "../recording/recording.ts";
import { type Fact, factAt, type Findings, mentionFunction, tidyFacts } from "./fact.ts";
import { findLastTest } from "./find_blocker.ts";
import type { History, Scope } from "./history.ts";
import { findLastProgress } from "./last_progress.ts";
import { Subject } from "./subject.ts";
import {
  describeCall,
  listContextCalls,
  listRuns,
  listSenders,
  type Target,
  toTargets,
} from "./targets.ts";
import { explainBound } from "./why_no_work.ts";
import { type Chain, describeRuns, findChain, isWithinNode } from "./why_not_run.ts";

/** A call that was made more often counts as stopped only if it misses the second half of the wait. */
const FEW_RUNS = 3;
/** Maximum number of facts that a reader sees without asking. */
const KEY_FACTS_MAX = 3;

/** @param lastStep the last step in which the call would have counted. */
export function explainStall(history: History, awaited: AwaitedCall, lastStep: number): Findings {
  const { what, nodes, sinceStep } = awaited;
  const title = nodes.length === 1
    ? words`Why did ${nodes[0]} not ${what}?`
    : words`Why did ${nodes.length === 0 ? "no node" : `none of ${nodes.join(", ")}`} ${what}?`;
  const scope = {
    nodes: nodes.length > 0 ? nodes : history.recording.survivors,
    // "In this run" reads better than "after the start".
    from: sinceStep === 1 ? 0 : sinceStep,
    to: Math.min(lastStep, history.recording.lastStep),
  };
  const name = awaited.subject ?? awaited.target ??
    Object.values(awaited.flags ?? {}).find((flag) => typeof flag === "string");
  const subject = name === undefined ? undefined : new Subject(String(name), history.recording);
  const first = explainAwaited(history, awaited, { scope, subject });
  // If the line ran for other commands, there may have been work, and this command was passed over.
  const isPassedOver = subject?.isCommand &&
    listTargets(history, awaited, scope).some((target) => listRuns(history, target).length > 0);
  const chain = isPassedOver ? first : explainBound(history, first, scope);
  const last = findLastProgress(history, scope, subject);
  const isNews = last !== undefined && !chain.facts.some((fact) => isSamePlace(fact, last.code!));
  const facts = tidyFacts(isNews ? [...chain.facts, last] : chain.facts, history.recording);
  const isTelling = chain.ending && chain.focus?.shown && chain.focus.turn!.step >= sinceStep;
  const isRelated = (fact: Fact) =>
    fact.turn && (fact !== last || scope.nodes.includes(fact.turn.node));
  const best = isTelling
    ? chain.focus
    : facts.find(({ endsTimer, shown }) => endsTimer && shown) ?? facts.findLast(isRelated);
  const focus = facts.findIndex((fact) => fact === best);
  const told = markDetails(facts, focus, last);
  return { title, facts: told, focus: told[focus], followUps: chain.followUps };
}

/** Keeps the end of a chain in view, with its focus. The last progress only fills spare room. */
function markDetails(facts: readonly Fact[], focus: number, progress: Fact | undefined): Fact[] {
  const isSpare = facts.length > KEY_FACTS_MAX || progress?.turn === facts[focus]?.turn;
  const count =
    facts.filter((fact, index) => fact !== progress || index === focus || !isSpare).length;
  const reach = facts[focus]?.endsTimer ? 1 : KEY_FACTS_MAX;
  const end = focus < 0 ? count : Math.min(count, focus + reach);
  const start = end - KEY_FACTS_MAX;
  return facts.map((fact, index) => {
    if (index < start || index >= end) return { ...fact, isDetail: true };
    return index === start ? { ...fact, sentence: fact.alone ?? fact.sentence } : fact;
  });
}

/** Returns whether a fact is about the same line as some code, or about the test before that `return`. */
function isSamePlace({ code, turn }: Fact, other: Code): boolean {
  if (code === undefined || turn === undefined) return false;
  return code.line === other.line || (other.kind === "exit" && isInside(code, other.parent!));
}

function explainAwaited(
  history: History,
  awaited: AwaitedCall,
  { scope, subject }: Omit<Target, "code">,
): Chain {
  const { name, messageType } = awaited;
  const all = listTargets(history, awaited, scope).map((target) => ({ ...target, subject }));
  if (all.length === 0) {
    const deed = messageType
      ? words`sends ${{ code: messageType }}`
      : words`calls ${{ code: `${name}()` }}`;
    // A class that only other nodes use may have such a line.
    const sentence = words`No line was found that ${deed} on ${nameAnyOf(scope.nodes)}.`;
    return { facts: [{ sentence }], followUps: [] };
  }
  const fitting = all.filter(({ code }) => !contradicts(history, code, awaited));
  const targets = fitting.length > 0 ? fitting : all;
  const [latest] = targets.map((target) => ({ target, runs: listRuns(history, target) }))
    .filter(({ runs }) => runs.length > 0)
    .sort((one, other) => other.runs.at(-1)!.order - one.runs.at(-1)!.order);
  if (latest === undefined) {
    const chain = findChain(history, targets);
    // If no round of a loop was for the receiver, the answer is what the loop ran over.
    return chain.focus || name !== "send" || !subject
      ? chain
      : explainAwaited(history, awaited, { scope });
  }
  // The call was made, but not as the check needed it. If it then stopped, ask about the time after.
  const from = stepOf(latest.runs.at(-1)!) + 1;
  const concerned = latest.runs.filter((run) => concerns(run, awaited));
  const ran = describeRuns(history, latest.target, latest.runs, concerned);
  const flag = ran.shown && findWrongFlag(ran.shown, awaited);
  if (flag !== undefined) {
    const focus = factAt(flag, words`filled in ${{ code: flag.code.key! }}`);
    return { facts: [ran, focus], focus, followUps: [], ending: "ran" };
  }
  if (
    name === "send" && awaited.target !== undefined && concerned.length === 0
  ) {
    const test = findLastTest(latest.runs.at(-1)!);
    return {
      facts: [ran, ...test ? [test] : []],
      focus: test ?? ran,
      followUps: [],
      ending: "ran",
    };
  }
  const hasStopped = from <= scope.to &&
    (latest.runs.length <= FEW_RUNS || scope.to - from > from - scope.from);
  if (!hasStopped) return { facts: [ran], focus: ran, followUps: [], ending: "ran" };
  const later = targets.map((target) => ({ ...target, scope: { ...target.scope, from } }));
  if (name !== "send" && isPrevented(latest.runs.at(-1)!)) {
    return explainPrevented(history, ran, later);
  }
  const chain = findChain(history, later);
  return { ...chain, facts: [ran, ...chain.facts] };
}

/** The node had all it needed for the call, so a chain counts only within it, or up to its restart. */
function explainPrevented(history: History, ran: Fact, later: readonly Target[]): Chain {
  const chains = later.map((target) => findChain(history, [target]));
  const chain = chains.find(isWithinNode) ??
    chains.find(({ focus }) => focus?.shown && isRestart(focus.shown));
  if (chain !== undefined) return { ...chain, facts: [ran, ...chain.facts] };
  const { scope } = later[0];
  const restart = history.listTurns(scope).find(({ input }) => input.kind === "start");
  const end = restart &&
    findLastProgress(history, { ...scope, from: restart.step, to: restart.step });
  const facts = [ran, ...chains.flatMap(({ facts }) => facts.slice(0, 1)), ...end ? [end] : []];
  return { facts, focus: ran, followUps: [], ending: "ran" };
}

/** Returns whether a turn made the call for the receiver, command or item that the check had in mind. */
function concerns({ frame }: Report, { name, target, flags = {} }: AwaitedCall): boolean {
  const ids = Object.entries(flags).filter(([, value]) => typeof value === "string");
  return frame.turn.requests.some((request) =>
    request.kind === name && (target === undefined || request.name === target) &&
    ids.every(([field, id]) =>
      Object.values(request.effect ?? {}).some((data) => Object(data)[field] === id)
    )
  );
}

function findWrongFlag({ frame }: Report, { flags = {} }: AwaitedCall): Report | undefined {
  return frame.turn.reports.findLast(({ code, value }) =>
    Object.entries(flags).some(([flag, needed]) =>
      isSameName(code.key, flag) && typeof needed === "boolean" &&
      value.brief === spellFlag(!needed, code)
    )
  );
}

function listTargets(history: History, { name, messageType }: AwaitedCall, scope: Scope): Target[] {
  if (name === "send") {
    return listSenders(history, { labels: messageType ? [messageType] : [] }, scope);
  }
  const { tree } = history.recording;
  const method = tree.find((code) =>
    code.kind === "function" && isSameName(code.name, name) &&
    history.listRuns(code).some(({ frame }) => frame.caller?.code === undefined)
  );
  if (method === undefined) {
    return toTargets(history, listContextCalls(history, name), scope, describeCall);
  }
  const results = tree.filter((code) =>
    code.parent?.kind === "exit" && findFunction(code) === method
  );
  return toTargets(history, results, scope, () => words`returns from ${mentionFunction(method)}`);
}

/** Returns whether code spells out the opposite of a flag that the check needed. */
function contradicts(history: History, code: Code, { flags = {} }: AwaitedCall): boolean {
  return Object.entries(flags).some(([flag, value]) =>
    history.recording.tree.some((each) =>
      typeof value === "boolean" && isInside(each, code) && isSameName(each.key, flag) &&
      each.text === spellFlag(!value, each)
    )
  );
}

function spellFlag(flag: boolean, { dialect }: Code): string {
  return flag ? dialect.trueText : dialect.falseText;
}
