/** Decides which steps of a counterexample every view must show, however long the run is. */
import type { Counterexample, NodeId, TraceEvent } from "../types.ts";
import { runsProgram } from "../world/provided_code.ts";
import { findType } from "./message_type.ts";
import { listNamedSteps, splitPlainSentence } from "./split_sentence.ts";

/** Minimum duration of a wait that views point out, and of a message's delay. */
export const LONG_MS_MIN = 1_000;
/** Minimum number of steps that make an overtaken message late, since shrinking removes waits. */
const LATE_STEPS_MIN = 30;
/** Maximum number of similar losses, duplicates or late messages that all keep their rows. */
const SIMILAR_FAULTS_MAX = 3;

export type ExplainedRun = Pick<
  Counterexample,
  "trace" | "culprit" | "doomedFrom" | "namedSteps" | "stall" | "firstNaN"
>;

/**
 * Returns the steps that the explanation of a failure names. `message` provides them for older
 * counterexamples, which do not list them.
 */
export function listExplainedSteps(run: ExplainedRun, message = ""): number[] {
  const { culprit, stall, firstNaN } = run;
  const { namedSteps = listNamedSteps(splitPlainSentence(message)) } = run;
  const lossSteps = stall?.losses?.flatMap(({ sentStep, lostStep }) => [sentStep, lostStep]) ?? [];
  const otherSteps = [firstNaN?.step, stall?.requestStep].filter((step) => step !== undefined);
  return [...new Set([culprit, ...namedSteps, ...lossSteps, ...otherSteps])];
}

/** Returns the named steps, the point of no return, and those of `listUnusualSteps`. */
export function listKeptSteps(run: ExplainedRun, message = ""): Set<number> {
  const { culprit, doomedFrom = culprit } = run;
  return new Set([...listExplainedSteps(run, message), doomedFrom, ...listUnusualSteps(run)]);
}

/**
 * Returns the steps that look like earlier ones, but may do the damage: the last change that the test
 * asks for, and messages that are lost, duplicated or late. Of many such messages with the same type,
 * it returns the first and the last.
 */
export function listUnusualSteps(run: ExplainedRun): number[] {
  const { events } = run.trace;
  const lateSteps = findLateMessages(events);
  const faults = events.filter(({ kind, step }) =>
    kind === "drop" || kind === "duplicate" || lateSteps.has(step)
  );
  return [
    ...[...Map.groupBy(faults, describeSort).values()]
      .flatMap((group) => group.length > SIMILAR_FAULTS_MAX ? [group[0], group.at(-1)!] : group),
    ...listLastChange(run),
  ].map(({ step }) => step);
}

/**
 * Returns the last command before the failure to a node of the exercise, such as the move of a shard,
 * and the first and the last message of each type between the learner's nodes after it.
 */
function listLastChange({ trace: { events, provided = {} }, culprit }: ExplainedRun): TraceEvent[] {
  const isOwn = (node?: NodeId | null) => runsProgram(provided[node ?? ""]);
  const command = events.slice(0, culprit)
    .findLast(({ kind, node }) => kind === "command" && !isOwn(node));
  if (command === undefined) return [];
  const deliveries = events.slice(command.step, culprit).filter(({ kind, node, from }) =>
    kind === "deliver" && node !== from && isOwn(node) && isOwn(from)
  );
  const groups = [...Map.groupBy(deliveries, describeSort).values()];
  return [command, ...new Set(groups.flatMap((group) => [group[0], group.at(-1)!]))];
}

function describeSort({ kind, payload }: TraceEvent): string {
  return `${kind} ${findType(payload)}`;
}

/** Returns, by the step at which a message arrives long after it was sent, the step that sent it. */
export function findLateMessages(events: readonly TraceEvent[]): Map<number, number> {
  const sends = new Map<string | null | undefined, TraceEvent>();
  const newestStepByLink = new Map<string, number>();
  const lateSteps = new Map<number, number>();
  for (const event of events) {
    const { kind, step, timeMs, message, causes, effects } = event;
    for (const effect of effects) if (effect.kind === "send") sends.set(effect.message, event);
    if (kind !== "deliver") continue;
    // No effect names a duplicate, but the step that sent its original is among its causes.
    const send = sends.get(message) ?? causes.map((cause) => events[cause - 1])
      .findLast((cause) => cause?.node === event.from);
    if (send === undefined) continue;
    const newestStep = newestStepByLink.get(readLink(event)) ?? 0;
    newestStepByLink.set(readLink(event), Math.max(newestStep, send.step));
    const isOvertaken = newestStep > send.step && step - send.step >= LATE_STEPS_MIN;
    if (isOvertaken || timeMs - send.timeMs >= LONG_MS_MIN) lateSteps.set(step, send.step);
  }
  return lateSteps;
}

/** Formats a measured duration: "80 ms", "12.5 s". */
export function formatDuration(ms: number): string {
  return ms < 1_000 ? `${Math.round(ms)} ms` : `${Math.round(ms / 100) / 10} s`;
}

function readLink({ message }: TraceEvent): string {
  return String(message).replace(/#.*/, "");
}
