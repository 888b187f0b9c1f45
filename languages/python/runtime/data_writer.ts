import type { Data } from "@/engine/types.ts";
import { readTypeLabel } from "@/engine/world/foreign.ts";
import { type AliasLabel, readAliasLabel } from "./aliases.ts";
import type { Pointer } from "./c_api.ts";
import type { Interpreter } from "./interpreter.ts";
import { hasKind, type PlainObject, type Shape, type Shapes } from "./shapes.ts";

/** Copies the engine's data into Python. `DataReader` reverses it. */
export class DataWriter {
  /** Number of objects written so far that Python can change. */
  mutableCount = 0;
  /** Number of values written so far. */
  partCount = 0;
  readonly #python: Interpreter;
  readonly #shapes: Shapes;
  /** The objects that occur several times in the current value, by their number: see `Aliases`. */
  readonly #shared = new Map<string, Pointer>();

  constructor(python: Interpreter, shapes: Shapes) {
    this.#python = python;
    this.#shapes = shapes;
  }

  /** Returns a new reference. */
  write(value: Data): Pointer {
    try {
      return this.#write(value);
    } finally {
      if (this.#shared.size > 0) {
        for (const pointer of this.#shared.values()) this.#python.release(pointer);
        this.#shared.clear();
      }
    }
  }

  #write(value: Data): Pointer {
    const python = this.#python;
    this.partCount++;
    switch (typeof value) {
      case "string":
        return python.strings.write(value);
      case "number":
        if (value === (value | 0)) return python.newInt(value | 0);
        return Number.isInteger(value)
          ? python.c.PyLong_FromDouble(value)
          : python.c.PyFloat_FromDouble(value);
      case "boolean":
        return value ? python.true : python.false;
      case "bigint":
        return this.#writeLabeled("int", value.toString(16));
      case "object":
        return value === null ? python.none : this.#writeObject(value);
      default:
        return python.none;
    }
  }

  #writeObject(value: object): Pointer {
    const python = this.#python;
    if (Array.isArray(value)) {
      this.mutableCount++;
      return this.#writeList(value);
    }
    if (value instanceof Map) return this.#fill(python.c.PyDict_New(), value);
    if (value instanceof Set) {
      this.mutableCount++;
      return this.#convertList([...value], python.c.PySet_New);
    }
    const object = value as PlainObject;
    const shape = this.#shapes.ofObject(object);
    if (shape !== undefined) return this.#writeInstance(object, shape);
    const entries = Object.entries(object);
    const labeled = readTypeLabel(entries);
    if (labeled !== undefined) return this.#writeLabeled(labeled.type, labeled.content as Data);
    // Any other dict would come back as a Map.
    return this.#fill(hasKind(object) ? python.c.PyDict_New() : python.run("Record"), entries);
  }

  #writeList(items: readonly Data[]): Pointer {
    const { c } = this.#python;
    const list = this.#python.check(c.PyList_New(items.length));
    for (let index = 0; index < items.length; index++) {
      c.PyList_SetItem(list, index, this.#write(items[index]));
    }
    return list;
  }

  #convertList(items: readonly Data[], convert: (list: Pointer) => Pointer): Pointer {
    const list = this.#writeList(items);
    const converted = this.#python.check(convert(list));
    this.#python.release(list);
    return converted;
  }

  #fill(dict: Pointer, entries: ReadonlyMap<unknown, unknown> | [string, unknown][]): Pointer {
    this.mutableCount++;
    // With frozen prototypes, `for...of` creates an array for each entry of a Map.
    if (Array.isArray(entries)) entries.forEach((entry) => this.#setItem(dict, entry[0], entry[1]));
    else entries.forEach((part, key) => this.#setItem(dict, key, part));
    return dict;
  }

  #setItem(dict: Pointer, key: unknown, part: unknown): void {
    const python = this.#python;
    const keyPointer = this.#write(key as Data);
    const partPointer = this.#write(part as Data);
    if (python.c.PyDict_SetItem(dict, keyPointer, partPointer) < 0) python.check(0);
    python.release(keyPointer);
    python.release(partPointer);
  }

  #writeLabeled(type: string, content: Data): Pointer {
    const python = this.#python;
    if (type === "tuple") return this.#convertList(content as Data[], python.c.PySequence_Tuple);
    if (type === "float") return python.c.PyFloat_FromDouble(Number(content));
    const alias = readAliasLabel(type);
    if (alias !== undefined) return this.#writeShared(alias, content);
    return python.run("from_data", python.strings.write(type), this.#write(content));
  }

  #writeShared({ id, isFirst }: AliasLabel, content: Data): Pointer {
    const python = this.#python;
    const known = this.#shared.get(id);
    if (known !== undefined && !isFirst) return python.hold(known);
    const pointer = this.#write(content);
    if (known !== undefined) python.release(known);
    this.#shared.set(id, python.hold(pointer));
    return pointer;
  }

  #writeInstance(object: PlainObject, shape: Shape): Pointer {
    const instance = this.#writeFields(object, shape);
    if (shape.isOpen || object.__dict__ === undefined) return instance;
    return this.#python.run("set_attributes", instance, this.#write(object.__dict__ as Data));
  }

  /** Like `pickle`, this does not call `__init__`. */
  #writeFields(object: PlainObject, shape: Shape): Pointer {
    const python = this.#python;
    if (shape.isTuple) {
      const items = this.#writeList(shape.fields.map(({ key }) => object[key] as Data));
      return python.run("create_tuple", python.hold(shape.type), items);
    }
    if (!shape.isFrozen) this.mutableCount++;
    if (shape.isOpen) {
      const attributes = this.#fill(python.c.PyDict_New(), Object.entries(object));
      return python.run("create_instance", python.hold(shape.type), attributes);
    }
    const instance = python.check(python.c.PyType_GenericAlloc(shape.type, 0));
    let isComplete = true;
    for (let index = 0; index < shape.fields.length; index++) {
      const { key, name, isRequired } = shape.fields[index];
      if (!isRequired && (object[key] === undefined || !Object.hasOwn(object, key))) {
        isComplete = false;
        continue;
      }
      const part = this.#write(object[key] as Data);
      if (python.c.PyObject_GenericSetAttr(instance, name, part) < 0) python.check(0);
      python.release(part);
    }
    return isComplete ? instance : python.run("add_defaults", instance);
  }
}
