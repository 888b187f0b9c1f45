/** Everything that happened in a run, and a way to search it by example. */
import type { Moment, NodeId, Observation } from "@/engine/types.ts";

export type Fact = Moment & Observation;
type FactOf<Kind> = Extract<Fact, { kind: Kind }>;

/** Some fields of a value, at any depth. A function tests its field, and undefined allows anything. */
export type Pattern = Readonly<Record<string, unknown>>;

export class Facts {
  constructor(readonly all: readonly Fact[], readonly nodes: readonly NodeId[]) {}

  get majority(): number {
    return Math.floor(this.nodes.length / 2) + 1;
  }

  list<Kind extends Fact["kind"]>(kind: Kind, pattern: Pattern = {}): FactOf<Kind>[] {
    return this.all.filter((fact): fact is FactOf<Kind> =>
      fact.kind === kind && matches(fact, pattern)
    );
  }

  has(kind: Fact["kind"], pattern: Pattern = {}): boolean {
    return this.list(kind, pattern).length > 0;
  }

  /** Returns the time of a step, or NaN if no node took part in it. */
  timeOf(step: number): number {
    return this.all.find((fact) => fact.step === step)?.timeMs ?? NaN;
  }

  until(timeMs: number): Facts {
    return new Facts(this.all.filter((fact) => fact.timeMs <= timeMs), this.nodes);
  }

  /** Returns the facts after a step, for less than a duration. */
  within(step: number, ms: number): Facts {
    const endMs = this.timeOf(step) + ms;
    return new Facts(
      this.all.filter((fact) => fact.step > step && fact.timeMs < endMs),
      this.nodes,
    );
  }
}

export function matches(value: unknown, pattern: unknown): boolean {
  if (pattern === undefined) return true;
  if (typeof pattern === "function") return pattern(value);
  if (typeof pattern !== "object" || pattern === null) return value === pattern;
  return Object.entries(pattern).every(([name, part]) => matches(Object(value)[name], part));
}

export function below(limit: number): (value: number) => boolean {
  return (value) => value < limit;
}

export function atMost(limit: number): (value: number) => boolean {
  return (value) => value <= limit;
}

export function above(limit: number): (value: number) => boolean {
  return (value) => value > limit;
}

export function between(first: number, last: number): (value: number) => boolean {
  return (value) => first <= value && value <= last;
}

export function oneOf(values: readonly unknown[]): (value: unknown) => boolean {
  return (value) => values.includes(value);
}
