import type { Moment, Monitor, Observation, Progress, Violation } from "../types.ts";
import { Agreement, type RecentUpdate } from "./agreement.ts";
import { formatBody, type ServiceDescription } from "./description.ts";
import { exploreOrders } from "./explore_orders.ts";
import { type AnsweredCall, type Call, describeAnswer, listAnswers } from "./report_answers.ts";
import { listUpdates, reportAnswers } from "./report_answers.ts";
import { encodeAnswer, SingleCopy, type State } from "./single_copy.ts";

/**
 * Judges the reads that come when the copies must agree. One state must explain them all, and it must
 * contain every confirmed update.
 */
export class CopiesAgree implements Monitor {
  readonly #copy: SingleCopy;
  readonly #agreement: Agreement;
  /** The reads since the copies have had to agree. Another update or a crash excuses them. */
  readonly #openReads = new Map<string, Call>();
  #answeredReads: AnsweredCall[] = [];
  /** The states that the copies may have agreed on. */
  #states: readonly State[];
  #updates: readonly RecentUpdate[] = [];
  #hasJudged = false;

  constructor(description: ServiceDescription) {
    this.#copy = new SingleCopy(description);
    this.#states = [this.#copy.initial];
    this.#agreement = new Agreement(description, (updates) => this.#agreeOn(updates));
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    this.#agreement.observe(moment, observation);
    if (!this.#agreement.isDue) return void this.#openReads.clear();
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      this.#openReads.set(id, { body, node, step });
    }
    if (observation.kind !== "reply") return;
    const read = this.#openReads.get(observation.id);
    const text = encodeAnswer(observation.result);
    return read && this.#judge({ ...read, node, answeredStep: step, text });
  }

  hasJudged(): boolean {
    return this.#hasJudged;
  }

  describeProgress(): Progress {
    return { recoveryMs: this.#agreement.description.answersWithinMs };
  }

  #agreeOn(updates: readonly RecentUpdate[]): void {
    if (updates.length === 0) return;
    const confirmed = updates.filter(({ answeredStep }) => answeredStep !== undefined)
      .reduce((sum, { bit }) => sum | bit, 0n);
    const starts = this.#states.map((state) => ({ state, applied: 0n }));
    const possibilities = exploreOrders(this.#copy, starts, updates)
      .filter(({ applied }) => (applied & confirmed) === confirmed);
    this.#states = [...new Set(possibilities.map(({ state }) => state))];
    this.#updates = [...this.#updates, ...updates];
    this.#answeredReads = [];
  }

  #judge(read: AnsweredCall): Violation | undefined {
    const fitting = this.#states.filter((state) => this.#copy.allows(state, read.body, read.text));
    this.#hasJudged ||= this.#updates.length > 0;
    if (fitting.length === 0) return this.#explain(read);
    this.#states = fitting;
    this.#answeredReads.push(read);
  }

  #explain(read: AnsweredCall): Violation {
    const { answersWithinMs } = this.#agreement.description;
    const time = `although there had been no fault and no update for ${answersWithinMs} ms`;
    const asked = formatBody(read.body);
    const other = this.#answeredReads.find(({ body }) => formatBody(body) === asked);
    if (other !== undefined) {
      const message = `${describeAnswer(other)}, but ${describeAnswer(read)}, ${time}.`;
      return reportAnswers(message, [], [other, read]);
    }
    const updates = this.#updates;
    const cause = updates.length === 0 ? "Without updates" : `After ${listUpdates(updates)}`;
    const message = `${describeAnswer(read)}, ${time}. ${cause}, the answer is ` +
      `${listAnswers(this.#copy, this.#states, read.body)}.`;
    return reportAnswers(message, updates, [read]);
  }
}
