/**
 * Answers "Why did this not run?" with a chain: from the line to its callers, their messages and
 * timers, and the lines that send or set those, until a recorded test ends it. The idea is that of
 * the Whyline (Ko and Myers, ICSE 2008).
 */
import { nameAnyOf } from "@/engine/counterexamples/name_node.ts";
import { countTimes, type Sentence, words } from "@/explanations/sentence.ts";
import {
  type Code,
  findChild,
  findFunction,
  findReceiver,
  findSkippable,
  isConstructor,
  isInside,
  isSameName,
} from "../recording/code_tree.ts";
import { listDeciding } from "../recording/operands.ts";
import { type Report, stepOf } from "../recording/recording.ts";
import { Dispatch } from "./dispatch.ts";
import {
  describeSteps,
  type Fact,
  factAt,
  type Findings,
  isInStory,
  mentionFunction,
  mentionString,
  tidyFacts,
} from "./fact.ts";
import { type Blocker, chooseBlocker, isStop, listBlockers } from "./find_blocker.ts";
import type { History, Scope } from "./history.ts";
import { findInputKind } from "./input_parts.ts";
import { type Ending, explainLoss, explainMissingInput, type Reason } from "./missing_input.ts";
import { findTimerSetter } from "./origins.ts";
import {
  describeCall,
  listCalls,
  listContextCalls,
  listRuns,
  type Target,
  toTargets,
} from "./targets.ts";

/** Maximum number of targets that one question looks at. */
const TARGETS_MAX = 100;
const HANDLERS = ["onStart", "onCommand", "onMessage", "onTimer"];

export interface Chain extends Omit<Findings, "title"> {
  readonly ending?: Ending;
}

/** A target with its reason, and the way that led to it. */
interface Branch extends Reason {
  readonly target: Target;
  readonly previous?: Branch;
}

/**
 * Returns the shortest chain from one of the targets to a stop. The other branches become follow-ups.
 *
 * @param known code in a test that the reader has come from. No chain ends on that test.
 */
export function findChain(history: History, targets: readonly Target[], known?: Code): Chain {
  const branches: Branch[] = [];
  const asked = new Set<string>();
  const ask = (target: Target, previous?: Branch) => {
    const key = JSON.stringify([target.code.id, target.scope]);
    if (asked.has(key) || asked.size === TARGETS_MAX) return;
    asked.add(key);
    const reason = explainTarget(history, target, previous);
    const unseen = reason.facts.findIndex((fact) => !isInStory(fact, history.recording));
    // A chain ends where it would leave the story.
    branches.push({
      ...unseen < 0 ? reason : { facts: reason.facts.slice(0, unseen), next: [] },
      target,
      previous,
    });
  };
  for (const target of targets) ask(target);
  // The list grows during the loop, so the search is breadth first.
  for (const branch of branches) {
    const { subject } = branch.target;
    for (const target of branch.next) {
      ask(subject?.isCommand ? { ...target, subject } : target, branch);
    }
  }
  const isKnown = ({ shown }: Fact) => known && shown && isInside(known, shown.code);
  const end = chooseEnd(branches.filter(({ facts }) => !facts.some(isKnown)));
  const way = listWayTo(end);
  const facts = tidyFacts(way.flatMap(({ facts }) => facts), history.recording);
  const others = branches.filter((branch) =>
    !way.some(({ target }) => target.code === branch.target.code) &&
    (branch.previous === undefined || way.includes(branch.previous))
  );
  return {
    facts,
    focus: way.at(-1)?.facts.find((fact) => fact.shown && facts.includes(fact)) ??
      facts.findLast(({ turn }) => turn),
    followUps: offerTargets(history, others.map(({ target }) => target)),
    ending: end?.ending,
  };
}

/** Returns whether a chain gets to a test without waiting for any message or timer. */
export function isWithinNode({ facts, ending = "ran" }: Chain): boolean {
  return ending !== "ran" && facts.every(({ code }) => code !== undefined);
}

/** Offers the question for each of the targets that did not run. */
export function offerTargets(history: History, targets: readonly Target[]): Chain["followUps"] {
  return targets.filter(({ code, scope }) =>
    scope.from <= history.recording.stepCount && listRuns(history, { code, scope }).length === 0
  ).map((target) => {
    const { code, scope: { nodes, from, to }, purpose = [], subject } = target;
    return {
      text: words`Line ${code.line} ${purpose}. Why did it not run?`,
      question: {
        kind: "not run",
        site: code.id,
        nodes,
        step: from,
        lastStep: to,
        ...subject && { subject: subject.name },
      },
    };
  });
}

