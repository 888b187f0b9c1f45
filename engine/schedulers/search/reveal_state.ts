import { ForeignObject } from "../../world/foreign.ts";
import type { Guest } from "../../world/guest.ts";
import { COPIED_BYTES_MAX, type Keep, NotCopyableError } from "./graph.ts";

/** Maximum depth of the parts that are revealed. */
const DEPTH_MAX = 200;
/** Maximum size of a collection that is revealed. A search keeps the result for each state. */
const SIZE_MAX = 200;
/** The code of a built-in such as `Error`. A bound function looks the same, but has no name there. */
const BUILT_IN_CODE = /^function \w+\(\) \{ \[native code\] \}$/;

type Reveal = (part: unknown) => unknown;

export interface RevealedState {
  /** Plain data with aliases, for `encodeGraph`. */
  readonly data: unknown;
  /** False if something cannot be read, such as the variables of a closure or a generator. */
  readonly isComplete: boolean;
}

/**
 * Describes nodes that a search cannot copy, so that it can still compare them. It sees more than
 * `encodeGraph`: private fields, which function a field holds, and extra fields of collections.
 */
export class StateRevealer {
  readonly #guest: Guest;
  readonly #keep: Keep;
  /** Numbers for the code of functions. Each start of a node may create them again. */
  readonly #codeNumbers = new Map<string, number>();
  readonly #revealed = new Map<object | symbol, unknown[]>();
  #isComplete = true;

  constructor(guest: Guest, keep: Keep) {
    this.#guest = guest;
    this.#keep = keep;
  }

  reveal(root: unknown): RevealedState {
    this.#revealed.clear();
    this.#isComplete = true;
    const data = this.#revealPart(root, 0);
    return { data, isComplete: this.#isComplete };
  }

  #revealPart(value: unknown, depth: number): unknown {
    if (!hasIdentity(value)) return value;
    const known = this.#revealed.get(value);
    if (known !== undefined) return known;
    const parts: unknown[] = [];
    // Symmetry reduction ignores aliases. The number keeps `role = LEADER` apart from an equal object.
    this.#revealed.set(value, [this.#revealed.size, parts]);
    const reveal = (part: unknown) => this.#revealPart(part, depth + 1);
    if (typeof value === "symbol") parts.push("symbol", value.description);
    else if (depth > DEPTH_MAX || countParts(value) > SIZE_MAX) this.#isComplete = false;
    else if (value instanceof ForeignObject) this.#addForeignParts(parts, value, reveal);
    else if (this.#keep(value) && !this.#isOutermost(value)) parts.push("kept");
    else if (isBuiltIn(value)) parts.push("built-in", value.name);
    else this.#addParts(parts, value, reveal);
    return parts;
  }

  /** Copying shows whether all of the object can be read, and which values of the engine it has. */
  #addForeignParts(parts: unknown[], value: ForeignObject, reveal: Reveal): void {
    try {
      value.copy((part) => {
        parts.push(reveal(part));
        return part;
      });
    } catch (error) {
      if (!(error instanceof NotCopyableError)) throw error;
      this.#isComplete = false;
    }
    parts.push(value.readState());
  }

  #addParts(parts: unknown[], value: object, reveal: Reveal): void {
    parts.push(this.#revealContent(value, reveal));
    if (ArrayBuffer.isView(value)) return;
    // A plain object keeps the order of its keys, and symmetry reduction may rename them.
    const fields: Record<string, unknown> = {};
    const keys = typeof value === "function" ? Object.keys(value) : Reflect.ownKeys(value);
    for (const key of keys) {
      const { value: part, get, set } = Object.getOwnPropertyDescriptor(value, key)!;
      const isOrdinary = typeof key === "string" && key !== "__proto__" && !get && !set;
      // A copy of an array has no holes.
      if (isOrdinary && part === undefined && Array.isArray(value)) continue;
      if (isOrdinary) fields[key] = reveal(part);
      else parts.push(reveal([key, part, get, set]));
    }
    parts.push(fields);
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === Array.prototype) return;
    parts.push(readClassName(prototype) ?? reveal(prototype));
    parts.push(this.#guest.readPrivateFields?.(value).map(reveal));
  }

  /** Reveals what an object holds outside of its fields. */
  #revealContent(value: object, reveal: Reveal): unknown {
    if (Array.isArray(value)) return "array";
    if (typeof value === "function") {
      const { code = "", isOutermost = false } = this.#guest.readFunction?.(value) ?? {};
      this.#isComplete &&= isOutermost;
      return this.#numberCode(code);
    }
    if (value instanceof Map || value instanceof Set) {
      const entries = new Map<unknown, unknown>();
      const { forEach } = value instanceof Map ? Map.prototype : Set.prototype;
      const add = (part: unknown, key: unknown) => entries.set(reveal(key), reveal(part));
      Reflect.apply(forEach, value, [add]);
      return entries;
    }
    if (value instanceof RegExp) return `${value.source}/${value.flags}`;
    const tag = Object.prototype.toString.call(value);
    this.#isComplete &&= tag === "[object Object]" || tag === "[object Error]";
    if (!ArrayBuffer.isView(value) || value.byteLength > COPIED_BYTES_MAX) return 0;
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).slice();
  }

  #isOutermost(value: object): boolean {
    return typeof value === "function" && this.#guest.readFunction?.(value).isOutermost === true;
  }

  #numberCode(code: string): number {
    const number = this.#codeNumbers.get(code) ?? this.#codeNumbers.size;
    this.#codeNumbers.set(code, number);
    return number;
  }
}

function hasIdentity(value: unknown): value is object | symbol {
  if (typeof value === "object") return value !== null;
  return typeof value === "function" || typeof value === "symbol";
}

function isBuiltIn(value: object): value is () => unknown {
  return typeof value === "function" && BUILT_IN_CODE.test(Function.prototype.toString.call(value));
}

function countParts(value: object): number {
  if (Array.isArray(value)) return value.length;
  if (value instanceof Map || value instanceof Set) return value.size;
  return ArrayBuffer.isView(value) ? 0 : Object.keys(value).length;
}

function readClassName(prototype: object | null): string | undefined {
  if (prototype === null || !Object.hasOwn(prototype, "constructor")) return undefined;
  return String(prototype.constructor?.name);
}
