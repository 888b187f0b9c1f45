import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import type { Body, ServiceDescription } from "./description.ts";
import { exploreOrders, type Possibility, type Update } from "./explore_orders.ts";
import { type Call, describeAnswer, listAnswers, reportAnswers } from "./report_answers.ts";
import { encodeAnswer, SingleCopy } from "./single_copy.ts";

/** After more updates, an answer can have too many explanations to try. */
const UPDATES_MAX = 6;

/** Checks that some of the updates so far, in some order, explain each answer. */
export class PossibleAnswers implements Monitor {
  readonly #copy: SingleCopy;
  readonly #calls = new Map<string, Call & Update>();
  readonly #updates: (Call & Update)[] = [];
  #possibilities: readonly Possibility[];
  /** Number of the updates that `#possibilities` account for. */
  #exploredCount = 0;
  #hasJudged = false;

  constructor(description: ServiceDescription) {
    this.#copy = new SingleCopy(description);
    this.#possibilities = [{ state: this.#copy.initial, applied: 0n }];
  }

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (this.#updates.length > UPDATES_MAX) return;
    if (observation.kind === "command") {
      const body: Body = observation.command.body;
      const bit = this.#copy.isRead(body) ? 0n : 1n << BigInt(this.#updates.length);
      const call = { body, node, step, bit, after: 0n };
      this.#calls.set(observation.command.id, call);
      if (bit !== 0n) this.#updates.push(call);
    }
    const call = observation.kind === "reply" ? this.#calls.get(observation.id) : undefined;
    if (observation.kind !== "reply" || call === undefined) return;
    const { body, bit } = call;
    const text = encodeAnswer(observation.result);
    const states = this.#explore().filter(({ applied }) => (applied & bit) === 0n)
      .map(({ state }) => state);
    this.#hasJudged = true;
    if (states.some((state) => this.#copy.allows(state, body, text))) return;
    const answered = { ...call, node, answeredStep: step, text };
    const message = `${describeAnswer(answered)}. Even a copy that has missed updates would ` +
      `answer ${listAnswers(this.#copy, states, body)}.`;
    return reportAnswers(message, [], [answered]);
  }

  hasJudged(): boolean {
    return this.#hasJudged;
  }

  #explore(): readonly Possibility[] {
    if (this.#exploredCount < this.#updates.length) {
      this.#possibilities = exploreOrders(this.#copy, this.#possibilities, this.#updates);
      this.#exploredCount = this.#updates.length;
    }
    return this.#possibilities;
  }
}
