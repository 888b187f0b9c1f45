/**
 * Copies and compares whole objects of a program, including class instances, aliases and cycles.
 * Exhaustive search needs this for nodes. Messages are plain data, which `copyData` copies.
 */
import { ForeignObject } from "../../world/foreign.ts";
import { ObjectNumbers } from "./object_numbers.ts";

/**
 * Returns true for values that are shared by every copy and compared by identity: a node's context,
 * its program.
 */
export type Keep = (value: object) => boolean;

/**
 * Thrown for an object that cannot be copied, since it contains a closure, an accessor, or an
 * object with hidden state such as a Date.
 */
export class NotCopyableError extends Error {
  override name = "NotCopyable";
}

/**
 * Copies ordinary objects: plain objects, arrays, Map, Set, Uint8Array and class instances. Aliases
 * and cycles stay as they are.
 *
 * @throws NotCopyableError for functions outside `keep`, accessors, symbols as keys and exotic
 * objects.
 */
export function cloneGraph<Value>(root: Value, keep: Keep): Value {
  return new Cloner(root, keep).clone();
}

/**
 * Makes copies of an object that never changes: see `cloneGraph`. Most of the work is inspecting
 * the object's parts, which only the first copy needs.
 */
export class Cloner<Value> {
  readonly original: Value;
  readonly #keep: Keep;
  #isInspected = false;
  #hasForeignParts = false;
  /** The parts that need care in every copy: those with aliases, or with unusual fields. */
  #specialParts: Set<object> | undefined;
  /** While a copy is made: the parts that may have aliases, and their copies by number. */
  #visited: { readonly numbers: ObjectNumbers; readonly copies: object[] } | undefined;

  constructor(original: Value, keep: Keep) {
    this.original = original;
    this.#keep = keep;
  }

  clone(): Value {
    try {
      const copy = this.#clonePart(this.original) as Value;
      // A foreign object may pass other parts each time.
      this.#isInspected = !this.#hasForeignParts;
      return copy;
    } finally {
      this.#visited = undefined;
    }
  }

