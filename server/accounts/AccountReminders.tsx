import type { ComponentChildren } from "preact";
import { canSignIn } from "./account_queries.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { listOwnClaims } from "@/server/classes/roster/own_claims.ts";

/** Things that a member still has to do on their account page. */
export interface Reminders {
  readonly needsRosterEntry: boolean;
  readonly needsSignInMethod: boolean;
}

export async function readReminders(db: Database, { id, means }: Learner): Promise<Reminders> {
  return {
    needsRosterEntry: (await listOwnClaims(db, id)).some(({ needsAddress }) => needsAddress),
    needsSignInMethod: means !== undefined && !await canSignIn(db, id),
  };
}

export function AccountReminders({ needsRosterEntry, needsSignInMethod }: Reminders) {
  return (
    <>
      {needsRosterEntry && (
        <Reminder href="/account" action="Enter your university address">
          Help your instructor find you on the class list.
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
