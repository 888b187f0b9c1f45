/** The laws of synchronization. They judge by the history of each text: who wrote it, and over what. */
import { isDeepStrictEqual } from "node:util";

/** The parts of `CoursePage.tsx` that have a text. */
export const FIELDS = ["Answer", "WarmUp", "Draft"] as const;
export type Field = typeof FIELDS[number];

/** What an account has, or a page shows. */
export type Work = Record<Field, string> & { bestStage: number };

export const VISITOR = "a signed-out visitor";

export const ONLY_ADDS = "Signing in only adds";
export const SHOWN_FIRST = "A page never saves over text that it has not shown";
export const NOTHING_LEFT = "Signing out leaves nothing behind";
export const NOTHING_LOST = "Nothing is lost without a rival";
const SOLVED_WINS = "A solved warm-up beats an unsolved one";
const CONVERGES = "All devices converge";
const RESET_HOLDS = "A deliberate reset holds";
const KEPT_APART = "Nothing reaches another account";

interface Edit {
  readonly field: Field;
  readonly browser: object;
  readonly author: string;
  /** Unique, except that all deletions have "". */
  readonly text: string;
  /** The edits that the author has seen and replaced. */
  readonly parents: Edit[];
  /** The browsers to which an account has confirmed it. */
  readonly confirmedTo: { browser: object; owner: string }[];
  /** True if its browser may have been unable to reach the account at some time since. */
  wasCutOff?: boolean;
  isSolved?: boolean;
  /** True if a learner has chosen this draft over another. */
  isChosen?: boolean;
  wasInAccount?: boolean;
}

export class Laws {
  /** The first evidence against each law that is broken. */
  readonly broken = new Map<string, string>();
  readonly #edits: Edit[] = [];

  /** Records an edit, and returns its text. Without `start`, it is a deletion. */
  addEdit({ shown, start, ...origin }): string {
    const text = start === undefined ? "" : `${start} #${this.#edits.length}#`;
    const isKnown = (edit: Edit) =>
      [edit, ...edit.confirmedTo].some(({ browser }) => browser === origin.browser);
    const parents = this.#find(origin.author, origin.field, shown)
      .filter((edit) => shown !== "" || isKnown(edit));
    this.#edits.push({ ...origin, text, parents, confirmedTo: [] });
    return text;
  }

  /** Returns the edits whose texts appear in a longer one. */
  findEditsIn(texts: string): Edit[] {
    return this.#edits.filter(({ text }) => text !== "" && texts.includes(text));
  }

  /** Notes the edits that a request to an account, or its answer, has carried. */
  noteConfirmed(bodies: string, to: { browser: object; owner: string }): void {
    const deletions = this.#edits.filter(({ text, wasInAccount }) => text === "" && wasInAccount);
    const hasDeletion = /lesson\/why":\[\d+,-1,""\]/.test(bodies);
    for (const edit of this.findEditsIn(bodies).concat(hasDeletion ? deletions : [])) {
      edit.confirmedTo.push(to);
    }
  }

