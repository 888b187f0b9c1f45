import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import type { OwnClaim } from "./own_claims.ts";

/** Tells a member that staff have yet to confirm them, and lets them give the roster's address. */
export function OwnClaims({ claims, error }: { claims: readonly OwnClaim[]; error?: string }) {
  if (claims.length === 0) return null;
  return (
    <section class="mt-8 space-y-3 rounded-lg border-l-4 border-accent bg-panel px-4 py-4">
      <h2 class="font-semibold">Waiting for confirmation</h2>
      <p class="break-words text-[0.9375rem]">
        The staff of <bdi>{claims.map(({ cohortName }) => cohortName).join(" and ")}</bdi>{" "}
        will check your account against the class list. You can work in the meantime, and your work
        will count. If you have a personal link, open it to skip the wait.
      </p>
      <form method="post" class="flex flex-wrap items-start gap-3">
        <div class="min-w-[14rem] flex-1">
          <TextField
            label="Your university e-mail address"
            name="roster-email"
            type="email"
            required
            autocomplete="email"
            value={claims[0].email ?? ""}
            hint="Staff look for this address on the class list."
            error={error}
          />
        </div>
        <Button kind="secondary" class="sm:mt-[1.625rem] sm:w-40">Save address</Button>
      </form>
    </section>
  );
}
