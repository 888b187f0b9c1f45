import { type Context, HttpError } from "fresh";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { actorIdOf, loadCohort } from "@/server/classes/load_cohort.ts";
import { exportPersonalLinks, mailPersonalLinks } from "@/server/classes/roster/personal_links.ts";
import { createDownloadResponse } from "@/server/http/download.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

export const handler = define.handlers({
  /** Downloads the personal links of the people who have no account on the roster. */
  async GET(ctx) {
    const scope = { cohortId: await loadOpenCohortId(ctx), origin: relyingPartyOf(ctx).origin };
    const text = await exportPersonalLinks(ctx.state.services.db, scope, actorIdOf(ctx));
    const file = { name: "personal-links.csv", type: "text/csv; charset=utf-8" };
    return createDownloadResponse(text, file);
  },

  /** Sends these links by e-mail. */
  async POST(ctx) {
    const cohortId = await loadOpenCohortId(ctx);
    const { db, sendsMail } = ctx.state.services;
    if (!sendsMail) throw new HttpError(409, "This site sends no e-mail. Download the links.");
    const count = await mailPersonalLinks(db, { cohortId, recipients: "all" }, actorIdOf(ctx));
    return ctx.redirect(`/teach/cohorts/${cohortId}/people?mailed=${count}`, 303);
  },
});

async function loadOpenCohortId(ctx: Context<State>): Promise<string> {
  const { id, archived_at } = await loadCohort(ctx);
  if (archived_at === null) return id;
  throw new HttpError(409, "This class is archived, so its links do not work. Restore it first.");
}
