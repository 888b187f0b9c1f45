/** Finds the Python types of the engine's data, for sentences and for traces. */
import type { Data, DataTypes } from "@/engine/types.ts";
import { ForeignObject, readTypeLabel } from "@/engine/world/foreign.ts";
import type { Notation } from "@/engine/world/notation.ts";
import { CUT, type Json, listParts } from "@/engine/world/to_json.ts";
import { spellContainer, spellPrimitive } from "./spell_data.ts";

/** The class that an object of the engine has in Python. */
export interface PythonClass {
  readonly name: string;
  /** Keys that only tell the class, such as `type`. */
  readonly constants: readonly string[];
  /** Python's names of its fields, in order, by their keys. An instance may have more. */
  readonly names: ReadonlyMap<string, string>;
}

/** The classes of a program and its API. */
export interface PythonClasses {
  /** Returns undefined for an object that Python gets as a dict. */
  findClass(object: object): PythonClass | undefined;
  isEnum?(name: string): boolean;
}

/** A value without its type labels, and its own type without those of its parts. */
interface Typed {
  readonly content: unknown;
  readonly type: DataTypes;
  readonly ofClass?: PythonClass;
}

/** Matches the strings that a trace could also contain in place of another value: see `toJson`. */
const AMBIGUOUS_TEXT = /^(undefined|NaN|-?Infinity|-0|-?\d+n|…( \d+ more)?)$/;

/** Labels that mark an alias or an escaped string, and no class. */
const TRANSPARENT_LABELS = ["shared", "same", "str"];
/** Indexes of the parts of a result of `__reduce__` that a trace hides: all but its arguments. */
const REDUCED_DETAILS = ["0", "2", "3", "4", "5"];

const instanceTypes = new WeakMap<PythonClass, DataTypes>();

export class PythonNotation implements Notation {
  constructor(readonly classes: PythonClasses) {}

  /** The exercises on clocks format each timestamp to notice changes, so this must be quick. */
  format(value: Data): string {
    if (typeof value === "string") return JSON.stringify(value);
    if (Number.isSafeInteger(value) && value !== 0) return `${value}`;
    const { content, type, ofClass } = this.#readType(value);
    if (typeof content !== "object" || content === null) return spellPrimitive(content, type);
    const parts: string[] = [];
    if (ofClass !== undefined) {
      for (const key of listAttributeKeys(content, ofClass)) {
        parts.push(`${ofClass.names.get(key) ?? key}=${this.format(Object(content)[key])}`);
      }
    } else if (type.kind === "dict" || content instanceof Map) {
      for (const entry of content instanceof Map ? content : Object.entries(content)) {
        parts.push(`${this.format(entry[0])}: ${this.format(entry[1])}`);
      }
    } else for (const item of content as Iterable<Data>) parts.push(this.format(item));
    return spellContainer(parts, type);
  }

