import type { Model } from "../linearizability/model.ts";
import { canonicalText } from "../monitors/canonical_text.ts";
import type { Data } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import type { Body, ServiceDescription } from "./description.ts";

/** A state of the model. Equal states are one object. */
export interface State {
  readonly key: string;
  readonly value: Data;
  readonly outcomes: Map<Body, Outcome>;
}

/** What a command does in a state. */
export interface Outcome {
  readonly next: State;
  readonly answer: Data;
  /** See `encodeAnswer`. Undefined if every answer is right. */
  readonly answerText: string | undefined;
}

/** Returns equal texts for equal answers. A missing value is null, as in JSON and in Python. */
export function encodeAnswer(answer: Data): string {
  return canonicalText(unify(answer));
}

/**
 * Makes a Python dict equal to an object with the same fields. A field that is null becomes undefined,
 * which `canonicalText` leaves out.
 */
function unify(value: Data): Data {
  if (typeof value !== "object" || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(unify);
  if (value instanceof Set) return value;
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  if (entries.some(([key]) => typeof key !== "string")) return value;
  return Object.fromEntries(entries.map(([key, part]) => [key, unify(part) ?? undefined]));
}

/**
 * Runs the author's functions for one run. Searches try the same commands again and again, so it
 * keeps each outcome. The functions get copies, which they may change.
 */
export class SingleCopy implements Model<State, Body, string> {
  readonly initial: State;
  readonly #description: ServiceDescription;
  readonly #states = new Map<string, State>();

  constructor(description: ServiceDescription) {
    this.#description = description;
    this.initial = this.#findState(description.initial);
  }

  run(state: State, body: Body): Outcome {
    let outcome = state.outcomes.get(body);
    if (outcome === undefined) state.outcomes.set(body, outcome = this.#compute(state, body));
    return outcome;
  }

  apply(state: State, body: Body): State {
    return this.run(state, body).next;
  }

  allows(state: State, body: Body, answerText: string): boolean {
    return (this.run(state, body).answerText ?? answerText) === answerText;
  }

  keyOf({ key }: State): string {
    return key;
  }

  isRead({ op }: Body): boolean {
    return isRead(this.#description, op);
  }

  isOverwrite(): boolean {
    return false;
  }

  matters(): boolean {
    return true;
  }

  #compute(state: State, body: Body): Outcome {
    const { reads, updates } = this.#description;
    const value = copyData(state.value, "the model's state");
    const fields = body as never;
    if (this.isRead(body)) {
      const answer = reads![body.op]!(value, fields) ?? null;
      return { next: state, answer, answerText: encodeAnswer(answer) };
    }
    const result = updates[body.op]!(value, fields);
    if (!Array.isArray(result) || result[0] === undefined || result.length > 2) {
      throw new TypeError(`The update ${body.op} must return [next state, answer]`);
    }
    const next = this.#findState(result[0]);
    if (result.length === 1) return { next, answer: undefined, answerText: undefined };
    return { next, answer: result[1] ?? null, answerText: encodeAnswer(result[1]) };
  }

  #findState(value: Data): State {
    const text = encodeState(value);
    let state = this.#states.get(text);
    if (state === undefined) {
      state = { key: String(this.#states.size), value, outcomes: new Map() };
      this.#states.set(text, state);
    }
    return state;
  }
}

export function isRead({ reads = {} }: ServiceDescription, op: string): boolean {
  return Object.hasOwn(reads, op);
}

/** Unlike `canonicalText`, it keeps the order of entries, since a model can use a Set as a queue. */
function encodeState(value: Data): string {
  if (typeof value !== "object" || value === null) return canonicalText(value);
  const isList = Array.isArray(value) || value instanceof Map || value instanceof Set;
  const parts = isList ? [...value] : Object.entries(value);
  return `${Array.isArray(value) ? "" : value.constructor?.name}[${parts.map(encodeState)}]`;
}
