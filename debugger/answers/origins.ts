/** Follows a value beyond its handler: to the sender of a message, a timer's setter, or the disk. */
import { encode } from "@/engine/world/encode.ts";
import { mentionStep, type Sentence, words } from "@/explanations/sentence.ts";
import { listArguments } from "../recording/operands.ts";
import type { Report, Request, Turn } from "../recording/recording.ts";
import { describeTurn, type Fact, factAt, mentionFunction, mentionString } from "./fact.ts";
import type { History } from "./history.ts";
import { findInputKind } from "./input_parts.ts";

/** Where a value has come from. */
export interface Origin {
  readonly facts: readonly Fact[];
  /** The value it was copied from, if that was recorded. */
  readonly original?: Report;
}

/** Explains a parameter of a function that the simulator or the exercise has called. */
export function findOriginOfInput(history: History, parameter: Report): Origin {
  const { code, turn } = parameter.frame;
  const { input, node } = turn;
  const isHandler = findInputKind(code) === input.kind;
  const set = isHandler ? findTimerSetter(history, turn) : undefined;
  if (set !== undefined) return { facts: [set] };
  if (isHandler && input.kind === "deliver") {
    const send = findSend(history, turn);
    if (send !== undefined) {
      const arrival = words`, and it reached ${node} at ${mentionStep(turn.step)}`;
      const original = parameter.code.position === 1 ? listArguments(send).at(-1) : undefined;
      return { facts: [factAt(send, ["sent the message"], arrival)], original };
    }
    return { facts: [factAt(parameter, words`got the message from ${input.from}`)] };
  }
  const fact = factAt(parameter, ["got it from outside your program"]);
  const result = findEqualResult(history, parameter);
  if (result === undefined) return { facts: [fact] };
  const deed = words`returned an equal value from ${mentionFunction(result.frame.code!)}`;
  return { facts: [fact, factAt(result, deed)], original: result };
}

/** Returns the program's call that sent the message of a turn. */
export function findSend(
  history: History,
  { input, node, sentStep = 0 }: Turn,
): Report | undefined {
  if (input.kind !== "deliver") return undefined;
  return history.listTurns({ nodes: [input.from], from: sentStep, to: sentStep })
    .flatMap(({ requests }) => requests).find(({ effect }) =>
      effect?.kind === "send" && effect.to === node &&
      encode(effect.message) === encode(input.message)
    )?.call;
}

/** Names the line that set the timer of a turn. */
export function findTimerSetter(history: History, { input, node, step }: Turn): Fact | undefined {
  if (input.kind !== "fire") return undefined;
  const call = history.requests.findLast(({ effect, turn }) =>
    effect?.kind === "setTimer" && effect.name === input.timer && turn.node === node &&
    turn.step < step
  )?.call;
  return call && factAt(call, words`set the timer ${mentionString(input.timer)}`);
}

/** Explains the result of a call of `load`. Returns undefined for any other call. */
export function findOriginOnDisk(history: History, call: Report): Origin | undefined {
  const { turn } = call.frame;
  const load = turn.requests.find((request) => request.call === call && request.kind === "load");
  if (load === undefined || call.code.name !== "load") return undefined;
  const key = mentionKey(call);
  const earlier = history.requests.slice(0, history.requests.indexOf(load))
    .filter((request) => request.turn.node === turn.node);
  const writes = earlier.filter(({ kind, name }) =>
    (kind === "save" || kind === "write") && name === load.name
  );
  const findLoss = (write: Request) => findLosingCrash(history, write, turn);
  const [last, kept] = [writes.at(-1), writes.findLast((write) => !findLoss(write))];
  const facts: Fact[] = [];
  if (last?.call !== undefined && last !== kept) {
    const crash = words`, but the crash at ${mentionStep(findLoss(last)!.step)}`;
    const loss = last.effect ? "came before a sync" : "prevented that";
    facts.push(factAt(last.call, words`tried to store ${key}`, words`${crash} ${loss}`));
  }
  if (kept?.call !== undefined) {
    facts.push(factAt(kept.call, words`stored ${key}`));
    return { facts, original: listArguments(kept.call).at(-1) };
  }
  const state = kept === undefined ? "had nothing" : "had data from the test";
  facts.push({ turn, sentence: words`The disk ${state} under ${key} ${describeTurn(turn)}.` });
  // A key that is saved and never loaded is worth seeing beside one that is loaded and never saved.
  const isLoaded = (name: unknown) =>
    history.requests.some((each) => each.kind === "load" && each.name === name);
  const other = earlier.findLast(({ kind, name, effect, call }) =>
    kind === "save" && effect && call && !isLoaded(name)
  )?.call;
  if (other !== undefined) facts.push(factAt(other, words`stored ${mentionKey(other)}`));
  return { facts };
}

/** Quotes a key as the program has passed it. The exercise may add a prefix on the disk. */
export function mentionKey(call: Report): Sentence {
  return [{ code: listArguments(call)[0]?.value.brief ?? "" }];
}

/** Returns the crash, before a turn, that kept a write from reaching the disk. */
function findLosingCrash(history: History, write: Request, { node, step }: Turn): Turn | undefined {
  for (const turn of history.listTurns({ nodes: [node], from: write.turn.step, to: step - 1 })) {
    const { input, requests } = turn;
    if (input.kind === "crash" && (input.losesUnsynced || !write.effect)) return turn;
    const later = requests.slice(Math.max(0, requests.indexOf(write)));
    if (later.some(({ effect }) => effect?.kind === "save" || effect?.kind === "sync")) break;
  }
}

/** An exercise copies the results of a library, such as a clock, before it passes them back in. */
function findEqualResult(history: History, { value, order, frame }: Report): Report | undefined {
  const text = value.full ?? value.brief;
  if (text === "" || text.includes("…")) return undefined;
  const { node, sentStep, input } = frame.turn;
  return history.recording.turns
    .filter((turn) => input.kind === "check" || turn.node === node || turn.step === sentStep)
    .flatMap(({ reports }) => reports)
    .findLast((each) =>
      each.order < order && each.code.parent?.kind === "exit" && !each.frame.caller?.code &&
      (each.value.full ?? each.value.brief) === text
    );
}
