/** What an author says about a service: see "Describe the service" in docs/writing.md. */
import type {
  ChoiceValues,
  ClusterSizes,
  Fault,
  NumberValues,
  TextValues,
} from "../declared_world.ts";
import type { Check } from "../suite.ts";
import type { Data } from "../types.ts";

/**
 * The values of a command's field: whole numbers (`{ min: 1, max: 100 }`), texts (`{ stem: "job" }`)
 * or a few choices (`["x", "y"]`).
 */
export type Field = Omit<NumberValues, "what"> | Omit<TextValues, "what"> | ChoiceValues["choices"];

/** By name of a command: its fields. */
export type Commands = Readonly<Record<string, Readonly<Record<string, Field>>>>;

/** The fields of one command, with the types that they have in a run. */
export type FieldValues<Fields> = {
  readonly [Name in keyof Fields]: Fields[Name] extends readonly (infer Choice)[] ? Choice
    : Fields[Name] extends { readonly min: number } ? number
    : string;
};

/** A check of an author's own. It watches all runs that the description leads to. */
export type OwnCheck = Omit<Check, "plans"> & Partial<Pick<Check, "plans">>;

/** A service, described by what its clients see. */
export interface ServiceDescription<State = Data, Of extends Commands = Commands> {
  /** The name of the exercise's folder. */
  readonly slug: string;
  /** Name of the learner's class, which runs on every node. */
  readonly node: string;
  readonly nodes: Omit<ClusterSizes, "usual">;
  /** A "crash" can also happen inside a handler. */
  readonly faults: readonly Fault[];
  /**
   * With "one copy", clients can't tell the cluster from a single copy of the model. With "copies
   * agree", answers may be out of date until the nodes have had time to agree.
   */
  readonly promise: "one copy" | "copies agree";
  /** Time for an answer once the faults have ended. Copies get the same time to agree. */
  readonly answersWithinMs: number;
  /** The part of the cluster that must keep working if the rest stops for good. Default: all nodes. */
  readonly worksWith?: "a majority" | "one node";
  readonly commands: Of;
  /** The state of a single copy before the first command, as plain data. */
  readonly initial: State;
  /** Each returns the next state and the answer. Without an answer, programs may give any. */
  readonly updates: {
    readonly [Op in keyof Of]?: (state: State, fields: FieldValues<Of[Op]>) => [State, Data?];
  };
  /** The commands that change nothing. Each returns its answer. */
  readonly reads?: {
    readonly [Op in keyof Of]?: (state: State, fields: FieldValues<Of[Op]>) => Data;
  };
  /** Short runs by name, such as "n1 add 5; n2 read": see `translateExample`. */
  readonly examples?: Readonly<Record<string, string>>;
  readonly checks?: readonly OwnCheck[];
}

/** The body of a client's command: `{ op: "add", amount: 5 }`. */
export interface Body {
  readonly op: string;
  readonly [field: string]: Data;
}

/** Formats a command for a sentence: `add(5)`. */
export function formatBody({ op, ...fields }: Body): string {
  return `${op}(${Object.values(fields).map((value) => JSON.stringify(value)).join(", ")})`;
}

/** Returns a field's values as a world declares them. */
export function declareField(what: string, field: Field): NumberValues | TextValues | ChoiceValues {
  return "length" in field ? { what, choices: field } : { what, ...field };
}
