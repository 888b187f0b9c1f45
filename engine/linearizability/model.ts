import type { Data } from "../types.ts";
import { canonicalText } from "../monitors/canonical_text.ts";

/** An operation as its client saw it. */
export interface Operation<Input = Data, Output = Data> {
  readonly id: string;
  readonly client: string;
  readonly input: Input;
  /** Undefined if there was no response. */
  readonly output?: Output;
  /**
   * Time of the invocation. Only the order of times matters, and no two events have the same time.
   */
  readonly calledAt: number;
  /** Time of the response; Infinity if there was none. */
  readonly returnedAt: number;
}

/** Sequential specification of a data type, as pure functions. */
export interface Model<State, Input, Output> {
  readonly initial: State;
  /** Returns the state after the operation. Throws if the model does not know the operation. */
  apply(state: State, input: Input): State;
  /** Returns whether the operation may have this result in this state. */
  allows(state: State, input: Input, output: Output): boolean;
  /** Returns a string that is the same for two states exactly when they are equal. */
  keyOf(state: State): string;
  /**
   * Returns the part of the state that an operation uses. Operations on different parts are
   * independent.
   */
  partOf?(input: Input): string;
  /** Returns true for an operation that does not change the state. */
  isRead(input: Input): boolean;
  /** Returns true if the resulting state does not depend on the previous one, as for a write. */
  isOverwrite(input: Input): boolean;
  /**
   * Returns false only if an operation without a response cannot affect the others: if the history
   * is linearizable with it, it is also linearizable without it.
   */
  matters(input: Input, others: readonly Operation<Input, Output>[]): boolean;
}

/** Operations on a cell, which is a register or one key of a store. Values are plain data. */
export type CellInput =
  | { readonly kind: "read"; readonly key?: string }
  | { readonly kind: "write"; readonly key?: string; readonly value: Data }
  | { readonly kind: "append"; readonly key?: string; readonly value: string }
  | { readonly kind: "cas"; readonly key?: string; readonly from: Data; readonly to: Data };

/** Value returned by a read, or whether a compare-and-set succeeded. */
export type CellOutput = Data;

/** A register with read, write, append and compare-and-set. */
export function registerModel(initial: Data = null): Model<Data, CellInput, CellOutput> {
  return {
    initial,
    apply: applyToCell,
    allows(state, input, output) {
      if (input.kind === "read") return isSame(state, output);
      return input.kind !== "cas" || isSame(state, input.from) === (output === true);
    },
    keyOf: canonicalText,
    isRead: (input) => input.kind === "read",
    isOverwrite: (input) => input.kind === "write",
    matters: canAffectResults,
  };
}

/** A key-value store: one register per key. A key without a value reads as `absent`. */
export function keyValueModel(absent: Data = null): Model<Data, CellInput, CellOutput> {
  return { ...registerModel(absent), partOf: readKey };
}

export type CounterInput = { readonly kind: "read" } | {
  readonly kind: "add";
  readonly by: number;
};

/** A counter that starts at 0. */
export function counterModel(): Model<number, CounterInput, Data> {
  return {
    initial: 0,
    apply: applyToCounter,
    allows: (state, input, output) => input.kind !== "read" || state === output,
    keyOf: String,
    isRead: (input) => input.kind === "read",
    isOverwrite: () => false,
    matters: (_input, others) => others.some((other) => other.input.kind === "read"),
  };
}

function applyToCell(state: Data, input: CellInput): Data {
  switch (input?.kind) {
    case "read":
      return state;
    case "write":
      if (!("value" in input)) break;
      return input.value;
    case "append":
      if (!("value" in input)) break;
      return appendToCell(state, input);
    case "cas":
      if (!("from" in input && "to" in input)) break;
      return isSame(state, input.from) ? input.to : state;
  }
  throw new UnknownOperationError(
    input,
    '{kind: "read"}, {kind: "write", value}, {kind: "append", value} or {kind: "cas", from, to}',
  );
}

function appendToCell(state: Data, input: CellInput & { readonly kind: "append" }): Data {
  const value: Data = input.value;
  if (typeof state === "string" && typeof value !== "object") return state + value;
  if (typeof value === "string" && (typeof state !== "object" || state === null)) return value;
  // Replacing the state would accept a store that loses all but the last append.
  throw new UnknownOperationError(input, "a string to append, and a register that holds one");
}

function readKey(input: CellInput): string {
  const key = input.key ?? "";
  // Objects never equal each other, so each operation would have a register of its own.
  if (typeof key === "object") throw new UnknownOperationError(input, "a string as its key");
  return key;
}

function applyToCounter(state: number, input: CounterInput): number {
  if (input?.kind === "read") return state;
  if (input?.kind === "add" && typeof input.by === "number") return state + input.by;
  throw new UnknownOperationError(input, '{kind: "read"} or {kind: "add", by} with a number');
}

/** Thrown by a ready-made model for an operation that it does not know. */
export class UnknownOperationError extends TypeError {
  constructor(input: Data, expected: string) {
    super(
      `The model does not know the operation ${canonicalText(input)}: expected ${expected}. ` +
        "Fix the code that passes operations to the model, such as a suite's readCommand",
    );
  }
}

/**
 * Returns false for an operation that cannot change another result: a read, or a write of a value
 * that no other operation reads or compares.
 */
function canAffectResults(
  input: CellInput,
  others: readonly Operation<CellInput, CellOutput>[],
): boolean {
  if (input.kind === "read") return false;
  if (input.kind !== "write") return true;
  return others.some(({ input: other, output }) =>
    other.kind === "read"
      ? isSame(output, input.value)
      : other.kind === "cas" || other.kind === "append"
  );
}

function isSame(one: Data, other: Data): boolean {
  return one === other ||
    (typeof one === "object" && typeof other === "object" && one !== null && other !== null &&
      canonicalText(one) === canonicalText(other));
}
