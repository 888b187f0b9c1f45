/** The parts of the account page that lead to connecting accounts. */
import { ButtonLink } from "@/components/Button.tsx";
import type { Database } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { listPlatformsOfLearner } from "../list_platforms_of_learner.ts";
import { hasLikelySecondAccount } from "./connection_offer.ts";

export interface PlatformConnection {
  /** Names of the platforms through which the learner signs in. */
  readonly platforms: readonly string[];
  readonly mayConnect: boolean;
  readonly hasLikelySecondAccount: boolean;
}

export async function readPlatformConnection(
  db: Database,
  { id, role }: Learner,
): Promise<PlatformConnection> {
  const platforms = await listPlatformsOfLearner(db, id);
  const anyPlatform = await db.selectFrom("platforms").select("id").limit(1).executeTakeFirst();
  const mayConnect = role === "learner" && anyPlatform !== undefined;
  return {
    platforms,
    mayConnect,
    hasLikelySecondAccount: mayConnect && platforms.length > 0 &&
      await hasLikelySecondAccount(db, id),
  };
}

/** A row of the sign-in methods. */
export function PlatformSignInMethod({ platforms, mayConnect }: PlatformConnection) {
  if (platforms.length === 0 && !mayConnect) return null;
  return (
    <div class="mt-4 flex flex-wrap items-center justify-between gap-3">
      <p class="text-[0.9375rem]">
        {platforms.length === 0
          ? "Not connected with your course's learning platform"
          : `Connected with ${platforms.join(" and ")}`}
      </p>
      {mayConnect && (
        <ButtonLink href="/account/connect" kind="secondary">
          {platforms.length === 0 ? "Connect with your course" : "Connect another account"}
        </ButtonLink>
      )}
    </div>
  );
}

export function ConnectAccountsNote() {
  return (
    <p class="mt-8 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]">
      Your class has another account with your name or e-mail address. If it is yours,{" "}
      <a href="/account/connect" class="font-semibold text-accent hover:underline">
        connect the two
      </a>, so that its work reaches your course's gradebook.
    </p>
  );
}
