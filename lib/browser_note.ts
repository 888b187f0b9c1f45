/**
 * What the server tells the browser's next page about a change of learner, in a cookie that scripts
 * can read. Without a note, a page deletes nothing: a session also ends when a backup is restored.
 */
export interface BrowserNote {
  /** "claimed": the guest has created this account, or its owner has said that they are the guest. */
  readonly event: "claimed" | "signed-out" | "deleted";
  /** The learner's page owner id. */
  readonly owner: string;
  /** After a sign-out, the fingerprints of the drafts that the account holds. */
  readonly fingerprints?: readonly string[];
}

const COOKIE_NAME = "note";
/** A note says what is true now, so it must not wait for long. */
const LIFETIME_SECONDS = 120;
/** A cookie has room for 4,096 bytes. Further drafts stay in the browser. */
const FINGERPRINTS_MAX = 400;

export const NOTE_DELETION_COOKIE = `${COOKIE_NAME}=; Max-Age=0; Path=/`;

/** Returns the value of a Set-Cookie header. */
export function formatBrowserNote({ event, owner, fingerprints = [] }: BrowserNote): string {
  const value = [event, owner, ...fingerprints.slice(0, FINGERPRINTS_MAX)].join(".");
  return `${COOKIE_NAME}=${value}; Max-Age=${LIFETIME_SECONDS}; Path=/; SameSite=Lax`;
}

/** Finds the note in `document.cookie`. */
export function parseBrowserNote(cookies: string): BrowserNote | undefined {
  const value = cookies.match(`(?:^|; )${COOKIE_NAME}=([^;]+)`)?.[1];
  if (value === undefined) return undefined;
  const [event, owner, ...fingerprints] = value.split(".");
  return { event: event as BrowserNote["event"], owner, fingerprints };
}
