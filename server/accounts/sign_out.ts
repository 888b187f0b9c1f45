import { formatBrowserNote } from "@/lib/browser_note.ts";
import { fingerprintDraft } from "@/lib/draft.ts";
import type { Database } from "@/server/db/schema.ts";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { listDrafts } from "@/server/submissions/drafts.ts";
import type { AccountContext } from "./account_context.ts";

/** Ends the browser's session, and redirects to `path`. */
export async function signOutAndRedirect(ctx: AccountContext, path: string): Promise<Response> {
  const { learner, services: { db, sessions } } = ctx.state;
  const response = ctx.redirect(path, 303);
  response.headers.append("Set-Cookie", await sessions.signOut(ctx.req));
  if (learner?.hasAccount) {
    response.headers.append("Set-Cookie", await createSignOutNote(db, learner));
  }
  return response;
}

/** Returns a Set-Cookie header that tells the browser which drafts it may delete. */
export async function createSignOutNote(db: Database, learner: Learner): Promise<string> {
  const fingerprints = (await listDrafts(db, learner.id)).map(({ draft }) =>
    fingerprintDraft(draft)
  );
  const owner = await createPageOwnerId(learner);
  return formatBrowserNote({ event: "signed-out", owner, fingerprints });
}
