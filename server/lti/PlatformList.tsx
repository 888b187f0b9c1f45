import { Button } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import type { PlatformTable } from "@/server/db/platform_tables.ts";
import CopyAddress from "@/islands/CopyAddress.tsx";
import { SeenField } from "@/server/forms/SeenField.tsx";
import { toSeenPlatforms } from "./PlatformForm.tsx";

export function PlatformList({ platforms }: { platforms: readonly PlatformTable[] }) {
  if (platforms.length === 0) return null;
  return (
    <ul class="mt-8 border-t-2 border-ink">
      {platforms.map(({ id, name, issuer, client_id, added_at }, index) => (
        <li key={id} class="flex flex-wrap items-center gap-x-6 gap-y-3 border-b border-line py-4">
          <div class="min-w-[12rem] flex-1">
            <p class="break-words font-medium">{name}</p>
            <p class="break-words text-sm text-muted">
              {issuer}, client {client_id}, since <Timestamp iso={added_at} />
            </p>
          </div>
          <details>
            <summary class="rounded-md border border-line px-4 py-2 text-[0.9375rem] font-semibold hover:border-muted">
              Remove {name}
            </summary>
            <form method="post" class="mt-3 max-w-[28ch] space-y-3 text-[0.9375rem]">
              <p>Its courses can no longer open their classes. Classes and accounts stay.</p>
              <input type="hidden" name="id" value={id} />
              <SeenField values={toSeenPlatforms([platforms[index]])} />
              <Button kind="danger" name="action" value="remove">Remove</Button>
            </form>
          </details>
        </li>
      ))}
    </ul>
  );
}

/**
 * Shows a new registration link, or a button to create one. A platform uses the link to connect
 * itself to the site.
 */
export function RegistrationLink({ link }: { link: string | undefined }) {
  return (
    <section class="mt-10">
      <h2 class="text-2xl font-semibold tracking-tight">Connect a platform</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        Canvas, Moodle and Brightspace connect themselves. Paste a registration link into the page
        where their administrator adds tools. A link works once, within 24 hours.
      </p>
      {link === undefined
        ? (
          <form method="post" class="mt-5">
            <Button name="action" value="make link">Create registration link</Button>
          </form>
        )
        : (
          <div class="mt-5">
            <CopyAddress path={link} />
          </div>
        )}
    </section>
  );
}
