import type { Pointer } from "./c_api.ts";
import type { Interpreter } from "./interpreter.ts";

/** How the instances of a class become plain objects: see `describe` in `inside/shapes.py`. */
interface Description {
  readonly name: string;
  /** "api": a class of the API. "own": one of the program, which its objects name. */
  readonly origin: "api" | "own";
  /** Keys that every object has, such as `type`, with their values. */
  readonly constants: readonly (readonly [key: string, value: string])[];
  readonly fields: readonly (Omit<Field, "name" | "attribute"> & { readonly name: string })[];
  /** True if its instances may have other attributes than `fields`. */
  readonly isOpen: boolean;
  readonly isFrozen: boolean;
  readonly isTuple: boolean;
  /**
   * Offset of the word that counts an instance's attributes. 0 if it cannot have others than
   * `fields`, and -1 if only Python can tell.
   */
  readonly countOffset: number;
}

export interface Shape extends Omit<Description, "fields"> {
  readonly type: Pointer;
  readonly fields: readonly Field[];
  /** Prototype of the copies that traces show and searches compare. It names the class. */
  readonly prototype: object;
}

interface Field {
  readonly name: Pointer;
  /** The same name, as a text. */
  readonly attribute: string;
  /** Its name in the engine. */
  readonly key: string;
  readonly isRequired: boolean;
  /** True if the API declares it, so that the checks may read it. */
  readonly isChecked: boolean;
  /** True if the API also names its type: see `Reading`. */
  readonly isPlain: boolean;
}

export type PlainObject = Readonly<Record<string, unknown>>;

/** The classes at the top level of an API file and of a program. Only these can be sent or saved. */
export class Shapes {
  readonly #byType = new Map<Pointer, Shape>();
  readonly #ownByName = new Map<unknown, Shape>();
  /** The API's classes, those with the most constants and fields first. */
  readonly #apiShapes: Shape[] = [];
  /** By class of the API: the class that its objects get, which may be the program's subclass. */
  readonly #receivers = new Map<Shape, Shape>();

  constructor(python: Interpreter) {
    const { c } = python;
    const types = python.run("list_classes");
    const shapes = Array.from({ length: c.PyList_Size(types) }, (_, index): Shape => {
      const type = c.PyList_GetItem(types, index);
      const description = python.ask<Description>("describe_class", python.hold(type));
      const fields = description.fields.map((field) => ({
        ...field,
        name: python.name(field.name),
        attribute: field.name,
      }));
      return {
        ...description,
        type,
        fields,
        prototype: { constructor: { name: description.name } },
      };
    });
    for (const shape of shapes) {
      this.#byType.set(shape.type, shape);
      if (shape.origin === "own") this.#ownByName.set(shape.name, shape);
      else this.#apiShapes.push(shape);
    }
    this.#apiShapes.sort((one, other) =>
      other.constants.length - one.constants.length || other.fields.length - one.fields.length
    );
    for (const shape of this.#apiShapes) {
      const receiver = python.run("find_receiver", python.hold(shape.type));
      this.#receivers.set(shape, this.#byType.get(receiver) ?? shape);
    }
  }

  ofType(type: Pointer): Shape | undefined {
    return this.#byType.get(type);
  }

  /** Returns the class that a plain object was copied from, if any. */
  ofObject(object: PlainObject): Shape | undefined {
    const own = this.#ownByName.get(object.class ?? object.type);
    if (own !== undefined && hasFields(object, own)) return own;
    for (const shape of this.#apiShapes) {
      if (
        hasFields(object, shape) && (shape.constants.length > 0 || hasOnlyFields(object, shape))
      ) {
        return this.#receivers.get(shape);
      }
    }
    return undefined;
  }

  /** Returns the API's class for messages with this `type`, if there is one. */
  ofMessageType(type: unknown): Shape | undefined {
    return this.#apiShapes.find(({ constants }) =>
      constants.some(([key, value]) => key === "type" && value === type)
    );
  }
}

/** Bits of the word at `countOffset`: the number of attributes, and whether that is valid. */
const ATTRIBUTE_COUNT = { mask: 0xff_00_ff_00 | 0, shift: 8, valid: 1 << 24 };

/** Returns whether an instance of a dataclass or named tuple has attributes that are no fields. */
export function hasExtras(python: Interpreter, pointer: Pointer, shape: Shape): boolean {
  const { countOffset, fields } = shape;
  if (countOffset === 0) return false;
  const { mask, shift, valid } = ATTRIBUTE_COUNT;
  const word = countOffset < 0 ? 0 : python.words[(pointer + countOffset) >> 2];
  if ((word & mask) === (valid | fields.length << shift)) return false;
  return python.run("has_extras", python.hold(pointer)) === python.true;
}

function hasFields(object: PlainObject, { constants, fields }: Shape): boolean {
  for (let index = 0; index < constants.length; index++) {
    if (object[constants[index][0]] !== constants[index][1]) return false;
  }
  for (let index = 0; index < fields.length; index++) {
    if (fields[index].isRequired && !Object.hasOwn(object, fields[index].key)) return false;
  }
  return true;
}

function hasOnlyFields(object: PlainObject, { fields }: Shape): boolean {
  return Object.keys(object).every((key) => fields.some((field) => field.key === key));
}

/** Returns whether an object has a field by which traces name messages. */
export function hasKind({ type, kind, op }: PlainObject): boolean {
  return typeof type === "string" || typeof kind === "string" || typeof op === "string";
}
