/** Thrown if a program or monitor depends on the order in which it filled a Map or Set. */
export class OrderReadError extends Error {
  override name = "ReadsOrder";

  constructor(readonly reader: "node" | "monitor") {
    super(`A ${reader} reads the order of a Map or Set`);
  }
}

/**
 * A state that stands for all objects that differ only in the order of entries in their Maps and
 * Sets.
 */
export interface OrderedState {
  /** The order of the entries in the state's own object, as a text. */
  readonly order: string;
}

export interface ReorderedStatesOptions<State, Value, Input> {
  readonly reader: OrderReadError["reader"];
  /** Maximum number of orders to test for each state, including its own. */
  readonly ordersMax: number;
  /** Returns all inputs whose results are known for a state. */
  readonly inputsOf: (state: State) => Iterable<Input>;
  /** Repeats a step with another object. Returns whether the result is the same. */
  readonly isSame: (state: State, value: Value, input: Input) => boolean;
}

/**
 * Tests that states behave the same if they differ only in the order of entries, so that a search
 * may treat them as one. Keeps one object for each order, and repeats every step with it. The
 * results may again differ only in their order, which leads to further orders of later states.
 */
export class ReorderedStates<State extends OrderedState, Value, Input> {
  readonly #options: ReorderedStatesOptions<State, Value, Input>;
  readonly #orders = new Map<State, string[]>();
  readonly #values = new Map<State, Value[]>();
  readonly #untested: (readonly [State, Value])[] = [];

  constructor(options: ReorderedStatesOptions<State, Value, Input>) {
    this.#options = options;
  }

  /** Adds an object whose state is known, except perhaps for the order in its Maps and Sets. */
  add(state: State, order: string, value: Value): void {
    if (order === state.order) return;
    const orders = this.#orders.get(state) ?? [state.order];
    if (orders.length >= this.#options.ordersMax || orders.includes(order)) return;
    orders.push(order);
    this.#orders.set(state, orders);
    this.#untested.push([state, value]);
  }

  /**
   * Repeats a step with the other known orders of a state. Must be called after each new step.
   *
   * @throws OrderReadError if the order makes a difference.
   */
  testStep(state: State, input: Input): void {
    for (const value of this.#values.get(state) ?? []) this.#test(state, value, input);
    for (
      let untested = this.#untested.pop();
      untested !== undefined;
      untested = this.#untested.pop()
    ) {
      const [reached, value] = untested;
      const values = this.#values.get(reached);
      if (values === undefined) this.#values.set(reached, [value]);
      else values.push(value);
      for (const known of this.#options.inputsOf(reached)) this.#test(reached, value, known);
    }
  }

  #test(state: State, value: Value, input: Input): void {
    const { isSame, reader } = this.#options;
    if (!isSame(state, value, input)) throw new OrderReadError(reader);
  }
}
