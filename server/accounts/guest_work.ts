import { findLearner } from "@/server/learners/learners.ts";
import type { AccountContext } from "./account_context.ts";

/** What the server has stored for somebody who used this browser while signed out. */
export interface GuestWork {
  readonly guestId: string;
  readonly submissionCount: number;
  readonly draftCount: number;
}

/** Returns undefined if the browser has no guest, or the server has stored nothing for them. */
export async function findGuestWork(ctx: AccountContext): Promise<GuestWork | undefined> {
  const { db, sessions } = ctx.state.services;
  const guest = await sessions.guest(ctx.req);
  if (guest === undefined || await findLearner(db, guest.id) === undefined) return undefined;
  const countRows = async (table: "submissions" | "drafts") => {
    const { count } = await db.selectFrom(table).where("learner_id", "=", guest.id)
      .select(({ fn }) => fn.countAll().as("count")).executeTakeFirstOrThrow();
    return Number(count);
  };
  return {
    guestId: guest.id,
    submissionCount: await countRows("submissions"),
    draftCount: await countRows("drafts"),
  };
}
