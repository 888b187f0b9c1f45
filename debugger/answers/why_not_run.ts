/**
 * Answers "Why did this not run?" with a chain: from the line to its callers, their messages and
 * timers, and the lines that send or set those, until a recorded test ends it. The idea is that of
 * the Whyline (Ko and Myers, ICSE 2008).
 */
import { countTimes, type Sentence, words } from "@/explanations/sentence.ts";
import { type Code, findFunction, findSkippable, isConstructor } from "../recording/code_tree.ts";
import { listDeciding } from "../recording/operands.ts";
import { type Report, stepOf } from "../recording/recording.ts";
import { admits, findInputKind, isDispatch } from "./dispatch.ts";
import {
  describeSteps,
  type Fact,
  factAt,
  type Findings,
  mentionFunction,
  mentionString,
  nameAnyOf,
} from "./fact.ts";
import { type Blocker, describeBlockers, findBlocker } from "./find_blocker.ts";
import type { History, Scope } from "./history.ts";
import { explainMissingInput, findLabel, type Reason } from "./missing_input.ts";
import { findTimerSetter } from "./origins.ts";
import { describeCall, listCalls, type Target, toTargets } from "./targets.ts";

/** Maximum number of targets that one question looks at. */
const TARGETS_MAX = 100;

export interface Chain extends Omit<Findings, "title"> {
  /** False if no chain ends on a fact about the program. */
  readonly isConclusive: boolean;
}

/** A target with its reason, and the way that led to it. */
interface Branch extends Reason {
  readonly target: Target;
  readonly previous?: Branch;
}

/** Returns the shortest chain from one of the targets. The other branches become follow-ups. */
export function findChain(history: History, targets: readonly Target[]): Chain {
  const branches: Branch[] = [];
  const asked = new Set<string>();
  const ask = (target: Target, previous?: Branch) => {
    const key = JSON.stringify([target.code.id, target.scope]);
    if (asked.has(key) || asked.size === TARGETS_MAX) return;
    asked.add(key);
    branches.push({ ...explainTarget(history, target, previous?.target.scope), target, previous });
  };
  for (const target of targets) ask(target);
  // The list grows during the loop, so the search is breadth first.
  for (const branch of branches) for (const target of branch.next) ask(target, branch);
  const end = branches.find(({ next, isWeak }) => next.length === 0 && !isWeak);
  const way = listWayTo(end ?? branches.findLast(({ facts }) => facts.length > 1) ?? branches[0]);
  const facts = way.flatMap(({ facts }) => facts);
  const others = branches.filter((branch) =>
    !way.some(({ target }) => target.code === branch.target.code) &&
    (branch.previous === undefined || way.includes(branch.previous))
  );
  return {
    facts,
    focus: way.at(-1)?.facts.find(({ shown }) => shown) ?? facts.findLast(({ turn }) => turn),
    followUps: offerTargets(history, others.map(({ target }) => target)),
    isConclusive: end !== undefined,
  };
}

/** Offers the question for each of the targets that did not run. */
export function offerTargets(history: History, targets: readonly Target[]): Chain["followUps"] {
  return targets.filter((target) => listRuns(history, target).length === 0).map((target) => {
    const { code, scope: { nodes, from, to }, purpose = [] } = target;
    return {
      text: words`Line ${code.line} ${purpose}. Why did it not run?`,
      question: { kind: "not run", site: code.id, nodes, step: from, lastStep: to },
    };
  });
}

/** Returns each time that a target ran, with its value if it has one. */
export function listRuns(history: History, { code, scope }: Target): readonly Report[] {
  const runs = history.listRuns(code, scope);
  return runs.length > 0 ? runs : history.listRuns(findSkippable(code), scope);
}

