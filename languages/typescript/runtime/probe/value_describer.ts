/** Reads values only through descriptors and built-ins, so none of the program's code runs. */
import { escapeConfusingCharacters } from "@/engine/monitors/canonical_text.ts";
import {
  BRIEF_LENGTH_MAX,
  FULL_LENGTH_MAX,
  PROBED_PARTS_MAX,
  type ProbedPart,
  type ProbedValue,
} from "@/languages/probe.ts";

/** Maximum number of parts that are read of one object. */
const PARTS_MAX = 200;
/** Maximum number of characters that a replay formats, drafts included. Later values are cut. */
const CHARACTERS_TOTAL = 20_000_000;
/** Maximum depth of the parts that are shown, and of the prototypes that are searched. */
const DEPTH_MAX = 8;
/** Maximum length of a string that is read. Reading any part of it may copy all of it. */
const STRING_LENGTH_MAX = 20_000;
const BIGINT_MAX = 1e300;
/** Length to which a string may be cut to make room for other parts. */
const TEXT_LENGTH_MIN = 24;
const REST_LENGTH = ", … 10 more".length;

const IDENTIFIER = /^[A-Za-z_$][\w$]{0,29}$/;
const PLAIN_TEXT = /^[\w .:-]*$/;
/** Stands for the value of a getter. */
const UNREAD = Symbol();
const TYPED_ARRAY = Object.getPrototypeOf(Int8Array);
const COLLECTIONS = [Map, Set, TYPED_ARRAY];
const ITERATOR = { prototype: Object.getPrototypeOf(Object.getPrototypeOf([].values())) };
/** Classes whose contents are not in ordinary fields. */
const OPAQUE_CLASSES = [ITERATOR, String, RegExp, WeakMap, WeakSet, ArrayBuffer, DataView];

/** The parts of an object that have been read, the most telling first. */
interface Contents {
  readonly kind: "list" | "Set" | "Map" | "record";
  readonly size: number;
  readonly entries: readonly (readonly [key: unknown, value: unknown])[];
}

/** Describes the values of one replay. */
export class ValueDescriber {
  readonly #identities = new WeakMap<object, ProbedValue>();
  /** The first keys of large objects. JavaScript can only list all of them, which takes long. */
  readonly #firstKeys = new WeakMap<object, string[]>();
  #objectCount = 0;
  #remainingCharacters = CHARACTERS_TOTAL;

  /** @param hidingClasses names of the classes with `#` fields, which cannot be read from outside. */
  constructor(private readonly hidingClasses: ReadonlySet<string | undefined>) {}

  describe(value: unknown, wantsContents: boolean, wantsParts = false): ProbedValue {
    const described = this.#describeWhole(value, wantsContents);
    if (
      typeof value === "string" && value.length <= FULL_LENGTH_MAX && described.brief.includes("…")
    ) {
      return { ...described, key: value };
    }
    const parts = wantsParts && isObject(value) && this.#listParts(value);
    return parts ? { ...described, parts } : described;
  }

  #listParts(collection: object): ProbedPart[] | undefined {
    const isPlain = [null, Object.prototype].includes(Object.getPrototypeOf(collection));
    const read = (count: number) =>
      readCollection(collection, count) ??
        (isPlain ? this.#readRecord(collection, count) : undefined);
    if ((read(0)?.size ?? Infinity) > PROBED_PARTS_MAX) return undefined;
    const { kind, entries } = read(PROBED_PARTS_MAX)!;
    return (kind === "list" ? entries.toReversed() : entries).map(([key, value]) => ({
      key: kind === "list" ? undefined : this.describe(key, false),
      value: this.describe(value, false),
    }));
  }

