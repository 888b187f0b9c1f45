/** The laws for typed text. They judge by each text's history: who wrote it, and who saw it go. */

/** The parts of `CoursePage.tsx` that have a text. */
export const FIELDS = ["Answer", "WarmUp", "Draft"] as const;
export type Field = typeof FIELDS[number];

export const STAYS_REACHABLE = "A text stays reachable until its writer sees it replaced";
export const STAYS_PRIVATE = "No page shows another person's text";
export const STAYS_APART = "No account gets another person's text";
export const LEAVES_BROWSER = "A sign-out deletes what the account holds from the browser";
export const STAYS_REPLACED = "A replaced text does not come back";
export const CONVERGES = "All devices show the same in the end";
export const ONLY_GROWS = "An account loses no stage";

interface Text {
  readonly text: string;
  readonly writer: string;
  /** Set while the text belongs to the guest of this browser. */
  guestAt?: object;
  /** The texts that its writer typed over it, or chose in its place. */
  readonly successors: Text[];
  /** True if the writer has chosen it over another, which is a new edit. */
  isChosen?: boolean;
  /** True if the writer chose another text before a restore, which may have undone that choice. */
  mayReturn?: boolean;
  /** True if a restore has dropped it while no browser had it. No site can keep such a text. */
  isLostWithDatabase?: boolean;
}

export class Laws {
  /** The first evidence against each law that is broken. */
  readonly broken = new Map<string, string>();
  readonly #texts: Text[] = [];

  /** Records that somebody types over what a page shows, and returns the new text. */
  addText(origin: Pick<Text, "writer" | "guestAt">, shown: string): string {
    const text = { ...origin, text: `${origin.writer} #${this.#texts.length}#`, successors: [] };
    for (const old of this.findIn(shown)) {
      if (old.writer === origin.writer) old.successors.push(text);
    }
    this.#texts.push(text);
    return text.text;
  }

  findIn(content: string): Text[] {
    return this.#texts.filter(({ text }) => content.includes(text));
  }

  /** Returns the person whose texts a browser's guest has. */
  findGuest(browser: object): string | undefined {
    return this.#texts.find(({ guestAt }) => guestAt === browser)?.writer;
  }

  noteClaim(browser: object): void {
    for (const text of this.#texts) if (text.guestAt === browser) text.guestAt = undefined;
  }

  noteChoice(kept: string, dropped: string): void {
    for (const winner of this.findIn(kept)) {
      winner.isChosen = true;
      for (const loser of this.findIn(dropped)) loser.successors.push(winner);
    }
  }

  noteRestore({ before, left }: { before: string; left: string }): void {
    for (const text of this.findIn(before)) text.isLostWithDatabase ||= !left.includes(text.text);
    for (const text of this.#texts) {
      text.mayReturn ||= text.successors.some(({ isChosen }) => isChosen);
    }
  }

  /** @param person who is signed in, as far as the browser has heard. */
  checkPage(browser: object, person: string | undefined, content: string): void {
    for (const { text, writer, guestAt } of this.findIn(content)) {
      const isOwn = person === undefined ? guestAt === browser : writer === person;
      this.check(STAYS_PRIVATE, isOwn, `${person ?? "a guest"} sees "${text}"`);
    }
  }

  checkAccount(person: string, content: string): void {
    for (const { text, writer } of this.findIn(content)) {
      this.check(STAYS_APART, writer === person, `${person} has "${text}"`);
    }
  }

  /** Checks everything that a person can find after all edits have had time to arrive. */
  checkOutcome(person: string, content: string): void {
    const own = this.#texts.filter(({ writer }) => writer === person);
    for (const { text, successors, isChosen, mayReturn, isLostWithDatabase } of own) {
      const isFound = content.includes(text);
      const mayBeGone = successors.length > 0 || isLostWithDatabase;
      this.check(STAYS_REACHABLE, isFound || mayBeGone, `"${text}" is gone`);
      const successor = successors.find((each) => content.includes(each.text));
      const isBack = isFound && successor !== undefined && !isChosen && !mayReturn;
      this.check(STAYS_REPLACED, !isBack, `"${text}" is there beside "${successor?.text}"`);
    }
  }

  check(law: string, holds: boolean, evidence: string): void {
    if (!holds && !this.broken.has(law)) this.broken.set(law, evidence);
  }
}
