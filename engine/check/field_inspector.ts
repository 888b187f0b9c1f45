import { COPIED_BYTES_MAX } from "../schedulers/search/graph.ts";
import type { NodeId } from "../types.ts";

/** The classes that a search copies by their content alone. */
const COLLECTIONS: readonly (new () => object)[] = [Array, Map, Set, Uint8Array];

/**
 * Finds the parts of one node that a search would lose when it copies the node, or overlook when it
 * compares two states: see `cloneGraph` and `encodeGraph`.
 */
export class FieldInspector {
  /** The classes that `findPrivateMember` has read, and in which it has found none. */
  readonly classes = new Set<unknown>();
  readonly #id: NodeId;
  readonly #isShared: (value: object) => boolean;
  /** A search tells classes apart by their names. */
  readonly #prototypesByName = new Map<string, object>();

  /** @param isShared returns true for the values that all copies share. */
  constructor(id: NodeId, isShared: (value: object) => boolean) {
    this.#id = id;
    this.#isShared = isShared;
  }

  /** Describes the first such part, as in "a.log[0].at is a Date". */
  findProblem(node: object): string | undefined {
    return this.#walk(node, (value, path) => this.#inspect(value, path));
  }

  /** Describes the first member with a #. A copy fails if it uses one. */
  findPrivateMember(node: object): string | undefined {
    return this.#walk(node, (value, path) => {
      const Class: unknown = value.constructor;
      if (this.classes.has(Class)) return;
      for (let at = Class; typeof at === "function"; at = Object.getPrototypeOf(at)) {
        const name = /this\.(#[\p{L}\p{N}_$]+)/u.exec(`${at}`)?.[1];
        if (name !== undefined) return `${path}.${name} is private`;
      }
      this.classes.add(Class);
    });
  }

  #walk(
    node: object,
    inspect: (value: object | symbol, path: string) => string | undefined,
  ): string | undefined {
    const paths = new Map<object | symbol, string>([[node, this.#id]]);
    for (const [value, path] of paths) {
      const problem = inspect(value, path);
      if (problem !== undefined) return problem;
      for (const [place, part] of typeof value === "object" ? listParts(value) : []) {
        const isOpaque = typeof part === "symbol" ||
          (Object(part) === part && !this.#isShared(part as object));
        if (isOpaque && !paths.has(part as object)) paths.set(part as object, path + place);
      }
    }
  }

  #inspect(value: object | symbol, path: string): string | undefined {
    if (typeof value !== "object") return `${path} is a ${typeof value}`;
    const Collection = COLLECTIONS.find((Class) => value instanceof Class);
    if (Collection !== undefined) return inspectCollection(value, Collection, path);
    const prototype = Object.getPrototypeOf(value);
    if (prototype !== Object.prototype && prototype !== null) {
      const builtInName = findBuiltInName(prototype);
      if (builtInName === "Iterator") return `${path} is an iterator`;
      if (builtInName !== undefined) return `${path} is an instance of ${builtInName}`;
      const name = String(prototype.constructor?.name);
      if (!this.#prototypesByName.has(name)) this.#prototypesByName.set(name, prototype);
      if (this.#prototypesByName.get(name) !== prototype) {
        return `${path} belongs to one of several classes with the name "${name}"`;
      }
    }
    for (const key of Reflect.ownKeys(value)) {
      if (typeof key === "symbol") return `${path} has a field that is named by a symbol`;
      const { enumerable, get, set } = Object.getOwnPropertyDescriptor(value, key)!;
      if (get ?? set) return `${path}.${key} is a getter or setter outside of a class`;
      if (!enumerable) return `${path}.${key} is not enumerable`;
    }
  }
}

function inspectCollection(
  value: object,
  Collection: new () => object,
  path: string,
): string | undefined {
  const { name } = Collection;
  if (Object.getPrototypeOf(value) !== Collection.prototype) {
    return `${path} is an instance of ${value.constructor.name}, a subclass of ${name}`;
  }
  if (value instanceof Uint8Array && value.byteLength !== value.buffer.byteLength) {
    return `${path} is a view of a larger buffer`;
  }
  if (value instanceof Uint8Array && value.byteLength > COPIED_BYTES_MAX) {
    return `${path} has more than ${COPIED_BYTES_MAX} bytes`;
  }
  const isList = Array.isArray(value) || value instanceof Uint8Array;
  const key = Reflect.ownKeys(value).find((key) =>
    !isList || typeof key === "symbol" || !/^(?:0|[1-9]\d*|length)$/.test(key)
  );
  return key && `${path}.${String(key)} is an extra field of the ${name}`;
}

/** Returns the name of the built-in class, such as Date, that keeps an object's state. */
function findBuiltInName(prototype: object): string | undefined {
  for (let at = prototype; at && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    const Class = Object.getOwnPropertyDescriptor(at, "constructor")?.value;
    if (typeof Class === "function" && /\[native code\]\s*\}$/.test(`${Class}`)) return Class.name;
    // Older runtimes have no class for iterators.
    if (Class === undefined && Object.hasOwn(at, Symbol.iterator)) return "Iterator";
  }
}

/** Returns the parts of an object, each with the text that selects it. Calls no getter. */
function listParts(value: object): [string, unknown][] {
  if (value instanceof Uint8Array) return [];
  if (Array.isArray(value)) return Array.from(value, (part, index) => [`[${index}]`, part]);
  if (value instanceof Set) return Array.from(value, (part) => [" (one of its items)", part]);
  if (value instanceof Map) {
    return [...value].flatMap(([key, part]): [string, unknown][] => [
      [" (one of its keys)", key],
      [
        `.get(${typeof key === "string" || typeof key === "number" ? JSON.stringify(key) : "…"})`,
        part,
      ],
    ]);
  }
  return Object.entries(Object.getOwnPropertyDescriptors(value))
    .map(([key, { value: part }]) => [`.${key}`, part]);
}
