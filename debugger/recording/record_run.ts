import { MessageLog } from "@/engine/counterexamples/message_log.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import type { Context, Moment, Monitor, Observation, Violation } from "@/engine/types.ts";
import { LimitExceededError } from "@/engine/world/guest.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { Probe } from "@/languages/probe.ts";
import { isStatement, listAroundInFunction } from "./code_tree.ts";
import { PartWatcher, type WatchedPart } from "./part_watcher.ts";
import type { Recording, Report, Request, Turn } from "./recording.ts";
import type { ReportLog } from "./report_log.ts";
import { type CheckedRun, createMonitor, type Survey } from "./survey_run.ts";

const REQUEST_KINDS: readonly Request["kind"][] = [
  "send",
  "setTimer",
  "clearTimer",
  "save",
  "write",
  "sync",
  "load",
  "apply",
  "reply",
];

/** A monitor returns this to end its run. */
const STOP: Violation = { message: "", steps: [] };

/** A run whose program reports to `log`. */
export interface ProbedRun extends CheckedRun {
  readonly log: ReportLog;
  readonly survey: Survey;
  /** The last step that the check or the reader has seen. */
  readonly lastStep: number;
  readonly stepCount: number;
}

export interface RecordOptions {
  readonly lastStep: number;
  /** Returns how much to record of a step. */
  readonly wants: (step: number) => Probe["wants"];
  /** The step of a question about a value. */
  readonly askedStep?: number;
  readonly watchedPart?: WatchedPart;
}

/** Replays a run and records it, up to a step or a limit. */
export function recordRun(run: ProbedRun, options: RecordOptions): Recording {
  run.log.reset(options.askedStep);
  const turnLog = new TurnLog(run, options);
  const spawn: typeof run.scenario.spawn = (context, program) =>
    run.scenario.spawn(turnLog.watchContext(context), program);
  let world: World | undefined;
  let isCut = false;
  try {
    const scenario = { ...run.scenario, spawn };
    world = createWorld({ ...run, scenario, monitors: [turnLog], recorder: turnLog });
    replay(world, run.schedule);
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
    isCut = true;
  }
  isCut ||= run.log.isFull;
  const { turns, messages } = turnLog;
  const thrower = turns.find(({ hasThrown }) => hasThrown);
  if (thrower) {
    thrower.beforeException = findLastBeforeException(thrower, world?.exception?.position?.line);
  }
  // The last turn of a recording that is cut may be incomplete.
  const lastStep = isCut ? (turns.at(-1)?.step ?? 0) - 1 : Math.min(world!.step, turnLog.lastStep);
  return {
    tree: run.log.tree,
    nodes: run.survey.nodes,
    survivors: run.survey.survivors,
    turns: turns.filter(({ step }) => step <= lastStep),
    messages,
    lastStep,
    stepCount: run.stepCount,
    isCut,
    causeOfChange: isCut ? undefined : turnLog.watcher?.cause,
  };
}

/** Code that cleans up runs after an exception, so the line that threw it decides. */
function findLastBeforeException({ reports }: Turn, line: number | undefined): Report | undefined {
  if (line === undefined) {
    return reports.some(({ code }) => code.role === "finally") ? undefined : reports.at(-1);
  }
  return reports.findLast(({ code }) => {
    const statement = listAroundInFunction(code).find(isStatement) ?? code;
    return statement.line <= line && line <= statement.endLine;
  });
}

/** Divides a run into turns, and lets the probe listen only while a node runs the program. */
class TurnLog extends MessageLog implements Monitor {
  readonly turns: Turn[] = [];
  readonly lastStep: number;
  readonly watcher: PartWatcher | undefined;
  readonly #run: ProbedRun;
  readonly #wants: RecordOptions["wants"];
  /** A node keeps its context when it restarts, and exercises rely on that. */
  readonly #contexts = new Map<Context, Context>();
  /** Undefined once the check has failed. */
  #monitor: Monitor | undefined;
  #checkCallCount = 0;
  #turn: Turn | undefined;
  #sentStep = 0;

