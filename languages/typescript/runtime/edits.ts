/** A range of the code, with text to insert before and after it. */
interface WrappedRange {
  readonly start: number;
  readonly end: number;
  readonly before: string;
  readonly after: string;
}

/**
 * Collects changes to a text and applies them together. Wrapped ranges nest: if two start or end at
 * the same position, the one added first is the outer one.
 */
export class Edits {
  readonly #code: string;
  readonly #wrappedRanges: WrappedRange[] = [];
  readonly #replacements: { start: number; end: number; text: string }[] = [];

  constructor(code: string) {
    this.#code = code;
  }

  /** Inserts text before and after a range. */
  wrap(start: number, end: number, before: string, after: string): void {
    this.#wrappedRanges.push({ start, end, before, after });
  }

  /** Replaces a range, keeping its line breaks so that line numbers stay the same. */
  replace(start: number, end: number, text: string): void {
    const lineBreaks = this.#code.slice(start, end).match(/\r\n|[\n\r\u2028\u2029]/g) ?? [];
    this.rewrite(start, end, text + lineBreaks.join(""));
  }

  /**
   * Replaces a range. `text` must contain as many line breaks as the range, so that line numbers
   * stay the same.
   */
  rewrite(start: number, end: number, text: string): void {
    this.#replacements.push({ start, end, text });
  }

  /** Returns the texts that are inserted before exactly this range, from the outside in. */
  listOpenings(range: Pick<WrappedRange, "start" | "end">): string[] {
    return this.#wrappedRanges.filter(({ start, end }) =>
      start === range.start && end === range.end
    )
      .map(({ before }) => before);
  }

  apply(): string {
    const changesByPosition = this.#collectInsertions();
    for (const { start, end, text } of this.#replacements) {
      const { before } = changesByPosition.get(start) ?? { before: "" };
      changesByPosition.set(start, { before, text, end });
    }
    const positions = [...changesByPosition.keys()].sort((one, other) => one - other);
    let code = "";
    let copiedUntil = 0;
    for (const place of positions) {
      // Skip edits inside a range that was replaced.
      if (place < copiedUntil) continue;
      const { before, text, end } = changesByPosition.get(place)!;
      code += this.#code.slice(copiedUntil, place) + before + (text ?? "");
      copiedUntil = end ?? place;
    }
    return code + this.#code.slice(copiedUntil);
  }

  /**
   * Returns the text to insert at each position: first closing text (inner before outer), then
   * opening text.
   */
  #collectInsertions(): Map<number, { before: string; text?: string; end?: number }> {
    const closingTexts = new Map<number, string>();
    const openingTexts = new Map<number, string>();
    const add = (map: Map<number, string>, place: number, text: string, isFirst: boolean) => {
      const existingText = map.get(place) ?? "";
      map.set(place, isFirst ? text + existingText : existingText + text);
    };
    for (const { start, end, before, after } of this.#wrappedRanges) {
      add(openingTexts, start, before, false);
      // An empty range starts and ends at the same position.
      if (start === end) add(openingTexts, start, after, false);
      else add(closingTexts, end, after, true);
    }
    const positions = new Set([...closingTexts.keys(), ...openingTexts.keys()]);
    return new Map([...positions].map((place) => {
      return [place, { before: (closingTexts.get(place) ?? "") + (openingTexts.get(place) ?? "") }];
    }));
  }
}
