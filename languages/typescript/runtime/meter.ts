import { createDataLimitError, isDataLimit } from "@/engine/world/data_limit.ts";
import { type Limit, LimitExceededError } from "@/engine/world/guest.ts";
import { readOwn } from "./probe/value_describer.ts";
import type { Realm } from "./realm.ts";
import type { RestoreMessage } from "./restore_message.ts";

/** Maximum number of steps in one handler: function calls and loop iterations. */
export const FUEL_PER_CALL = 2_000_000;
/** Maximum number of steps of a whole submission. */
export const FUEL_TOTAL = 4_000_000_000;
/** Maximum depth of nested calls: far less than any platform's own stack allows. */
export const DEPTH_MAX = 1_200;

/**
 * Size of data up to which built-ins use no fuel: counting would cost more than the work itself.
 */
const FREE_SIZE = 64;
/** Number of items that a built-in can process for one step of fuel. */
const ITEMS_PER_STEP = 16;

/** Length above which a message is the program's own, and quotes no inserted code. */
const QUOTING_MESSAGE_LENGTH_MAX = 1_000;

/** How much of each kind of work takes about as long as a call: see `Guest.countOwnWork`. */
const AMOUNTS_PER_CALL = { fuel: 300, items: 100, characters: 800 } as const;

type ErrorReader = Pick<Realm, "lineOf"> & { readonly restoreMessage: RestoreMessage };

/**
 * Measures how much work a program does, in steps of fuel. Instrumented code uses fuel at every
 * function entry and loop iteration, and pays for built-ins by the size of their data. The same
 * program uses the same fuel on every platform, so a verdict that it ran out is reproducible.
 */
export class Meter {
  fuel = 0;
  depth = 0;
  readonly depthMax = DEPTH_MAX;
  /** Work of all calls so far: see `Guest.countOwnWork`. */
  work = 0;
  /** Line of the statement that is running. Stays 0 without the option `tracksLines`. */
  line = 0;
  readonly #lineByError = new WeakMap<Error, number>();
  readonly #privateFieldReaders = new WeakMap<object, (instance: object) => [string, unknown][]>();
  /** Fuel that is left for the whole submission. */
  #remainingFuel: number;
  #exceededLimit: Limit | undefined;
  /** The line at which the program exceeded the limit, if known. */
  #limitLine: number | undefined;
  /** The error that reported the limit. */
  #limitError: unknown;
  readonly #errors: ErrorReader;
  readonly #onLine: (line: number) => void;

  constructor(
    errors: ErrorReader,
    onLine: (line: number) => void = () => {},
    fuelTotal = FUEL_TOTAL,
  ) {
    this.#errors = errors;
    this.#onLine = onLine;
    this.#remainingFuel = fuelTotal;
  }

  /** Starts metering. Called before each call into the program. */
  start(): void {
    this.fuel = FUEL_PER_CALL;
    this.depth = 0;
    this.#exceededLimit = undefined;
    this.#limitLine = undefined;
    this.line = 0;
  }