  #describeWhole(value: unknown, wantsContents: boolean): ProbedValue {
    const identity = isObject(value) ? this.#identify(value) : undefined;
    if (!wantsContents) return identity ?? { brief: formatPrimitive(value, BRIEF_LENGTH_MAX) };
    const room = this.#remainingCharacters < 0 ? BRIEF_LENGTH_MAX : FULL_LENGTH_MAX;
    const full = this.#format(value, room, []);
    this.#remainingCharacters -= full.length;
    if (full.length <= BRIEF_LENGTH_MAX) return { ...identity, brief: full };
    return { ...identity, brief: this.#format(value, BRIEF_LENGTH_MAX, []), full };
  }

  #identify(value: object): ProbedValue {
    if (!this.#identities.has(value)) {
      this.#identities.set(value, { brief: "", object: ++this.#objectCount });
    }
    return this.#identities.get(value)!;
  }

  /** Formats a value in `room` characters, or in the few that its shortest form needs. */
  #format(value: unknown, room: number, ancestors: readonly object[]): string {
    if (!isObject(value)) return formatPrimitive(value, room);
    if (typeof value === "function") return `function ${readName(value) ?? ""}`.trim();
    const isOpen = room > 0 && ancestors.length < DEPTH_MAX && !ancestors.includes(value);
    if (this.#remainingCharacters < 0) return "…";
    const count = isOpen ? Math.min(PARTS_MAX, Math.ceil(room / "0, ".length)) : 0;
    const contents = readCollection(value, count) ?? this.#readRecord(value, count);
    const { kind, size } = contents;
    const name = nameClass(value, kind);
    const enclose = (parts: readonly string[]): string =>
      kind === "list" ? `[${parts.toReversed().join(", ")}]` : `${name}{${parts.join(", ")}}`;
    const inside = room - enclose([]).length;
    const parts = this.#formatParts(contents, inside, ancestors.concat([value]));
    if (parts.length === size && !this.hidingClasses.has(name.trim())) return enclose(parts);
    const formatRest = (): string => {
      if (kind === "record" || inside < REST_LENGTH || size === 1) return "…";
      return `… ${size - parts.length} ${parts.length > 0 ? "more" : "items"}`;
    };
    while (parts.length > 0 && enclose(parts.concat(formatRest())).length > room) parts.pop();
    const text = enclose(parts.concat(formatRest()));
    return text.length <= room ? text : enclose(["…"]);
  }

  /** Formats the parts that fit. A record's objects get the room that its other fields leave. */
  #formatParts({ kind, entries }: Contents, room: number, ancestors: readonly object[]): string[] {
    const formatEntry = ([key, value]: Contents["entries"][number], length: number): string => {
      let label = "";
      if (kind === "Map") label = `${this.#format(key, length / 2, ancestors)} => `;
      if (kind === "record") label = `${formatKey(key as string)}: `;
      const text = label + this.#format(value, length - label.length, ancestors);
      this.#remainingCharacters -= text.length;
      return text;
    };
    const needs = entries.map((entry) => kind === "record" ? formatEntry(entry, 0).length + 2 : 0);
    let reserved = needs.reduce((sum, need) => sum + need, 0);
    const showsOnlyScalars = reserved > room + 2 && entries.some(([, value]) => !isObject(value));
    const parts: string[] = [];
    for (const [index, entry] of entries.entries()) {
      reserved -= needs[index];
      if (showsOnlyScalars && isObject(entry[1])) continue;
      const isItem = kind !== "record" && entries.length > 1;
      const part = formatEntry(entry, room - (isItem ? REST_LENGTH : reserved));
      if (part.length > room || (isItem && index > 0 && /^.….$/.test(part))) break;
      parts.push(part);
      room -= part.length + ", ".length;
    }
    return parts;
  }

  #readRecord(value: object, count: number): Contents {
    if (findClass(value, OPAQUE_CLASSES)) return { kind: "record", size: Infinity, entries: [] };
    const keys = this.#firstKeys.get(value) ?? Object.keys(value);
    this.#remainingCharacters -= keys.length;
    if (keys.length > PARTS_MAX) this.#firstKeys.set(value, keys.slice(0, PARTS_MAX + 1));
    else if (findClass(value, [Error]) && !keys.includes("message")) keys.unshift("message");
    const entries = keys.slice(0, count).filter((key) => Object.hasOwn(value, key))
      .map((key) => [key, readOwn(value, key)] as const);
    return { kind: "record", size: keys.length, entries };
  }
}

