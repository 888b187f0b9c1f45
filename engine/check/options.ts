import type { Model } from "../linearizability/model.ts";
import type { Context, Data, NodeId } from "../types.ts";

/** The classes of a protocol's nodes, by the nodes' names. */
export type NodeClasses = Readonly<Record<NodeId, new (context: Context<never>) => object>>;

/** The running nodes, by name. A node that is down is undefined. */
export type Nodes<Classes extends NodeClasses, Crashes extends number = 0> = {
  readonly [Id in keyof Classes]:
    | InstanceType<Classes[Id]>
    | (Crashes extends 0 ? never : undefined);
};

/** Properties by name. Each reads the nodes, and returns whether it holds. */
type Properties<State> = Readonly<Record<string, (nodes: State) => boolean>>;

/** The messages that a class sends. */
type MessageOf<Class> = Class extends new (...parameters: infer Parameters) => object
  ? Parameters[0] extends Context<infer Message> ? Message : never
  : never;

/** These are fields, since TypeScript compares the parameters of methods less strictly. */
interface Handlers<Message> {
  onStart?: () => void;
  onMessage?: (from: NodeId, message: Message) => void;
  onTimer?: (name: string) => void;
}

/** Maximum number of each fault in one run, over all nodes together. */
export interface FaultLimits<Crashes extends number = number> {
  /** Crashes between handlers, inside one, or during a restart. The disk survives. Default: 0. */
  readonly crashes?: Crashes;
  /** Lost messages. Default: 0. */
  readonly losses?: number;
  /** Duplicated messages. Default: 0. */
  readonly duplicates?: number;
  /** Timers that fire, in any order and however slow the messages are. Default: no limit. */
  readonly timeouts?: number;
}

/** A protocol, its properties and its faults. */
export interface CheckOptions<
  Classes extends NodeClasses = NodeClasses,
  Crashes extends number = number,
> {
  /** One to nine nodes. Each `onMessage` must accept the messages of all nodes. */
  readonly nodes:
    & Classes
    & Record<keyof Classes, new (context: never) => Handlers<MessageOf<Classes[keyof Classes]>>>;
  /** Properties that must be true at the start and after every step. */
  readonly always?: Properties<Nodes<Classes, Crashes>>;
  /** Properties that must be true in some state. They show that the interesting cases happen. */
  readonly sometimes?: Properties<Nodes<Classes, Crashes>>;
  /**
   * Properties that must be true, or become true, whenever the faults end. One step is enough, so use
   * `eventuallyAlways` for convergence.
   */
  readonly eventually?: Properties<Nodes<Classes>>;
  /** Properties that must become true and stay true whenever the faults end. */
  readonly eventuallyAlways?: Properties<Nodes<Classes>>;
  /**
   * The data type whose operations must be linearizable, such as `registerModel()`. A client begins
   * an operation with `note("call", input)`, and ends it with `note("return", output)`.
   */
  readonly linearizable?: Model<Data, Data, Data>;
  readonly faults?: FaultLimits<Crashes>;
  /** Virtual time that properties get to become true after the faults. Default: 10,000. */
  readonly settleMs?: number;
  /** Number of states at which a search gives up, and throws. Default: 200,000. */
  readonly statesMax?: number;
  /**
   * Names of variables outside the nodes that may change, since they never affect what a node does,
   * such as a log. For a static field, name its class.
   */
  readonly harmlessVariables?: readonly string[];
  /** Replaces the search with random runs. The same seed gives the same runs. */
  readonly random?: {
    readonly runs: number;
    /** Maximum length of a run. Default: 200. */
    readonly steps?: number;
    /** Default: 1. */
    readonly seed?: number;
  };
}

const PROPERTY_KINDS = ["always", "sometimes", "eventually", "eventuallyAlways"] as const;

export type PropertyKind = (typeof PROPERTY_KINDS)[number];

