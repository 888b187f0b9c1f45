import type { LimitExceededError } from "@/engine/world/guest.ts";
import {
  findException,
  FUEL_PER_CALL,
  FUEL_TOTAL,
  NotDataError,
  StopError,
  toLimitError,
} from "./errors.ts";
import { NotCopyableError } from "@/engine/schedulers/search/graph.ts";
import type { Interpreter } from "./interpreter.ts";

/** Fuel that takes about as long as a call: see `Guest.countOwnWork`. */
export const FUEL_PER_STEP = 400;

/** Gives an interpreter its fuel, and notices when a limit has ended it. */
export class FuelMeter {
  /** The limit that has interrupted the interpreter. It cannot run again after that. */
  exceeded: LimitExceededError | undefined;
  /** The fuel of one call. */
  perCall = FUEL_PER_CALL;
  readonly #python: Interpreter;
  #isOn = false;
  #amount = 0;

  /** @param used fuel that the submission has used so far. */
  constructor(python: Interpreter, public used: number, readonly total = FUEL_TOTAL) {
    this.#python = python;
  }

  start(amount = this.perCall): void {
    this.#isOn = true;
    this.#python.refuel(this.#amount = amount);
  }

  stop(): void {
    if (!this.#isOn) return;
    this.#isOn = false;
    if (this.exceeded !== undefined) return;
    this.used += this.#amount - this.#python.c.fuel.value;
    if (this.used > this.total) {
      this.exceeded = toLimitError(new StopError("fuel"), false, undefined);
    }
  }

  /**
   * Runs code that calls Python. Outside of `start` and `stop`, it gets fuel of its own.
   *
   * @throws LimitExceededError
   */
  guard<Result>(body: () => Result, amount?: number): Result {
    if (this.exceeded !== undefined) throw this.exceeded;
    const wasOn = this.#isOn;
    if (!wasOn) this.start(amount);
    try {
      return body();
    } catch (error) {
      throw this.exceeded ?? (isHarmless(error) ? error : this.#recordInterruption(error));
    } finally {
      if (!wasOn) this.stop();
    }
  }

  #recordInterruption(error: unknown): LimitExceededError {
    const fuel = this.#python.c.fuel.value;
    this.used += this.#amount - fuel;
    return this.exceeded = toLimitError(error, fuel >= 0, this.#python.findLine());
  }
}

/** Returns whether Python can go on after an error. Any other one has unwound its C code. */
function isHarmless(error: unknown): boolean {
  return findException(error) !== undefined || error instanceof NotDataError ||
    error instanceof NotCopyableError;
}