/** Returns the value of an object's own field, without calling a getter. */
export function readOwn(object: unknown, key: PropertyKey): unknown {
  const descriptor = isObject(object) ? Object.getOwnPropertyDescriptor(object, key) : undefined;
  return descriptor?.get === undefined ? descriptor?.value : UNREAD;
}

export function isCollection(value: unknown): boolean {
  return Array.isArray(value) || findClass(value, COLLECTIONS) !== undefined;
}

/** Like `instanceof`, which would follow a chain of prototypes of any length. */
function findClass(value: unknown, classes: readonly { prototype: unknown }[]): object | undefined {
  for (let depth = 0; isObject(value) && depth < DEPTH_MAX; depth++) {
    value = Object.getPrototypeOf(value);
    const found = classes.find(({ prototype }) => prototype === value);
    if (found !== undefined) return found;
  }
}

function readCollection(value: object, count: number): Contents | undefined {
  if (!isCollection(value)) return undefined;
  try {
    const type = findClass(value, [Map, Set]);
    if (type !== undefined) {
      const kind = type === Map ? "Map" : "Set";
      const { prototype } = kind === "Map" ? Map : Set;
      const size = Reflect.get(prototype, "size", value);
      const iterator = prototype.entries.call(value);
      const length = Math.min(size, count);
      return { kind, size, entries: Array.from({ length }, () => iterator.next().value!) };
    }
    const size: number = Array.isArray(value)
      ? value.length
      : Reflect.get(TYPED_ARRAY.prototype, "length", value);
    // The end of a list has its newest items.
    const indexes = Array.from({ length: Math.min(size, count) }, (_, index) => size - 1 - index);
    return { kind: "list", size, entries: indexes.map((index) => [index, readOwn(value, index)]) };
  } catch {
    // The object only inherits from a collection.
    return undefined;
  }
}

/** Returns the text before an object's braces. */
function nameClass(value: object, kind: Contents["kind"]): string {
  if (kind !== "record") return `${kind} `;
  const name = readName(readOwn(Object.getPrototypeOf(value), "constructor"));
  return name === undefined || name === "Object" ? "" : `${name} `;
}

function readName(value: unknown): string | undefined {
  const name = readOwn(value, "name");
  return typeof name === "string" && IDENTIFIER.test(name) ? name : undefined;
}

function isObject(value: unknown): value is object {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

function formatKey(key: string): string {
  return IDENTIFIER.test(key) ? key : formatString(key, BRIEF_LENGTH_MAX);
}

function formatPrimitive(value: unknown, room: number): string {
  const length = Math.max(room, TEXT_LENGTH_MIN);
  if (typeof value === "string") return formatString(value, length);
  if (typeof value === "symbol") return value === UNREAD ? "…" : "Symbol(…)";
  if (typeof value !== "bigint") return Object.is(value, -0) ? "-0" : String(value);
  const digits = value > -BIGINT_MAX && value < BIGINT_MAX ? String(value) : "…";
  return digits.length < length ? `${digits}n` : `${digits.slice(0, length - 2)}…n`;
}

function formatString(text: string, room: number): string {
  if (text.length > STRING_LENGTH_MAX) return `"…" (${text.length} characters)`;
  if (text.length + 2 <= room && PLAIN_TEXT.test(text)) return `"${text}"`;
  const code = escapeConfusingCharacters(JSON.stringify(text.slice(0, room)))
    .replace(/\p{Default_Ignorable_Code_Point}/gu, (found) => found.replace(/./g, escapeUnit));
  if (code.length <= room) return code;
  // Cut neither an escape nor a surrogate pair in half.
  const [start] = /^(?:\\u.{4}|\\[^u]|[^\\\p{Surrogate}])*/u.exec(code.slice(0, room - 2))!;
  return `${start}…"`;
}

function escapeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
