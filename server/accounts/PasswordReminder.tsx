import { canSignIn } from "./account_queries.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";

/** Returns whether a member has an account that works only in this browser. */
export async function needsSignInMethod(db: Database, { id, means }: Learner): Promise<boolean> {
  return means !== undefined && !await canSignIn(db, id);
}

export function PasswordReminder() {
  return (
    <p class="mt-4 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]">
      You can only use this account in this browser.{" "}
      <a href="/account/password" class="font-semibold text-accent hover:underline">
        Choose a password
      </a>
    </p>
  );
}
