import { assertMethods, type NodeId } from "@/engine/mod.ts";
import {
  type DataType,
  describeAmountError,
  formatNumber,
  replicasOf,
  type Replicated,
  type Spec,
  sumSpec,
} from "@/engine/replicated/mod.ts";

/** A client's update. An amount that JSON cannot represent is a string, such as "NaN". */
export type CounterUpdate =
  & ({ readonly increment: number | string } | { readonly decrement: number | string })
  & {
    /** Number of times that the client makes this update. Default: 1. */
    readonly times?: number;
  };

interface Counter extends Replicated {
  increment(amount: number): void;
  decrement(amount: number): void;
  value(): unknown;
}

const METHODS = ["increment", "decrement", "value", "state", "merge"] as const;

export const EXPORTS = { PNCounter: "class" } as const;

/**
 * Defines how the grader calls the learner's counter, and how it describes updates to the learner.
 */
export const pncounter: DataType<CounterUpdate> = {
  create: (program, id) =>
    assertMethods(new (program.PNCounter as new (id: NodeId) => Counter)(id), "PNCounter", METHODS),
  perform: (replica, update) => {
    for (let count = 0; count < (update.times ?? 1); count++) {
      if ("increment" in update) (replica as Counter).increment(Number(update.increment));
      else (replica as Counter).decrement(Number(update.decrement));
    }
  },
  read: (replica) => (replica as Counter).value(),
  show: formatNumber,
  tell: (update) => {
    const fault = findInvalidAmount(update);
    if (fault !== undefined) {
      const [[name, amount]] = Object.entries(update);
      return `a${name === "increment" ? "n" : ""} ${name} by ${amount}, which ${fault}`;
    }
    const [name, sign, amount] = "decrement" in update
      ? ["decrements", "-", update.decrement]
      : ["increments", "+", update.increment];
    return update.times === undefined ? `${sign}${amount}` : `${update.times} ${name} by ${amount}`;
  },
  isRefused: (update) => findInvalidAmount(update) !== undefined,
  probes: [{ increment: 7 }, { decrement: 2 }],
};

export const spawn = replicasOf(pncounter);

/**
 * Checks that a replica's value is the sum of all increments that have reached it, minus all
 * decrements.
 */
export const exactDifference: Spec<CounterUpdate> = sumSpec(pncounter, signedAmount);

function signedAmount(update: CounterUpdate): number {
  const singleAmount = "increment" in update ? Number(update.increment) : -Number(update.decrement);
  return singleAmount * (update.times ?? 1);
}

function findInvalidAmount(update: CounterUpdate): string | undefined {
  return describeAmountError("increment" in update ? update.increment : update.decrement, 0);
}
