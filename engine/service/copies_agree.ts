import type { Moment, Monitor, Observation, Progress, Violation } from "../types.ts";
import { Agreement, type RecentUpdate } from "./agreement.ts";
import { formatBody, type ServiceDescription } from "./description.ts";
import { exploreOrders } from "./explore_orders.ts";
import { type AnsweredCall, type Call, describeAnswer, listAnswers } from "./report_answers.ts";
import { listUpdates, reportAnswers } from "./report_answers.ts";
import { encodeAnswer, SingleCopy, type State } from "./single_copy.ts";

/**
 * Judges the reads that come when the copies must agree, and the first update after them. One state
 * must explain all their answers, and it must contain every confirmed update.
 */
export class CopiesAgree implements Monitor {
  readonly #copy: SingleCopy;
  readonly #agreement: Agreement;
  /** The commands since the copies have had to agree. A later update or a crash excuses them. */
  readonly #openCalls = new Map<string, Call>();
  #answeredCalls: AnsweredCall[] = [];
  /** The states that the copies may have agreed on. */
  #states: readonly State[];
  #updates: readonly RecentUpdate[] = [];
  /** True after an update that may have missed the agreed ones. Only an author's script has one. */
  #isStateUnknown = false;
  #hasJudged = false;

  constructor(description: ServiceDescription) {
    this.#copy = new SingleCopy(description);
    this.#states = [this.#copy.initial];
    this.#agreement = new Agreement(description, (updates) => this.#agreeOn(updates));
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    const agreement = this.#agreement;
    if (observation.kind === "command") agreement.catchUp();
    const wasDue = agreement.isDue;
    agreement.observe(moment, observation);
    if (observation.kind === "crash") this.#openCalls.clear();
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      const isUpdate = !this.#copy.isRead(body);
      if (isUpdate) this.#openCalls.clear();
      if (wasDue) this.#openCalls.set(id, { body, node, step });
      this.#isStateUnknown ||= isUpdate && agreement.forgetfulNodes.has(node);
    }
    if (observation.kind !== "reply" || this.#isStateUnknown) return;
    const call = this.#openCalls.get(observation.id);
    const text = encodeAnswer(observation.result);
    return call && this.#judge({ ...call, node, answeredStep: step, text });
  }

  hasJudged(): boolean {
    return this.#hasJudged;
  }

  describeProgress(): Progress {
    return { recoveryMs: this.#agreement.description.answersWithinMs };
  }

  #agreeOn(updates: readonly RecentUpdate[]): void {
    // An update that is still open has had its time. Its answer can't be about the new state.
    this.#openCalls.clear();
    if (updates.length === 0) return;
    const confirmed = updates.filter(({ answeredStep }) => answeredStep !== undefined)
      .reduce((sum, { bit }) => sum | bit, 0n);
    const starts = this.#states.map((state) => ({ state, applied: 0n }));
    const possibilities = exploreOrders(this.#copy, starts, updates)
      .filter(({ applied }) => (applied & confirmed) === confirmed);
    this.#states = [...new Set(possibilities.map(({ state }) => state))];
    this.#updates = [...this.#updates, ...updates];
    this.#answeredCalls = [];
  }

  #judge(call: AnsweredCall): Violation | undefined {
    const fitting = this.#states.filter((state) => this.#copy.allows(state, call.body, call.text));
    this.#hasJudged ||= this.#updates.length > 0;
    if (fitting.length === 0) return this.#explain(call);
    this.#states = fitting;
    this.#answeredCalls.push(call);
  }

  #explain(call: AnsweredCall): Violation {
    const { answersWithinMs } = this.#agreement.description;
    const time = `although there had been no fault and no update for ${answersWithinMs} ms`;
    const asked = formatBody(call.body);
    const other = this.#answeredCalls.find(({ body }) => formatBody(body) === asked);
    if (other !== undefined) {
      const message = `${describeAnswer(other)}, but ${describeAnswer(call)}, ${time}.`;
      return reportAnswers(message, [], [other, call]);
    }
    const updates = this.#updates;
    const cause = updates.length === 0 ? "Without updates" : `After ${listUpdates(updates)}`;
    const message = `${describeAnswer(call)}, ${time}. ${cause}, the answer is ` +
      `${listAnswers(this.#copy, this.#states, call.body)}.`;
    return reportAnswers(message, updates, [call]);
  }
}