  constructor(run: ProbedRun, { lastStep, wants, watchedPart }: RecordOptions) {
    super(run.runContext.guest);
    const { survey } = run;
    const failedStep = survey.violation?.steps.at(-1) ?? Infinity;
    // A check may call the program long after the step that it blames.
    const needsCheck = failedStep <= lastStep && survey.failingCalls.size > 0;
    this.lastStep = needsCheck ? Math.max(lastStep, survey.lastStep) : lastStep;
    this.watcher = watchedPart && new PartWatcher(watchedPart, run.runContext.guest);
    this.#run = run;
    this.#wants = wants;
    this.#monitor = survey.failingCalls.size === 0
      ? run.monitor?.(run.runContext, run.scenario)
      : createMonitor(run, ({ proceed }) => this.#callForCheck(proceed));
  }

  /** Returns a context that also notes each request. */
  watchContext(context: Context): Context {
    if (this.#contexts.has(context)) return this.#contexts.get(context)!;
    const methods = REQUEST_KINDS.map((kind) => {
      const method = (...values: unknown[]) => {
        const result = Reflect.apply(context[kind], undefined, values);
        const request = { kind, name: values[0], turn: this.#turn! };
        request.turn.requests.push(request);
        this.#run.log.onRequest(request);
        return result;
      };
      return [kind, Object.freeze(method)];
    });
    const watched = Object.freeze({ ...context, ...Object.fromEntries(methods) });
    this.#contexts.set(context, watched);
    return watched;
  }

  override deliver(world: World, message: PendingEvent): void {
    super.deliver(world, message);
    this.#sentStep = message.causeStep;
  }

  override afterHandler(world: World, index: number): void {
    super.afterHandler(world, index);
    this.#run.log.wants = "nothing";
    if (this.watcher?.isWatching(this.#turn!)) this.watcher.afterHandler(world, index);
  }

  observe(moment: Moment, seen: Observation): Violation | undefined {
    const { log } = this.#run;
    log.wants = "nothing";
    if (log.isFull || moment.step > this.lastStep) {
      // The handler of this step still runs, and must not add its requests to the last turn.
      this.#turn = createTurn({ ...moment, input: { kind: "check" } });
      return STOP;
    }
    const breaksRule = this.#monitor?.observe(moment, seen) !== undefined;
    if (breaksRule) this.#monitor = undefined;
    switch (seen.kind) {
      case "start":
      case "deliver":
      case "fire":
      case "command":
      case "crash":
        this.#beginTurn(moment, seen);
        break;
      case "threw":
        this.#turn!.hasThrown = true;
        break;
      case "settle":
      case "skew":
        break;
      default: {
        const request = this.#turn?.requests.find((each) =>
          each.kind === seen.kind && !each.effect
        );
        if (request !== undefined) Object.assign(request, { effect: seen, breaksRule });
      }
    }
  }

  finish(): undefined {
    this.#monitor?.finish?.();
  }

  #beginTurn({ step, node }: Moment, input: Turn["input"]): void {
    const { log, survey, stepCount } = this.#run;
    const sentStep = input.kind === "deliver" ? this.#sentStep : undefined;
    this.#turn = createTurn({ step, node, input, sentStep, isAfterStory: step > stepCount });
    if (!log.isFull) this.turns.push(this.#turn);
    // A node of the test may use the program too, but what it does with it belongs to the grader.
    if (survey.nodes.includes(node) && input.kind !== "crash") {
      const watcher = this.watcher?.isWatching(this.#turn) ? this.watcher : undefined;
      log.listen(this.#turn, this.#wants(step), watcher);
    }
  }

  /** A call that shows the failure is a turn of the step that the check blames. */
  #callForCheck(call: () => unknown): unknown {
    const { log, survey: { violation, failingCalls, failedNode, lastStep } } = this.#run;
    if (!failingCalls.has(this.#checkCallCount++)) return call();
    const step = violation?.steps.at(-1) ?? lastStep;
    const turn = createTurn({ step, node: failedNode, input: { kind: "check" } });
    if (!log.isFull) this.turns.push(turn);
    log.listen(turn, this.#wants(step));
    try {
      return call();
    } finally {
      log.wants = "nothing";
    }
  }
}

function createTurn(turn: Omit<Turn, "reports" | "requests">): Turn {
  return { ...turn, reports: [], requests: [] };
}