  findTypes(value: unknown, json: Json, isProvided = false): DataTypes {
    const { content, type: ownType } = this.#readType(value);
    const type = isProvided && ownType.kind === "dict" && !(content instanceof Map)
      ? describeProvided(content)
      : ownType;
    if (typeof content === "string" && type.kind === undefined && AMBIGUOUS_TEXT.test(content)) {
      return { ...type, kind: "string" };
    }
    if (typeof json !== "object" || json === null) return content === json ? type : keepName(type);
    if (typeof content !== "object" || content === null) return {};
    if (Array.isArray(json)) {
      const items = Symbol.iterator in content ? [...content as Iterable<unknown>] : [];
      const shown = listParts(json).filter(([key]) => key !== CUT);
      return {
        ...type,
        ...this.#findPartTypes(shown.map(([key]) => [key, items[Number(key)]]), json),
      };
    }
    const entries = listEntries(content);
    const keys = entries.length > 0 ? this.#readType(entries[0][0]).type : {};
    const fields = entries.map(([key, part]) =>
      [String(this.#readType(key).content), part] as const
    );
    return { ...type, ...hasTypes(keys) && { keys }, ...this.#findPartTypes(fields, json) };
  }

  /** Says only once what all parts have in common, since a log has many equal entries. */
  #findPartTypes(entries: readonly (readonly [string, unknown])[], json: object): DataTypes {
    const shown = new Map(listParts(json));
    const parts = entries.filter(([key]) => shown.has(key))
      .map(([key, part]) => [key, this.findTypes(part, shown.get(key)!)] as const);
    const typedParts = parts.filter(([, types]) => hasTypes(types));
    if (typedParts.length === 0) return {};
    const areEqual = new Set(parts.map(([, types]) => JSON.stringify(types))).size === 1;
    return areEqual ? { items: parts[0][1] } : { parts: Object.fromEntries(typedParts) };
  }

  #readType(value: unknown): Typed {
    if (typeof value !== "object" || value === null || Array.isArray(value)) {
      return { content: value, type: {} };
    }
    if (value instanceof ForeignObject) return this.#readType(value.readLabeledFields());
    if (value instanceof Set) return { content: value, type: { kind: "set" } };
    if (value instanceof Map) return { content: value, type: { kind: "dict", hasOwnNames: true } };
    const labeled = readTypeLabel(Object.entries(value));
    if (labeled !== undefined) return this.#readLabel(labeled.type, labeled.content);
    const ofClass = this.classes.findClass(value);
    if (ofClass === undefined) {
      // A program's dict becomes an object only if it has one of these keys: see `DataReader`.
      const hasOwnNames = "type" in value || "kind" in value || "op" in value;
      return { content: value, type: { kind: "dict", ...hasOwnNames && { hasOwnNames } } };
    }
    return { content: value, type: describeInstances(ofClass), ofClass };
  }

  /** A label is the name of a class, which a detail may follow: see `runtime/inside/sending.py`. */
  #readLabel(label: string, labeledContent: unknown): Typed {
    if (label === "tuple") return { content: labeledContent, type: { kind: "tuple" } };
    const [name, detail] = label.split(" ");
    const inner = this.#readType(labeledContent);
    const { content } = inner;
    if (TRANSPARENT_LABELS.includes(name)) return inner;
    if (detail === "reduced") {
      return { content, type: { kind: "instance", name, constants: REDUCED_DETAILS } };
    }
    if (name === "code" || name === "named") return { content, type: { kind: "code" } };
    const isMember = typeof content === "string" &&
      (detail === "enum" || this.classes.isEnum?.(name));
    return { ...inner, type: isMember ? { kind: "enum", name } : { ...inner.type, name } };
  }
}

/** The API has no class for the exercise's own messages, but they should look like the others. */
function describeProvided(object: unknown): DataTypes {
  const { type: name } = Object(object);
  return typeof name === "string" && /^[A-Z]\w*$/.test(name)
    ? { kind: "instance", name, constants: ["type"], isProvided: true }
    : { kind: "dict", isProvided: true };
}

/** A value that a trace has cut, or has replaced by a text, is no longer a container. */
function keepName(type: DataTypes): DataTypes {
  return type.kind === undefined ? type : {};
}

function hasTypes(types: DataTypes): boolean {
  return Object.keys(types).length > 0;
}

function listEntries(container: object): [unknown, unknown][] {
  return container instanceof Map ? [...container] : Object.entries(container);
}

/** Returns the keys of a class's fields in their order, and then any others. */
function listAttributeKeys(object: object, { constants, names }: PythonClass): string[] {
  const keys: string[] = [];
  for (const key of names.keys()) if (Object.hasOwn(object, key)) keys.push(key);
  for (const key of Object.keys(object)) {
    if (!names.has(key) && !constants.includes(key)) keys.push(key);
  }
  return keys;
}

/** Returns the type of a class's instances. It is the same for all of them. */
function describeInstances(ofClass: PythonClass): DataTypes {
  let type = instanceTypes.get(ofClass);
  if (type === undefined) {
    const { name, constants, names } = ofClass;
    const hasOwnNames = [...names].every(([key, name]) => key === name);
    type = {
      kind: "instance",
      name,
      ...constants.length > 0 && { constants },
      ...hasOwnNames && { hasOwnNames },
    };
    instanceTypes.set(ofClass, type);
  }
  return type;
}
