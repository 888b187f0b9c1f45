import { OFFSET, type Pointer } from "./c_api.ts";
import type { Machine } from "./machine.ts";

/** Maximum length of a string that is kept for its next use. */
const KEPT_LENGTH_MAX = 64;
/** Maximum number of such strings. */
const KEPT_COUNT_MAX = 20_000;
/** Number of characters that are converted in one call, far below any limit of arguments. */
const CHUNK_LENGTH = 4_096;
/** Bits of a string's state. */
const STATE = { interned: 0b11, kindShift: 2, kindMask: 0b111, ascii: 1 << 6 };
const FOUR_BYTE_KIND = 4;

/**
 * Copies strings into and out of Python, code point by code point, so that a lone surrogate
 * survives. Names and keys cross again and again, so it remembers short ones.
 */
export class Strings {
  readonly #machine: Machine;
  readonly #pointers = new Map<string, Pointer>();
  readonly #texts = new Map<Pointer, string>();

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Returns a new reference. It is interned, so `is` does not depend on what is remembered. */
  write(text: string): Pointer {
    const known = this.#pointers.get(text);
    if (known !== undefined) return this.#machine.hold(known);
    const { c } = this.#machine;
    const codePoints = Array.from(text, (character) => character.codePointAt(0)!);
    const buffer = c.malloc(4 * codePoints.length + 4);
    this.#machine.words.set(codePoints, buffer >> 2);
    const created = c.PyUnicode_FromKindAndData(FOUR_BYTE_KIND, buffer, codePoints.length);
    this.#machine.words[buffer >> 2] = created;
    c.PyUnicode_InternInPlace(buffer);
    const pointer = this.#machine.words[buffer >> 2];
    c.free(buffer);
    this.#remember(pointer, text);
    return pointer;
  }

  /** Returns the number of characters of a `str`. */
  measure(pointer: Pointer): number {
    return this.#machine.words[(pointer + OFFSET.lengthOfString) >> 2] >>> 0;
  }

  isAscii(pointer: Pointer): boolean {
    return (this.#machine.bytes[pointer + OFFSET.stateOfString] & STATE.ascii) !== 0;
  }

  /** Reads an object whose type is exactly `str`. */
  read(pointer: Pointer): string {
    const known = this.#texts.get(pointer);
    if (known !== undefined) return known;
    const { bytes } = this.#machine;
    const state = bytes[pointer + OFFSET.stateOfString];
    const start = pointer +
      (state & STATE.ascii ? OFFSET.asciiOfString : OFFSET.charactersOfString);
    const length = this.measure(pointer);
    const kind = state >> STATE.kindShift & STATE.kindMask;
    const View = kind === 1 ? Uint8Array : kind === 2 ? Uint16Array : Uint32Array;
    const codePoints = new View(bytes.buffer as ArrayBuffer, start, length);
    let text = "";
    if (length <= KEPT_LENGTH_MAX) {
      for (let index = 0; index < length; index++) text += String.fromCodePoint(codePoints[index]);
    } else {
      for (let index = 0; index < length; index += CHUNK_LENGTH) {
        text += String.fromCodePoint(...codePoints.subarray(index, index + CHUNK_LENGTH));
      }
    }
    // Two surrogates are one character in JavaScript, and would come back as one.
    if (state & STATE.interned && kind === 1) this.#remember(pointer, text);
    return text;
  }

  #remember(pointer: Pointer, text: string): void {
    if (text.length > KEPT_LENGTH_MAX) return;
    if (this.#texts.size >= KEPT_COUNT_MAX) {
      for (const known of this.#texts.keys()) this.#machine.release(known);
      this.#texts.clear();
      this.#pointers.clear();
    }
    this.#machine.hold(pointer);
    this.#pointers.set(text, pointer);
    this.#texts.set(pointer, text);
  }
}
