/** Explains why the message or timer that leads to a line did not come. */
import { nameAnyOf } from "@/engine/counterexamples/name_node.ts";
import type { NodeId } from "@/engine/types.ts";
import { countTimes, mentionStep, type Sentence, words } from "@/explanations/sentence.ts";
import { type Code, findChild } from "../recording/code_tree.ts";
import type { Request, Turn } from "../recording/recording.ts";
import { type Dispatch, findMadeLabel, type Label } from "./dispatch.ts";
import { describeSteps, type Fact, factAt, mentionString } from "./fact.ts";
import type { History, Scope } from "./history.ts";
import { listStrings } from "./subject.ts";
import {
  describeCall,
  listContextCalls,
  listSenders,
  mentionLabel,
  type Target,
  toTargets,
} from "./targets.ts";

/** Maximum number of labels that a sentence names. */
const LABELS_MAX = 4;

/**
 * - "stop": a node did nothing more after a test, or what it waits for does not exist.
 * - "turn": after a test, a node did something else. That is often the normal way.
 * - "ran": a line ran, though not as it was needed. For example, its timer is still running.
 */
export type Ending = "stop" | "turn" | "ran";

/** One step of a chain: facts, and the code to ask about next. */
export interface Reason {
  readonly facts: readonly Fact[];
  readonly next: readonly Target[];
  /** For the end of a chain: how much it says about the program. Absent if nothing. */
  readonly ending?: Ending;
}

/** Returns undefined unless the record proves that no input came which can lead to the target. */
export function explainMissingInput(
  history: History,
  target: Target,
  dispatch: Dispatch,
): Reason | undefined {
  const { kind, owner } = dispatch;
  if (kind === undefined) return undefined;
  const isWanted = (label?: Label) => label === undefined || dispatch.admits(target.code, label);
  const labels = listLabels(history, target, dispatch).filter(isWanted);
  const handled = new Set(history.listRuns(owner).map(({ frame }) => frame.turn));
  const mayHaveCome = history.listTurns(target.scope).some((turn) => {
    if (turn.input.kind !== kind || target.subject?.isOtherDelivery(turn)) return false;
    const label = dispatch.readLabel(turn);
    // A label may have come in another place than the one that is tested.
    const found = [
      label,
      ...listStrings(turn.input.kind === "fire" ? turn.input.timer : turn.input.message),
    ];
    return labels.length === 0 || labels.some((each) => found.includes(each)) ||
      (handled.has(turn) && isWanted(label));
  });
  if (mayHaveCome) return undefined;
  return kind === "fire"
    ? explainTimer(history, target, labels.map(String))
    : explainMessage(history, target, { labels, dispatch });
}

/** Returns the reason why a node got no message at all, if the last one for it was lost. */
export function explainLoss(history: History, target: Target): Reason | undefined {
  const { nodes, to } = target.scope;
  const last = history.recording.messages.findLast((each) =>
    nodes.includes(each.to) && each.sentStep <= to
  );
  const hasCome = history.listTurns(target.scope).some(({ input }) => input.kind === "deliver");
  const isLost = last?.dropStep !== undefined && last.arrivalStep === undefined;
  return isLost && !hasCome ? explainMessage(history, target, { labels: [] }) : undefined;
}

/** Returns the labels that a function tests for, and those that the program can send or set. */
function listLabels(history: History, { scope }: Target, dispatch: Dispatch): Label[] {
  const { tree, messages } = history.recording;
  const isTimer = dispatch.kind === "fire";
  const seen = isTimer
    ? history.requests.filter(({ kind, call, turn }) =>
      kind === "setTimer" && call && scope.nodes.includes(turn.node)
    ).map(({ name }) => String(name))
    : messages.filter(({ to }) => scope.nodes.includes(to)).flatMap(({ payload }) =>
      dispatch.readMessageLabel(payload) ?? []
    );
  const labels = new Set(seen);
  const isOwn = (each: Code) => history.selectNodes(each, scope.nodes).length > 0;
  const isOthers = (each: Code) => history.selectNodes(each, listPeers(history, scope)).length > 0;
  const made = isTimer
    ? listContextCalls(history, "setTimer").filter(isOwn).flatMap((call) =>
      findChild(call, "argument")?.constant ?? []
    )
    : tree.filter((each) => each.kind === "record" && isOthers(each)).flatMap((each) =>
      findMadeLabel(each, dispatch.path) ?? []
    );
  for (const { forms } of [...dispatch.tests.map(({ constant }) => constant), ...made]) {
    if (!forms.some((form) => labels.has(form))) labels.add(forms[0]);
  }
  return [...labels];
}

