import type { Exports, Guest } from "./guest.ts";

const guests = new WeakMap<Exports, Guest>();

/** Creates the instance of the program that a world gives to a scenario's `spawn`. */
export function instantiateForNode(guest: Guest, random: () => number): Exports {
  const program = guest.instantiate(random);
  guests.set(program, guest);
  return program;
}

/**
 * Returns another instance of a node's program, with top-level variables of its own. It is for nodes
 * that run several copies. Outside a world, as in a search, it returns the same instance.
 */
export function instantiateAgain(program: Exports, random: () => number): Exports {
  return guests.get(program)?.instantiate(random) ?? program;
}