  noteTrouble(browser: object): void {
    for (const edit of this.#edits) edit.wasCutOff ||= edit.browser === browser;
  }

  noteChoice(kept: string, dropped: string): void {
    const [[winner], losers] = [this.findEditsIn(kept), this.findEditsIn(dropped)];
    if (winner === undefined) return;
    winner.isChosen = true;
    winner.parents.push(...losers);
  }

  /** Checks the step that one request has made an account take. */
  checkStep(name: string, before: Work, after: Work): void {
    this.#check(ONLY_ADDS, after.bestStage >= before.bestStage, `${name} lost a stage`);
    for (const field of FIELDS.filter((field) => before[field] !== after[field])) {
      const step = `${name}'s ${field} went from "${before[field]}" to "${after[field]}"`;
      const [[old], edits] = [
        this.findEditsIn(before[field]),
        this.#find(name, field, after[field]),
      ];
      if (!this.#check(NOTHING_LOST, edits.length > 0, step)) continue;
      const [{ author, text, isChosen, isSolved, wasInAccount }] = edits;
      for (const edit of edits) edit.wasInAccount = true;
      this.#check(KEPT_APART, [name, VISITOR].includes(author), step);
      const isBack = wasInAccount && text !== "" && author === name;
      this.#check(RESET_HOLDS, !isBack || isChosen || isSolved, `${step}, which it had before`);
      if (old === undefined || edits.some((edit) => listHistory(edit).has(old))) continue;
      this.#check(ONLY_ADDS, author !== VISITOR || isChosen, step);
      // One of two rivals may stay if a browser could not ask. For drafts, the learner chooses.
      const rivals = edits.flatMap((edit) => [...listHistory(edit).difference(listHistory(old))]);
      const isExcused = isSolved ||
        field !== "Draft" && rivals.some((edit) => edit.wasCutOff || edit.isSolved);
      this.#check(SHOWN_FIRST, isExcused, step);
    }
  }

  /** Checks the pages that one learner has open in a browser. */
  checkTabs(pages: Work[]): void {
    // After a sign-out, a new tab has no draft until the server sends it.
    const draft = pages.find(({ Draft }) => Draft !== "")?.Draft;
    for (const page of pages) {
      const agrees = isDeepStrictEqual(page, { ...pages[0], Draft: page.Draft && draft });
      this.#check(SHOWN_FIRST, agrees, `tabs differ: ${JSON.stringify(pages)}`);
    }
  }

  /** Checks what a browser stores for learners other than the one who is signed in. */
  checkStorage(browser: object, entries: Record<string, string>, signedIn: string): void {
    for (const [key, value] of Object.entries(entries)) {
      const owner = key.split(":")[1];
      // An unsent draft needs the version that it is based on.
      if (owner === signedIn || key.includes(":draft-base:")) continue;
      // To solve or to choose a confirmed text is a change of its own, which may be unsent.
      const isLeft = this.findEditsIn(value).some(({ isSolved, isChosen, confirmedTo }) =>
        !isSolved && !isChosen &&
        confirmedTo.some((each) => each.browser === browser && each.owner === owner)
      );
      this.#check(NOTHING_LEFT, !isLeft, `${key} has ${value}`);
    }
  }

  /** Checks an account and its pages after all edits have had time to arrive. */
  checkOutcome(name: string, account: Work, { pages, passedStage }): void {
    const outcome = `${name} ends with ${JSON.stringify(account)}`;
    for (const page of pages) {
      this.#check(
        CONVERGES,
        isDeepStrictEqual(page, account),
        `${outcome}: ${JSON.stringify(page)}`,
      );
    }
    this.#check(NOTHING_LOST, account.bestStage >= passedStage, outcome);
    for (const field of FIELDS) {
      const own = this.#edits.filter((edit) => edit.author === name && edit.field === field);
      const candidates = this.#find(name, field, account[field]);
      const listLater = (kept: Edit) =>
        own.filter((edit) => listHistory(edit).has(kept) && !listHistory(kept).has(edit));
      const isLatest = candidates.some((kept) => kept.isSolved || listLater(kept).length === 0);
      const isUndeleted = candidates.flatMap(listLater).some(({ text }) => text === "");
      this.#check(isUndeleted ? RESET_HOLDS : NOTHING_LOST, isLatest || own.length === 0, outcome);
      const hasSolved = (edits: Iterable<Edit>) => [...edits].some(({ isSolved }) => isSolved);
      this.#check(
        SOLVED_WINS,
        !hasSolved(own) || candidates.map(listHistory).some(hasSolved),
        outcome,
      );
    }
  }

  /** Checks that a browser's last signed-out texts are in an account, or still on its page. */
  checkSignedOutPage(browser: object, page: Work): void {
    const own = this.#edits.filter((edit) => edit.browser === browser && edit.author === VISITOR);
    for (const field of ["Answer", "WarmUp"]) {
      const last = own.findLast((edit) => edit.field === field);
      if (last === undefined || last.wasInAccount) continue;
      this.#check(ONLY_ADDS, page[field] === last.text, `a visitor's "${last.text}" is gone`);
    }
  }

  #check(law: string, holds: boolean, evidence: string): boolean {
    if (!holds && !this.broken.has(law)) this.broken.set(law, evidence);
    return holds;
  }

  /** Returns the edit with a text. An empty one may be any deletion by the author. */
  #find(author: string, field: Field, text: string): Edit[] {
    return this.#edits.filter((edit) =>
      edit.text === text && (text !== "" || edit.author === author && edit.field === field)
    );
  }
}

/** Returns an edit, and all that it builds on. */
function listHistory(edit: Edit): Set<Edit> {
  const history = new Set([edit]);
  for (const { parents } of history) parents.forEach((parent) => history.add(parent));
  return history;
}
