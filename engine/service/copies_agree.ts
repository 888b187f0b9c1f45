/** The monitors of the promise "copies agree". Like clients, they see only commands and answers. */
import { formatValue } from "../monitors/canonical_text.ts";
import type { ClientOperation, Moment, Monitor, NodeId } from "../types.ts";
import type { Observation, Progress, Violation } from "../types.ts";
import { listOperationSteps } from "../linearizability/client_operations.ts";
import { Agreement, type RecentUpdate } from "./agreement.ts";
import { type Body, formatBody, type ServiceDescription } from "./description.ts";
import { exploreOrders, type Update } from "./explore_orders.ts";
import { encodeAnswer, SingleCopy, type State } from "./single_copy.ts";

/** With more recent updates, an early answer can have too many explanations to try. */
const RECENT_UPDATES_MAX = 7;
/** Maximum number of updates, and of right answers, in a message. */
const SHOWN_MAX = 4;

/** A command that waits for its answer. */
interface Call {
  readonly body: Body;
  readonly step: number;
  /** True if it is a read, and the copies had to agree when it arrived. */
  readonly isLate: boolean;
  readonly changeCount: number;
  readonly recent: readonly RecentUpdate[];
}

interface AnsweredCall extends Call {
  readonly id: string;
  readonly node: NodeId;
  readonly answeredStep: number;
  readonly text: string;
}

/**
 * Judges one of two kinds of answers. "late" ones come after the copies had to agree: one state must
 * explain them all, and it must contain every confirmed update. "early" ones may be out of date: some
 * of the recent updates must explain each, in some order.
 */
export class CopiesAgree implements Monitor {
  readonly #kind: "early" | "late";
  readonly #copy: SingleCopy;
  readonly #agreement: Agreement;
  readonly #calls = new Map<string, Call>();
  /** The states that the copies may have agreed on last. */
  #states: readonly State[];
  #updates: readonly RecentUpdate[] = [];
  #lateReads: AnsweredCall[] = [];
  /** The explanations of early answers, until the next update or agreement. */
  #earlyStates: { readonly count: number; readonly states: readonly State[] } | undefined;
  #hasJudged = false;

