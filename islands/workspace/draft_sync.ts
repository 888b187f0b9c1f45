import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { type BrowserStorage, createDrafts, nameStoredProgram } from "./drafts.ts";

/** A draft as stored on the server. */
export interface ServerDraft {
  readonly source: string;
  /** Number of times that the draft was saved; 0 if there is none. */
  readonly version: number;
  readonly updatedAt: string | null;
}

/** The last version that the browser and the server had in common. */
type CommonVersion = Pick<ServerDraft, "source" | "version">;

export interface DraftSyncOptions {
  readonly slug: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  readonly storage: () => BrowserStorage;
  readonly fetch: typeof fetch;
  readonly read: () => string;
  /**
   * Replaces the program by a newer draft from another page. Called only if the program has no
   * changes.
   */
  readonly replace: (source: string) => void;
  /**
   * Called with the other draft if both were changed, and with undefined once the learner has
   * chosen.
   */
  readonly onConflict: (theirs: ServerDraft | undefined) => void;
}

/** Delay before repeating a request that has failed. */
export const RETRY_DELAY_MS = 15_000;
/** Time after which a request without an answer has failed. */
export const ANSWER_MS_MAX = 30_000;
/** Limit for requests with `keepalive`, which complete even if the page is closed. */
const KEEPALIVE_BYTES_MAX = 60_000;

/**
 * Synchronizes a draft between the browser and the server. It never overwrites changes without
 * asking: if both were changed since the last synchronization, the learner chooses, and nothing is
 * sent until then. Failed requests are repeated later, since the browser also stores the draft. The
 * tabs of a browser share that draft, and its common version.
 */
export class DraftSync {
  readonly #options: DraftSyncOptions;
  readonly #url: string;
  readonly #key: string;
  /** Program with which the page was loaded. */
  readonly #initialSource: string;
  #commonVersion: CommonVersion | undefined;
  /** The common version as this page has last read or written it in the storage. */
  #storedJson: string | null = null;
  #conflictingDraft: ServerDraft | undefined;
  #isSending = false;
  #isServerUnreachable = false;
  #hasOpened = false;

