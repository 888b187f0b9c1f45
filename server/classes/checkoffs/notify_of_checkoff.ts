import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";

const TEXTS: Readonly<Record<CheckoffTable["mark"], string>> = {
  explained: "Your checkoff is done",
  partly: "Your checkoff was marked “Partly”",
  "come back": "Please come back for another checkoff",
};

/**
 * Notifies a learner of a mark. A first "Explained it" without a note is left out, since the learner
 * has just heard it.
 */
export async function notifyOfCheckoff(
  db: Database,
  { cohort_id, learner_id, slug, mark, note }: Omit<CheckoffTable, "id" | "created_at">,
  { isFirst }: { readonly isFirst: boolean },
): Promise<void> {
  if (isFirst && mark === "explained" && note === "") return;
  await notifyLearners(db, [learner_id], {
    kind: "checkoff",
    cohortId: cohort_id,
    slug,
    path: `/exercises/${slug}`,
    text: note === "" ? TEXTS[mark] : `${TEXTS[mark]}. There is a note for you`,
  });
}
