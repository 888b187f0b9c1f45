import { DATA_PARTS_MAX } from "@/engine/world/copy_data.ts";
import { addTypeLabel } from "@/engine/world/foreign.ts";
import { OFFSET, type Pointer } from "./c_api.ts";
import { TooLargeError } from "./errors.ts";
import type { Interpreter } from "./interpreter.ts";

/**
 * Maximum number of containers and of all values in one copy. They only protect the host's memory.
 * The limit that programs meet is `DATA_PARTS_MAX`, which `copyData` applies to all languages. It
 * counts no keys and fields, and a labeled value takes two containers here for one of its parts.
 */
const READ_MAX = { containers: 2 * DATA_PARTS_MAX, values: 10 * DATA_PARTS_MAX };
/** Number of characters that cost as much to copy as one value. */
const CHARACTERS_PER_PART = 16;
/** Maximum length of a string that leaves Python. */
const STRING_LENGTH_MAX = 10_000_000;
/** Maximum length of a list, or of a set's table, that is read straight from memory. */
const FEW_PLACES_MAX = 128;

/**
 * Reads Python's numbers and strings, and walks through its containers. Python controls all of its
 * memory, so nothing here trusts it: each value counts toward a limit, and costs fuel.
 */
export abstract class ValueReader {
  /** Number of values read so far. */
  partCount = 0;
  /** True if 2.0 and the like get a type label, without which they would return as other values. */
  protected isExact = false;
  protected readonly python: Interpreter;
  protected readonly types: Readonly<Record<"list" | "tuple" | "dict" | "set", Pointer>>;
  readonly #stringType: Pointer;
  readonly #floatType: Pointer;
  /** Room for the position, key and value of `PyDict_Next`. */
  readonly #cursor: Pointer;
  #partCountMax = 0;
  #containersLeft = 0;

  constructor(python: Interpreter) {
    const { c } = this.python = python;
    this.types = {
      list: c.PyList_Type.value,
      tuple: c.PyTuple_Type.value,
      dict: c.PyDict_Type.value,
      set: c.PySet_Type.value,
    };
    this.#stringType = c.PyUnicode_Type.value;
    this.#floatType = c.PyFloat_Type.value;
    this.#cursor = c.malloc(12);
  }

  /** Reads anything but None, a bool, a number or a string. */
  protected abstract readObject(pointer: Pointer, type: Pointer, depth: number): unknown;

  /** Starts to count the parts of a new value. */
  protected begin(containersMax = READ_MAX.containers): void {
    this.#partCountMax = this.partCount + READ_MAX.values;
    this.#containersLeft = containersMax;
  }

