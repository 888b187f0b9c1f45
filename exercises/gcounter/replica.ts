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
export interface Increment {
  readonly add: number | string;
  /** Number of times that the client makes this update. Default: 1. */
  readonly times?: number;
}

interface Counter extends Replicated {
  increment(amount: number): void;
  value(): unknown;
}

const METHODS = ["increment", "value", "state", "merge"] as const;

export const EXPORTS = { GCounter: "class" } as const;

/**
 * Defines how the grader calls the learner's counter, and how it describes updates to the learner.
 */
export const gcounter: DataType<Increment> = {
  create: (program, id) =>
    assertMethods(new (program.GCounter as new (id: NodeId) => Counter)(id), "GCounter", METHODS),
  perform: (replica, { add, times = 1 }) => {
    for (let count = 0; count < times; count++) (replica as Counter).increment(Number(add));
  },
  read: (replica) => (replica as Counter).value(),
  show: formatNumber,
  tell: ({ add, times }) => {
    const fault = describeAmountError(add, 0);
    if (fault !== undefined) return `an increment by ${add}, which ${fault}`;
    return times === undefined ? `+${add}` : `${times} increments by ${add}`;
  },
  isRefused: ({ add }) => describeAmountError(add, 0) !== undefined,
  probes: [{ add: 7 }],
};

export const spawn = replicasOf(gcounter);

/** Checks that a replica's value is the sum of all increments that have reached it. */
export const exactSum: Spec<Increment> = sumSpec(
  gcounter,
  ({ add, times = 1 }) => Number(add) * times,
);
