import { createWorld } from "../schedulers/run_scenario.ts";
import type { RunContext, Scenario } from "../suite.ts";
import type { Monitor, NodeId, RepeatedEvent, Schedule } from "../types.ts";
import type { Stall, StalledNode, TraceEvent } from "../types.ts";
import { GuestError, LimitExceededError } from "../world/guest.ts";
import {
  isWrapperMessage,
  isWrapperTimer,
  runsProgram,
  selectProgramFields,
  selectProgramTypes,
} from "../world/provided_code.ts";
import { describeNode, findFieldTypes, Recorder } from "../world/recorder.ts";
import { toJson } from "../world/to_json.ts";
import type { World } from "../world/world.ts";
import { ActivityLog, type NodeActivity, shortenValue } from "./activity_log.ts";
import { type LoggedMessage, MessageLog } from "./message_log.ts";
import { findType, splitMessage } from "./message_type.ts";
import { replay } from "./replay.ts";
import { findAnsweredLoop, listExchanges, listLosses } from "./tally_messages.ts";

/** Maximum number of nodes whose state a stall shows. */
const NODES_MAX = 2;
/** Maximum number of repeated events that a stall shows. */
const REPEATS_MAX = 4;
/** Maximum number of timers that a stall shows of a node. */
const TIMERS_MAX = 8;
/** The last step whose lines are recorded, since recording slows the program down. */
const TRACED_STEP_MAX = 3_000;

/** A run that can be repeated. */
export interface RepeatableRun {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly seed: number;
  readonly schedule: Schedule;
}

export interface StallOptions extends RepeatableRun {
  /** The cluster at the end of the run. */
  readonly world: World;
  /** The step after which the expected event was due. */
  readonly culprit: number;
  /** The nodes that should have acted, then the others that the violation names. */
  readonly suspects: readonly NodeId[];
  /** The events up to the culprit. Default: messages are counted from the start. */
  readonly events?: readonly TraceEvent[];
  /** The step of the command that was not served, if there is one. */
  readonly requestStep?: number;
}

/**
 * Summarizes what the learner's nodes did while an expected event did not happen. It covers the whole
 * run, while a trace has only its beginning.
 */
export function findStall(options: StallOptions): Stall {
  const { world, culprit, suspects, runContext: { guest } } = options;
  const log = new ActivityLog(culprit);
  const messageLog = new MessageLog(guest);
  replayUntil(world.step, options, { observer: hideWrappers(log, world), recorder: messageLog });
  const allRepeats = log.listRepeats(world.nowMs);
  const waiting: NodeId = suspects[0] ?? allRepeats[0]?.node ?? world.nodes[0];
  const repeatsOfWaiting = allRepeats.filter(({ node, from }) => [node, from].includes(waiting));
  const tally = tallyRun(messageLog, waiting, options);
  const candidates = rankNodes(options, { waiting, repeats: repeatsOfWaiting, log })
    .slice(0, NODES_MAX).map((node) => {
      const activity = log.activityOf(node);
      const repeat = findIdleRepeat(node, [...repeatsOfWaiting, ...allRepeats]);
      return { ...activity, node, steps: listChances(activity, repeat) };
    });
  const lines = traceLines(candidates.flatMap(({ steps }) => steps), options);
  const nodes = candidates.map(({ node, restartStep, lastStep, steps }): StalledNode => {
    const idleTimer = !findAnsweredLoop(tally.exchanges) &&
      findIdleTimer(messageLog, node, tally.fromStep);
    return {
      node,
      ...restartStep !== undefined && { restartStep },
      ...lastStep !== undefined && { lastStep },
      ...readFinalState(node, options),
      ...idleTimer && { idleTimer },
      handlers: steps.map((step) => ({ step, lines: [...lines.get(step) ?? []] })),
    };
  });
  const repeatsAtNodes = allRepeats.filter(({ node }) => nodes.some((each) => each.node === node));
  const repeats = chooseRepeats([...repeatsOfWaiting, ...repeatsAtNodes], nodes);
  return { lastStep: world.step, endMs: world.nowMs, repeats, nodes, ...tally };
}

