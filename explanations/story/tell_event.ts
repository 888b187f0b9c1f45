/** Tells one step in one sentence: what happens to a node, and what it does. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { isWrapperTimer } from "@/engine/world/provided_code.ts";
import { tellCalls } from "../calls/tell_calls.ts";
import { joinClauses, type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import type { Emphasis } from "./find_emphasis.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { tellArrival } from "./tell_arrival.ts";
import { readCommandId, tellEffects, tellTimers, type ToldStep } from "./tell_effects.ts";
import { tellCrash, tellNetworkEvent } from "./tell_faults.ts";
import { tellChanges, tellRestart } from "./tell_fields.ts";
import { findMessageWords, tellMessage } from "./told_message.ts";

/** Maximum number of clauses about a handler's effects. */
const CLAUSES_MAX = { ordinary: 5, evidence: 16 };

export function tellEvent(event: TraceEvent, run: IndexedRun, emphasis: Emphasis): Sentence {
  const step = { run, event, isEvidence: emphasis.evidence.has(event.step) };
  if (event.node === null) return tellNetworkEvent(step);
  const actor = run.nameActor(event.node);
  if (run.isStayingDown(event)) return words`${actor} ${tellStayingDown(step)}`;
  const crash = event.torn ? tellCrash(event, run) : [];
  const calls = tellCalls(event, run.counterexample.trace);
  if (calls !== undefined) return event.torn ? words`${calls}; ${event.node} ${crash}` : calls;
  const exception = event.threw === undefined ? [] : words`fails with ${{ code: event.threw }}`;
  const deeds = [...tellDeeds(step, emphasis), exception, crash].filter(({ length }) => length > 0);
  const trigger = tellTrigger(step, emphasis, deeds.length > 0);
  if (trigger !== undefined) return words`${actor} ${joinClauses([trigger, ...deeds])}`;
  const timer = words`${actor}'s timer ${{ code: readTimerName(event) }} fires`;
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
      return tellRestart(step);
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

/** Tells the effects. If the program has none that others can see, it tells what else happens. */
function tellDeeds(step: ToldStep, { timed }: Emphasis): Sentence[] {
  const { run, event, isEvidence } = step;
  const newState = run.vocabulary.change?.(event);
  const effects = [...newState ? [newState] : [], ...tellEffects(step)];
  const clausesMax = CLAUSES_MAX[isEvidence ? "evidence" : "ordinary"];
  if (effects.length > clausesMax) return [...effects.slice(0, clausesMax - 1), words`does more`];
  if (!run.runsProgram(event.node) || event.torn || event.threw !== undefined) return effects;
  const isHandler = ["deliver", "fire", "command"].includes(event.kind);
  if (effects.length > 0 || !isHandler) {
    return [...effects, ...timed.has(event.step) ? tellTimers(step) : []];
  }
  if (event.effects.length + event.changes.length > 0) {
    return [tellChanges(step), ...tellTimers(step)];
  }
  // An ignored request can explain a stall, but most answers call for no reaction.
  const isAnswer = findMessageWords(event.payload, run.vocabulary)?.answers !== undefined;
  const isNotable = isEvidence || (run.counterexample.stall !== undefined && !isAnswer);
  if (event.kind === "deliver" && !isNotable) return [];
  return [run.hidesChanges ? words`sends nothing` : words`does nothing`];
}

function tellCommand({ run, event, isEvidence }: ToldStep, hasDeeds: boolean): Sentence {
  if (run.isScripted(event)) return hasDeeds ? [] : words`sends nothing`;
  const body = TraceValue.of(event, isEvidence).field("body");
  const id = readCommandId(event);
  return run.identify(run.vocabulary.command?.(body, id), id) ??
    words`gets command ${id}${body.isAbsent ? "" : words` (${body.quote()})`}`;
}

function tellStayingDown({ run, event }: ToldStep): Sentence {
  if (event.kind !== "deliver") return words`stays down`;
  const noun = tellMessage(TraceValue.of(event), run.vocabulary).noun(1);
  return words`is down, and misses ${event.from ?? ""}'s ${noun}`;
}

function readTimerName({ payload }: TraceEvent): string {
  return typeof payload === "string" ? payload : "";
}
