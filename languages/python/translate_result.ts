/** Gives verdicts, replays and their traces Python's names. */
import type { DataTypes, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { listKeys, listParts } from "@/engine/world/to_json.ts";
import { REFUSAL } from "./runtime/refusal.ts";
import { EXCEPTION, TextTranslator, type Words } from "./translate.ts";

/** Words for a run that ends at a refused copy, where the program itself has not raised anything. */
const WORDS_OF_REFUSAL: Words = [
  [new RegExp(`\\bthrew\\b(.*?):? (?=${REFUSAL})`, "g"), "was stopped$1 by "],
  [
    /handles whatever happens without \w+ an exception/g,
    "passes on only values that can be copied",
  ],
  [/\bthrew(?: an exception)?\b/g, "was stopped"],
];

/** Fields of a result that are sentences, or parts of one. */
const TEXT_FIELDS = new Set(["message", "promise", "label", "sentence", "before", "after"]);
/** Fields of a result that contain data of the program, each with the field that has its types. */
const DATA_FIELDS = new Map([["payload", "types"], ["fields", "fieldTypes"]]);
/** Fields that go back to the engine, or that Python has written. */
const UNCHANGED_FIELDS = new Set(["schedule", "choices", "logs", "output", "provided"]);

/** Translates the sentences of a verdict or a replay, and the names of fields in its traces. */
export function translatePythonResult<Result>(result: Result, api: string): Result {
  return new ResultTranslator(api).result(result) as Result;
}

class ResultTranslator {
  readonly #texts: TextTranslator;
  /** By node: the types of its fields after the last event that was translated. */
  readonly #fieldTypes = new Map<unknown, DataTypes | undefined>();
  /** True inside a result whose failure is a refused copy. */
  #isInRefusal = false;

  constructor(api: string) {
    this.#texts = new TextTranslator(api);
  }

  result(value: unknown, key = ""): unknown {
    if (UNCHANGED_FIELDS.has(key)) return value;
    if (key === "types" || key === "fieldTypes") return this.#types(value as DataTypes | undefined);
    if (key === "firstNaN") return this.#fieldNames(Object(value));
    if (typeof value === "string") return TEXT_FIELDS.has(key) ? this.#text(value) : value;
    if (key === "sentence" && Array.isArray(value)) return this.#sentence(value);
    if (Array.isArray(value)) return value.map((item) => this.result(item, key));
    if (typeof value !== "object" || value === null) return value;
    const wasInRefusal = this.#isInRefusal;
    this.#isInRefusal ||= isRefusal(value);
    const entries = Object.keys(value).map((key) => [key, this.#field(value, key)]);
    this.#isInRefusal = wasInRefusal;
    return Object.fromEntries(entries);
  }

  #field(owner: object, key: string): unknown {
    const { [key]: value, types } = Object(owner);
    if (DATA_FIELDS.has(key)) return this.#data(value, Object(owner)[DATA_FIELDS.get(key)!]);
    if (key === "varying") return value && { ...value, name: this.#key(value.name, types) };
    const hasChanges = key === "changes" && Array.isArray(value);
    return hasChanges ? this.#changes(owner as TraceEvent) : this.result(value, key);
  }

  #sentence(parts: readonly unknown[]): unknown[] {
    const start = parts.findIndex((part) => typeof part === "string" && EXCEPTION.test(part));
    return parts.map((part, index) =>
      typeof part === "string" ? this.#text(part, start >= 0 && index > start) : this.result(part)
    );
  }

  #changes({ node, changes, fieldTypes }: TraceEvent): object[] {
    const oldTypes = this.#fieldTypes.get(node);
    const newTypes = fieldTypes ?? oldTypes;
    this.#fieldTypes.set(node, newTypes);
    return changes.map((change) => {
      const keys = listKeys(change);
      const types = change.isRemoved ? oldTypes : newTypes;
      const names = keys.map((key, index) =>
        this.#key(key, selectTypes(types, ...keys.slice(0, index)))
      );
      return {
        ...change,
        path: names.join("."),
        ...change.keys && { keys: names },
        before: this.#data(change.before, selectTypes(oldTypes ?? newTypes, ...keys)),
        after: this.#data(change.after, selectTypes(newTypes, ...keys)),
      };
    });
  }

  /** Translates the texts of an object that names a field of the program's data. */
  #fieldNames(value: object): object {
    return Object.fromEntries(
      Object.entries(value)
        .map((
          [key, part],
        ) => [key, typeof part === "string" ? this.#texts.translateNames(part) : part]),
    );
  }

  #data(value: unknown, types: DataTypes | undefined): unknown {
    if (value === "RangeError") return "ValueError";
    if (typeof value !== "object" || value === null) return value;
    const entries = listParts(value)
      .map(([key, part]) => [this.#key(key, types), this.#data(part, selectTypes(types, key))]);
    return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
  }

  /** Gives the types of some data the same keys as `#data` gives that data. */
  #types(types: DataTypes | undefined): DataTypes | undefined {
    const { items, parts } = types ?? {};
    const entries = Object.entries(parts ?? {})
      .map(([key, part]) => [this.#key(key, types), this.#types(part)]);
    return types && {
      ...types,
      ...items && { items: this.#types(items) },
      ...parts && { parts: Object.fromEntries(entries) },
    };
  }

  /** @param types those of the object that has the key. */
  #key(key: string, types: DataTypes | undefined): string {
    return types?.hasOwnNames ? key : this.#texts.names.get(key) ?? key;
  }

  #text(text: string, isInException = false): string {
    return this.#texts.text(text, isInException, this.#isInRefusal ? WORDS_OF_REFUSAL : []);
  }
}

/** Returns whether a verdict, a check's result or a counterexample ends at a refused copy. */
function isRefusal(result: object): boolean {
  const { message, exception, checks } = Object(result);
  if (!Array.isArray(checks)) return String(exception?.text ?? message).includes(REFUSAL);
  return checks.some((check) => check?.name === "no-exception" && isRefusal(check));
}