function explainMessage(
  history: History,
  { scope, subject }: Target,
  { labels, dispatch }: { readonly labels: readonly Label[]; readonly dispatch?: Dispatch },
): Reason {
  const { recording } = history;
  const kinds = { labels, path: dispatch?.path };
  const names = listAlternatives(labels.map((label) => mentionLabel(label, kinds.path)));
  const steps = describeSteps(scope, recording);
  const hasOthers = history.listTurns(scope).some((turn) => subject?.isOtherDelivery(turn));
  const topic = hasOthers ? words` with ${mentionString(subject!.name)}` : [];
  const absence = words`No message${names}${topic} reached ${nameAnyOf(scope.nodes)} ${steps}.`;
  const senders = listPeers(history, scope);
  const last = recording.messages.findLast(({ to, payload, sentStep }) =>
    scope.nodes.includes(to) && sentStep <= scope.to &&
    !subject?.isOtherMessage(payload) &&
    (labels.length === 0 || labels.some((label) => label === dispatch?.readMessageLabel(payload)))
  );
  const call = (last?.arrivalStep ?? Infinity) > scope.to &&
    history.requests.find(({ effect, turn }) =>
      effect?.kind === "send" && turn.step === last?.sentStep && effect.to === last.to &&
      effect.message === last.payload
    )?.call;
  if (!last || !call) {
    const next = listSenders(history, kinds, { ...scope, nodes: senders });
    const isUnsent = senders.length > 0 && next.length === 0;
    return { facts: [{ sentence: absence }], next, ...isUnsent && { ending: "turn" } };
  }
  const fate = last.dropStep === undefined
    ? [", but it had not arrived by then"]
    : words`, but it was lost at ${mentionStep(last.dropStep)}`;
  const when = describeSteps({ ...scope, from: last.sentStep, to: last.sentStep }, recording);
  const [sentence, alone] = ["one", "a message"].map((noun) =>
    words`sent ${noun} from ${last.from} to ${last.to} ${when}${fate}.`
  );
  return {
    facts: [{ sentence: absence }, { ...factAt(call, []), sentence, alone }],
    next: listSenders(history, kinds, { ...scope, nodes: [last.from], from: last.sentStep + 1 }),
  };
}

function explainTimer(history: History, { scope }: Target, names: string[]): Reason {
  const { recording } = history;
  const timers = listAlternatives(names.map(mentionString));
  const absence = words`No timer${timers} fired on ${nameAnyOf(scope.nodes)}`;
  const facts: Fact[] = [{ sentence: words`${absence} ${describeSteps(scope, recording)}.` }];
  const setters = listContextCalls(history, "setTimer").filter((call) => {
    const name = findChild(call, "argument")?.constant;
    return name === undefined || names.some((each) => name.forms.includes(each));
  });
  const requests = history.listTurns({ ...scope, from: 0 }).flatMap(({ requests }) => requests)
    .filter(({ name, effect }) => effect && names.includes(String(name)));
  const sets = requests.filter(({ kind }) => kind === "setTimer");
  const set = sets.at(-1);
  if (set === undefined) {
    const next = toTargets(history, setters, { ...scope, from: 0 }, describeCall);
    const never = words`No timer${timers} was set on ${nameAnyOf(scope.nodes)}`;
    const steps = describeSteps({ ...scope, from: 0 }, recording);
    if (names.length > 0) facts[0] = { sentence: words`${never} ${steps}.` };
    return { facts, next, ...next.length === 0 && { ending: "stop" } };
  }
  // A timer that was set through an alias of `setTimer` has no known line.
  if (set.call === undefined) return { facts, next: [] };
  const later = { ...scope, nodes: [set.turn.node], from: set.turn.step };
  const end = findEndOfTimer(set, history.listTurns(later));
  const count = sets.filter(({ name, turn }) => name === set.name && turn.node === set.turn.node)
    .length;
  const addition = end === undefined && count > 1
    ? words`, and ${countTimes(count - 1)} before`
    : [];
  facts.push(factAt(set.call, words`set the timer ${mentionString(set.name)}`, addition));
  if (end === undefined) {
    return { facts, next: [], ending: "ran" };
  }
  const next = toTargets(history, setters, { ...later, from: set.turn.step + 1 }, describeCall);
  return { facts: [...facts, { ...end, endsTimer: true }], next };
}

/** Returns how a timer ended, or undefined if it is still running after the turns of its node. */
function findEndOfTimer(set: Request, turns: readonly Turn[]): Fact | undefined {
  for (const turn of turns.slice(turns.indexOf(set.turn))) {
    const { input, node, requests } = turn;
    const step = mentionStep(turn.step);
    if (input.kind === "crash") {
      return { turn, sentence: words`${node} crashed at ${step}, which ended its timers.` };
    }
    if (turn !== set.turn && input.kind === "fire" && input.timer === set.name) {
      return {
        turn,
        sentence: words`The timer ${mentionString(set.name)} fired on ${node} at ${step}.`,
      };
    }
    const clearing = requests.slice(requests.indexOf(set) + 1)
      .find(({ kind, name, effect }) => kind === "clearTimer" && name === set.name && effect);
    if (clearing?.call) {
      return factAt(clearing.call, words`cleared the timer ${mentionString(set.name)}`);
    }
  }
}

/** Returns the nodes that run the program, and can send to another node of a scope. */
function listPeers({ recording }: History, { nodes }: Scope): NodeId[] {
  return recording.survivors.filter((node) => nodes.some((other) => other !== node));
}

/** Returns " a or b", with a space before it. */
function listAlternatives(names: readonly Sentence[]): Sentence {
  return names.slice(0, LABELS_MAX).flatMap((name, index) => [index === 0 ? " " : " or ", ...name]);
}
