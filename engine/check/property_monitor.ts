import type { Moment, Monitor, Observation, Schedule, Violation } from "../types.ts";
import type { World } from "../world/world.ts";
import type { OperationHistory } from "./operation_history.ts";
import { type BrokenProperty, isReturn, type Protocol } from "./protocol.ts";

/** Number of steps after the faults at which a run gives up. The simulator allows a few more. */
const SETTLE_STEPS_MAX = 50_000;

/** Number of parts of the time without faults. It ends after any part in which all is well. */
const SETTLE_PARTS = 100;

/** A violation, with the nodes' fields at that moment. */
export interface PropertyViolation extends Violation {
  /** The name of the property that fails. */
  readonly property: string;
  readonly fields: string;
}

/**
 * Checks a protocol's properties in one run of the simulator. The first observation of a step comes
 * before its handler, so the monitor then looks at the state that the previous step has left.
 */
export class PropertyMonitor implements Monitor {
  readonly #protocol: Protocol;
  readonly #history: OperationHistory | undefined;
  /** Names of the `eventually` properties that have not been true since the faults ended. */
  readonly #awaited: Set<string>;
  /** Names of the `eventuallyAlways` properties, and whether each has been true since then. */
  readonly #lasting: Map<string, boolean>;
  #step = 0;
  /** The step and time at which the faults ended. */
  #faultsEnd: Pick<Moment, "step" | "timeMs"> | undefined;
  #settledMs = 0;
  /** Time from the end of the faults to the last step. */
  #stepMs = 0;

  constructor(protocol: Protocol) {
    const { eventually, eventuallyAlways } = protocol.settings;
    this.#protocol = protocol;
    this.#history = protocol.createHistory?.();
    this.#awaited = new Set(Object.keys(eventually));
    this.#lasting = new Map(Object.keys(eventuallyAlways).map((name) => [name, false]));
    protocol.running.fill(undefined);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step, timeMs } = moment;
    const sinceFaultsMs = timeMs - (this.#faultsEnd?.timeMs ?? timeMs);
    const violation = step > this.#step ? this.#checkState(sinceFaultsMs) : undefined;
    if (violation !== undefined) return violation;
    this.#step = step;
    this.#stepMs = sinceFaultsMs;
    const { running, ids } = this.#protocol;
    if (observation.kind === "crash") running[ids.indexOf(node)] = undefined;
    if (observation.kind === "threw") {
      return this.#report("no handler throws", `${node} threw ${observation.message}`);
    }
    if (observation.kind === "settle") {
      this.#faultsEnd ??= { step, timeMs };
      this.#settledMs += observation.forMs;
    }
    if (isReturn(observation)) this.#protocol.hasReturned = true;
    const problem = this.#history?.observe(moment, observation)?.message;
    if (problem !== undefined) return this.#report("the operations are linearizable", problem);
    const isEndless = step - (this.#faultsEnd?.step ?? step) > SETTLE_STEPS_MAX;
    return isEndless ? this.#giveUp() : undefined;
  }

  finish(): Violation | undefined {
    const { settleMs } = this.#protocol.settings;
    return this.#checkState(this.#settledMs) ??
      (this.#settledMs < settleMs ? undefined : this.#reportAwaited(`${settleMs} ms`));
  }

  /**
   * Ends the faults in the monitor's world, and waits for the properties about that time. If the run
   * fails, returns the actions that complete its schedule.
   */
  finishRun(world: World): Schedule | undefined {
    if (world.isOver) return [];
    const { settleMs } = this.#protocol.settings;
    const atMs = world.nowMs;
    while (this.#awaited.size > 0 && this.#settledMs < settleMs && !world.isOver) {
      world.settle(Math.min(Math.ceil(settleMs / SETTLE_PARTS), settleMs - this.#settledMs));
    }
    if (this.#awaited.size === 0 && this.#lasting.size > 0) this.#watchLastingProperties(world);
    world.finish();
    if (world.violations[0] === undefined) return undefined;
    const forMs = Math.max(settleMs, this.#settledMs);
    return this.#faultsEnd === undefined ? [] : [{ kind: "settle", forMs, atMs }];
  }

  /** Runs to the end of `settleMs`. Then runs until all timers have fired, and for `settleMs` more. */
  #watchLastingProperties(world: World): void {
    const { settleMs } = this.#protocol.settings;
    if (!world.isOver) world.settle(settleMs - this.#settledMs);
    const timers = world.states.flatMap(({ timers }) => [...timers.values()]);
    const forMs = settleMs + Math.max(0, ...timers.map(({ dueMs }) => dueMs - world.nowMs));
    if (!world.isOver) world.settle(forMs);
  }

  /** @param untilMs the time from the end of the faults to the end of this state. */
  #checkState(untilMs: number): Violation | undefined {
    const protocol = this.#protocol;
    const broken = protocol.visit(protocol.running);
    if (broken !== undefined) return this.#reportBroken(broken);
    if (this.#faultsEnd === undefined || protocol.running.includes(undefined)) return;
    for (const name of this.#awaited) {
      const result = protocol.evaluate("eventually", name, protocol.running);
      if (result === true) this.#awaited.delete(name);
      else if (result !== false) return this.#reportBroken({ name, problem: result });
    }
    const { settleMs } = protocol.settings;
    for (const [name, hasBeenTrue] of this.#lasting) {
      const result = protocol.evaluate("eventuallyAlways", name, protocol.running);
      if (result === true) this.#lasting.set(name, true);
      else if (result !== false) return this.#reportBroken({ name, problem: result });
      else if (untilMs > settleMs) {
        const problem = hasBeenTrue
          ? `does not stay true: it is false ${Math.max(settleMs, this.#stepMs)} ms later`
          : `stays false for ${settleMs} ms`;
        return this.#reportAfterFaults({ name, problem });
      }
    }
  }

  /** Reports a property that is still open after too many steps. */
  #giveUp(): Violation | undefined {
    const [name] = this.#lasting.keys();
    const problem = `cannot be watched for more than ${SETTLE_STEPS_MAX} steps: lower ` +
      "`settleMs`, or let fewer short timers fire before the longest one";
    return this.#reportAwaited(`${SETTLE_STEPS_MAX} steps`) ??
      (name === undefined ? undefined : this.#reportAfterFaults({ name, problem }));
  }

  #reportBroken({ name, problem }: BrokenProperty): PropertyViolation {
    return this.#report(name, `"${name}" ${problem}`);
  }

  #report(property: string, what: string): PropertyViolation {
    const when = this.#step === 0 ? "At the start" : `At step ${this.#step}`;
    return this.#createViolation(property, `${when}, ${what.replace(/\.$/, "")}.`, this.#step);
  }

  #reportAwaited(duration: string): PropertyViolation | undefined {
    const [name] = this.#awaited;
    if (name === undefined) return;
    return this.#reportAfterFaults({ name, problem: `stays false for ${duration}` });
  }

  #reportAfterFaults({ name, problem }: BrokenProperty): PropertyViolation {
    const { step } = this.#faultsEnd!;
    const message = `The faults end at step ${step}, but "${name}" ${problem}.`;
    return this.#createViolation(name, message, step);
  }

  #createViolation(property: string, message: string, step: number): PropertyViolation {
    const fields = this.#protocol.describe(this.#protocol.running);
    return { property, message, steps: [step], nodes: [], fields };
  }
}
