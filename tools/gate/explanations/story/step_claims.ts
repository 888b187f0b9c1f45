/** What a clause of a story says about its step, apart from the content of messages. */
import type { TraceEvent } from "@/engine/types.ts";
import { type Claim, claim } from "../claims/claim.ts";
import { hasUnsyncedWrites } from "../claims/crashes.ts";
import { matches, oneOf, type Pattern } from "../facts.ts";
import type { RawRun } from "../raw_run.ts";

export interface RawStep extends TraceEvent {
  readonly run: RawRun;
}

/** Stories round durations to a tenth of a second. */
export const ROUNDING_MS = 50;

const KIND_BY_FORM: Readonly<Record<string, TraceEvent["kind"]>> = {
  "^loses": "drop",
  "^duplicates": "duplicate",
  "^cuts": "cut",
  "^restores the link": "heal",
  "^No faults follow|^The faults stop": "settle",
  "^(begins to )?restart": "restart",
  "^is paused": "pause",
  "^resumes": "resume",
  "^times out|^wakes up|^waits|^timer … fires": "fire",
  "^is asked|^gets (the )?command|^wants": "command",
};

const FAULT_CLAIMS: readonly Claim<RawStep>[] = [
  claim(
    "^crashes in a power failure|losing its unsynced",
    (_, event) => losesPower(event),
  ),
  claim(
    "^crashes(?! in a power failure)",
    (_, event) =>
      event.torn
        ? !losesPower(event) || !hasUnsyncedWrites(event.run.facts, event.step)
        : event.kind === "crash" && !losesPower(event),
  ),
  claim(
    "keeping its unsynced",
    (_, event) => !losesPower(event),
  ),
  claim(
    "writes of( {count} keys)?",
    (_, event) => hasUnsyncedWrites(event.run.facts, event.step),
  ),
  claim(
    "before it can (?!call){word}",
    ({ word }, event) => event.prevented?.some(({ kind }) => kind === word) === true,
  ),
  claim(
    "links? from {nodes}",
    ({ nodes }, event) => nodes.every(oneOf(Object(event.payload).from)),
  ),
  claim(
    "links? from … to {nodes}",
    ({ nodes }, event) => nodes.every(oneOf(Object(event.payload).to)),
  ),
  claim(
    "clock jump {ms} {word}",
    ({ word, ms }, event) =>
      Math.abs(Number(event.payload) - (word === "back" ? -ms : ms)) <= ROUNDING_MS,
  ),
  claim(
    "^(The faults stop|No faults follow)( for {ms})?",
    ({ ms }, event) =>
      !event.run.events.slice(event.step).filter(isFault).some(({ timeMs }) =>
        timeMs < event.timeMs + (ms ?? Infinity) - ROUNDING_MS
      ),
  ),
  claim(
    "delayed since step {step}",
    ({ step }, event) =>
      event.run.messages.some((sent) => sent.step === step && sent.arrivals.includes(event.step)),
  ),
];

const EFFECT_CLAIMS: readonly Claim<RawStep>[] = [
  claim(
    "^does nothing",
    (_, event) => event.effects.length + event.changes.length === 0,
  ),
  claim(
    "^sends nothing",
    (_, event) => countEffects(event, { kind: "send" }) === 0,
  ),
  claim(
    "^sends {count} messages",
    ({ count }, event) => countEffects(event, { kind: "send" }) === count,
  ),
  claim(
    "<{count} messages>|^does {number} more things",
    ({ count, number }, event) => event.effects.length >= (count ?? number),
  ),
  claim(
    "^gives clients {count} answers",
    ({ count }, event) => countEffects(event, { kind: "reply" }) === count,
  ),
  claim(
    "^writes {count} notes",
    ({ count }, event) => countEffects(event, { kind: "note" }) === count,
  ),
  claim(
    "^(applies|delivers) {count} (commands|posts)",
    ({ count }, event) => countEffects(event, { kind: "apply" }) === count,
  ),
  claim(
    "^(saves|writes) {count} keys",
    ({ count }, event) => countEffects(event, { kind: oneOf(["save", "write"]) }) >= count,
  ),
  claim(
    "^changes {count} timers",
    ({ count }, event) => event.effects.length >= count,
  ),
  claim(
    "^sets its timer `+ to {ms}",
    ({ ms }, event) =>
      hasEffect(event, {
        kind: "setTimer",
        payload: (delayMs: number) => Math.round(delayMs) === ms,
      }),
  ),
  claim(
    "^applies entr(y|ies) {index}( (and|to) {number})?",
    ({ index, number }, event) =>
      [index, number ?? index].every((each) =>
        hasEffect(event, { kind: "apply", name: String(each) })
      ),
  ),
  claim(
    "post {id} <`+> in place {index}",
    ({ index, id }, event) => hasEffect(event, { name: String(index), payload: { id } }),
  ),
  claim(
    "order {id} <{number} cents> in line {index}",
    ({ index, number, id }, event) =>
      hasEffect(event, { name: String(index), payload: { number: id, cents: number } }),
  ),
  claim(
    "as committed",
    (_, event) => hasEffect(event, { payload: { ok: true } }),
  ),
  claim(
    "^turns down",
    (_, event) => hasEffect(event, { payload: { ok: false } }),
  ),
  claim(
    "^(?=commits|aborts){word}s {id}",
    ({ id, word }, event) => hasEffect(event, { name: id, payload: word }),
  ),
  claim(
    "finds that it {word} commit {id}",
    ({ id, word }, event) => hasEffect(event, { payload: { id, isAble: word === "can" } }),
  ),
  claim(
    "reports {node} as {word} in incarnation {number}",
    ({ node, number, word }, event) =>
      hasEffect(event, { payload: { node, status: word, incarnation: number } }),
  ),
  claim(
    "^becomes (a )?{word}",
    ({ word }, event) =>
      event.changes.some(({ after }) => String(after).toLowerCase().endsWith(word)),
  ),
  claim(
    "^is asked to (?=read|write|set|add|append){word}",
    ({ word }, event) =>
      matches(event.payload, { body: { op: oneOf([word, { read: "get", set: "put" }[word]]) } }),
  ),
  claim(
    "as a retry, first {word} at step {step}",
    ({ word, step }, { run: { facts }, payload, step: retryStep }) => {
      const { id } = Object(Object(payload).body);
      const sent = facts.list("command", { command: { body: { id } } });
      const [first] = word === "sent" ? sent : facts.list("reply", { id });
      return id !== undefined && first?.step === step && step < retryStep;
    },
  ),
  claim(
    "^rejects an update",
    (_, event) => hasEffect(event, { kind: "note", name: "refuses" }),
  ),
  claim(
    "^updates its",
    (_, event) => !hasEffect(event, { kind: "note", name: "refuses" }),
  ),
];

export const STEP_CLAIMS: readonly Claim<RawStep>[] = [
  ...FAULT_CLAIMS,
  ...EFFECT_CLAIMS,
  ...Object.entries(KIND_BY_FORM).map(([form, kind]) =>
    claim<RawStep>(form, (_, event) => event.kind === kind)
  ),
];

export function isFault({ kind, torn }: TraceEvent): boolean {
  return torn || ["crash", "drop", "duplicate", "pause", "cut", "skew"].includes(kind);
}

export function losesPower({ run, step }: RawStep): boolean {
  return run.facts.has("crash", { step, losesUnsynced: true });
}

function countEffects({ effects }: TraceEvent, pattern: Pattern): number {
  return effects.filter((effect) => matches(effect, pattern)).length;
}

function hasEffect(event: TraceEvent, pattern: Pattern): boolean {
  return countEffects(event, pattern) > 0;
}
