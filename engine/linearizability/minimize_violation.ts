import { canonicalText } from "../monitors/canonical_text.ts";
import { History } from "./history.ts";
import type { Model, Operation } from "./model.ts";

/** Maximum number of search steps for one attempt to relax operations: see `minimizeViolation`. */
const STEPS_PER_CHECK_MAX = 60_000;
/** Maximum number of steps for all attempts together. */
const STEPS_IN_TOTAL_MAX = 300_000;

/**
 * Finds a minimal set of operations that makes the history illegal. Operations are not simply
 * removed, since a read without its write is always illegal. Instead, they are relaxed: reads are
 * dropped, other operations may take effect at any time, repeatedly, or never. The result is always
 * illegal, but may not be minimal if the steps run out.
 */
export function minimizeViolation<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  relaxed: readonly Operation<Input, Output>[] = [],
): { operations: Operation<Input, Output>[]; context: Operation<Input, Output>[] } {
  return new ViolationMinimizer(model, operations, relaxed).run();
}

class ViolationMinimizer<State, Input, Output> {
  readonly #model: Model<State, Input, Output>;
  /** Operations that must keep their results and their order in time. Sorted by response. */
  #strict: Operation<Input, Output>[];
  /** Relaxed operations, which may take effect at any time. */
  #relaxed: Operation<Input, Output>[];
  #stepsLeft = STEPS_IN_TOTAL_MAX;

  constructor(
    model: Model<State, Input, Output>,
    operations: readonly Operation<Input, Output>[],
    relaxed: readonly Operation<Input, Output>[],
  ) {
    this.#model = model;
    this.#relaxed = [...relaxed];
    this.#strict = operations.filter((operation) => !relaxed.includes(operation))
      .sort((one, other) =>
        one.returnedAt === other.returnedAt ? 0 : one.returnedAt - other.returnedAt
      );
  }

  run(): { operations: Operation<Input, Output>[]; context: Operation<Input, Output>[] } {
    this.#removeAfterViolation();
    this.#relaxEarlyOperations();
    for (let size = this.#strict.length >> 1; size >= 1; size >>= 1) this.#relaxChunks(size);
    // Relaxing one operation may allow another to be removed, so repeat until nothing changes.
    do while (this.#relaxChunks(1)); while (this.#removeLateRelaxedOperations());
    const context = this.#relaxed.filter(({ input }) =>
      !this.#model.isRead(input) && this.#model.matters(input, this.#strict)
    );
    return {
      operations: this.#strict.sort(compareCallTimes),
      context: context.sort(compareCallTimes),
    };
  }

  /**
   * Finds the first response that no order explains, by binary search, and removes everything after
   * it.
   */
  #removeAfterViolation(): void {
    const responseTimes = this.#listResponseTimes();
    let low = 0;
    let high = responseTimes.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (
        this.#isIllegal(
          this.#strictOperationsUntil(responseTimes[middle]),
          this.#relaxedOperationsUntil(responseTimes[middle]),
        )
      ) high = middle;
      else low = middle + 1;
    }
    const strict = this.#strictOperationsUntil(responseTimes[high]);
    const relaxed = this.#relaxedOperationsUntil(responseTimes[high]);
    if (this.#isIllegal(strict, relaxed)) [this.#strict, this.#relaxed] = [strict, relaxed];
  }

  /** Returns the history up to a time, with later responses still pending. */
  #strictOperationsUntil(time: number): Operation<Input, Output>[] {
    return this.#strict.filter(({ calledAt }) => calledAt < time).map((operation) =>
      operation.returnedAt <= time ? operation : { ...operation, returnedAt: Infinity }
    );
  }

  #relaxedOperationsUntil(time: number): Operation<Input, Output>[] {
    return this.#relaxed.filter(({ calledAt }) => calledAt < time);
  }

  #listResponseTimes(): number[] {
    return this.#strict.map(({ returnedAt }) => returnedAt).filter((end) => end !== Infinity);
  }

  /**
   * Removes relaxed operations that began after the last response, since they explain nothing.
   * Returns true if it removed any.
   */
  #removeLateRelaxedOperations(): boolean {
    const countBefore = this.#relaxed.length;
    this.#relaxed = this.#relaxedOperationsUntil(Math.max(...this.#listResponseTimes()));
    return this.#relaxed.length < countBefore;
  }

  /**
   * Tries to relax all but the last few operations, since most contradictions involve only recent
   * ones.
   */
  #relaxEarlyOperations(): void {
    for (let size = 4; size < this.#strict.length; size *= 4) {
      if (this.#relax(0, this.#strict.length - size)) return;
    }
  }

  /**
   * Tries to relax the operations chunk by chunk, from the end. Returns whether any could be
   * relaxed.
   */
  #relaxChunks(size: number): boolean {
    let hasChanged = false;
    for (let end = this.#strict.length; end > 0; end -= size) {
      if (this.#relax(Math.max(0, end - size), end)) hasChanged = true;
    }
    return hasChanged;
  }

  /** Relaxes a range of operations if the history stays illegal. */
  #relax(start: number, end: number): boolean {
    const strict = this.#strict.toSpliced(start, end - start);
    const relaxed = [...this.#relaxed, ...this.#strict.slice(start, end)];
    if (!this.#isIllegal(strict, relaxed)) return false;
    [this.#strict, this.#relaxed] = [strict, relaxed];
    return true;
  }

  #isIllegal(
    strict: readonly Operation<Input, Output>[],
    relaxed: readonly Operation<Input, Output>[],
  ): boolean {
    if (this.#stepsLeft <= 0) return false;
    const model = this.#model;
    const writes = relaxed.filter(({ input }) => !model.isRead(input));
    const oneTimeWrites = writes.filter(({ input }) => !model.isOverwrite(input))
      .map((operation) => ({ ...operation, calledAt: -Infinity, returnedAt: Infinity }));
    const repeatableWrites = new Map(
      writes.filter(({ input }) => model.isOverwrite(input))
        .map(({ input }) => [canonicalText(input), input]),
    );
    const budget = { steps: Math.min(this.#stepsLeft, STEPS_PER_CHECK_MAX) };
    const stepsBefore = budget.steps;
    const verdict = new History(
      model,
      [...strict, ...oneTimeWrites],
      [...repeatableWrites.values()],
    ).check(budget);
    // Building the history costs steps, too.
    this.#stepsLeft -= stepsBefore - Math.max(0, budget.steps) + strict.length + relaxed.length;
    return verdict === "illegal";
  }
}

function compareCallTimes(one: Operation, other: Operation): number {
  return one.calledAt - other.calledAt;
}
