/**
 * Copies and compares whole objects of a program, including class instances, aliases and cycles.
 * Exhaustive search needs this for nodes. Messages are plain data, which `copyData` copies.
 */
import { ForeignObject } from "../../world/foreign.ts";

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
 * Copies ordinary objects: plain objects, arrays, Map, Set and class instances. Aliases and cycles
 * stay as they are.
 *
 * @throws NotCopyableError for functions outside `keep`, accessors, symbols as keys and exotic
 * objects.
 */
export function cloneGraph<Value>(root: Value, keep: Keep): Value {
  return new Cloner(keep).clone(root) as Value;
}

class Cloner {
  readonly #copies = new Map<object, object>();
  readonly #keep: Keep;

  constructor(keep: Keep) {
    this.#keep = keep;
  }

  clone(value: unknown): unknown {
    if (typeof value === "function") {
      if (this.#keep(value)) return value;
      throw new NotCopyableError("a function is kept in a field");
    }
    if (typeof value === "symbol") throw new NotCopyableError("a symbol is kept in a field");
    if (typeof value !== "object" || value === null || this.#keep(value)) return value;
    return this.#copies.get(value) ?? this.#cloneObject(value);
  }

  #cloneObject(value: object): object {
    if (Array.isArray(value)) {
      const copy: unknown[] = [];
      this.#copies.set(value, copy);
      for (let index = 0; index < value.length; index++) copy.push(this.clone(value[index]));
      return keepFrozen(value, copy);
    }
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype) return this.#cloneFields(value, prototype);
    if (value instanceof Map) return this.#cloneMap(value, prototype);
    if (value instanceof Set) return this.#cloneSet(value, prototype);
    if (value instanceof ForeignObject) return this.#cloneForeign(value);
    assertCopyable(value);
    return this.#cloneFields(value, prototype);
  }

  #cloneForeign(value: ForeignObject): object {
    const copy = value.copy((part) => this.clone(part));
    this.#copies.set(value, copy);
    return copy;
  }

  #cloneMap(value: Map<unknown, unknown>, prototype: object): object {
    if (prototype !== Map.prototype) throw new NotCopyableError("a subclass of Map");
    const copy = new Map();
    this.#copies.set(value, copy);
    for (const [key, part] of value) copy.set(this.clone(key), this.clone(part));
    return copy;
  }

  #cloneSet(value: Set<unknown>, prototype: object): object {
    if (prototype !== Set.prototype) throw new NotCopyableError("a subclass of Set");
    const copy = new Set();
    this.#copies.set(value, copy);
    for (const part of value) copy.add(this.clone(part));
    return copy;
  }

  #cloneFields(value: object, prototype: object | null): object {
    if (Object.getOwnPropertySymbols(value).length > 0) {
      throw new NotCopyableError("a field is named by a symbol");
    }
    const copy = prototype === Object.prototype ? {} : Object.create(prototype);
    this.#copies.set(value, copy);
    for (const key of Object.getOwnPropertyNames(value)) {
      const descriptor = Object.getOwnPropertyDescriptor(value, key)!;
      if (!("value" in descriptor)) throw new NotCopyableError(`the field ${key} is an accessor`);
      const part = this.clone(descriptor.value);
      if (isPlainDescriptor(descriptor) && key !== "__proto__") copy[key] = part;
      else Object.defineProperty(copy, key, { ...descriptor, value: part });
    }
    return keepFrozen(value, copy);
  }
}

function isPlainDescriptor(descriptor: PropertyDescriptor): boolean {
  return descriptor.writable! && descriptor.enumerable! && descriptor.configurable!;
}

function keepFrozen<Value extends object>(original: object, copy: Value): Value {
  return Object.isFrozen(original) ? Object.freeze(copy) : copy;
}

/** Objects with internal state that cannot be copied. */
const UNSUPPORTED_CLASSES = [WeakMap, WeakSet, Promise, RegExp, Date, ArrayBuffer, Error];

function assertCopyable(value: object): void {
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
   * primitive. Called when the entries were not in ascending order.
   */
  readonly onReorder?: () => void;
}

/**
 * Serializes an object. Two objects get the same text exactly when they are equal in shape,
 * classes, aliases and values.
 */
export function encodeGraph(root: unknown, options: EncodeOptions): string {
  return new Encoder(options).encode(root);
}

class Encoder {
  readonly #options: EncodeOptions;
  readonly #objectNumbers = new Map<object, number>();
  #depth = 0;

  constructor(options: EncodeOptions) {
    this.#options = options;
  }

  encode(value: unknown): string {
    switch (typeof value) {
      case "string":
        return quote(this.#options.rename?.get(value) ?? value);
      case "number":
        return Object.is(value, -0) ? "-0" : String(value);
      case "bigint":
        return `${value}n`;
      case "object":
        return value === null ? "null" : this.#encodeObject(value);
      case "function":
        return "kept";
      default:
        return String(value);
    }
  }

  #encodeObject(value: object): string {
    if (this.#options.keep(value)) return "kept";
    const known = this.#options.knownText?.(value);
    if (known !== undefined) return known;
    const objectNumber = this.#objectNumbers.get(value);
    if (objectNumber !== undefined) return `#${objectNumber}`;
    // Unordered parts are sorted afterwards, so number an object by its depth, which sorting does
    // not change.
    this.#objectNumbers.set(
      value,
      this.#options.isOrdered ? this.#objectNumbers.size : this.#depth,
    );
    this.#depth++;
    const text = this.#encodeParts(value);
    this.#depth--;
    if (!this.#options.isOrdered) this.#objectNumbers.delete(value);
    return text;
  }

  #encodeParts(value: object): string {
    if (Array.isArray(value)) {
      let text = "[";
      for (let index = 0; index < value.length; index++) text += this.encode(value[index]) + ",";
      return text + "]";
    }
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype) return this.#encodeEntries(Object.keys(value), value);
    if (value instanceof Map) {
      return "M" + this.#encodeEntries(this.#sorted([...value.keys()]), value);
    }
    if (value instanceof Set) return "S" + this.#encodeEntries(this.#sorted([...value.values()]));
    if (value instanceof ForeignObject) return this.encode(value.readState());
    const name = prototype?.constructor?.name ?? "null";
    return name + this.#encodeEntries(Object.keys(value), value);
  }

  /** Encodes keys, each with its value in a Map or another object, if there is one. */
  #encodeEntries(keys: readonly unknown[], holder?: object): string {
    const isMap = holder instanceof Map;
    // Appending to a text is faster than joining, which only unordered parts need.
    const unordered: string[] | undefined = this.#options.isOrdered ? undefined : [];
    let text = "{";
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index];
      let part = this.encode(key);
      if (holder !== undefined) {
        const value = isMap ? holder.get(key) : (holder as Record<string, unknown>)[key as string];
        part += ":" + this.encode(value);
      }
      if (unordered === undefined) text += part + ",";
      else unordered.push(part);
    }
    return text + (unordered?.sort().join() ?? "") + "}";
  }

  /** Sorts the keys of a Map or Set, if their order does not count. */
  #sorted(keys: unknown[]): unknown[] {
    const { onReorder } = this.#options;
    if (onReorder === undefined || keys.length < 2 || isAscending(keys)) return keys;
    if (keys.some((key) => typeof key === "object" && key !== null)) return keys;
    onReorder();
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
