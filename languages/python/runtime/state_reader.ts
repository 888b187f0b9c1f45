import { OFFSET, type Pointer } from "./c_api.ts";
import { FIELDS_DEPTH_MAX, FieldsReader } from "./fields_reader.ts";

/**
 * Copies an object for a search to compare. A trace shows only a name for a partial, an iterator or
 * a bound method, but here two objects get equal copies only if they behave the same.
 */
export class StateReader extends FieldsReader {
  protected override isExact = true;
  /** The classes, functions and enums' members that have been read. Python never frees them. */
  readonly #constants = new Map<Pointer, symbol>();
  #cutCount = 0;

  protected override readObject(pointer: Pointer, type: Pointer, depth: number): unknown {
    // Equal to nothing, so that the search replays the node.
    if (depth > FIELDS_DEPTH_MAX) return Symbol(`cut ${this.#cutCount++}`);
    // No list has an undefined item.
    if (type === this.types.tuple) return this.readItems(pointer, depth, [undefined]);
    return super.readObject(pointer, type, depth);
  }

  /** Reads the result of `list_state` in `inside/comparing.py`. */
  protected override readOther(pointer: Pointer, _prototype: unknown, depth: number): unknown {
    const { python } = this;
    const known = this.#constants.get(pointer);
    if (known !== undefined) return known;
    const state = python.run("list_state", python.hold(pointer));
    if (python.typeOf(state) !== this.types.tuple) {
      const constant = Symbol(String(this.takeValue(state, depth)));
      this.#constants.set(pointer, constant);
      return constant;
    }
    const item = (index: number) => python.check(python.c.PyTuple_GetItem(state, index));
    const copy: unknown[] = item(0) === python.true ? this.keep(pointer, []) : [];
    // A search would try other orders of a Map's entries.
    copy.push(
      item(1) === python.none ? null : Object.fromEntries(this.readEntries(item(1), depth)),
    );
    const length = python.words[(state + OFFSET.lengthOfTuple) >> 2];
    for (let index = 2; index < length; index++) copy.push(this.readValue(item(index), depth));
    python.release(state);
    return copy;
  }
}