  constructor(options: DraftSyncOptions & { readonly initialSource: string }) {
    this.#options = options;
    this.#initialSource = options.initialSource;
    const { slug, language = DEFAULT_LANGUAGE.name } = options;
    const query = language === DEFAULT_LANGUAGE.name ? "" : `?language=${language}`;
    this.#url = `/api/exercises/${slug}/draft${query}`;
    this.#key = `truthlab:draft-base:${nameStoredProgram(slug, language)}`;
    // Without a draft, the page has the starter, which must not look like a change of that version.
    if (this.#readStoredDraft() !== undefined) this.#takeStoredVersion();
  }

  /** True if the server did not answer the last request, or was out of order. It should be repeated. */
  get isServerUnreachable(): boolean {
    return this.#isServerUnreachable;
  }

  /** True if the server has the current draft. */
  get isOnServer(): boolean {
    return this.#commonVersion !== undefined && this.#isUnchanged();
  }

  /**
   * Requests the server's draft, and then synchronizes both. Nothing is sent before the server's
   * draft is known.
   */
  async open(): Promise<void> {
    const theirs = await this.#fetchDraft();
    if (theirs === undefined) return;
    this.#hasOpened = true;
    // If the server's version is older than the last known one, the server has lost the draft, or
    // another learner has signed in. Forget the known version.
    if (this.#commonVersion !== undefined && theirs.version < this.#commonVersion.version) {
      this.#commonVersion = undefined;
    }
    const { version = 0, source = "" } = this.#commonVersion ?? {};
    // A version from before a sign-in may have the same number as another text in the account.
    if (theirs.version === version && theirs.source === source) return await this.push();
    if (this.#isUnchanged()) this.#adopt(theirs);
    else await this.#handleOtherDraft(theirs);
  }

  /** Sends the draft if it has changed. Never rejects. */
  async push(): Promise<void> {
    if (!this.#hasOpened) return await this.open();
    this.followOtherTabs();
    if (this.#conflictingDraft !== undefined || this.#isSending || this.#isUnchanged()) return;
    this.#isSending = true;
    const source = this.#options.read();
    const serverDraft = await this.#sendDraft(source, this.#commonVersion?.version ?? 0);
    this.#isSending = false;
    if (serverDraft === undefined) return;
    if (serverDraft.source !== source) return await this.#handleOtherDraft(serverDraft);
    this.#setCommonVersion(serverDraft);
    await this.push();
  }

  /** Takes a newer draft from the server if the program has no changes, and else sends it. */
  async refresh(): Promise<void> {
    this.followOtherTabs();
    if (!this.#hasOpened || !this.#isUnchanged()) return await this.push();
    const theirs = await this.#fetchDraft();
    const isNewer = theirs !== undefined && theirs.version > (this.#commonVersion?.version ?? 0);
    if (isNewer && this.#isUnchanged() && !this.#isSending) this.#adopt(theirs);
  }

  /** Takes the common version that another tab has stored for the program that this one has. */
  followOtherTabs(): void {
    if (this.#options.read() !== this.#readStoredDraft()) return;
    this.#takeStoredVersion();
    const conflictingVersion = this.#conflictingDraft?.version ?? Infinity;
    if (conflictingVersion > (this.#commonVersion?.version ?? 0)) return;
    this.#conflictingDraft = undefined;
    this.#options.onConflict(undefined);
  }

  /** Must be called when the page takes another tab's draft, which may not build on its own version. */
  handleOtherTab(): void {
    this.#commonVersion = undefined;
    this.#storedJson = null;
    this.followOtherTabs();
  }

  /** Resolves a conflict as the learner chose: takes the server's draft, or overwrites it. */
  async resolveConflict(choice: "mine" | "theirs"): Promise<void> {
    const theirs = this.#conflictingDraft;
    if (theirs === undefined) return;
    this.#conflictingDraft = undefined;
    this.#options.onConflict(undefined);
    if (choice === "theirs") this.#adopt(theirs);
    else this.#setCommonVersion(theirs);
    await this.push();
  }

  #isUnchanged(): boolean {
    return this.#options.read() === (this.#commonVersion?.source ?? this.#initialSource);
  }

  #adopt(theirs: ServerDraft): void {
    // In the other order, another tab could take the old text for a change of the new version.
    if (this.#options.read() !== theirs.source) this.#options.replace(theirs.source);
    this.#setCommonVersion(theirs);
  }

  async #handleOtherDraft(theirs: ServerDraft): Promise<void> {
    if (theirs.source === this.#options.read()) return this.#setCommonVersion(theirs);
    // The server's text is the last common one. Only its version number is new, as after a sign-in.
    if (theirs.source === this.#commonVersion?.source) {
      this.#setCommonVersion(theirs);
      return await this.push();
    }
    this.#conflictingDraft = theirs;
    this.#options.onConflict(theirs);
  }

  #setCommonVersion({ source, version }: CommonVersion): void {
    this.#commonVersion = { source, version };
    try {
      const json = JSON.stringify(this.#commonVersion);
      this.#options.storage().setItem(this.#key, json);
      this.#storedJson = json;
    } catch {
      // The version is not stored. The next visit then asks the learner which draft to keep.
    }
  }

  #readStoredDraft(): string | undefined {
    const { slug, storage, language } = this.#options;
    return createDrafts(slug, storage, language).read();
  }

  #takeStoredVersion(): void {
    try {
      const json = this.#options.storage().getItem(this.#key);
      if (json === null || json === this.#storedJson) return;
      this.#storedJson = json;
      const { source, version } = JSON.parse(json);
      if (typeof source === "string" && version > 0) this.#commonVersion = { source, version };
    } catch {
      // Without a common version, the learner chooses between two different drafts.
    }
  }

  #fetchDraft(): Promise<ServerDraft | undefined> {
    return this.#send({ method: "GET" }, (draft) => draft as ServerDraft);
  }

  /**
   * Sends the draft. Returns the draft that the server has afterwards: this one, or a newer one
   * from another page. Returns undefined if the server rejected the draft for another reason.
   */
  #sendDraft(source: string, baseVersion: number): Promise<ServerDraft | undefined> {
    const body = JSON.stringify({ source, base: baseVersion });
    const request = { method: "PUT", body, keepalive: body.length < KEEPALIVE_BYTES_MAX };
    return this.#send(request, (saved) => ({ ...saved as ServerDraft, source }));
  }

  /** Returns the latest draft that the server is known to have, or undefined after a failure. */
  async #send(
    request: RequestInit,
    toDraft: (answer: unknown) => ServerDraft,
  ): Promise<ServerDraft | undefined> {
    const versionBefore = this.#commonVersion;
    let draft: ServerDraft | undefined;
    try {
      const response = await this.#options.fetch(this.#url, {
        ...request,
        headers: { "Content-Type": "application/json", Accept: "application/json" },
        signal: AbortSignal.timeout(ANSWER_MS_MAX),
      });
      this.#isServerUnreachable = response.status === 429 || response.status >= 500;
      if (response.ok) draft = toDraft(await response.json());
      else if (response.status === 409) draft = (await response.json()).draft;
    } catch {
      this.#isServerUnreachable = true;
    }
    this.followOtherTabs();
    const common = this.#commonVersion;
    // While this answer was under way, a later one may have arrived, here or in another tab.
    if (draft === undefined || common === undefined || common === versionBefore) return draft;
    return draft.version < common.version ? { ...common, updatedAt: null } : draft;
  }
}
