import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { CheckoffKey } from "./checkoffs.ts";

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
  { mark, note, ...key }: CheckoffKey & Pick<CheckoffTable, "mark" | "note">,
  { isFirst }: { readonly isFirst: boolean },
): Promise<void> {
  if (isFirst && mark === "explained" && note === "") return;
  const text = note === "" ? TEXTS[mark] : `${TEXTS[mark]}. There is a note for you`;
  await notifyStudent(db, key, text);
}

export async function notifyOfWithdrawal(db: Database, key: CheckoffKey): Promise<void> {
  await notifyStudent(db, key, "The latest mark of your checkoff was withdrawn");
}

async function notifyStudent(db: Database, key: CheckoffKey, text: string): Promise<void> {
  const { cohort_id: cohortId, learner_id, slug } = key;
  const path = `/exercises/${slug}`;
  await notifyLearners(db, [learner_id], { kind: "checkoff", cohortId, slug, path, text });
}