/** Says that a target did run, and shows one of the `preferred` runs if there are any. */
export function describeRuns(
  history: History,
  target: Target,
  runs: readonly Report[],
  preferred: readonly Report[] = [],
): Fact {
  const candidates = preferred.length > 0 ? preferred : runs;
  const run = candidates.findLast((each) => stepOf(each) <= history.recording.stepCount) ??
    candidates[0];
  const steps = describeSteps(target.scope, history.recording);
  const scope = { ...target.scope, nodes: [run.frame.turn.node] };
  const count = listRuns(history, { code: target.code, scope }).length;
  const total = count > 1 ? words`. It ran there ${countTimes(count)} ${steps}` : [];
  return factAt(run, target.purpose ? words`${target.purpose}, and ran` : ["ran"], total);
}

/** Returns the nearest end of the most telling kind. */
function chooseEnd(branches: readonly Branch[]): Branch | undefined {
  const isTurnAtMessage = ({ ending, facts }: Branch) =>
    ending === "turn" && facts.at(-1)?.turn?.input.kind === "deliver";
  return branches.find(({ ending }) => ending === "stop") ?? branches.find(isTurnAtMessage) ??
    branches.find(({ ending }) => ending) ?? cutCircle(branches);
}

/**
 * If nodes only wait for each other, no chain has an end. Returns a branch soon after the first thing
 * that did happen, such as a loss, or else the second missing input.
 */
function cutCircle(branches: readonly Branch[]): Branch | undefined {
  const [event, nextEvent] = branches.filter(({ facts }) => facts.some(({ turn }) => turn));
  const afterEvent = event && branches.find(({ previous }) => previous === event);
  const [input, nextInput] = branches.filter(({ facts }) => facts.length > 1);
  return nextEvent ?? afterEvent ?? nextInput ?? input ?? branches[0];
}

function listWayTo(branch: Branch | undefined): Branch[] {
  return branch === undefined ? [] : [...listWayTo(branch.previous), branch];
}

function explainTarget(history: History, target: Target, previous?: Branch): Reason {
  const runs = listRuns(history, target);
  const { code, scope } = target;
  if (runs.length > 0) {
    // A line on the way has run without the needed effect, so the question is why it did not run again.
    const from = stepOf(runs.at(-1)!) + 1;
    const next = previous && from < scope.to ? [{ ...target, scope: { ...scope, from } }] : [];
    return { facts: [describeRuns(history, target, runs)], next, ending: "ran" };
  }
  const skipped = findSkippable(code);
  const facts = describeAbsence(history, target, previous);
  const owner = findFunction(skipped);
  if (owner === undefined) return { facts, next: [] };
  const reason = explainInFunction(history, { ...target, code: skipped }, owner);
  return { ...reason, facts: [...facts, ...reason.facts] };
}

/** Says that a target did not run. If it ran for other subjects, only a call's argument proves that. */
function describeAbsence(
  history: History,
  { code, scope, purpose, subject }: Target,
  previous?: Branch,
): Fact[] {
  const where = words`on ${nameAnyOf(scope.nodes)} ${describeSteps(scope, history.recording)}`;
  const runs = listRuns(history, { code, scope });
  if (subject !== undefined && runs.length > 0) {
    if (!runs.every((run) => subject.isOtherTarget(run))) return [];
    const name = code.name === "apply" ? [{ code: subject.name }] : mentionString(subject.name);
    return [{
      code,
      sentence: words`${describeCall(code)}, but did not do so for ${name} ${where}.`,
    }];
  }
  const isPartOfLine = findSkippable(code).parent?.line === code.line;
  const start: Sentence = purpose === undefined
    ? [isPartOfLine ? "has a part that " : ""]
    : words`${purpose}, but ${isPartOfLine ? "that part " : ""}`;
  const alone = words`${start}did not run ${where}.`;
  const continues = previous?.facts[0]?.alone &&
    JSON.stringify(scope) === JSON.stringify(previous.target.scope);
  return [{ code, sentence: continues ? words`${start}did not run either.` : alone, alone }];
}

