import type { Data } from "../types.ts";

const STRING = /"(?:[^"\\]|\\.)*"/y;
const KEY = /"(?:[^"\\]|\\.)*":|[^:,{}]*:/y;
const WORD = /null|undefined|true|false|NaN|-?Infinity|-?\d+n|-?\d[\d.]*(?:e[+-]\d+)?/y;
const OPENING = /\[|\{|Map\{|Set\{/y;
const CONSTANTS: Readonly<Record<string, Data>> = {
  null: null,
  undefined,
  true: true,
  false: false,
};

/**
 * Reverses `canonicalText`, and reads JSON without spaces. Monitors keep only the text of a value,
 * and a sentence needs the value to show it in another language.
 *
 * @returns undefined for any other text.
 */
export function parseCanonicalText(text: string): { readonly value: Data } | undefined {
  try {
    const parser = new Parser(text);
    const value = parser.readValue();
    return parser.isAtEnd ? { value } : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

class Parser {
  #position = 0;

  constructor(readonly text: string) {}

  get isAtEnd(): boolean {
    return this.#position === this.text.length;
  }

  readValue(): Data {
    switch (this.#take(OPENING)) {
      case "[":
        return this.#readParts(/\]/y, () => this.readValue());
      case "Set{":
        return new Set(this.#readParts(/\}/y, () => this.readValue()));
      case "Map{":
        return new Map(this.#readParts(/\}/y, () => this.#readEntry()));
      case "{":
        return Object.fromEntries(this.#readParts(/\}/y, () => this.#readField()));
    }
    const word = this.#take(WORD);
    if (word === undefined) return JSON.parse(this.#expect(STRING));
    if (Object.hasOwn(CONSTANTS, word)) return CONSTANTS[word];
    return word.endsWith("n") ? BigInt(word.slice(0, -1)) : Number(word);
  }

  #readEntry(): [Data, Data] {
    const key = this.readValue();
    this.#expect(/:/y);
    return [key, this.readValue()];
  }

  #readField(): [string, Data] {
    const key = this.#expect(KEY).slice(0, -1);
    return [key.startsWith('"') ? JSON.parse(key) : key, this.readValue()];
  }

  #readParts<Part>(end: RegExp, readPart: () => Part): Part[] {
    const parts: Part[] = [];
    while (this.#take(end) === undefined) {
      if (parts.length > 0) this.#expect(/,/y);
      parts.push(readPart());
    }
    return parts;
  }

  #expect(pattern: RegExp): string {
    const token = this.#take(pattern);
    if (token === undefined) throw new SyntaxError(`Expected ${pattern} at ${this.#position}`);
    return token;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#position;
    const token = pattern.exec(this.text)?.[0];
    this.#position += token?.length ?? 0;
    return token;
  }
}
