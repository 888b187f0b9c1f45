/** Sets of kinds of observations. Each is one number, since every run and step tests many. */
import type { Monitor, Observation, ObservedKinds } from "../types.ts";

type Kind = Observation["kind"];

const BITS: Readonly<Record<Kind, ObservedKinds>> = {
  send: 1 << 0,
  setTimer: 1 << 1,
  clearTimer: 1 << 2,
  save: 1 << 3,
  write: 1 << 4,
  sync: 1 << 5,
  apply: 1 << 6,
  reply: 1 << 7,
  note: 1 << 8,
  start: 1 << 9,
  crash: 1 << 10,
  deliver: 1 << 11,
  fire: 1 << 12,
  command: 1 << 13,
  settle: 1 << 14,
  skew: 1 << 15,
  threw: 1 << 16,
};

const ALL_KINDS: ObservedKinds = -1;

/**
 * Returns a value for `Monitor.observedKinds`. A monitor among the arguments stands for all kinds
 * that it observes, so a wrapper can write `selectKinds("crash", inner)`.
 */
export function selectKinds(...parts: readonly (Kind | Monitor)[]): ObservedKinds {
  let kinds = 0;
  for (const part of parts) kinds |= typeof part === "string" ? BITS[part] : kindsOfMonitor(part);
  return kinds;
}

/**
 * Returns the kinds that a monitor needs. A subclass, a copy such as `{ ...inner, observe }` or a
 * monitor with a replaced `observe` gets all kinds, since its field may describe other code.
 */
export function kindsOfMonitor(monitor: Monitor): ObservedKinds {
  const { observedKinds } = monitor;
  if (observedKinds === undefined) return ALL_KINDS;
  const prototype = Object.getPrototypeOf(monitor);
  const isOriginal = monitor.observe === prototype?.observe &&
    Object.getPrototypeOf(prototype) === Object.prototype;
  return isOriginal ? observedKinds : ALL_KINDS;
}

/** Returns the set that has only the kind of this observation. */
export function kindOfObservation(observation: Observation): ObservedKinds {
  return BITS[observation.kind];
}
