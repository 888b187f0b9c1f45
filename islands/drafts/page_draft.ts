import {
  createWriter,
  type Draft,
  editDraft,
  fingerprintDraft,
  mergeDrafts,
  NO_DRAFT,
} from "@/lib/draft.ts";
import { isAccount, NOBODY } from "@/lib/page_owner.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { getStorageOf } from "../owner/storage_keys.ts";
import { readStoredDraft, writeStoredDraft } from "./stored_drafts.ts";

/** The window gets this event when the page begins to show a draft. */
export const DRAFT_OPENED_EVENT = "truthlab:draft-opened";
/** The window gets this event after each edit, with the draft's name as `detail`. */
export const DRAFT_EDITED_EVENT = "truthlab:draft-edited";

/** Why the server lacks a draft. */
export type DeliveryProblem = "unreachable" | { readonly refusal: string };

const draftsByName = new Map<string, PageDraft>();

export function getPageDraft(name: string): PageDraft {
  if (!draftsByName.has(name)) draftsByName.set(name, new PageDraft(name));
  return draftsByName.get(name)!;
}

/** Lists the names of the drafts that this page has used. */
export function listPageDrafts(): string[] {
  return [...draftsByName.keys()];
}

/** Returns the text of a draft in this browser. */
export function readDraftText(name: string): string | undefined {
  return getPageDraft(name).read().versions[0]?.text;
}

/** A draft of the page's learner. The tabs share it through the storage. Fires "change". */
export class PageDraft extends EventTarget {
  /** False while the browser refuses to store the draft, which then lasts until the page closes. */
  isStored = true;
  /** True from an edit on this page until the server has it. */
  hasNewEdit = false;
  problem: DeliveryProblem | undefined;
  /** The fingerprint of the server's copy, when it last answered. */
  #serverFingerprint: string | undefined;
  #draft = NO_DRAFT;
  #owner = NOBODY;
  #writer = createWriter();

  constructor(readonly name: string) {
    super();
  }

  get isOnServer(): boolean {
    return fingerprintDraft(this.#draft) === this.#serverFingerprint;
  }

  read(): Draft {
    const { learnerId } = getPageOwner();
    const owner = isAccount(learnerId) ? learnerId : NOBODY;
    const isSameOwner = owner === this.#owner;
    this.#owner = owner;
    const stored = readStoredDraft(getStorageOf(owner), this.name) ?? NO_DRAFT;
    const storedCounter = stored.seen[this.#writer];
    if (isSameOwner && !this.isStored) this.#draft = mergeDrafts(this.#draft, stored);
    else if (isSameOwner && storedCounter < this.#draft.seen[this.#writer]) {
      // Another tab has written in the same moment, over this page's last edit.
      this.#write(mergeDrafts(this.#draft, stored));
    } else {
      // The draft has left the storage. Under the same name, the next save would claim to have seen
      // this page's earlier versions.
      if (storedCounter === undefined && this.#writer in this.#draft.seen) {
        this.#writer = createWriter();
      }
      this.#draft = stored;
      this.isStored = true;
    }
    return this.#draft;
  }

  /** Saves a text in place of the versions that the learner has seen. */
  edit(text: string, replaced: readonly (string | undefined)[]): void {
    getPageOwner().noteWork();
    const draft = this.read();
    this.#write(editDraft(draft, { writer: this.#writer, text, replaced }));
    this.hasNewEdit = true;
    this.dispatchEvent(new Event("change"));
    dispatchEvent(new CustomEvent(DRAFT_EDITED_EVENT, { detail: this.name }));
  }

  /** Merges the server's copy. */
  receive(copy: Draft): void {
    const own = this.read();
    const merged = mergeDrafts(own, copy);
    if (fingerprintDraft(merged) !== fingerprintDraft(own)) this.#write(merged);
    this.confirm(fingerprintDraft(copy));
  }

  confirm(serverFingerprint: string): void {
    this.#serverFingerprint = serverFingerprint;
    if (this.isOnServer) this.hasNewEdit = false;
    this.report(undefined);
  }

  report(problem: DeliveryProblem | undefined): void {
    this.problem = problem;
    this.dispatchEvent(new Event("change"));
  }

  #write(draft: Draft): void {
    this.#draft = draft;
    try {
      writeStoredDraft(getStorageOf(this.#owner), this.name, draft);
      this.isStored = true;
    } catch {
      this.isStored = false;
    }
  }
}
