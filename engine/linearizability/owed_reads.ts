import type { Model, Operation } from "./model.ts";

/**
 * Counts the reads that a partial order still owes, in a history of reads and overwrites. If only one
 * overwrite explains a read, no other may come between the two. A search that ignores this notices its
 * mistake only at the read, after it has tried every order of the operations in between.
 */
export class OwedReads<State, Input, Output> {
  /** By operation: how it changes the count when it is added to the order. */
  readonly #changes: Int32Array;
  #count = 0;

  constructor(model: Model<State, Input, Output>, operations: readonly Operation<Input, Output>[]) {
    this.#changes = new Int32Array(operations.length);
    const overwrites = operations.flatMap(({ input }, index) =>
      model.isRead(input) ? [] : [{ index, state: model.apply(model.initial, input) }]
    );
    const sources = [{ index: -1, state: model.initial }, ...overwrites];
    operations.forEach(({ input, output }, read) => {
      if (!model.isRead(input)) return;
      const fitting = sources.filter(({ state }) => model.allows(state, input, output as Output));
      // Nothing can explain this read, so no order is worth trying.
      if (fitting.length === 0) this.#count = Infinity;
      if (fitting.length !== 1) return;
      this.#changes[read] = -1;
      if (fitting[0].index < 0) this.#count++;
      else this.#changes[fitting[0].index]++;
    });
  }

  /** True if an overwrite would now leave a read without an explanation. */
  get hasAny(): boolean {
    return this.#count > 0;
  }

  add(operation: number): void {
    this.#count += this.#changes[operation];
  }

  remove(operation: number): void {
    this.#count -= this.#changes[operation];
  }
}
