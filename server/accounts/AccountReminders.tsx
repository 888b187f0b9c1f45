import type { ComponentChildren } from "preact";
import { countIdentities, findPasswordOfLearner } from "./credentials.ts";
import { listPasskeys } from "./passkeys.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { readRosterSearch } from "@/server/classes/roster/pick_roster_name.ts";

/** Things that a member still has to do on their account page. */
export interface Reminders {
  readonly needsRosterEntry: boolean;
  readonly needsSignInMethod: boolean;
}

export async function readReminders(db: Database, { id, means }: Learner): Promise<Reminders> {
  const { names, hasEmails } = await readRosterSearch(db, id);
  return {
    needsRosterEntry: names.length > 0 || hasEmails,
    needsSignInMethod: means === "code" && await findPasswordOfLearner(db, id) === undefined &&
      (await listPasskeys(db, id)).length === 0 && await countIdentities(db, id) === 0,
  };
}

export function AccountReminders({ needsRosterEntry, needsSignInMethod }: Reminders) {
  return (
    <>
      {needsRosterEntry && (
        <Reminder href="/account" action="Find your name">
          Your account is not matched with the class list yet.
        </Reminder>
      )}
      {needsSignInMethod && (
        <Reminder href="/account/password" action="Choose a password">
          You can only use this account in this browser.
        </Reminder>
      )}
    </>
  );
}

function Reminder({ href, action, children }: {
  href: string;
  action: string;
  children: ComponentChildren;
}) {
  return (
    <p class="mt-4 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]">
      {children} <a href={href} class="font-semibold text-accent hover:underline">{action}</a>
    </p>
  );
}