  protected readValue(pointer: Pointer, depth: number): unknown {
    const { python } = this;
    if (++this.partCount > this.#partCountMax) throw createTooLargeError();
    python.charge(1);
    const type = python.typeOf(pointer);
    if (type === this.#stringType) return this.#readString(pointer);
    if (type === python.intType) return this.#readInt(pointer);
    if (pointer === python.none) return null;
    if (pointer === python.true || pointer === python.false) return pointer === python.true;
    if (type === this.#floatType) return this.#readFloat(pointer);
    if (--this.#containersLeft < 0) throw createTooLargeError();
    return this.readObject(pointer, type, depth + 1);
  }

  /** Reads a value, and releases the reference to it. */
  protected takeValue(pointer: Pointer, depth: number): unknown {
    const value = this.readValue(pointer, depth);
    this.python.release(pointer);
    return value;
  }

  /** Adds the items of a list, tuple or set to an array. */
  protected readItems(pointer: Pointer, depth: number, items: unknown[] = []): unknown[] {
    const { python } = this;
    if (this.#readFewScalars(pointer, depth, items)) return items;
    // Reading an item can run the program's code, which could change a list, but no tuple.
    const tuple = python.check(python.c.PySequence_Tuple(pointer));
    const length = python.words[(tuple + OFFSET.lengthOfTuple) >> 2];
    for (let index = 0; index < length; index++) {
      const item = python.words[((tuple + OFFSET.itemsOfTuple) >> 2) + index];
      items.push(this.readValue(item, depth));
    }
    python.release(tuple);
    return items;
  }

  /** Adds the entries of a dict to a Map. */
  protected readEntries(
    dict: Pointer,
    depth: number,
    entries = new Map<unknown, unknown>(),
  ): Map<unknown, unknown> {
    const { python } = this;
    const cursor = this.#cursor;
    for (let position = 0;;) {
      python.words[cursor >> 2] = position;
      if (!python.c.PyDict_Next(dict, cursor, cursor + 4, cursor + 8)) return entries;
      const { words } = python;
      position = words[cursor >> 2];
      const part = words[(cursor >> 2) + 2];
      entries.set(this.readValue(words[(cursor >> 2) + 1], depth), this.readValue(part, depth));
    }
  }

  /** Reads a small list or set of strings and ints without a call into Python, or returns false. */
  #readFewScalars(pointer: Pointer, depth: number, items: unknown[]): boolean {
    const { python } = this;
    const { words } = python;
    const type = python.typeOf(pointer);
    const isSet = type === this.types.set;
    if (!isSet && type !== this.types.list) return false;
    // A place in a set has an item and its hash.
    const step = isSet ? 2 : 1;
    const count = isSet
      ? words[(pointer + OFFSET.maskOfSet) >> 2] + 1
      : words[(pointer + OFFSET.lengthOfList) >> 2];
    if (count > FEW_PLACES_MAX) return false;
    const start = words[(pointer + (isSet ? OFFSET.tableOfSet : OFFSET.itemsOfList)) >> 2] >> 2;
    const end = start + step * count;
    for (let place = start; place < end; place += step) {
      if (words[place] !== 0 && !this.#isScalar(words[place])) return false;
    }
    for (let place = start; place < end; place += step) {
      if (words[place] !== 0) items.push(this.readValue(words[place], depth));
    }
    return true;
  }

  /** Returns true for values that are read without running Python. */
  #isScalar(pointer: Pointer): boolean {
    const { python } = this;
    const type = python.typeOf(pointer);
    return type === this.#stringType
      ? python.strings.isAscii(pointer)
      : python.readSmallInt(pointer) !== undefined;
  }

  #readFloat(pointer: Pointer): unknown {
    const number = this.python.c.PyFloat_AsDouble(pointer);
    // A Map would take two NaNs for one key.
    const needsLabel = this.isExact && (Number.isInteger(number) || Number.isNaN(number));
    return needsLabel ? addTypeLabel("float", number) : number;
  }

  #readString(pointer: Pointer): unknown {
    const { python } = this;
    const { strings } = python;
    const length = strings.measure(pointer);
    if (length > STRING_LENGTH_MAX) {
      throw new TooLargeError(`a string has more than ${STRING_LENGTH_MAX} characters`);
    }
    python.charge(Math.floor(length / CHARACTERS_PER_PART));
    const text = strings.read(pointer);
    if (!this.isExact || strings.isAscii(pointer) || [...text].length === length) return text;
    // JavaScript has joined two surrogates to one character.
    return addTypeLabel(
      "str",
      String(this.takeValue(python.run("escape", python.hold(pointer)), 0)),
    );
  }

  /** Returns a bigint only if a number would not be exact. */
  #readInt(pointer: Pointer): number | bigint {
    const { python } = this;
    const small = python.readSmallInt(pointer);
    if (small !== undefined) return small;
    const number = python.c.PyLong_AsDouble(pointer);
    // -1 means that the number is too large for a float.
    if (number !== -1 && Number.isSafeInteger(number)) return number;
    python.c.PyErr_Clear();
    const hex = String(this.takeValue(python.run("format_int", python.hold(pointer)), 0));
    return hex.startsWith("-") ? -BigInt(hex.slice(1)) : BigInt(hex);
  }
}

function createTooLargeError(): TooLargeError {
  return new TooLargeError(
    `a value has more than ${DATA_PARTS_MAX} parts, or more than ${READ_MAX.values} keys and ` +
      "values: use less at once",
  );
}
