/**
 * A text that a learner types, as a multi-value register. A save replaces only the versions that it
 * names, so edits that did not know of each other both stay until the learner chooses. Browsers and
 * the server merge their copies in any order, and as often as they like. A copy that has fallen
 * behind, such as a restored database, gets the newer text back.
 */
import { hashText } from "@/engine/world/hash_text.ts";

export interface Draft {
  /** The versions that no save has replaced. A page opens the first. */
  readonly versions: readonly DraftVersion[];
  /** A version vector: each writer's last counter. A version that is covered but missing was replaced. */
  readonly seen: Readonly<Record<string, number>>;
}

export interface DraftVersion {
  /** The page or process that saved it. */
  readonly writer: string;
  /** Grows with each save of that writer. Except for `NUMBERED_WRITER`, it is the time of the save. */
  readonly counter: number;
  readonly text: string;
}

export const NO_DRAFT: Draft = { versions: [], seen: {} };

/** The writer of texts whose versions the server has numbered, as releases before 2.0 did. */
export const NUMBERED_WRITER = "numbered";

/** Forgetting a writer loses nothing, but a browser that is far behind may bring back an old text. */
const WRITERS_MAX = 500;
const WRITER_PATTERN = /^[a-z0-9]{1,16}$/;

/** Returns a name for a writer. Only one page may use it, and for one learner. */
export function createWriter(): string {
  return crypto.getRandomValues(new Uint8Array(6)).toHex();
}

/** Returns a draft with one version. */
export function createDraft(version: DraftVersion): Draft {
  return { versions: [version], seen: { [version.writer]: version.counter } };
}

/** Adds a version in place of those with the `replaced` texts. */
export function editDraft(draft: Draft, { writer, text, replaced }: {
  readonly writer: string;
  readonly text: string;
  readonly replaced: readonly (string | undefined)[];
}): Draft {
  const counter = Math.max(Date.now(), (draft.seen[writer] ?? 0) + 1);
  const kept = draft.versions.filter((version) => !replaced.includes(version.text));
  return {
    versions: [{ writer, counter, text }, ...kept],
    seen: { ...draft.seen, [writer]: counter },
  };
}

/** Merges two copies. The first version of `own` stays the first, unless `other` has replaced it. */
export function mergeDrafts(own: Draft, other: Draft): Draft {
  const [ownKept, otherKept] = [listSurvivors(own, other), listSurvivors(other, own)];
  const isFirstKept = ownKept.length > 0 && ownKept[0] === own.versions[0];
  const ordered = isFirstKept ? [...ownKept, ...otherKept] : [...otherKept, ...ownKept];
  const versions = [...new Map(ordered.map((version) => [identify(version), version])).values()];
  const seen = { ...own.seen };
  for (const [writer, counter] of Object.entries(other.seen)) {
    seen[writer] = Math.max(counter, seen[writer] ?? 0);
  }
  return { versions, seen: forgetOldWriters({ versions, seen }) };
}

/** Adds the draft of another learner, whose version numbers say nothing about this one's. */
export function joinDrafts(own: Draft, other: Draft): Draft {
  const { [NUMBERED_WRITER]: numberedCounter, ...seen } = other.seen;
  if (numberedCounter === undefined) return mergeDrafts(own, other);
  const [writer, counter] = [createWriter(), Date.now()];
  const versions = other.versions.map((version) =>
    version.writer === NUMBERED_WRITER ? { ...version, writer, counter } : version
  );
  return mergeDrafts(own, { versions, seen: { ...seen, [writer]: counter } });
}

/** Returns the versions whose text differs from `text` and from each other. */
export function listOtherVersions(draft: Draft, text: string | undefined): DraftVersion[] {
  const byText = new Map(draft.versions.map((version) => [version.text, version]));
  return [...byText.values()].filter((version) => version.text !== text);
}

/** Returns the time of a version in ISO format, if it is known. */
export function readSavedAt({ writer, counter }: DraftVersion): string | undefined {
  return writer === NUMBERED_WRITER ? undefined : new Date(counter).toJSON() ?? undefined;
}

/** Returns a short text that is the same for two copies if they have the same versions. */
export function fingerprintDraft({ versions }: Draft): string {
  return hashText(versions.map(identify).sort().join()).toString(36);
}

export function isDraft(value: unknown): value is Draft {
  const { versions, seen } = (value ?? {}) as Partial<Draft>;
  if (!Array.isArray(versions) || typeof seen !== "object" || seen === null) return false;
  const isCounter = (counter: unknown) => Number.isFinite(counter) && (counter as number) > 0;
  const isWriter = (writer: string) => WRITER_PATTERN.test(writer) && !(writer in {});
  const isVersion = (version: DraftVersion | null) =>
    typeof version?.text === "string" && typeof version.writer === "string" &&
    isCounter(version.counter) && version.counter <= seen[version.writer];
  return versions.every(isVersion) &&
    Object.entries(seen).every(([writer, counter]) => isWriter(writer) && isCounter(counter));
}

/** Returns the versions of one copy that the other has not replaced. */
function listSurvivors({ versions }: Draft, other: Draft): DraftVersion[] {
  return versions.filter(({ writer, counter }) =>
    counter > (other.seen[writer] ?? 0) ||
    other.versions.some((each) => each.writer === writer && each.counter === counter)
  );
}

/** Includes the text, since a restored database can give one number to two texts. */
function identify({ writer, counter, text }: DraftVersion): string {
  return `${writer} ${counter} ${text}`;
}

function forgetOldWriters({ versions, seen }: Draft): Draft["seen"] {
  const neededWriters = [NUMBERED_WRITER, ...versions.map(({ writer }) => writer)];
  const newestFirst = Object.entries(seen).sort(([, one], [, other]) => other - one);
  return Object.fromEntries(
    newestFirst.filter(([writer], rank) => rank < WRITERS_MAX || neededWriters.includes(writer)),
  );
}