  #clonePart(value: unknown): unknown {
    if (typeof value === "function") {
      if (this.#keep(value)) return value;
      throw new NotCopyableError("a function is kept in a field");
    }
    if (typeof value === "symbol") throw new NotCopyableError("a symbol is kept in a field");
    if (typeof value !== "object" || value === null || this.#keep(value)) return value;
    if (!this.#isInspected || this.#specialParts?.has(value)) return this.#cloneWithCare(value);
    const copy = createEmpty(value);
    this.#fill(copy, value);
    return copy;
  }

  #cloneWithCare(value: object): object {
    const { numbers, copies } = this.#visited ??= { numbers: new ObjectNumbers(), copies: [] };
    const number = numbers.visit(value);
    if (number >= 0) {
      this.#markSpecial(value);
      return copies[number];
    }
    if (value instanceof ForeignObject) {
      this.#hasForeignParts = true;
      // Reserve the place, since the object's parts get later numbers.
      const place = copies.push(value) - 1;
      return copies[place] = value.copy((part) => this.#clonePart(part));
    }
    if (isCopyableBytes(value)) {
      this.#markSpecial(value);
      return copies[copies.length] = new Uint8Array(value);
    }
    assertCopyable(value);
    const copy = createEmpty(value);
    copies.push(copy);
    const isCollection = Array.isArray(value) || value instanceof Map || value instanceof Set;
    if (isCollection) this.#fill(copy, value);
    else this.#defineFields(copy as Fields, value);
    if (!Object.isFrozen(value)) return copy;
    this.#markSpecial(value);
    return Object.freeze(copy);
  }

  #markSpecial(value: object): void {
    (this.#specialParts ??= new Set()).add(value);
  }

  /** Copies the content of a collection, or of an object with only ordinary fields. */
  #fill(copy: object, value: object): void {
    if (Array.isArray(value)) {
      for (let index = 0; index < value.length; index++) {
        (copy as unknown[]).push(this.#clonePart(value[index]));
      }
    } else if (value instanceof Map) {
      value.forEach((part, key) =>
        (copy as typeof value).set(this.#clonePart(key), this.#clonePart(part))
      );
    } else if (value instanceof Set) {
      value.forEach((part) => (copy as typeof value).add(this.#clonePart(part)));
    } else {
      const keys = Object.keys(value);
      for (let index = 0; index < keys.length; index++) {
        (copy as Fields)[keys[index]] = this.#clonePart((value as Fields)[keys[index]]);
      }
    }
  }

  #defineFields(copy: Fields, value: object): void {
    if (Object.getOwnPropertySymbols(value).length > 0) {
      throw new NotCopyableError("a field is named by a symbol");
    }
    for (const key of Object.getOwnPropertyNames(value)) {
      const descriptor = Object.getOwnPropertyDescriptor(value, key)!;
      if (!("value" in descriptor)) throw new NotCopyableError(`the field ${key} is an accessor`);
      const part = this.#clonePart(descriptor.value);
      if (isPlainDescriptor(descriptor) && key !== "__proto__") copy[key] = part;
      else {
        Object.defineProperty(copy, key, { ...descriptor, value: part });
        this.#markSpecial(value);
      }
    }
  }
}

type Fields = Record<string, unknown>;

/** Returns an object of the same class, without content. */
function createEmpty(value: object): object {
  if (Array.isArray(value)) return [];
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Object.prototype) return {};
  if (prototype === Map.prototype) return new Map();
  return prototype === Set.prototype ? new Set() : Object.create(prototype);
}

/** Maximum length of a Uint8Array that is copied. Repeating a node's steps is faster for more. */
export const COPIED_BYTES_MAX = 4_096;

/** A view of part of a buffer is likely to share it with others, which a copy would not. */
function isCopyableBytes(value: object): value is Uint8Array {
  return ArrayBuffer.isView(value) && Object.getPrototypeOf(value) === Uint8Array.prototype &&
    value.byteLength === value.buffer.byteLength && value.byteLength <= COPIED_BYTES_MAX;
}

function isPlainDescriptor(descriptor: PropertyDescriptor): boolean {
  return descriptor.writable! && descriptor.enumerable! && descriptor.configurable!;
}

/** Objects with internal state that cannot be copied. */
const UNSUPPORTED_CLASSES = [WeakMap, WeakSet, Promise, RegExp, Date, ArrayBuffer, Error];

function assertCopyable(value: object): void {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || Array.isArray(value)) return;
  if (prototype === Map.prototype || prototype === Set.prototype) return;
  if (value instanceof Map) throw new NotCopyableError("a subclass of Map");
  if (value instanceof Set) throw new NotCopyableError("a subclass of Set");
  if (ArrayBuffer.isView(value) || UNSUPPORTED_CLASSES.some((type) => value instanceof type)) {
    throw new NotCopyableError(
      `a ${value.constructor?.name ?? "foreign"} object is kept in a field`,
    );
  }
}

export interface EncodeOptions {
  readonly keep: Keep;
  /**
   * True: the order of keys, entries and elements counts, so that objects with equal texts always
   * behave the same. False: order is ignored, which merges more states and is sound if no program
   * depends on it.
   */
  readonly isOrdered: boolean;
  /** Renames node ids, as values and as keys, for symmetry reduction. */
  readonly rename?: ReadonlyMap<string, string>;
  /** Returns the text of an object that never changes, if it is known. */
  readonly knownText?: (value: object) => string | undefined;
  /**
   * If set, the order in which a Map or Set was filled does not count, as long as its keys are
   * primitive. Called when the entries were not in ascending order, with a text that
   * identifies the collection and its order.
   */
  readonly onReorder?: (order: string) => void;
}

/**
 * Serializes an object. Two objects get the same text exactly when they are equal in shape,
 * classes, aliases and values.
 */
export function encodeGraph(root: unknown, options: EncodeOptions): string {
  return new Encoder(options).encode(root);
}

class Encoder {
  readonly #keep: Keep;
  readonly #isOrdered: boolean;
  readonly #rename: EncodeOptions["rename"];
  readonly #knownText: EncodeOptions["knownText"];
  readonly #onReorder: EncodeOptions["onReorder"];
  readonly #numbers = new ObjectNumbers();
  /** The objects that contain the current one, if the order does not count. */
  readonly #ancestors: object[] = [];

  constructor(options: EncodeOptions) {
    this.#keep = options.keep;
    this.#isOrdered = options.isOrdered;
    this.#rename = options.rename;
    this.#knownText = options.knownText;
    this.#onReorder = options.onReorder;
  }

  /** Every text shows where it ends, so that lists need no separators. */
  encode(value: unknown): string {
    switch (typeof value) {
      case "string":
        return quote(this.#rename?.get(value) ?? value);
      case "number":
        return Object.is(value, -0) ? "-0," : `${value},`;
      case "boolean":
        return value ? "true," : "false,";
      case "bigint":
        return `${value}n,`;
      case "object":
        return value === null ? "null," : this.#encodeObject(value);
      case "function":
        return "kept,";
      default:
        return `${String(value)},`;
    }
  }

  #encodeObject(value: object): string {
    if (this.#keep(value)) return "kept,";
    const known = this.#knownText?.(value);
    if (known !== undefined) return known;
    if (this.#isOrdered) {
      const number = this.#numbers.visit(value);
      return number >= 0 ? `#${number},` : this.#encodeParts(value);
    }
    // Unordered parts are sorted afterwards, so number an object by its depth, which sorting does
    // not change.
    const depth = this.#ancestors.indexOf(value);
    if (depth >= 0) return `#${depth},`;
    this.#ancestors.push(value);
    const text = this.#encodeParts(value);
    this.#ancestors.pop();
    return text;
  }

  #encodeParts(value: object): string {
    if (Array.isArray(value)) {
      let text = "[";
      for (let index = 0; index < value.length; index++) text += this.encode(value[index]);
      return text + "]";
    }
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype) return this.#encodeEntries("{", Object.keys(value), value);
    if (value instanceof Map) return this.#encodeEntries("M{", this.#listKeys(value), value);
    if (value instanceof Set) return this.#encodeEntries("S{", this.#listKeys(value));
    if (value instanceof ForeignObject) return this.encode(value.readState());
    if (isCopyableBytes(value)) return `B[${Uint8Array.prototype.join.call(value)}]`;
    const name = prototype?.constructor?.name ?? "null";
    return this.#encodeEntries(`(${name}){`, Object.keys(value), value);
  }

  /** Encodes keys, each with its value in a Map or another object, if there is one. */
  #encodeEntries(opening: string, keys: readonly unknown[], holder?: object): string {
    const isMap = holder instanceof Map;
    // Appending to a text is faster than joining, which only unordered parts need.
    const unordered: string[] | undefined = this.#isOrdered ? undefined : [];
    let text = opening;
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index];
      let part = this.encode(key);
      if (holder !== undefined) {
        part += this.encode(isMap ? holder.get(key) : (holder as Fields)[key as string]);
      }
      if (unordered === undefined) text += part;
      else unordered.push(part);
    }
    return text + (unordered?.sort().join("") ?? "") + "}";
  }

  /** Returns the keys of a Map or Set. Sorts them if their order does not count. */
  #listKeys(collection: Map<unknown, unknown> | Set<unknown>): unknown[] {
    const keys: unknown[] = [];
    // With frozen prototypes, spreading is several times as slow.
    collection.forEach((_: unknown, key: unknown) => keys.push(key));
    if (this.#onReorder === undefined || keys.length < 2 || isAscending(keys)) return keys;
    if (keys.some((key) => typeof key === "object" && key !== null)) return keys;
    this.#onReorder(this.#encodeEntries(`${this.#numbers.size}{`, keys));
    return keys.sort(compareKeys);
  }
}

/** Writes the length first, so that quotes inside need no escaping. */
function quote(text: string): string {
  return `${text.length}"${text}`;
}

function isAscending(keys: readonly unknown[]): boolean {
  for (let index = 0; index < keys.length; index++) {
    if (typeof keys[index] !== "string") return false;
    if (index > 0 && (keys[index] as string) < (keys[index - 1] as string)) return false;
  }
  return true;
}

/** Compares primitive keys by type and text, which differ between any two keys of a Map or Set. */
function compareKeys(one: unknown, other: unknown): number {
  if (typeof one === "string" && typeof other === "string") return one < other ? -1 : 1;
  const [first, second] = [`${typeof one} ${String(one)}`, `${typeof other} ${String(other)}`];
  return first < second ? -1 : Number(first > second);
}
