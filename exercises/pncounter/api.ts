/**
 * The name of a replica: `n1`, `n2`, ... New replicas may appear at any time.
 */
export type NodeId = string;

/**
 * A replica of a counter that goes up and down.
 *
 * `State` may be any plain data: numbers, strings, booleans, bigints, null,
 * undefined, and arrays, objects, Maps and Sets of these. It is copied when it
 * is sent or saved. Of a class instance, only the fields are copied. Functions,
 * symbols, errors and typed arrays are rejected.
 */
export interface TwoWayCounter<State> {
  /**
   * Increments the counter by `amount`.
   *
   * @throws RangeError, without changing anything, if `amount` is negative, a
   * fraction, NaN, infinite or above Number.MAX_SAFE_INTEGER.
   */
  increment(amount: number): void;
  /**
   * Decrements the counter by `amount`. The result may be negative. Throws like
   * `increment`.
   */
  decrement(amount: number): void;
  /**
   * Returns the sum of all increments that this replica has seen, minus all
   * decrements.
   */
  value(): number;
  /**
   * Returns everything that this replica knows. The result is saved, and sent
   * to other replicas.
   */
  state(): State;
  /**
   * Merges the state of another replica, or of this one before a crash. Does
   * not change `state`.
   */
  merge(state: State): void;
}

/** The counter from the previous exercise, which you may build on. */
export type GrowOnlyCounter<State> = Omit<TwoWayCounter<State>, "decrement">;

export interface GCounterProgram<State> {
  readonly GCounter: new (id: NodeId) => GrowOnlyCounter<State>;
}

/**
 * Your file exports a class named `PNCounter`. Its constructor gets the
 * replica's name.
 */
export interface PNCounterProgram<State> {
  readonly PNCounter: new (id: NodeId) => TwoWayCounter<State>;
}