/** Says that a target did run. */
export function describeRuns(history: History, target: Target, runs: readonly Report[]): Fact {
  const run = runs.findLast((each) => stepOf(each) <= history.shownStepCount) ?? runs[0];
  const steps = describeSteps(target.scope, history.recording);
  const count = runs.filter(({ frame }) => frame.turn.node === run.frame.turn.node).length;
  const total = count > 1 ? words`, and ${countTimes(count)} in all ${steps}` : [];
  return factAt(run, target.purpose ? words`${target.purpose}, and ran` : ["ran"], total);
}

function listWayTo(branch: Branch | undefined): Branch[] {
  return branch === undefined ? [] : [...listWayTo(branch.previous), branch];
}

function explainTarget(history: History, target: Target, previousScope?: Scope): Reason {
  const runs = listRuns(history, target);
  if (runs.length > 0) return { facts: [describeRuns(history, target, runs)], next: [] };
  const { code, scope, purpose } = target;
  const skipped = findSkippable(code);
  const isPartOfLine = skipped.parent?.line === code.line;
  const subject: Sentence = purpose === undefined
    ? [isPartOfLine ? "has a part that " : ""]
    : words`${purpose}, but ${isPartOfLine ? "that part " : ""}`;
  const where = JSON.stringify(scope) === JSON.stringify(previousScope)
    ? ["either"]
    : words`on ${nameAnyOf(scope.nodes)} ${describeSteps(scope, history.recording)}`;
  const fact = { code, sentence: words`${subject}did not run ${where}.` };
  const owner = findFunction(skipped);
  if (owner === undefined) return { facts: [fact], next: [], isWeak: true };
  const reason = explainInFunction(history, { ...target, code: skipped }, owner);
  return { ...reason, facts: [fact, ...reason.facts] };
}

function explainInFunction(history: History, target: Target, owner: Code): Reason {
  const { shownStepCount } = history;
  const blockers = history.listRuns(owner, target.scope)
    .map(({ frame }) => findBlocker(target.code, frame));
  const relevant = blockers.filter((blocker) => !isForOtherInput(history, blocker, target));
  if (relevant.length > 0) return { facts: [describeBlockers(relevant, shownStepCount)], next: [] };
  const missing = findInputKind(owner) && explainMissingInput(history, target);
  if (blockers.length === 0) return missing ?? explainMissingCall(history, target, owner);
  if (missing !== undefined && missing.next.length > 0) return missing;
  // Nothing in the program provides the input, so show what came instead.
  const instead = describeBlockers(blockers, shownStepCount);
  if (missing === undefined) return { facts: [instead], next: [] };
  if (missing.facts.length > 1) return missing;
  const set = findTimerSetter(history, instead.turn!);
  const setter = set?.call && factAt(set.call, words`set the timer ${mentionString(set.name)}`);
  return { ...missing, facts: [...missing.facts, instead, ...setter ? [setter] : []] };
}

/** Returns whether a handler was busy with a message or timer that cannot lead to the target. */
function isForOtherInput(history: History, { report }: Blocker, target: Target): boolean {
  const { tree } = history.recording;
  const { code, caller, turn } = report.frame;
  if (findInputKind(code) === undefined) return false;
  if (listDeciding(report).every((test) => isDispatch(test.code, tree))) return true;
  return caller?.code === undefined && !admits(target.code, findLabel(turn), tree);
}

function explainMissingCall(history: History, { scope }: Target, owner: Code): Reason {
  if (owner.name === undefined) {
    return {
      facts: [],
      next: toTargets(history, [owner.parent ?? owner], scope, () => ["contains it"]),
    };
  }
  const next = toTargets(history, listCalls(history, owner), scope, describeCall);
  if (next.length > 0) return { facts: [], next };
  const isEntry = isConstructor(owner) || /^on_?(start|command|message|timer)$/i.test(owner.name) ||
    history.listRuns(owner).length > 0;
  const isMentioned = history.recording.tree.some((code) =>
    code !== owner && code.name === owner.name
  );
  const ending = isEntry || isMentioned ? "was not called then" : "no line of the program names";
  const sentence = words`begins ${mentionFunction(owner)}, which ${ending}.`;
  return { facts: [{ code: owner, sentence }], next, isWeak: isEntry };
}