/** Counts from the request that was not served, or else from the start if all is silent after it. */
function tallyRun(
  { messages }: MessageLog,
  waiting: NodeId,
  { world, culprit, events = [], requestStep = 0 }: StallOptions,
): Required<Pick<Stall, "fromStep" | "exchanges" | "losses">> {
  const isRequest = ({ kind }: TraceEvent) => kind === "command" || kind === "settle";
  const waitStep = 2 + events.slice(0, culprit - 1).findLastIndex((event) => !isRequest(event));
  const isActive = messages.some(({ sentStep, isAnswer }) => sentStep >= waitStep && !isAnswer);
  const fromStep = isActive && waitStep > 1 ? waitStep : 0;
  const silentNodes = world.nodes.filter((node, index) => {
    const { provided } = world.states[index];
    return provided?.staysDown ||
      (!runsProgram(provided) && !messages.some(({ from }) => from === node));
  });
  const wrappedNodes = world.nodes.filter((_, index) => world.states[index].provided?.types);
  const lastStep = world.step;
  const exchanges = listExchanges(messages, {
    fromStep,
    lastStep,
    waiting,
    silentNodes,
    wrappedNodes,
  });
  const loop = findAnsweredLoop(exchanges);
  const mayMatter = ({ from, to, type }: LoggedMessage): boolean =>
    loop === undefined
      ? !silentNodes.includes(from) && !silentNodes.includes(to)
      : from === loop.from && loop.to.includes(to) &&
        type === (splitMessage(loop.payload).type ?? "");
  return { fromStep, exchanges, losses: listLosses(messages.filter(mayMatter), requestStep) };
}

function findIdleTimer(
  { firings }: MessageLog,
  node: NodeId,
  fromStep: number,
): StalledNode["idleTimer"] {
  const ownFirings = firings.filter((each) => each.node === node && each.step >= fromStep);
  const idle = [...Map.groupBy(ownFirings, ({ name }) => name).values()]
    .find((group) => group.length > 1 && group.every(({ isSilent }) => isSilent));
  return idle && { name: String(toJson(idle[0].name)), count: idle.length };
}

function readFinalState(
  node: NodeId,
  { world, runContext: { guest } }: StallOptions,
): Pick<StalledNode, "fields" | "fieldTypes" | "timers"> {
  const index = world.indexOf(node);
  const { provided, process, timers } = world.states[index];
  const fields = describeNode(guest, world, index);
  const fieldTypes = selectProgramTypes(provided, findFieldTypes(guest, process.node, fields));
  return {
    fields: shortenValue(selectProgramFields(provided, fields)),
    ...fieldTypes && { fieldTypes },
    timers: [...timers.values()].filter(({ name }) => !isWrapperTimer(provided, name))
      .slice(0, TIMERS_MAX)
      .map(({ name, atMs }) => ({ name: String(toJson(name)), inMs: clampMs(atMs - world.nowMs) })),
  };
}

/** Keeps the messages and timers of wrappers from a monitor. */
function hideWrappers(monitor: Monitor, world: World): Monitor {
  return {
    observe(moment, seen) {
      const code = world.states[world.indexOf(moment.node)]?.provided;
      const isHidden = seen.kind === "fire"
        ? isWrapperTimer(code, seen.timer)
        : "message" in seen && seen.kind !== "threw" &&
          isWrapperMessage(code, seen.kind === "send" ? seen.to : seen.from, seen.message);
      return isHidden ? undefined : monitor.observe(moment, seen);
    },
  };
}

/** Returns the events of a run up to a step. */
export function recordEventsUntil(lastStep: number, run: RepeatableRun): TraceEvent[] {
  const recorder = new Recorder(run.runContext.guest, { eventsMax: lastStep });
  replayUntil(lastStep, run, { recorder });
  return recorder.events;
}

/**
 * Returns the learner's running nodes that may explain why a node waits, the most likely first. A node that
 * ignores its retries is more likely than the waiting node itself.
 */
