import {
  BRIEF_LENGTH_MAX,
  FULL_LENGTH_MAX,
  PROBED_PARTS_MAX,
  type ProbedPart,
  type ProbedValue,
} from "../../probe.ts";
import { OFFSET, type Pointer } from "./c_api.ts";
import type { Interpreter } from "./interpreter.ts";

/** Minimum number of new values between two searches for those that the program has dropped. */
const NEW_VALUES_MIN = 1_000;

/**
 * An "object" has parts, and the text of a "scalar" never changes. An "opaque" value, such as a
 * generator, is never held, since freeing it may run the program's code.
 */
type Category = "object" | "scalar" | "opaque";

/** Numbers a program's objects, and gets the texts of values from `inside/probe/describing.py`. */
export class ProbedValues {
  /** True while no function of the program may start. */
  isDescribing = false;
  readonly #python: Interpreter;
  readonly #module: Pointer;
  /** Both maps hold their keys, so that nothing else gets these addresses. */
  readonly #categories = new Map<Pointer, Category>();
  readonly #known = new Map<Pointer, ProbedValue>();
  #objectCount = 0;
  #knownCountMax = NEW_VALUES_MIN;
  #memoryBytes = 0;

  constructor(python: Interpreter, module: Pointer) {
    this.#python = python;
    this.#module = module;
  }

  read(pointer: Pointer, wantsContents: boolean): ProbedValue {
    const number = this.#python.readSmallInt(pointer);
    if (number !== undefined) return { brief: String(number) };
    const value = this.#known.get(pointer) ?? this.#identify(pointer);
    const isComplete = value.object === undefined && !value.brief.includes("…");
    if (!wantsContents || isComplete) return value;
    const full = this.#describe(pointer, FULL_LENGTH_MAX);
    return full.length <= BRIEF_LENGTH_MAX
      ? { ...value, brief: full }
      : { ...value, brief: this.#describe(pointer, BRIEF_LENGTH_MAX), full };
  }

  /** Adds its `key` to a value that needs one. */
  addKey(pointer: Pointer, value: ProbedValue): ProbedValue {
    if (value.object === undefined && !value.brief.includes("…")) return value;
    const key = this.#ask("describe_key", pointer, this.#python.newInt(FULL_LENGTH_MAX));
    return key === "" || key.includes("…") ? value : { ...value, key };
  }

  /** Returns undefined for a large collection, and for any other value. */
  listParts(pointer: Pointer): ProbedPart[] | undefined {
    const python = this.#python;
    const tuple = this.#call("list_parts", pointer, python.newInt(PROBED_PARTS_MAX));
    const isTuple = python.typeOf(tuple) === python.c.PyTuple_Type.value;
    const length = isTuple ? python.words[(tuple + OFFSET.lengthOfTuple) >> 2] : 0;
    const first = (tuple + OFFSET.itemsOfTuple) >> 2;
    const [hasKeys, ...items] = python.words.slice(first, first + length);
    const parts = Array.from(
      { length: Math.min(items.length >> 1, PROBED_PARTS_MAX) },
      (_, index) => {
        const [key, value] = items.slice(2 * index, 2 * index + 2);
        return {
          key: python.readSmallInt(hasKeys) ? this.addKey(key, this.read(key, false)) : undefined,
          value: this.read(value, false),
        };
      },
    );
    python.release(tuple);
    return length === 0 ? undefined : parts;
  }

  #identify(pointer: Pointer): ProbedValue {
    const python = this.#python;
    const type = python.typeOf(pointer);
    if (!this.#categories.has(type)) {
      this.#categories.set(python.hold(type), this.#ask("classify", type) as Category);
    }
    const category = this.#categories.get(type);
    const value = category === "object"
      ? { brief: "", object: ++this.#objectCount }
      : { brief: this.#describe(pointer, BRIEF_LENGTH_MAX) };
    if (category === "opaque") return value;
    if (this.#known.size > this.#knownCountMax || python.bytes.length > this.#memoryBytes) {
      this.#releaseDropped();
    }
    this.#known.set(python.hold(pointer), value);
    return value;
  }

  #releaseDropped(): void {
    const python = this.#python;
    for (const pointer of this.#known.keys()) {
      if (python.words[(pointer + OFFSET.referenceCountOfObject) >> 2] > 1) continue;
      this.#known.delete(pointer);
      python.release(pointer);
    }
    this.#knownCountMax = 2 * this.#known.size + NEW_VALUES_MIN;
    this.#memoryBytes = python.bytes.length;
  }

  #describe(pointer: Pointer, lengthMax: number): string {
    const text = this.#ask("describe", pointer, this.#python.newInt(lengthMax));
    if (text.length <= lengthMax) return text;
    // Python counts an emoji as one character, and JavaScript as two.
    return `${text.slice(0, lengthMax - 1).replace(/\p{Surrogate}$/u, "")}…`;
  }

  #ask(name: string, subject: Pointer, ...others: Pointer[]): string {
    const python = this.#python;
    const answer = this.#call(name, subject, ...others);
    const isText = python.typeOf(answer) === python.c.PyUnicode_Type.value &&
      python.strings.measure(answer) <= FULL_LENGTH_MAX;
    const text = isText ? python.strings.read(answer) : "…";
    python.release(answer);
    return text;
  }

  #call(name: string, subject: Pointer, ...others: Pointer[]): Pointer {
    const python = this.#python;
    this.isDescribing = true;
    try {
      return python.call(this.#module, python.name(name), [python.hold(subject), ...others]);
    } finally {
      this.isDescribing = false;
    }
  }
}
