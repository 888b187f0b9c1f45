import type { Moment, Monitor, Observation, Schedule, Violation } from "../types.ts";
import type { World } from "../world/world.ts";
import type { Protocol } from "./protocol.ts";

/** Number of steps after which `eventually` stops waiting. The simulator allows a few more. */
const SETTLE_STEPS_MAX = 50_000;

/** Number of parts of the time without faults. It ends after any part in which all is well. */
const SETTLE_PARTS = 100;

/** A violation, with the nodes' fields at that moment. */
export interface PropertyViolation extends Violation {
  readonly fields: string;
}

/**
 * Checks a protocol's properties in one run of the simulator. The first observation of a step comes
 * before its handler, so the monitor then looks at the state that the previous step has left.
 */
export class PropertyMonitor implements Monitor {
  readonly #protocol: Protocol;
  /** Names of the `eventually` properties that have not been true since the faults ended. */
  readonly #awaited: Set<string>;
  #step = 0;
  /** The step at which the faults ended. */
  #settleStep: number | undefined;
  #settledMs = 0;

  constructor(protocol: Protocol) {
    this.#protocol = protocol;
    this.#awaited = new Set(Object.keys(protocol.settings.eventually));
    protocol.running.fill(undefined);
  }

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const violation = step > this.#step ? this.#checkState() : undefined;
    if (violation !== undefined) return violation;
    this.#step = step;
    const { running, ids } = this.#protocol;
    if (observation.kind === "crash") running[ids.indexOf(node)] = undefined;
    if (observation.kind === "threw") return this.#report(`${node} threw ${observation.message}`);
    if (observation.kind === "settle") {
      this.#settleStep ??= step;
      this.#settledMs += observation.forMs;
    }
    const isEndless = step - (this.#settleStep ?? step) > SETTLE_STEPS_MAX;
    return isEndless ? this.#reportAwaited(`${SETTLE_STEPS_MAX} steps`) : undefined;
  }

  finish(): Violation | undefined {
    const { settleMs } = this.#protocol.settings;
    return this.#checkState() ??
      (this.#settledMs < settleMs ? undefined : this.#reportAwaited(`${settleMs} ms`));
  }

  /**
   * Ends the faults in the monitor's world, and waits for the `eventually` properties. If the run
   * fails, returns the actions that complete its schedule.
   */
  finishRun(world: World): Schedule | undefined {
    if (world.isOver) return [];
    const { settleMs } = this.#protocol.settings;
    const settle = { kind: "settle", forMs: settleMs, atMs: world.nowMs } as const;
    while (this.#awaited.size > 0 && this.#settledMs < settleMs && !world.isOver) {
      world.settle(Math.min(Math.ceil(settleMs / SETTLE_PARTS), settleMs - this.#settledMs));
    }
    world.finish();
    if (!world.isOver) return undefined;
    return this.#settleStep === undefined ? [] : [settle];
  }

  #checkState(): Violation | undefined {
    const protocol = this.#protocol;
    const broken = protocol.findBroken(protocol.running);
    if (broken !== undefined) return this.#report(broken);
    if (this.#settleStep === undefined || protocol.running.includes(undefined)) return;
    for (const name of this.#awaited) {
      const result = protocol.evaluate("eventually", name, protocol.running);
      if (result === true) this.#awaited.delete(name);
      else if (result !== false) return this.#report(`"${name}" ${result}`);
    }
  }

  #report(what: string): PropertyViolation {
    const when = this.#step === 0 ? "At the start" : `At step ${this.#step}`;
    return this.#createViolation(`${when}, ${what.replace(/\.$/, "")}.`, this.#step);
  }

  #reportAwaited(duration: string): PropertyViolation | undefined {
    const [name] = this.#awaited;
    if (name === undefined) return;
    const step = this.#settleStep!;
    const message = `The faults end at step ${step}, but "${name}" stays false for ${duration}.`;
    return this.#createViolation(message, step);
  }

  #createViolation(message: string, step: number): PropertyViolation {
    return { message, steps: [step], fields: this.#protocol.describe(this.#protocol.running) };
  }
}