/** Options with their defaults, and without the nodes' types. */
export interface Settings extends Readonly<Record<PropertyKind, Properties<object>>> {
  readonly nodes: NodeClasses;
  readonly linearizable: Model<Data, Data, Data> | undefined;
  readonly faults: Required<FaultLimits>;
  readonly settleMs: number;
  readonly statesMax: number;
  readonly harmlessVariables: readonly string[];
  readonly random: { readonly runs: number; readonly steps: number; readonly seed: number };
}

const DEFAULTS: Settings = {
  nodes: {},
  always: {},
  sometimes: {},
  eventually: {},
  eventuallyAlways: {},
  linearizable: undefined,
  faults: { crashes: 0, losses: 0, duplicates: 0, timeouts: Infinity },
  settleMs: 10_000,
  statesMax: 200_000,
  harmlessVariables: [],
  random: { runs: 0, steps: 200, seed: 1 },
};

const NUMBER_MAX = 2_147_483_646;

/**
 * Adds the defaults to the options. Checks all of them, since JavaScript has no compiler to do so,
 * and a misspelled option would let a check pass.
 */
export function readOptions(options: { readonly random?: object }): Settings {
  const given = withDefaults("the options", options, DEFAULTS);
  const faults = withDefaults("`faults`", given.faults, DEFAULTS.faults);
  const random = withDefaults("`random`", given.random, DEFAULTS.random);
  const { nodes, linearizable, settleMs, statesMax, harmlessVariables: names } = given;
  const { timeouts, ...others } = faults;
  requireNumbers(timeouts === Infinity ? others : faults, 0);
  requireNumbers({ settleMs, statesMax }, 1);
  if (options.random !== undefined) requireNumbers({ runs: random.runs, steps: random.steps }, 1);
  if (!Number.isInteger(random.seed)) throw new TypeError("Expected `seed` to be a whole number");
  requireFunctions("nodes", nodes, "{ n1: MyClass }");
  for (const kind of PROPERTY_KINDS) {
    requireFunctions(kind, given[kind], '{ "name of the property": (nodes) => true }');
  }
  if (!Array.isArray(names) || names.some((name) => typeof name !== "string")) {
    throw new TypeError('Expected `harmlessVariables` to be a list of names, such as ["log"]');
  }
  if (linearizable !== undefined && typeof Object(linearizable).allows !== "function") {
    throw new TypeError("Expected `linearizable` to be a model, such as registerModel()");
  }
  if (!linearizable && PROPERTY_KINDS.every((kind) => Object.keys(given[kind]).length === 0)) {
    throw new TypeError("There is nothing to check: add a property to `always` or `eventually`");
  }
  return { ...given, faults, random };
}

function withDefaults<Values extends object>(what: string, given: unknown, defaults: Values) {
  const names = Object.keys(defaults).join(", ");
  if (!isRecord(given)) throw new TypeError(`Expected ${what} to be an object with ${names}`);
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(defaults, name));
  if (unknown !== undefined) {
    throw new TypeError(`Unknown name "${unknown}" in ${what}: expected ${names}`);
  }
  const entries = Object.entries(given).filter(([, value]) => value !== undefined);
  return { ...defaults, ...Object.fromEntries(entries) } as Values;
}

function requireNumbers(numbers: Readonly<Record<string, number>>, min: number): void {
  for (const [name, value] of Object.entries(numbers)) {
    if (Number.isInteger(value) && value >= min && value <= NUMBER_MAX) continue;
    throw new RangeError(`Expected \`${name}\` to be a whole number from ${min} to ${NUMBER_MAX}`);
  }
}

function requireFunctions(name: string, value: unknown, example: string): void {
  if (isRecord(value) && Object.values(value).every((part) => typeof part === "function")) return;
  throw new TypeError(`Expected \`${name}\` to be an object such as ${example}`);
}

function isRecord(value: unknown): value is object {
  return typeof value === "object" && value !== null && !(Symbol.iterator in value);
}
