import type { Action, Roles, Trace } from "./types.ts";

/**
 * The conditions under which an exercise's programs must work. The table of limits in its README,
 * the choices of "What if" and the runs of the swarm (`planSwarm`) all come from this declaration.
 */
export interface DeclaredWorld {
  readonly nodes: ClusterSizes;
  /** Roles in the task: `{ n1: "Bank", others: "Shop" }`. Default: runs show only ids. */
  readonly roles?: Roles;
  /** True if each node keeps a log as in Raft. Runs then show its entries by index and term. */
  readonly hasLog?: boolean;
  /** The faults that may happen. All others never do. */
  readonly faults: readonly Fault[];
  /** Maximum duration of one crash, pause or partition. Default: `OUTAGE_MS_MAX`. */
  readonly outageMsMax?: number;
  /** The nodes that may stop for good: "fewer than half". Default: none. */
  readonly lostNodes?: string;
  /** Absent if there are no clients. */
  readonly commands?: CommandLimits;
  /** The values in commands, by name. */
  readonly values?: Readonly<Record<string, NumberValues | TextValues | ChoiceValues>>;
  /** The times that programs must keep, by name. */
  readonly deadlines?: Readonly<Record<string, Deadline>>;
}

export interface ClusterSizes {
  readonly min: number;
  /** The smallest size at which most mistakes show. Half of the swarm's runs have it. */
  readonly usual: number;
  readonly max: number;
  /** True if the numbers in node ids may have gaps: n1, n2, n10, n11, n100. */
  readonly hasSparseIds?: boolean;
}

/**
 * A kind of fault. With "delay", messages take any time and overtake each other. A "torn crash"
 * happens inside a handler or during a restart, and a "power failure" loses writes that were not
 * synced.
 */
export type Fault =
  | "loss"
  | "duplication"
  | "delay"
  | "partition"
  | "crash"
  | "torn crash"
  | "power failure"
  | "pause"
  | "clock drift"
  | "clock jump";

/** All faults that leave the clocks alone. The order determines which ones a seed draws. */
export const FAULTS_EXCEPT_CLOCKS = [
  "loss",
  "duplication",
  "delay",
  "partition",
  "pause",
  "crash",
  "torn crash",
  "power failure",
] as const satisfies readonly Fault[];

export interface CommandLimits {
  /** Name of the commands in the README: "orders". */
  readonly what: string;
  /** Maximum number of commands in one run. */
  readonly countMax: number;
  /** Maximum number of commands that wait for their answers at the same time. Default: all. */
  readonly backlogMax?: number;
}

/** Whole numbers from `min` to `max`. The same number may occur again. */
export interface NumberValues {
  /** Name of the values in the README: "prices in cents". */
  readonly what: string;
  readonly min: number;
  readonly max: number;
}

/** Texts that consist of `stem` and digits. One may be the beginning of another. */
export interface TextValues {
  /** Name of the values in the README: "order numbers". */
  readonly what: string;
  readonly stem: string;
  /** True if no text occurs twice in a run. */
  readonly isUnique?: boolean;
  /** Other texts that may occur, such as "constructor". */
  readonly unusual?: readonly string[];
}

/** A few fixed values, such as the keys of a store. */
export interface ChoiceValues {
  /** Name of the values in the README: "keys". */
  readonly what: string;
  readonly choices: readonly (string | number | boolean | null)[];
}

export interface Deadline {
  /** The row of the README, which the time completes: "a node answers a message within". */
  readonly what: string;
  readonly ms: number;
}

/** Maximum duration of an outage in a swarm. */
export const OUTAGE_MS_MAX = 300_000;

/** Maximum deviation of a drifting clock's rate, as a share of the true rate. */
export const CLOCK_DRIFT_MAX = 0.05;

/** Returns the declarations that a trace repeats for its readers. */
export function selectTraceFields(world?: DeclaredWorld): Pick<Trace, "roles" | "hasLog"> {
  return { ...world?.roles && { roles: world.roles }, ...world?.hasLog && { hasLog: true } };
}

/** Returns undefined if the world has no deadlines. */
export function findLongestDeadlineMs(world?: DeclaredWorld): number | undefined {
  const times = Object.values(world?.deadlines ?? {}).map(({ ms }) => ms);
  return times.length === 0 ? undefined : Math.max(...times);
}

/** Returns whether some value of a command must not occur twice in a run. */
export function hasUniqueValues(world?: DeclaredWorld): boolean {
  return Object.values(world?.values ?? {}).some((each) => "isUnique" in each && each.isUnique);
}

/** Returns whether the world has the fault that an action causes. Other actions are always allowed. */
export function allowsAction({ faults }: DeclaredWorld, action: Action): boolean {
  if ("torn" in action && action.torn !== undefined) return faults.includes("torn crash");
  const fault = FAULTS_OF_ACTIONS[action.kind];
  return fault === undefined || faults.includes(fault);
}

const FAULTS_OF_ACTIONS: Partial<Record<Action["kind"], Fault>> = {
  drop: "loss",
  duplicate: "duplication",
  cut: "partition",
  crash: "crash",
  pause: "pause",
  skew: "clock jump",
};
