import type { Data } from "@/engine/types.ts";
import { DATA_DEPTH_MAX } from "@/engine/world/copy_data.ts";
import { markAsDataLimit } from "@/engine/world/data_limit.ts";
import { addTypeLabel, readTypeLabel } from "@/engine/world/foreign.ts";
import { Aliases } from "./aliases.ts";
import type { Pointer } from "./c_api.ts";
import { NotDataError, TooLargeError } from "./errors.ts";
import type { Interpreter } from "./interpreter.ts";
import { REFUSAL } from "./refusal.ts";
import { hasExtras, hasKind, type PlainObject, type Shape, type Shapes } from "./shapes.ts";
import { ValueReader } from "./value_reader.ts";

/**
 * How much of a value a copy keeps.
 *
 * - "exact": everything, since only the program reads it.
 * - "compared": its types, but 2.0 becomes 2 and aliases become copies, since checks compare it.
 * - "plain": the type that the API names. A tuple becomes an array, a Counter a Map, an enum its
 *   value, and any int a number.
 */
export type Reading = "exact" | "compared" | "plain";

/**
 * Copies data out of Python, so that `DataWriter` can restore it with its types.
 *
 * | Python                              | the engine                                |
 * | ----------------------------------- | ----------------------------------------- |
 * | None, bool, float, str, list, set   | null, boolean, number, string, array, Set |
 * | int                                 | number, or bigint if that is not exact    |
 * | dict                                | Map, or object if it has a `type`         |
 * | instance of a class at the top level | object, usually with the class as `type` |
 * | tuple, enum, Counter and the like   | their content with a type label           |
 * | attributes beside a dataclass's fields | a Map in the field `__dict__`          |
 */
export class DataReader extends ValueReader {
  /** Number of objects read so far that Python can change. */
  mutableCount = 0;
  readonly #shapes: Shapes;
  readonly #recordType: Pointer;
  readonly #aliases = new Aliases();
  /** Objects that were made for this value. They are held, so that no other gets their address. */
  readonly #temporaries: Pointer[] = [];
  /** The object that is being read at each depth, to tell a cycle from a deep value. */
  readonly #containers = new Uint32Array(DATA_DEPTH_MAX + 2);

  constructor(python: Interpreter, shapes: Shapes) {
    super(python);
    this.#shapes = shapes;
    this.#recordType = python.typeOf(python.run("Record"));
  }

  /**
   * @param name the value's name in an error: `message`, as in `message.votes`.
   * @throws NotDataError
   */
  read(pointer: Pointer, reading: Reading, name: string): Data {
    const { partCount } = this;
    this.isExact = reading === "exact";
    this.begin();
    try {
      const value = reading === "plain" ? this.#readPlain(pointer, 0) : this.readValue(pointer, 0);
      if (!this.#aliases.startLabeling()) return value as Data;
      this.partCount = partCount;
      this.begin();
      return this.readValue(pointer, 0) as Data;
    } catch (error) {
      if (error instanceof TooLargeError) throw markAsDataLimit(error);
      throw error instanceof Refusal ? this.#explain(error, pointer, name) : error;
    } finally {
      this.#aliases.clear();
      this.#releaseTemporaries();
    }
  }

  #releaseTemporaries(): void {
    while (this.#temporaries.length > 0) this.python.release(this.#temporaries.pop()!);
  }

  #explain({ pointers, message }: Refusal, root: Pointer, name: string): NotDataError {
    const { python } = this;
    const path = python.run("find_path", ...[root, ...pointers].map((each) => python.hold(each)));
    this.#temporaries.push(path);
    return new NotDataError(`${REFUSAL}: ${name}${python.strings.read(path)} ${message}`);
  }

