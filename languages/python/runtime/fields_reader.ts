import type { Pointer } from "./c_api.ts";
import type { Interpreter } from "./interpreter.ts";
import { hasExtras, type Shapes } from "./shapes.ts";
import { ValueReader } from "./value_reader.ts";

/** Maximum depth of a node's fields. Deeper ones are left out. */
export const FIELDS_DEPTH_MAX = 200;
const PARTS_MAX = 1_000_000;

/**
 * Copies any object out of Python, with its aliases and cycles, for a trace to show.
 * Unlike data, the copy never returns to Python.
 */
export class FieldsReader extends ValueReader {
  protected readonly shapes: Shapes;
  readonly #copies = new Map<Pointer, unknown>();
  #engineValues: readonly object[] = [];

  constructor(python: Interpreter, shapes: Shapes) {
    super(python);
    this.shapes = shapes;
  }

  /** @param engineValues the context and the functions that the object got from the engine. */
  read(pointer: Pointer, engineValues: readonly object[]): unknown {
    this.begin(PARTS_MAX);
    this.#engineValues = engineValues;
    this.#copies.clear();
    const fields = this.readValue(pointer, 0);
    for (const copied of this.#copies.keys()) this.python.release(copied);
    this.#copies.clear();
    return fields;
  }

  protected readObject(pointer: Pointer, type: Pointer, depth: number): unknown {
    const { python, types } = this;
    if (depth > FIELDS_DEPTH_MAX) return "…";
    if (type === types.tuple) return this.readItems(pointer, depth);
    const known = this.#copies.get(pointer);
    if (known !== undefined) return known;
    if (type === types.list) return this.readItems(pointer, depth, this.keep(pointer, []));
    if (type === types.dict) {
      return this.readEntries(pointer, depth, this.keep(pointer, new Map()));
    }
    if (type === types.set) {
      // Equal sets can have different orders, which no program should rely on.
      const items = this.readItems(pointer, depth).sort(compareItems);
      return this.keep(pointer, new Set(items));
    }
    const shape = this.shapes.ofType(type);
    if (shape === undefined || shape.isOpen || hasExtras(python, pointer, shape)) {
      return this.readOther(pointer, shape?.prototype, depth);
    }
    const object = Object.create(shape.prototype);
    // Whether two equal frozen objects are the same one makes no difference to a program.
    if (!shape.isFrozen) this.keep(pointer, object);
    for (const { name, key } of shape.fields) {
      object[key] = this.takeValue(python.check(python.c.PyObject_GetAttr(pointer, name)), depth);
    }
    return object;
  }

  protected readOther(
    pointer: Pointer,
    prototype: object = Object.prototype,
    depth: number,
  ): unknown {
    const { python } = this;
    const shown = python.run("show", python.hold(pointer));
    const [kind, content] = [0, 1].map((index) =>
      python.check(python.c.PyTuple_GetItem(shown, index))
    );
    let copy: unknown;
    const kindName = this.readValue(kind, depth);
    switch (kindName) {
      case "engine":
        copy = this.#engineValues[Number(this.readValue(content, depth))];
        break;
      case "fields":
        copy = this.keep(pointer, Object.create(prototype));
        for (const [key, value] of this.readEntries(content, depth)) {
          const field = { value, enumerable: true, configurable: true };
          Object.defineProperty(copy, String(key), field);
        }
        break;
      default:
        copy = this.readValue(content, depth);
    }
    copy = this.finishCopy(copy, kindName, shown);
    python.release(shown);
    return copy;
  }

  /** Called with the copy of an object, and with the result of `show` in `inside/shapes.py`. */
  protected finishCopy(copy: unknown, _kind: unknown, _shown: Pointer): unknown {
    return copy;
  }

  /** Holds the original, so that no other object gets its address. */
  protected keep<Copy>(pointer: Pointer, copy: Copy): Copy {
    this.#copies.set(this.python.hold(pointer), copy);
    return copy;
  }
}

function compareItems(one: unknown, other: unknown): number {
  const [first, second] = [one, other].map((item) => typeof item === "object" ? "" : String(item));
  return first < second ? -1 : Number(first > second);
}
