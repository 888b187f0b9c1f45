/**
 * Gives texts and results Python's names. Checks and tasks are written once, with the names of
 * `api.ts`. A name is translated only if `api.py` has it, so a learner's own names stay as they are.
 */

type Words = readonly (readonly [RegExp, string | ((word: string) => string)])[];

/** Words of TypeScript that occur in sentences, and what Python's programmers say. */
const WORDS: Words = [
  [/\bapi\.ts\b/g, "api.py"],
  [/\bNumber\.MAX_SAFE_INTEGER\b/g, "2**53 - 1"],
  [/\bRangeError\b/g, "ValueError"],
  [/\b(?:undefined|null)\b/g, "None"],
  [/(?<=[:=] ?|returned |`)(?:true|false)\b|\btrue(?= or false)|(?<=true or )false/g, capitalize],
  [/\b([Aa])n array\b/g, "$1 list"],
  [/\b([Aa]) Map\b/g, "$1 dict"],
  [/\b(?:Map|Set) \{/g, "{"],
  [/\bconsole\.log\b/g, "print"],
  // A refusal is no exception of the program: see `REFUSAL` in `runtime/errors.ts`.
  [/\bthrew\b(.*?):? (?=a value that the simulator cannot copy)/g, "was stopped$1 by "],
  // This ends a promise, which follows the exception in a message.
  [/\bwithout throwing\b/g, "without raising"],
];

/** Words that a program's exception may contain, too. They are translated only before it. */
const WORDS_BEFORE_EXCEPTION: Words = [
  [/\bthrew\b/g, "raised"],
  [/\bthrow(s?)\b/g, "raise$1"],
];
/** The start of an exception in a sentence, such as `KeyError: `. */
const EXCEPTION = /\b[A-Z]\w*: /;

/** A string in a sentence, or a name that one of Python's errors quotes. */
const QUOTED = /("[^"\n]*"|'\w+')/;
const CAMEL_CASE_NAME = /\b[a-z]+(?:[A-Z][a-z]+)+\b/g;

/** Fields of a result that are sentences, or parts of one. */
const TEXT_FIELDS = new Set(["message", "promise", "label", "sentence", "before", "after"]);
/** Fields of a result that contain data of the program. */
const DATA_FIELDS = new Set(["payload", "fields"]);
/** Fields that go back to the engine, or that Python has written. */
const UNCHANGED_FIELDS = new Set(["schedule", "choices", "logs", "output", "provided"]);

/** Translates a sentence, or a text in Markdown. */
export function translateText(text: string, api: string): string {
  return new Translator(api).text(text);
}

/** Translates the sentences of a verdict or a replay, and the names of fields in its traces. */
export function translateResult<Result>(result: Result, api: string): Result {
  return new Translator(api).result(result) as Result;
}

class Translator {
  /** Python's names, by those of TypeScript. */
  readonly #names: ReadonlyMap<string, string>;

  constructor(api: string) {
    const names = api.match(/\b[a-z]+(?:_[a-z]+)+\b/g) ?? [];
    const toCamelCase = (name: string) => name.replace(/_(.)/g, (_, first) => first.toUpperCase());
    this.#names = new Map(names.map((name) => [toCamelCase(name), name]));
  }

  /** @param isInException true for a part of a sentence whose exception has started earlier. */
  text(text: string, isInException = false): string {
    return text.split(QUOTED).map((part, index) => {
      if (index % 2 === 1) return part;
      const translated = replaceWords(this.#translateNames(part), WORDS);
      if (isInException) return translated;
      const [before] = translated.split(EXCEPTION);
      isInException = before !== translated;
      return replaceWords(before, WORDS_BEFORE_EXCEPTION) + translated.slice(before.length);
    }).join("");
  }

  result(value: unknown, key = ""): unknown {
    if (UNCHANGED_FIELDS.has(key)) return value;
    if (DATA_FIELDS.has(key)) return this.#data(value);
    if (key === "varying" || key === "firstNaN") return this.#fieldNames(Object(value));
    if (typeof value === "string") return TEXT_FIELDS.has(key) ? this.text(value) : value;
    if (key === "sentence" && Array.isArray(value)) return this.#sentence(value);
    if (Array.isArray(value)) return value.map((item) => this.result(item, key));
    if (typeof value !== "object" || value === null) return value;
    if (key === "changes") return this.#change(value as Record<string, unknown>);
    return Object.fromEntries(
      Object.entries(value).map(([key, part]) => [key, this.result(part, key)]),
    );
  }

  #sentence(parts: readonly unknown[]): unknown[] {
    const start = parts.findIndex((part) => typeof part === "string" && EXCEPTION.test(part));
    return parts.map((part, index) =>
      typeof part === "string" ? this.text(part, start >= 0 && index > start) : this.result(part)
    );
  }

  #change({ path, before, after, ...rest }: Record<string, unknown>): object {
    return {
      path: this.#translateNames(String(path)),
      before: this.#data(before),
      after: this.#data(after),
      ...rest,
    };
  }

  /** Translates the texts of an object that names a field of the program's data. */
  #fieldNames(value: object): object {
    return Object.fromEntries(
      Object.entries(value)
        .map(([key, part]) => [key, typeof part === "string" ? this.#translateNames(part) : part]),
    );
  }

  #data(value: unknown): unknown {
    if (value === "RangeError") return "ValueError";
    if (Array.isArray(value)) return value.map((item) => this.#data(item));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, part]) => [this.#names.get(key) ?? key, this.#data(part)]),
    );
  }

  #translateNames(text: string): string {
    return text.replace(CAMEL_CASE_NAME, (name) => this.#names.get(name) ?? name);
  }
}

function replaceWords(text: string, words: Words): string {
  return words.reduce(
    (result, [pattern, replacement]) => result.replace(pattern, replacement as string),
    text,
  );
}

function capitalize(word: string): string {
  return word[0].toUpperCase() + word.slice(1);
}