  #readPlain(pointer: Pointer, depth: number): unknown {
    const { python } = this;
    const value = this.readValue(pointer, depth);
    if (typeof value === "bigint") return Number(value);
    const isLabeled = typeof value === "object" && value !== null && !Array.isArray(value) &&
      this.#shapes.ofType(python.typeOf(pointer)) === undefined &&
      readTypeLabel(Object.entries(value)) !== undefined;
    return isLabeled ? this.takeValue(python.run("simplify", python.hold(pointer)), depth) : value;
  }

  protected readObject(pointer: Pointer, type: Pointer, depth: number): unknown {
    const { types } = this;
    this.#containers[depth] = pointer;
    if (depth > DATA_DEPTH_MAX) {
      const isCycle = new Set(this.#containers.subarray(1)).size < depth;
      if (isCycle) throw new Refusal("refers to itself", pointer);
      throw new TooLargeError(`a value is nested deeper than ${DATA_DEPTH_MAX} levels`);
    }
    const shape = this.#shapes.ofType(type);
    if (shape !== undefined) {
      if (shape.isOpen) return this.#readOpenInstance(pointer, depth);
      const object = this.#readInstance(pointer, shape, depth);
      return shape.isFrozen ? object : this.#finishMutable(pointer, object, depth);
    }
    if (type === types.tuple) return labelTuple(this.readItems(pointer, depth));
    let copy: unknown;
    if (type === types.list) copy = this.readItems(pointer, depth);
    else if (type === types.set) copy = toSet(this.readItems(pointer, depth));
    else if (type === types.dict) copy = this.#toObjectIfMessage(this.readEntries(pointer, depth));
    else if (type === this.#recordType) copy = toObject(this.readEntries(pointer, depth));
    else return this.#readOther(pointer, depth);
    return this.#finishMutable(pointer, copy, depth);
  }

  #finishMutable(pointer: Pointer, copy: unknown, depth: number): unknown {
    this.mutableCount++;
    // Only a cycle could lead to the whole value again.
    return this.isExact && depth > 1 ? this.#aliases.visit(pointer, copy as Data) : copy;
  }

  /** Reads the result of `to_data` in `inside/sending.py`. */
  #readOther(pointer: Pointer, depth: number): unknown {
    const { python } = this;
    const result = python.run("to_data", python.hold(pointer));
    this.#temporaries.push(result);
    if (python.typeOf(result) !== this.types.tuple) {
      throw new Refusal(String(this.readValue(result, depth)), pointer);
    }
    const item = (index: number) => python.check(python.c.PyTuple_GetItem(result, index));
    let content: unknown;
    try {
      // Attributes may have the names that would make a dict a message.
      content = python.typeOf(item(1)) === this.types.dict
        ? this.readEntries(item(1), depth)
        : this.readValue(item(1), depth);
    } catch (error) {
      if (error instanceof Refusal) error.pointers.push(pointer);
      throw error;
    }
    const copy = addTypeLabel(String(this.readValue(item(0), depth)), content as Data);
    return item(2) === python.true ? this.#finishMutable(pointer, copy, depth) : copy;
  }

  #readOpenInstance(pointer: Pointer, depth: number): unknown {
    const { python } = this;
    const attributes = python.run("read_attributes", python.hold(pointer));
    if (attributes === python.none) return this.#readOther(pointer, depth);
    this.#temporaries.push(attributes);
    const object = Object.fromEntries(this.readEntries(attributes, depth));
    return this.#finishMutable(pointer, object, depth);
  }

  /** Makes an object of a dict such as `{"type": "ping"}`, so that traces can name it. */
  #toObjectIfMessage(entries: Map<unknown, unknown>): unknown {
    const type = entries.get("type");
    if (!hasKind({ type, kind: entries.get("kind"), op: entries.get("op") })) return entries;
    const apiShape = this.#shapes.ofMessageType(type);
    if (apiShape !== undefined) {
      throw new NotDataError(
        `Use the class ${apiShape.name} of api.py for this message, not a dict`,
      );
    }
    // An object would change the order of keys such as "10" and "9".
    const hasNames = [...entries.keys()].every((key) =>
      typeof key === "string" && !/^\d/.test(key)
    );
    const object = hasNames ? Object.fromEntries(entries) : undefined;
    return object !== undefined && this.#shapes.ofObject(object) === undefined ? object : entries;
  }

  #readInstance(pointer: Pointer, shape: Shape, depth: number): PlainObject {
    const { python, isExact } = this;
    const { constants, fields } = shape;
    const object: Record<string, unknown> = {};
    for (let index = 0; index < constants.length; index++) {
      object[constants[index][0]] = constants[index][1];
    }
    for (let index = 0; index < fields.length; index++) {
      const { name, key, isPlain, isChecked } = fields[index];
      const part = python.check(python.c.PyObject_GetAttr(pointer, name));
      this.isExact = isExact && !isChecked;
      object[key] = isPlain ? toObject(this.#readPlain(part, depth)) : this.readValue(part, depth);
      python.release(part);
    }
    this.isExact = isExact;
    if (hasExtras(python, pointer, shape)) {
      const extras = python.run("list_extras", python.hold(pointer));
      this.#temporaries.push(extras);
      object.__dict__ = this.readEntries(extras, depth);
    }
    return object;
  }
}

/** A part of a value cannot be copied. `DataReader.read` adds its path. */
class Refusal {
  /** The part, and some of the objects that contain it, from the inside out. */
  readonly pointers: Pointer[];

  constructor(readonly message: string, pointer: Pointer) {
    this.pointers = [pointer];
  }
}

/** The same as `addTypeLabel`. Tuples are the most common values with a label, and a literal is faster. */
function labelTuple(items: readonly unknown[]): unknown {
  return { "(tuple)": items };
}

/** With frozen prototypes, `new Set(items)` takes several times as long. */
function toSet(items: readonly unknown[]): Set<unknown> {
  const set = new Set();
  for (let index = 0; index < items.length; index++) set.add(items[index]);
  return set;
}

/** Makes a plain object of a Map whose keys are strings. Returns any other value as it is. */
export function toObject(value: unknown): unknown {
  const isObject = value instanceof Map &&
    [...value.keys()].every((key) => typeof key === "string");
  return isObject ? Object.fromEntries(value) : value;
}