function explainInFunction(history: History, target: Target, owner: Code): Reason {
  const { stepCount, tree } = history.recording;
  const dispatch = new Dispatch(owner, tree);
  const blockers = listBlockers(history, target);
  const relevant = blockers.filter((blocker) => !isForOtherInput(blocker, dispatch));
  if (relevant.length > 0) {
    return explainLossAfter(history, target, relevant) ?? endAt(relevant, stepCount);
  }
  const missing = blockers.length > 0 || findInputKind(owner)
    ? explainMissingInput(history, target, dispatch)
    : undefined;
  if (blockers.length === 0) return missing ?? explainMissingCall(history, target, owner);
  const ignored = blockers.filter(isStop);
  const hasIgnoredTimer = ignored.length > 0 && dispatch.kind === "fire";
  if (missing && (missing.facts.length > 1 || (missing.next.length > 0 && !hasIgnoredTimer))) {
    return missing;
  }
  // The input was never under way, so show what came instead.
  const instead = endAt(ignored.length > 0 ? ignored : blockers, stepCount);
  const [{ turn }] = instead.facts;
  const set = turn && findTimerSetter(history, turn);
  const facts = [...missing?.facts ?? [], ...instead.facts, ...set ? [set] : []];
  return { facts, next: missing?.next ?? [], ending: missing?.ending ?? instead.ending };
}

/** A switch that took another case and acted on it says less than a message that was lost afterwards. */
function explainLossAfter(
  history: History,
  target: Target,
  blockers: readonly Blocker[],
): Reason | undefined {
  const hasActed = (each: Blocker) =>
    each.report.code.parent?.kind === "switch" && each.report.frame.turn.input.kind === "deliver" &&
    !isStop(each);
  if (!blockers.every(hasActed)) return undefined;
  const scope = { ...target.scope, from: stepOf(blockers.at(-1)!.report) + 1 };
  return scope.from < scope.to ? explainLoss(history, { ...target, scope }) : undefined;
}

function endAt(blockers: readonly Blocker[], shownStepCount: number): Reason {
  const { blocker, fact } = chooseBlocker(blockers, shownStepCount);
  return { facts: [fact], next: [], ending: isStop(blocker) ? "stop" : "turn" };
}

/** Returns whether a handler was busy with a message or timer that cannot lead to the target. */
function isForOtherInput({ report, skipped }: Blocker, dispatch: Dispatch): boolean {
  if (dispatch.kind === undefined) return false;
  if (listDeciding(report).every((test) => dispatch.isTest(test.code))) return true;
  const { caller, turn } = report.frame;
  // A handler that the program calls itself has another input than its turn.
  if (caller?.code !== undefined && findInputKind(dispatch.owner)) return false;
  const label = dispatch.readLabel(turn);
  return label !== undefined && !dispatch.admits(skipped, label, report.code);
}

function explainMissingCall(history: History, { scope, subject }: Target, owner: Code): Reason {
  const hasRunForOthers = history.listRuns(owner, scope).length > 0;
  if (owner.name === undefined) {
    return hasRunForOthers ? { facts: [], next: [] } : explainCallback(history, scope, owner);
  }
  const next = toTargets(history, listCalls(history, owner), scope, describeCall)
    .map((call) => findChild(call.code, "argument") ? { ...call, subject } : call);
  if (next.length > 0 || hasRunForOthers) return { facts: [], next };
  const isLibrary = listContextCalls(history, "send").length === 0;
  const isEntry = isConstructor(owner) || HANDLERS.some((name) => isSameName(owner.name, name)) ||
    isLibrary ||
    history.listRuns(owner).length > 0;
  const isMentioned = history.recording.tree.some((code) =>
    code !== owner && code.name === owner.name
  );
  const ending = isEntry || isMentioned ? "was not called either" : "no line of the program names";
  const sentence = words`begins ${mentionFunction(owner)}, which ${ending}.`;
  return { facts: [{ code: owner, sentence }], next, ...!isEntry && { ending: "stop" } };
}

/** Explains why a function without a name, such as that in `list.forEach(…)`, was not called. */
function explainCallback(history: History, scope: Scope, callback: Code): Reason {
  const outer = findFunction(callback);
  if (outer === undefined) return { facts: [], next: [] };
  const code = findReceiver(callback.parent!) ?? callback.parent!;
  const [run] = listRuns(history, { code, scope });
  if (run === undefined) {
    return explainInFunction(history, { code: findSkippable(code), scope }, outer);
  }
  const facts = [factAt(run, ["ran without calling that function"])];
  // Code that restores a node's state has nothing to do at its first start.
  return { facts, next: [], ...stepOf(run) > 0 && { ending: "stop" } };
}
