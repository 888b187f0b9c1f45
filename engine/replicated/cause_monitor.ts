import type { MonitorFactory, RunContext } from "../suite.ts";
import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { callGuest, GuestExceptionError } from "../world/guest.ts";
import { CausalHistory, type ObservedRead, type Update } from "./causal_history.ts";
import type { DataType } from "./data_type.ts";
import { OperationLog, type RerunOptions } from "./operation_log.ts";
import { ReplicaSandbox } from "./replica_sandbox.ts";
import type { Spec } from "./spec_monitor.ts";

/**
 * Removes a suspected cause from a rerun, to see whether the wrong value disappears. Called once
 * for each rerun, with the updates that the replica with the wrong value had seen. The returned
 * function gets each update, and returns it without the cause, or undefined to leave it out.
 */
export type CauseRemoval<Body> = (
  known: readonly Update<Body>[],
) => NonNullable<RerunOptions<Body>["change"]>;

/** A suspected cause of wrong values. */
export interface SuspectedCause<Body> {
  /** Last sentence of the message to the learner: "Without crashes, the value would be right." */
  readonly evidence: string;
  /**
   * Removes the cause from a rerun. Default: the cause is a crash, and no replica crashes in the
   * rerun.
   */
  readonly remove?: CauseRemoval<Body>;
  /** Returns true for a wrong value that needs no reruns, since it shows its cause. */
  readonly isEvident?: (shown: ObservedRead, known: readonly Update<Body>[]) => boolean;
}

/**
 * Checks values like `specMonitor`, but reports a wrong one only if the cause is to blame: the
 * value is wrong in reruns with the cause, and right in reruns without it.
 */
export function causeMonitor<Body>(
  type: DataType<Body>,
  spec: Spec<Body>,
  { evidence, remove, isEvident }: SuspectedCause<Body>,
): MonitorFactory {
  return (runContext) =>
    new CauseMonitor(spec, (violation, run) => {
      if (isEvident?.(run.shown, run.known)) return violation;
      if (!new Reruns(runContext, type, spec, run).isCausedBy(remove)) return;
      return { ...violation, message: `${violation.message} ${evidence}` };
    });
}

/** Reports the wrong values that neither this cause nor a crash explains. */
export function otherCausesMonitor<Body>(
  type: DataType<Body>,
  spec: Spec<Body>,
  remove: CauseRemoval<Body>,
): MonitorFactory {
  return (runContext) =>
    new CauseMonitor(spec, (violation, run) => {
      const reruns = new Reruns(runContext, type, spec, run);
      return reruns.isCausedBy(undefined) || reruns.isCausedBy(remove) ? undefined : violation;
    });
}

/** A run up to its first wrong value. */
interface WrongRun<Body> {
  readonly shown: ObservedRead;
  readonly known: readonly Update<Body>[];
  readonly log: OperationLog<Body>;
}

/**
 * Number of reruns. One alone may be right or wrong by chance, since it draws other random numbers
 * than the run.
 */
const RERUN_COUNT = 5;

/** Repeats a run with and without a suspected cause. */
class Reruns<Body> {
  constructor(
    readonly runContext: RunContext,
    readonly type: DataType<Body>,
    readonly spec: Spec<Body>,
    readonly run: WrongRun<Body>,
  ) {}

  /**
   * Returns true if the value is wrong in all reruns with the suspected cause, and right in all
   * reruns without it. If `remove` is undefined, the suspected cause is a crash.
   */
  isCausedBy(remove: CauseRemoval<Body> | undefined): boolean {
    const hasCrashes = remove === undefined;
    if (hasCrashes && !this.run.log.hasRestarts) return false;
    return Array.from({ length: RERUN_COUNT }, (_, index) => this.runContext.seed + index)
      .every((seed) =>
        !this.#hasRightValue(seed, { hasCrashes }) &&
        this.#hasRightValue(seed, { change: remove?.(this.run.known) })
      );
  }

  #hasRightValue(seed: number, options: RerunOptions<Body>): boolean {
    const { guest } = this.runContext;
    const { shown, known, log } = this.run;
    const { change = (body) => body } = options;
    const sandbox = new ReplicaSandbox(guest.instantiate(), this.type, seed);
    try {
      return callGuest(guest, () => {
        const value = sandbox.value(log.rerun(sandbox, options).get(shown.node)!);
        const changedUpdates = known.flatMap((update) => {
          const body = change(update.body, update.id);
          return body === undefined ? [] : [{ ...update, body }];
        });
        return this.spec({ ...shown, value }, changedUpdates) === undefined;
      });
    } catch (error) {
      if (!(error instanceof GuestExceptionError)) throw error;
      return false;
    }
  }
}

/** Checks only the first wrong value of a run, since later ones may follow from it. */
class CauseMonitor<Body> implements Monitor {
  readonly history = new CausalHistory<Body>();
  readonly log = new OperationLog<Body>();
  hasFoundWrongValue = false;

  constructor(
    readonly spec: Spec<Body>,
    readonly judge: (violation: Violation, run: WrongRun<Body>) => Violation | undefined,
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.hasFoundWrongValue) return;
    const { history, log } = this;
    log.observe(moment, observation);
    const read = history.follow(moment, observation);
    if (read === undefined) return;
    const seenUpdates = history.known(read);
    const violation = this.spec(read, seenUpdates);
    if (violation === undefined) return;
    this.hasFoundWrongValue = true;
    return this.judge(violation, { shown: read, known: seenUpdates, log });
  }

  hasJudged(): boolean {
    return this.history.updates.size > 0;
  }
}
