import type { Data } from "@/engine/types.ts";
import { addTypeLabel } from "@/engine/world/foreign.ts";
import type { Pointer } from "./c_api.ts";

export interface AliasLabel {
  readonly id: string;
  readonly isFirst: boolean;
}

/** Up to this length, searching a list for each of its items is faster than sorting it. */
const SHORT_LENGTH_MAX = 32;

/**
 * Finds the objects that occur twice in one value, as in `[row, row]`. The engine's data is a tree,
 * so each occurrence keeps its content, in a label: `(shared 0)` for the first, `(same 0)` for the
 * others. Few values have such an object, and only those are read a second time to get the labels.
 */
export class Aliases {
  /** Filling a Set would take longer than searching this list at the end. */
  #seen: Pointer[] = [];
  readonly #repeated = new Set<Pointer>();
  /** The numbers of the repeated objects, during the second reading. */
  #ids: Map<Pointer, number> | undefined;

  /** Returns the copy of an object, with a label if it needs one. */
  visit(pointer: Pointer, copy: Data): Data {
    const ids = this.#ids;
    if (ids === undefined) {
      this.#seen.push(pointer);
      return copy;
    }
    if (!this.#repeated.has(pointer)) return copy;
    if (ids.has(pointer)) return addTypeLabel(`same ${ids.get(pointer)}`, copy);
    ids.set(pointer, ids.size);
    return addTypeLabel(`shared ${ids.size - 1}`, copy);
  }

  /** Returns whether the value must be read again. */
  startLabeling(): boolean {
    const isShort = this.#seen.length <= SHORT_LENGTH_MAX;
    const list = isShort ? this.#seen : new Int32Array(this.#seen).sort();
    for (let index = 1; index < list.length; index++) {
      const pointer = list[index];
      const isRepeated = isShort ? list.indexOf(pointer) < index : pointer === list[index - 1];
      if (isRepeated) this.#repeated.add(pointer);
    }
    if (this.#repeated.size === 0) return false;
    this.#ids = new Map();
    return true;
  }

  clear(): void {
    if (this.#seen.length === 0) return;
    this.#seen = [];
    if (this.#repeated.size > 0) this.#repeated.clear();
    this.#ids = undefined;
  }
}

/** Returns undefined for the label of a type. */
export function readAliasLabel(label: string): AliasLabel | undefined {
  const match = /^(shared|same) (\d+)$/.exec(label);
  return match === null ? undefined : { id: match[2], isFirst: match[1] === "shared" };
}
