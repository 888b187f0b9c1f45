import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { type BrowserStorage, nameStoredProgram } from "./drafts.ts";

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

/** Limit for requests with `keepalive`, which complete even if the page is closed. */
const KEEPALIVE_BYTES_MAX = 60_000;

/**
 * Synchronizes a draft between the browser and the server. It never overwrites changes without
 * asking: if both were changed since the last synchronization, the learner chooses, and nothing is
 * sent until then. Failed requests are repeated later, since the browser also stores the draft.
 */
export class DraftSync {
  readonly #options: DraftSyncOptions;
  readonly #url: string;
  readonly #key: string;
  /** Program with which the page was loaded. */
  readonly #initialSource: string;
  #commonVersion: CommonVersion | undefined;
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
    this.#commonVersion = this.#readCommonVersion();
  }

  /** True if the last request did not reach the server, so that it should be repeated. */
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
    if (theirs.version === (this.#commonVersion?.version ?? 0)) return await this.push();
    if (this.#isUnchanged()) this.#adopt(theirs);
    else await this.#handleOtherDraft(theirs);
  }

  /** Sends the draft if it has changed. Never rejects. */
  async push(): Promise<void> {
    if (!this.#hasOpened) return await this.open();
    if (this.#conflictingDraft !== undefined || this.#isSending || this.#isUnchanged()) return;
    this.#isSending = true;
    const source = this.#options.read();
    const serverDraft = await this.#sendDraft(source, this.#commonVersion?.version ?? 0).catch(() =>
      undefined
    );
    this.#isSending = false;
    if (serverDraft === undefined) return;
    if (serverDraft.source !== source) return await this.#handleOtherDraft(serverDraft);
    this.#setCommonVersion(serverDraft);
    await this.push();
  }

  /** Takes a newer draft from the server if the program has no changes, and else sends it. */
  async refresh(): Promise<void> {
    if (!this.#hasOpened || !this.#isUnchanged()) return await this.push();
    const theirs = await this.#fetchDraft();
    const isNewer = theirs !== undefined && theirs.version > (this.#commonVersion?.version ?? 0);
    if (isNewer && this.#isUnchanged() && !this.#isSending) this.#adopt(theirs);
  }

  /** Resolves a conflict as the learner chose: takes the server's draft, or overwrites it. */
  async resolveConflict(choice: "mine" | "theirs"): Promise<void> {
    const theirs = this.#conflictingDraft;
    if (theirs === undefined) return;
    this.#conflictingDraft = undefined;
    this.#setCommonVersion(theirs);
    this.#options.onConflict(undefined);
    if (choice === "theirs") this.#options.replace(theirs.source);
    await this.push();
  }

  #isUnchanged(): boolean {
    return this.#options.read() === (this.#commonVersion?.source ?? this.#initialSource);
  }

  #adopt(theirs: ServerDraft): void {
    this.#setCommonVersion(theirs);
    if (this.#options.read() !== theirs.source) this.#options.replace(theirs.source);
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
      this.#options.storage().setItem(this.#key, JSON.stringify(this.#commonVersion));
    } catch {
      // The version is not stored. The next visit then asks the learner which draft to keep.
    }
  }

  #readCommonVersion(): CommonVersion | undefined {
    try {
      const { source, version } = JSON.parse(this.#options.storage().getItem(this.#key) ?? "{}");
      return typeof source === "string" && version > 0 ? { source, version } : undefined;
    } catch {
      return undefined;
    }
  }

  async #fetchDraft(): Promise<ServerDraft | undefined> {
    try {
      const response = await this.#send({ headers: { Accept: "application/json" } });
      return response.ok ? await response.json() as ServerDraft : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Sends the draft. Returns the draft that the server has afterwards: this one, or a newer one
   * from another page. Returns undefined if the server rejected the draft for another reason.
   */
  async #sendDraft(source: string, baseVersion: number): Promise<ServerDraft | undefined> {
    const body = JSON.stringify({ source, base: baseVersion });
    const response = await this.#send({
      method: "PUT",
      headers: { "Content-Type": "application/json", Accept: "application/json" },
      body,
      keepalive: body.length < KEEPALIVE_BYTES_MAX,
    });
    if (response.ok) return { source, ...await response.json() };
    return response.status === 409 ? (await response.json()).draft : undefined;
  }

  async #send(request: RequestInit): Promise<Response> {
    this.#isServerUnreachable = true;
    const response = await this.#options.fetch(this.#url, request);
    this.#isServerUnreachable = false;
    return response;
  }
}