  constructor(description: ServiceDescription, kind: "early" | "late") {
    this.#kind = kind;
    this.#copy = new SingleCopy(description);
    this.#states = [this.#copy.initial];
    this.#agreement = new Agreement(description, (updates) => this.#agreeOn(updates));
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.#agreement.observe(moment, observation);
    const { isDue: isLate, changeCount, recent } = this.#agreement;
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      this.#calls.set(id, { body, step: moment.step, isLate, changeCount, recent });
    }
    if (observation.kind !== "reply") return;
    const { id, result } = observation;
    const open = this.#calls.get(id);
    this.#calls.delete(id);
    // An answer that took a whole deadline belongs to a state that is no longer known.
    if (open?.recent !== recent) return;
    const { node, step: answeredStep } = moment;
    const call = { ...open, id, node, answeredStep, text: encodeAnswer(result) };
    if (call.isLate && call.changeCount === changeCount) return this.#judgeLate(call);
    return this.#kind === "early" ? this.#judgeEarly(call) : undefined;
  }

  hasJudged(): boolean {
    return this.#hasJudged;
  }

  describeProgress(): Progress {
    return { recoveryMs: this.#agreement.description.answersWithinMs };
  }

  #agreeOn(updates: readonly RecentUpdate[]): void {
    this.#earlyStates = undefined;
    if (updates.length === 0) return;
    const confirmed = updates.filter((update) => "confirmedStep" in update)
      .reduce((sum, { bit }) => sum | bit, 0n);
    this.#states = this.#explore(updates, confirmed);
    this.#updates = [...this.#updates, ...updates];
    this.#lateReads = [];
  }

  #explore(updates: readonly Update[], required = 0n): State[] {
    const starts = this.#states.map((state) => ({ state, applied: 0n }));
    const possibilities = exploreOrders(this.#copy, starts, updates)
      .filter(({ applied }) => (applied & required) === required);
    return [...new Set(possibilities.map(({ state }) => state))];
  }

  #judgeLate(read: AnsweredCall): Violation | undefined {
    const fitting = this.#states.filter((state) => this.#copy.allows(state, read.body, read.text));
    if (this.#kind === "late") {
      this.#hasJudged ||= this.#updates.length > 0;
      if (fitting.length === 0) return this.#explainLate(read);
    }
    if (fitting.length > 0) this.#states = fitting;
    this.#lateReads.push(read);
  }

  #judgeEarly(call: AnsweredCall): Violation | undefined {
    const { recent, forgetfulNodes } = this.#agreement;
    if (recent.length > RECENT_UPDATES_MAX || forgetfulNodes.size > 0) return;
    const others = recent.filter(({ id }) => id !== call.id);
    const explore = (): State[] => this.#explore(others.map((each) => ({ ...each, after: 0n })));
    let states: readonly State[];
    if (others.length < recent.length) states = explore();
    else {
      const count = recent.length;
      if (this.#earlyStates?.count !== count) this.#earlyStates = { count, states: explore() };
      states = this.#earlyStates.states;
    }
    this.#hasJudged = true;
    if (states.some((state) => this.#copy.allows(state, call.body, call.text))) return;
    const message = `${describeAnswer(call)}. Even a copy that has missed recent updates would ` +
      `answer ${this.#listAnswers(states, call)}.`;
    return createViolation(message, [...this.#updates, ...others], [call]);
  }

  #explainLate(read: AnsweredCall): Violation {
    const { answersWithinMs } = this.#agreement.description;
    const time = `although there had been no fault and no update for ${answersWithinMs} ms`;
    const other = this.#lateReads.find(({ body }) => formatBody(body) === formatBody(read.body));
    if (other !== undefined) {
      const message = `${describeAnswer(other)}, but ${describeAnswer(read)}, ${time}.`;
      return createViolation(message, this.#updates, [other, read]);
    }
    const shown = this.#updates.slice(-SHOWN_MAX)
      .map(({ body, node }) => `${formatBody(body)} at ${node}`);
    const more = this.#updates.length > SHOWN_MAX ? " and earlier updates" : "";
    const cause = shown.length === 0 ? "Without updates" : `After ${shown.join(", ")}${more}`;
    const message = `${describeAnswer(read)}, ${time}. ${cause}, the answer is ` +
      `${this.#listAnswers(this.#states, read)}.`;
    return createViolation(message, this.#updates, [read]);
  }

  #listAnswers(states: readonly State[], { body }: Call): string {
    const texts = [...new Set(states.map((state) => this.#copy.run(state, body).answerText!))];
    const shown = texts.slice(0, SHOWN_MAX).map(formatValue).join(" or ");
    return texts.length > SHOWN_MAX ? `${shown} or the like` : shown;
  }
}

function describeAnswer({ node, body, text, answeredStep }: AnsweredCall): string {
  return `${node} answered ${formatBody(body)} with ${formatValue(text)} at step ${answeredStep}`;
}

/** The last of the calls is the culprit. */
function createViolation(
  message: string,
  updates: readonly RecentUpdate[],
  calls: readonly AnsweredCall[],
): Violation {
  const operations: ClientOperation[] = [
    ...updates.slice(-SHOWN_MAX).map(({ node, body, step, confirmedStep }) => ({
      node,
      label: `got ${formatBody(body)}`,
      calledStep: step,
      answeredStep: confirmedStep,
    })),
    ...calls.map((call) => ({
      node: call.node,
      label: `answered ${formatBody(call.body)} with ${formatValue(call.text)}`,
      calledStep: call.step,
      answeredStep: call.answeredStep,
      isCulprit: call === calls.at(-1) || undefined,
    })),
  ].sort((one, other) => one.calledStep - other.calledStep);
  const nodes = [...new Set(operations.map(({ node }) => node))];
  return { message, steps: listOperationSteps(operations), nodes, operations };
}