function rankNodes(
  { world, suspects }: StallOptions,
  { waiting, repeats, log }: { waiting: NodeId; repeats: RepeatedEvent[]; log: ActivityLog },
): NodeId[] {
  const retries = repeats.filter(({ kind }) => kind === "fire").flatMap(({ sends }) => sends);
  const ignoredRequest = repeats.find(({ node, payload, sends }) =>
    sends.length === 0 &&
    retries.some((retry) => retry.to === node && findType(retry.payload) === findType(payload))
  );
  const ranked = new Set([
    ignoredRequest?.node,
    waiting,
    ...repeats.flatMap(({ node, from }) => [node, from]),
    ...suspects,
    log.activityOf(waiting).lastContact,
    ...world.nodes.filter((node) => log.activityOf(node).restartStep !== undefined),
  ]);
  const isOwn = (node: NodeId | undefined): node is NodeId => {
    const { process, provided } = world.states[world.indexOf(node ?? "")] ?? {};
    return process?.isRunning && runsProgram(provided) && !provided?.staysDown;
  };
  const nodes = [...ranked].filter(isOwn);
  return nodes.length > 0 ? nodes : world.nodes.filter(isOwn);
}

/** Returns the repeated event that best shows a node's idleness: a message that it ignores. */
function findIdleRepeat(node: NodeId, repeats: RepeatedEvent[]): RepeatedEvent | undefined {
  const own = repeats.filter((repeat) => repeat.node === node);
  const deliveries = own.filter(({ kind }) => kind === "deliver");
  return deliveries.find(({ sends }) => sends.length === 0) ?? deliveries[0] ?? own[0];
}

/** Returns the steps in which a node could have acted, in order. */
function listChances(
  { restartStep, requestStep, lastInputStep, lastStep }: NodeActivity,
  repeat: RepeatedEvent | undefined,
): number[] {
  // A node's last timer often finds nothing left to do, because of its last message or command.
  const steps = repeat?.kind === "deliver"
    ? [restartStep, requestStep, repeat.step]
    : [restartStep, requestStep, lastInputStep, repeat?.step ?? lastStep];
  return [...new Set(steps)].filter((step) => step !== undefined).sort((one, other) => one - other);
}

/** Returns a few of the repeats in the order of the run, preferring those between shown nodes. */
function chooseRepeats(repeats: RepeatedEvent[], nodes: Stall["nodes"]): RepeatedEvent[] {
  const countShownNodes = ({ node, from = node }: RepeatedEvent) =>
    [node, from].filter((id) => nodes.some((each) => each.node === id)).length;
  return [...new Set(repeats)].sort((one, other) => countShownNodes(other) - countShownNodes(one))
    .slice(0, REPEATS_MAX).sort((one, other) => one.step - other.step);
}

/** Returns by step the lines that ran, in the order of their last execution, if they are known. */
function traceLines(steps: readonly number[], run: RepeatableRun): Map<number, Set<number>> {
  const tracedSteps = steps.filter((step) => step > 0 && step <= TRACED_STEP_MAX);
  const lines = new Map(tracedSteps.map((step) => [step, new Set<number>()]));
  const { runContext } = run;
  if (lines.size === 0 || runContext.guest.withLineListener === undefined) return new Map();
  const current: { world?: World } = {};
  const observer: Monitor = {
    // The top level of the file runs before a node starts.
    observe: ({ step }, { kind }) => void (kind === "start" && lines.get(step)?.clear()),
  };
  try {
    const guest = runContext.guest.withLineListener((line) => {
      const linesOfStep = lines.get(current.world?.step ?? 0);
      linesOfStep?.delete(line);
      linesOfStep?.add(line);
    });
    const monitors = [stopAt(Math.max(...tracedSteps))];
    current.world = createWorld({
      ...run,
      runContext: { ...runContext, guest },
      monitors,
      observer,
    });
    replay(current.world, run.schedule);
    return lines;
  } catch (error) {
    // Reporting lines makes a program larger and slower, so it may exceed a limit only now.
    if (error instanceof LimitExceededError || error instanceof GuestError) return new Map();
    throw error;
  }
}

/** Limits a delay to the numbers that a counterexample may contain. */
function clampMs(ms: number): number {
  return Math.min(Math.max(0, ms), Number.MAX_SAFE_INTEGER);
}

/** Repeats a run up to a step, for an observer or a recorder. */
export function replayUntil(
  lastStep: number,
  { runContext, scenario, seed, schedule }: RepeatableRun,
  watchers: { readonly observer?: Monitor; readonly recorder?: Recorder },
): void {
  const monitors = [stopAt(lastStep)];
  replay(createWorld({ runContext, scenario, seed, monitors, ...watchers }), schedule);
}

/** Returns a monitor that ends its run after a step. */
function stopAt(lastStep: number): Monitor {
  return { observe: ({ step }) => step < lastStep ? undefined : { message: "", steps: [] } };
}
