import { describeMoment } from "@/lib/describe_moment.ts";
import type { Database } from "@/server/db/schema.ts";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { type ReplacedValue, saveForm } from "@/server/forms/save_form.ts";
import { createResetLinkService } from "./reset_links.ts";

/**
 * Makes or revokes a reset link. Both end an earlier link, which a colleague may just have handed out.
 *
 * @returns the secret of the new link; undefined if none was made.
 */
export function saveResetLinkForm(
  db: Database,
  { learnerId, actorId }: { readonly learnerId: string; readonly actorId: string },
  readField: FieldReader,
): Promise<string | void> {
  const makesLink = readField("deed") === "make link";
  return saveForm<string | void>(db, {
    readField,
    pageUrl: `/teach/people/${encodeURIComponent(learnerId)}`,
    async list(transaction) {
      const links = await transaction.selectFrom("reset_links")
        .where("learner_id", "=", learnerId)
        .where("author_id", "<>", actorId)
        .where("expires_at", ">", new Date().toISOString())
        .select("created_at")
        .execute();
      const typed = makesLink ? "A new link, which ends the other one" : "No link";
      return links.map(({ created_at: stored }): ReplacedValue => ({
        name: "link",
        label: "Reset link",
        stored,
        typed,
        describe: (value) => value === stored ? `A link from ${describeMoment(stored)}` : value,
        log: { actions: ["reset.make"], subject: learnerId },
      }));
    },
    save: (transaction) =>
      createResetLinkService(transaction)[makesLink ? "make" : "revoke"](learnerId, actorId),
  });
}