  /**
   * Stops metering.
   *
   * @throws LimitExceededError if a limit was exceeded, even if the program caught the error.
   */
  stop(): void {
    const usedFuel = FUEL_PER_CALL - this.fuel;
    this.#remainingFuel -= usedFuel;
    this.work += 1 + usedFuel / AMOUNTS_PER_CALL.fuel;
    const limit = this.#exceededLimit ??
      (this.fuel < 0 || this.#remainingFuel < 0 ? "fuel" : undefined);
    // Refill the fuel: the engine's own code uses none, but it may call a getter of the program.
    this.fuel = FUEL_PER_CALL;
    if (limit === undefined) return;
    const line = this.#limitLine;
    if (limit === "output") throw createDataLimitError((this.#limitError as Error).message, line);
    const position = line === undefined ? undefined : { line };
    throw new LimitExceededError(limit, describeLimit(limit, line), position);
  }

  /** Called by each class of the program that has `#` fields. */
  addPrivateFields(prototype: object, read: (instance: object) => [string, unknown][]): void {
    this.#privateFieldReaders.set(prototype, read);
  }

  /** Returns an object's `#` fields, including those of its superclasses. */
  listPrivateFields(instance: object): [string, unknown][] {
    const fields: [string, unknown][] = [];
    let prototype = Object.getPrototypeOf(instance);
    // A proxy can have an endless chain of prototypes.
    for (let depth = 0; prototype !== null && depth < DEPTH_MAX; depth++) {
      fields.unshift(...this.#privateFieldReaders.get(prototype)?.(instance) ?? []);
      prototype = Object.getPrototypeOf(prototype);
    }
    return fields;
  }

  /** Called by the program when its fuel is used up. All later steps throw, too. */
  throwOutOfFuel(): never {
    const error = new RangeError("Out of fuel");
    this.#recordExceededLimit("fuel", error);
    throw error;
  }

  /** Called by the program when its calls are nested too deeply. All later steps throw, too. */
  throwTooDeep(): never {
    const error = new RangeError("Too deep");
    this.#recordExceededLimit("depth", error);
    throw error;
  }

  /** Called first in every catch clause. Rethrows the error if the program has exceeded a limit. */
  rethrowLimitError(error: unknown): void {
    // The catch clause moves on to other lines, and may then throw the error again.
    this.rememberLine(error);
    this.recordEngineLimit(error);
    if (this.#exceededLimit !== undefined) throw error;
    // The program may print the message, or send it.
    const message = error instanceof TypeError && readOwn(error, "message");
    if (typeof message !== "string" || message.length > QUOTING_MESSAGE_LENGTH_MAX) return;
    const value = this.#errors.restoreMessage(message, this.findLine(error));
    Reflect.defineProperty(error as Error, "message", { value });
  }

  /**
   * Records a limit as exceeded if the error means that the simulator or the JavaScript engine hit
   * one of its own limits.
   */
  recordEngineLimit(error: unknown): void {
    const limit = isDataLimit(error) ? "output" : findEngineLimit(error);
    if (limit !== undefined) this.#recordExceededLimit(limit, error);
  }

  /**
   * Reports the line of the next statement. Uses no fuel; only called with the option `tellsLines`.
   */
  recordLine(line: number): void {
    this.#onLine(line);
  }

  /** Called with the result of a call, to return to the caller's line. Returns the result. */
  returnToLine<Value>(line: number, result: Value): Value {
    this.line = line;
    return result;
  }

  /** Returns the line of the learner's file that caused an error, if known. */
  findLine(error: unknown): number | undefined {
    this.rememberLine(error);
    return this.#lineByError.get(error as Error) ?? this.#errors.lineOf(error);
  }

  /** Records the current line as the one that caused an error, unless the error has one. */
  rememberLine(error: unknown): void {
    if (this.line === 0 || !(error instanceof Error) || this.#lineByError.has(error)) return;
    this.#lineByError.set(error, this.line);
  }

  /** Called instead of reading an unknown name. Throws an error with a hint. */
  throwUnknownName(message: string): never {
    throw new ReferenceError(message);
  }

  /** Uses fuel for the work of a built-in, by the size of its data. Returns the value unchanged. */
  charge<Value>(value: Value): Value {
    const size = sizeOf(value);
    if (size > FREE_SIZE) this.#useFuel(size / ITEMS_PER_STEP);
    return value;
  }

  /**
   * Counts the work of a slow built-in by the size of a text or collection. It uses no fuel, so it
   * cannot end a handler. Returns the value unchanged.
   */
  countSize<Value>(value: Value): Value {
    const { items, characters } = AMOUNTS_PER_CALL;
    this.work += sizeOf(value) / (typeof value === "string" ? characters : items);
    return value;
  }

  /** Uses fuel for a built-in that creates `value` items. Returns the value unchanged. */
  chargeCount<Value>(value: Value): Value {
    if (typeof value !== "number") return this.charge(value);
    if (value > FREE_SIZE) this.#useFuel(value / ITEMS_PER_STEP);
    return value;
  }

  /**
   * Uses fuel for a built-in that copies `value`, which may be an object that only claims a length,
   * such as `{ length: 2 ** 31 }`.
   */
  chargeCopy<Value>(value: Value): Value {
    const size = sizeOf(value) || claimedLength(value);
    if (size > FREE_SIZE) this.#useFuel(size / ITEMS_PER_STEP);
    return value;
  }

  /** Uses fuel for a power or shift with a bigint. `value` is its right operand. */
  chargePower<Value>(value: Value): Value {
    if (typeof value === "bigint" && value > 64n) {
      this.#useFuel(value > 1_000_000_000n ? FUEL_TOTAL : Number(value) / ITEMS_PER_STEP);
    }
    return value;
  }

  /** Runs the body of an arrow function without a block, and counts its depth. */
  runWithDepth<Value>(body: () => Value): Value {
    if (--this.fuel < 0) this.throwOutOfFuel();
    if (++this.depth > this.depthMax) this.throwTooDeep();
    try {
      return body();
    } finally {
      this.depth--;
    }
  }

  /**
   * Records which limit the program exceeded, and uses up its fuel. It can still catch the error,
   * but its next step throws again.
   */
  #recordExceededLimit(limit: Limit, error: unknown): void {
    if (this.#exceededLimit === undefined) {
      this.#exceededLimit = limit;
      this.#limitError = error;
      this.#limitLine = this.findLine(error);
    }
    this.fuel = -1;
  }

  #useFuel(steps: number): void {
    this.fuel -= Math.ceil(steps);
    if (this.fuel < 0) this.throwOutOfFuel();
  }
}

const sizeOfMap = Object.getOwnPropertyDescriptor(Map.prototype, "size")!.get!;
const sizeOfSet = Object.getOwnPropertyDescriptor(Set.prototype, "size")!.get!;

/** Returns the number of characters, items or bytes in a value; 0 if it has none. */
function sizeOf(value: unknown): number {
  if (typeof value === "string") return value.length;
  if (typeof value !== "object" || value === null) return 0;
  if (Array.isArray(value)) return value.length;
  if (value instanceof Map) return readSize(sizeOfMap, value);
  if (value instanceof Set) return readSize(sizeOfSet, value);
  return ArrayBuffer.isView(value) ? value.byteLength : 0;
}

function claimedLength(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  const { length } = value as { length?: unknown };
  return typeof length === "number" ? length : 0;
}

/**
 * Calls a getter of Map or Set. Returns 0 for an object that only inherits from them, for which the
 * getter throws.
 */
function readSize(getter: () => unknown, value: object): number {
  try {
    return getter.call(value) as number;
  } catch {
    return 0;
  }
}

/**
 * Messages of the errors that engines throw at their own limits (V8, JavaScriptCore, SpiderMonkey).
 * These limits differ between platforms, so no program may continue after such an error.
 */
const OVERFLOW_MESSAGES: readonly (readonly [RegExp, Limit])[] = [
  [/^(Maximum call stack size exceeded|too much recursion)/, "depth"],
  [/^(Invalid string length|allocation size overflow|Out of memory)/, "memory"],
  [/^(Array buffer allocation failed|Maximum BigInt size exceeded)/, "memory"],
  // How deeply a regular expression may be nested depends on how much of the stack is left.
  [
    /^Invalid regular expression: .*: (Maximum call stack size exceeded|Regular expression too large|Stack overflow)$/s,
    "depth",
  ],
];

function findEngineLimit(error: unknown): Limit | undefined {
  try {
    if (!(error instanceof Error)) return undefined;
    const { message } = error;
    if (typeof message !== "string") return undefined;
    return OVERFLOW_MESSAGES.find(([words]) => words.test(message))?.[1];
  } catch (inner) {
    // The stack is nearly used up, so even reading the message fails.
    return inner instanceof RangeError ? "depth" : undefined;
  }
}

/**
 * Returns the message for a limit that the program exceeded inside the sandbox. `sandbox/child.ts`
 * has those for the memory and time of the whole process.
 */
function describeLimit(limit: Limit, line: number | undefined): string {
  const where = line === undefined ? "" : ` in line ${line}`;
  if (limit === "depth") {
    return `Your program called itself more than ${DEPTH_MAX} levels deep${where}: a recursion ` +
      "that does not end, or a very deep one.";
  }
  if (limit === "memory") {
    return `Your program ran out of memory${where}: a text, a number or an array grew without end.`;
  }
  // After lockdown, toLocaleString adds no commas, so write large numbers in words.
  return `Your program ran out of fuel${where}: one call took more than ` +
    `${FUEL_PER_CALL / 1e6} million steps, or all of them together more than ` +
    `${FUEL_TOTAL / 1e9} billion. Most often this is a loop that does not end.`;
}
