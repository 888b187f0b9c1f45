/** Tells one step in one sentence: what happens to a node, and what it does. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { isWrapperTimer } from "@/engine/world/provided_code.ts";
import { tellCalls } from "../calls/tell_calls.ts";
import { abridge, joinClauses, mentionStep, type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import type { Emphasis } from "./find_emphasis.ts";
import { findRetry, readCommandId } from "./find_retry.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { tellArrival } from "./tell_arrival.ts";
import { tellEffects, tellTimers, type ToldStep } from "./tell_effects.ts";
import { tellCrash, tellNetworkEvent } from "./tell_faults.ts";
import { tellChanges, tellDestruction, tellLostFields } from "./tell_fields.ts";
import { tellAppending, tellLogDamage, tellLostEntries } from "./tell_log.ts";
import { findMessageWords, tellMessage } from "./told_message.ts";

/** Maximum number of clauses about a handler's effects. */
const CLAUSES_MAX = { ordinary: 5, evidence: 16 };

/** The clauses about a handler. A row that is too long can do without the minor ones. */
interface Deeds {
  readonly main: readonly Sentence[];
  readonly minor: readonly Sentence[];
}

export function tellEvent(event: TraceEvent, run: IndexedRun, emphasis: Emphasis): Sentence {
  const step = { run, event, isEvidence: emphasis.evidence.has(event.step) };
  if (event.node === null) return tellNetworkEvent(step);
  const actor = run.nameActor(event.node);
  if (run.isStayingDown(event)) return words`${actor} ${tellStayingDown(step)}`;
  const crash = event.torn ? tellCrash(event, run) : [];
  const calls = tellCalls(event, run.counterexample.trace);
  if (calls !== undefined) return event.torn ? words`${calls}; ${event.node} ${crash}` : calls;
  const exception = event.threw === undefined ? [] : words`fails with ${{ code: event.threw }}`;
  const { main, minor } = tellDeeds(step, emphasis);
  const tell = (deeds: readonly Sentence[]) =>
    tellReaction(step, emphasis, [...deeds, exception, crash].filter(({ length }) => length > 0));
  return minor.length === 0 ? tell(main) : [abridge(tell([...main, ...minor]), tell(main))];
}

function tellReaction(step: ToldStep, emphasis: Emphasis, deeds: readonly Sentence[]): Sentence {
  const actor = step.run.nameActor(step.event.node!);
  const trigger = tellTrigger(step, emphasis, deeds.length > 0);
  if (trigger !== undefined) return words`${actor} ${joinClauses([trigger, ...deeds])}`;
  const timer = words`${actor}'s timer ${{ code: readTimerName(step.event) }} fires`;
  if (deeds.length === 0) return timer;
  return words`${timer}${deeds.length === 1 ? ", and" : ":"} it ${joinClauses(deeds)}`;
}

/** Tells what starts a step. Empty if the deeds say enough; undefined for a timer without words. */
function tellTrigger(
  step: ToldStep,
  emphasis: Emphasis,
  hasDeeds: boolean,
): Sentence | undefined {
  const { run, event } = step;
  switch (event.kind) {
    case "deliver":
      return tellArrival(step, emphasis);
    case "command":
      return tellCommand(step, hasDeeds);
    case "fire": {
      const name = readTimerName(event);
      const isOwn = run.runsProgram(event.node) &&
        !isWrapperTimer(run.findProvided(event.node), name);
      return run.vocabulary.timer?.(name, event) ?? (isOwn ? undefined : hasDeeds ? [] : ["waits"]);
    }
    case "crash":
      return tellCrash(event, run);
    case "restart":
      return event.torn ? words`begins to restart` : words`restarts`;
    case "skew": {
      const byMs = Number(event.payload);
      const direction = byMs < 0 ? "back" : "ahead";
      return words`sees its clock jump ${formatDuration(Math.abs(byMs))} ${direction}`;
    }
    case "pause":
      return words`is paused`;
    default:
      return words`${event.kind}s`;
  }
}

/** Tells the effects, and what they destroy. If others can see none, it tells what else happens. */
function tellDeeds(step: ToldStep, { timed, named }: Emphasis): Deeds {
  const { run, event } = step;
  const effects = tellVisibleEffects(step);
  if (!run.runsProgram(event.node) || event.torn || event.threw !== undefined) {
    return { main: effects, minor: [] };
  }
  const timers = timed.has(event.step) ? tellTimers(step) : [];
  if (event.kind === "restart") {
    // Entries of the log matter more than any field.
    const losses = [...tellLostEntries(step), ...tellLostFields(step)].slice(0, 1);
    return { main: [...losses, ...effects], minor: timers };
  }
  if (!["deliver", "fire", "command"].includes(event.kind)) return { main: effects, minor: timers };
  const logDamage = tellLogDamage(step);
  if (effects.length > 0 && logDamage.length === 0 && !named.has(event.step)) {
    return { main: effects, minor: [...tellDestruction(step, ["removed"]), ...timers] };
  }
  if (effects.length > 0) {
    const damage = logDamage.length > 0
      ? logDamage
      : tellDestruction(step, ["removed", "replaced"]);
    return { main: [...effects, ...damage], minor: timers };
  }
  if (event.effects.length + event.changes.length === 0) {
    return { main: tellIdleness(step), minor: [] };
  }
  const changes = [...tellAppending(step), ...tellChanges(step), ...tellTimers(step)];
  return logDamage.length > 0
    ? { main: logDamage, minor: changes }
    : { main: changes.slice(0, 1), minor: changes.slice(1) };
}

function tellVisibleEffects(step: ToldStep): Sentence[] {
  const newState = step.run.vocabulary.change?.(step.event);
  const effects = [...newState ? [newState] : [], ...tellEffects(step)];
  const clausesMax = CLAUSES_MAX[step.isEvidence ? "evidence" : "ordinary"];
  return effects.length > clausesMax
    ? [...effects.slice(0, clausesMax - 1), words`does more`]
    : effects;
}

/** An ignored request can explain a stall, but most answers call for no reaction. */
function tellIdleness({ run, event, isEvidence }: ToldStep): Sentence[] {
  const isAnswer = findMessageWords(event.payload, run.vocabulary)?.answers !== undefined;
  const isNotable = isEvidence || (run.counterexample.stall !== undefined && !isAnswer);
  if (event.kind === "deliver" && !isNotable) return [];
  return [run.hidesChanges ? words`sends nothing` : words`does nothing`];
}

function tellCommand({ run, event, isEvidence }: ToldStep, hasDeeds: boolean): Sentence {
  if (run.isScripted(event)) return hasDeeds ? [] : words`sends nothing`;
  const body = TraceValue.of(event, isEvidence).field("body");
  const id = readCommandId(event);
  const arrival = run.identify(run.vocabulary.command?.(body, id), id) ??
    words`gets command ${id}${body.isAbsent ? "" : words` (${body.quote()})`}`;
  const retry = findRetry(event, run);
  if (retry === undefined) return arrival;
  const { firstStep, answeredStep } = retry;
  const first = answeredStep === undefined ? "sent" : "answered";
  return words`${arrival} as a retry, first ${first} at ${mentionStep(answeredStep ?? firstStep)}`;
}

function tellStayingDown({ run, event }: ToldStep): Sentence {
  if (event.kind !== "deliver") return words`stays down`;
  const noun = tellMessage(TraceValue.of(event), run.vocabulary).noun(1);
  return words`is down, and misses ${event.from ?? ""}'s ${noun}`;
}

function readTimerName({ payload }: TraceEvent): string {
  return typeof payload === "string" ? payload : "";
}
