/**
 * The engine's side of programs in other languages, whose objects are not in the JavaScript heap.
 * Data always arrives as a copy, so checks and schedulers treat all languages alike.
 */
import type { Data } from "../types.ts";

/** Stands for an instance of one of the program's classes, and has its methods. */
export abstract class ForeignObject {
  /** Returns a copy of its fields, which a trace shows. */
  abstract readFields(): unknown;
  /** Returns the same copy with type labels, which only a trace needs. */
  readLabeledFields(): unknown {
    return this.readFields();
  }
  /**
   * Returns an independent copy.
   *
   * @param clone must be called with each value of the engine that the object refers to.
   * @throws NotCopyableError
   */
  abstract copy(clone: (value: unknown) => unknown): ForeignObject;
  /** Returns everything that its behavior depends on, which a search compares. */
  readState(): unknown {
    return this.readFields();
  }
}

/** Reads the original of a copy again. */
interface Mirror {
  read(): Data;
}

/** A subclass of this adds its private fields to any object. */
class Host {
  constructor(object: object) {
    return object;
  }
}

/** Keeps a mirror in its copy. A Map of all copies made the clocks' checks a tenth slower. */
class Mirrored extends Host {
  /** For frozen copies, to which a future JavaScript may not add private fields. */
  static #ofFrozen: WeakMap<object, Mirror | undefined> | undefined;
  /** False as long as only TypeScript has run, which then pays for no lookup. */
  static #isUsed = false;
  #mirror: Mirror | undefined;

  static get(copy: object): Mirror | undefined {
    if (!Mirrored.#isUsed) return undefined;
    return #mirror in copy ? copy.#mirror : Mirrored.#ofFrozen?.get(copy);
  }

  static set(copy: object, mirror: Mirror | undefined): void {
    Mirrored.#isUsed = true;
    if (#mirror in copy) copy.#mirror = mirror;
    else if (Object.isExtensible(copy)) new Mirrored(copy).#mirror = mirror;
    else (Mirrored.#ofFrozen ??= new WeakMap()).set(copy, mirror);
  }
}

/**
 * The mirrors of arguments and results whose original the program can still change. `copyData` looks
 * here, so a check notices such a change.
 */
export const mirrors: Pick<typeof Mirrored, "get" | "set"> = Mirrored;

/**
 * Wraps data whose type JavaScript lacks, so that it keeps the type on its way to another node: a
 * tuple becomes `{"(tuple)": [1, 2]}`. A trace has the content, and the type beside it.
 */
export function addTypeLabel(type: string, content: Data): Data {
  return { [`(${type})`]: content };
}

/** Returns type and content if these are the fields of a result of `addTypeLabel`. */
export function readTypeLabel(
  fields: readonly (readonly [string, unknown])[],
): { readonly type: string; readonly content: unknown } | undefined {
  if (fields.length !== 1) return undefined;
  const [[key, content]] = fields;
  return key.startsWith("(") && key.endsWith(")") ? { type: key.slice(1, -1), content } : undefined;
}
