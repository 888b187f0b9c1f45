/** The versions of an account's drafts that wait for the learner's choice. */
import type { VNode } from "preact";
import { Button } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { hashText } from "@/engine/world/hash_text.ts";
import { getLanguage } from "@/languages/languages.ts";
import { listOtherVersions, readSavedAt } from "@/lib/draft.ts";
import { nameDraft, parseDraftName } from "@/lib/draft_name.ts";
import type { Database } from "@/server/db/schema.ts";
import { changeDraft, listDrafts } from "@/server/submissions/drafts.ts";

export interface OtherDraft {
  /** Names the text, so that deleting it never deletes a later edit of it. */
  readonly id: string;
  readonly name: string;
  readonly text: string;
  readonly savedAt: string | undefined;
}

export async function listOtherDrafts(db: Database, learnerId: string): Promise<OtherDraft[]> {
  return (await listDrafts(db, learnerId)).flatMap(({ slug, language, draft, summary }) => {
    const name = nameDraft(slug, language);
    return listOtherVersions(draft, summary.source).map((version) => ({
      id: `${name} ${hashText(version.text)}`,
      name,
      text: version.text,
      savedAt: readSavedAt(version),
    }));
  });
}

export async function deleteOtherDraft(db: Database, learnerId: string, id: string): Promise<void> {
  const other = (await listOtherDrafts(db, learnerId)).find((each) => each.id === id);
  if (other === undefined) return;
  await changeDraft(db, { learnerId, ...parseDraftName(other.name) }, ({ draft }) => ({
    versions: draft.versions.filter(({ text }, index) => index === 0 || text !== other.text),
    seen: draft.seen,
  }));
}

export function OtherDraftList({ drafts }: { drafts: readonly OtherDraft[] }): VNode {
  return (
    <>
      <p class="mt-2 max-w-[60ch] text-[0.9375rem] text-muted">
        These texts have more than one version, for example because you wrote on two devices. Their
        pages ask which one you want. Until you choose, the others are kept here.
      </p>
      <ul class="mt-4 space-y-3">
        {drafts.map(({ id, name, text, savedAt }) => (
          <li key={id} class="rounded-lg border border-line bg-panel px-4 py-3">
            <details>
              <summary class="cursor-pointer break-words font-medium">
                {describeDraft(name)}
                {savedAt !== undefined && (
                  <>
                    , <Timestamp iso={savedAt} />
                  </>
                )}
              </summary>
              <pre
                class="code mt-3 whitespace-pre-wrap"
                tabindex={0}
                aria-label={`Other draft: ${describeDraft(name)}`}
              >
                <code>{text}</code>
              </pre>
              <form method="post" class="mt-3">
                <Button kind="secondary" name="discard" value={id}>Delete draft</Button>
              </form>
            </details>
          </li>
        ))}
      </ul>
    </>
  );
}

function describeDraft(name: string): string {
  const { slug, language } = parseDraftName(name);
  const [kind, place, question] = slug.split("/");
  if (kind === "answer") return `Your answer to the question “${question}”`;
  const title = kind === "warm-up" ? `The warm-up “${place}”` : `The exercise “${slug}”`;
  return `${title} in ${getLanguage(language).title}`;
}
