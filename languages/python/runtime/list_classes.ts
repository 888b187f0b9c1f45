import type { PythonClasses } from "../notation.ts";
import { classesOfCopies, describeClass } from "./labeled_fields_reader.ts";
import type { PlainObject, Shapes } from "./shapes.ts";

/** Matches a class whose base is an enum of the library. A label has only the name of its class. */
const ENUM_PATTERN = /^class (\w+)\([^)]*Enum\b/gm;

/** Returns the classes of a program, to show its data. Asks nothing of Python, so it needs no fuel. */
export function listClasses(shapes: Shapes, source: string): PythonClasses {
  let enumNames: readonly string[] | undefined;
  return {
    findClass(object) {
      const ofCopy = classesOfCopies.get(object);
      if (ofCopy !== undefined) return ofCopy;
      const shape = shapes.ofObject(object as PlainObject);
      if (shape === undefined) return undefined;
      if (!shape.isOpen) return describeClass(shape);
      const constants = ["class", "type"].filter((key) => Reflect.get(object, key) === shape.name);
      // Without a constant, only one key names the class, and the other is an attribute.
      if (shape.constants.length === 0) constants.length = 1;
      return { ...describeClass(shape), constants };
    },
    isEnum: (name) =>
      (enumNames ??= [...source.matchAll(ENUM_PATTERN)].map((match) => match[1])).includes(name),
  };
}
