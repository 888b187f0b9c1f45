/** Explains why the message or timer that leads to a line did not come. */
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import type { NodeId } from "@/engine/types.ts";
import { describePayload } from "@/engine/world/notation.ts";
import { nameMessageType } from "@/explanations/format_trace_data.ts";
import { countTimes, mentionStep, type Sentence, words } from "@/explanations/sentence.ts";
import { type Code, findChild, findFunction } from "../recording/code_tree.ts";
import type { Request, Turn } from "../recording/recording.ts";
import {
  admits,
  findConstant,
  findInputKind,
  findMadeLabel,
  listTestedLabels,
  namesLabel,
} from "./dispatch.ts";
import { describeSteps, type Fact, factAt, mentionString, nameAnyOf, shorten } from "./fact.ts";
import type { History, Scope } from "./history.ts";
import { describeCall, listContextCalls, listSenders, type Target, toTargets } from "./targets.ts";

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

/** Returns the name of a turn's timer, or the type of its message as the program writes it. */
export function findLabel({ input }: Turn): string {
  if (input.kind === "fire") return input.timer;
  return input.kind === "deliver" ? findMessageLabel(input.message) : "";
}

/** Returns undefined if an input that can lead to the target did come. */
export function explainMissingInput(history: History, target: Target): Reason | undefined {
  const kind = findInputKind(findFunction(target.code));
  const { tree } = history.recording;
  const isWanted = (label: string) => admits(target.code, label, tree);
  const inputs = history.listTurns(target.scope).filter(({ input }) => input.kind === kind);
  const labels = listLabels(history, target).filter(isWanted);
  const hasCome = inputs.some((turn) =>
    labels.includes(findLabel(turn)) || (turn.reports.length > 0 && isWanted(findLabel(turn)))
  );
  if (kind === undefined || hasCome || (labels.length === 0 && inputs.length > 0)) return undefined;
  return (kind === "fire" ? explainTimer : explainMessage)(history, target, labels);
}

/** Returns the labels that a handler tests for, and those that the program can send or set. */
function listLabels(history: History, { code, scope }: Target): string[] {
  const { tree, messages } = history.recording;
  const handler = findFunction(code);
  const isTimer = findInputKind(handler) === "fire";
  const seen = isTimer
    ? history.requests.filter(({ kind, call, turn }) =>
      kind === "setTimer" && call && scope.nodes.includes(turn.node)
    )
      .map(({ name }) => String(name))
    : messages.filter(({ to }) => scope.nodes.includes(to)).map(({ payload }) =>
      findMessageLabel(payload)
    );
  const labels = [...new Set(seen)];
  const tested = tree.filter((each) => findFunction(each) === handler)
    .flatMap((each) => listTestedLabels(each, tree));
  const isOwn = (each: Code) => history.selectNodes(each, scope.nodes).length > 0;
  const isOthers = (each: Code) => history.selectNodes(each, listPeers(history, scope)).length > 0;
  const made = isTimer
    ? listContextCalls(history, "setTimer").filter(isOwn)
      .map((call) => findConstant(findChild(call, "argument"), tree))
    : tree.filter((each) => each.kind === "record" && isOthers(each)).map((each) =>
      findMadeLabel(each, tree)
    );
  for (const constant of [...tested, ...made.filter((each) => each !== undefined)]) {
    if (!labels.some((label) => namesLabel(constant, label))) labels.push(constant.name ?? "");
  }
  return labels.filter((label) => label !== "");
}

function explainMessage(history: History, { scope }: Target, types: string[]): Reason {
  const { recording } = history;
  const names = listAlternatives(types.map((type) => [{ code: shorten(type) }]));
  const steps = describeSteps(scope, recording);
  const absence = words`No message${names} reached ${nameAnyOf(scope.nodes)} ${steps}.`;
  const senders = listPeers(history, scope);
  const last = recording.messages.findLast(({ to, payload, sentStep }) =>
    scope.nodes.includes(to) && sentStep <= scope.to &&
    (types.length === 0 || types.includes(findMessageLabel(payload)))
  );
  const call = (last?.arrivalStep ?? Infinity) > scope.to &&
    history.requests.find(({ effect, turn }) =>
      effect?.kind === "send" && turn.step === last?.sentStep && effect.to === last.to &&
      effect.message === last.payload
    )?.call;
  if (!last || !call) {
    const next = listSenders(history, types, { ...scope, nodes: senders });
    const isUnsent = senders.length > 0 && next.length === 0;
    return { facts: [{ sentence: absence }], next, ...isUnsent && { ending: "turn" } };
  }
  const fate = last.dropStep === undefined
    ? [", but it had not arrived by then"]
    : words`, but it was lost at ${mentionStep(last.dropStep)}`;
  const when = describeSteps({ ...scope, from: last.sentStep, to: last.sentStep }, recording);
  const sentence = words`sent one from ${last.from} to ${last.to} ${when}${fate}.`;
  return {
    facts: [{ sentence: absence }, { ...factAt(call, []), sentence }],
    next: listSenders(history, types, { ...scope, nodes: [last.from], from: last.sentStep + 1 }),
  };
}

function explainTimer(history: History, { scope }: Target, names: string[]): Reason {
  const { recording } = history;
  const timers = listAlternatives(names.map(mentionString));
  const absence = words`No timer${timers} fired on ${nameAnyOf(scope.nodes)}`;
  const facts: Fact[] = [{ sentence: words`${absence} ${describeSteps(scope, recording)}.` }];
  const setters = listContextCalls(history, "setTimer").filter((call) => {
    const name = findConstant(findChild(call, "argument"), recording.tree);
    return name === undefined || names.some((each) => namesLabel(name, each));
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
  return { facts: [...facts, end], next };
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
      return { turn, sentence: words`That timer fired at ${step}.` };
    }
    const clearing = requests.slice(requests.indexOf(set) + 1)
      .find(({ kind, name, effect }) => kind === "clearTimer" && name === set.name && effect);
    if (clearing?.call) return factAt(clearing.call, ["cleared that timer"]);
  }
}

/** Returns the nodes that run the program, and can send to another node of a scope. */
function listPeers({ recording }: History, { nodes }: Scope): NodeId[] {
  return recording.nodes.filter((node) => nodes.some((other) => other !== node));
}

function findMessageLabel(message: unknown): string {
  const { type } = splitMessage(message);
  return type ?? nameMessageType(message, describePayload(message).types) ?? "";
}

/** Returns " a or b", with a space before it. */
function listAlternatives(names: readonly Sentence[]): Sentence {
  return names.slice(0, LABELS_MAX).flatMap((name, index) => [index === 0 ? " " : " or ", ...name]);
}
