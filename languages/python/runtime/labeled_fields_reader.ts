import type { Data } from "@/engine/types.ts";
import { addTypeLabel } from "@/engine/world/foreign.ts";
import type { PythonClass } from "../notation.ts";
import type { Pointer } from "./c_api.ts";
import { FieldsReader } from "./fields_reader.ts";
import type { Shape } from "./shapes.ts";

/** The class of each instance that a `LabeledFieldsReader` has copied. */
export const classesOfCopies = new WeakMap<object, PythonClass>();

/** Copies an object like `FieldsReader`, but with labels for the types that a trace's JSON loses. */
export class LabeledFieldsReader extends FieldsReader {
  protected override isExact = true;

  protected override readObject(pointer: Pointer, type: Pointer, depth: number): unknown {
    const copy = super.readObject(pointer, type, depth);
    if (type === this.types.tuple) return addTypeLabel("tuple", copy as Data);
    const shape = this.shapes.ofType(type);
    if (shape !== undefined && typeof copy === "object" && copy !== null) {
      classesOfCopies.set(copy, { ...describeClass(shape), constants: [] });
    }
    return copy;
  }

  protected override finishCopy(copy: unknown, kind: unknown, shown: Pointer): unknown {
    if (kind === "engine") return copy;
    if (kind === "code") return addTypeLabel("code", copy as Data);
    const { python } = this;
    const name = String(this.readValue(python.check(python.c.PyTuple_GetItem(shown, 2)), 0));
    if (kind !== "fields") return addTypeLabel(`${name} ${kind}`, copy as Data);
    classesOfCopies.set(copy as object, { name, constants: [], names: new Map() });
    return copy;
  }
}

const classesOfShapes = new WeakMap<Shape, PythonClass>();

export function describeClass(shape: Shape): PythonClass {
  const described = classesOfShapes.get(shape) ?? {
    name: shape.name,
    constants: shape.constants.map(([key]) => key),
    names: new Map(shape.fields.map(({ key, attribute }) => [key, attribute])),
  };
  classesOfShapes.set(shape, described);
  return described;
}
