import { Button, ButtonLink } from "@/components/Button.tsx";
import CopyAddress from "@/islands/CopyAddress.tsx";
import { SeenField } from "@/server/forms/SeenField.tsx";
import type { StoredCohort } from "../cohorts.ts";

const LINK_CLASS = "touch w-fit font-medium text-accent hover:underline";

/** The line above the list of people. While that is empty, it says what to do first. */
export function RosterLinks(
  { cohort, isEmpty, hasMembers, isAwaitingPeople, mayChange, platform, sendsMail }: {
    cohort: StoredCohort;
    isEmpty: boolean;
    hasMembers: boolean;
    /** True if somebody on the roster has no account. */
    isAwaitingPeople: boolean;
    mayChange: boolean;
    sendsMail: boolean;
    /** Name of the learning platform that can list the cohort's participants. */
    platform: string | undefined;
  },
) {
  const path = `/teach/cohorts/${cohort.id}`;
  const updateForm = mayChange && platform !== undefined && (
    <form method="post">
      <button type="submit" name="deed" value="course" class={LINK_CLASS}>
        Update from {platform}
      </button>
    </form>
  );
  const extensionsLink = (
    <a href={`${path}/extensions`} class={LINK_CLASS}>Extensions and excuses</a>
  );
  if (cohort.is_sample === 1) return <p class="text-[0.9375rem]">{extensionsLink}</p>;
  if (isEmpty) {
    return (
      <>
        {mayChange && (
          <div class="mt-8 flex flex-wrap items-center gap-4 pb-4">
            <p class="w-full font-serif text-xl">
              If you have a list of your learners, import it first. Then send them the join link.
            </p>
            <ButtonLink href={`${path}/people/import`}>Import a roster</ButtonLink>
            {updateForm}
          </div>
        )}
        <JoinCode cohort={cohort} mayChange={mayChange} />
      </>
    );
  }
  return (
    <div class="flex flex-wrap items-baseline gap-x-4 gap-y-1 text-[0.9375rem] [&:has(>[open])]:w-full">
      {updateForm}
      {mayChange && <a href={`${path}/people/import`} class={LINK_CLASS}>Import a roster</a>}
      {mayChange && <a href={`${path}/people/export`} class={LINK_CLASS}>Export as CSV</a>}
      {extensionsLink}
      <details open={!hasMembers} class="[&:not([open])>section]:hidden [&[open]]:w-full">
        <summary class={LINK_CLASS}>{`Join code ${cohort.join_code} and links`}</summary>
        <JoinCode cohort={cohort} mayChange={mayChange} />
        {mayChange && isAwaitingPeople && cohort.archived_at === null && (
          <PersonalLinks url={`${path}/people/links`} sendsMail={sendsMail} />
        )}
      </details>
    </div>
  );
}

function PersonalLinks({ url, sendsMail }: { url: string; sendsMail: boolean }) {
  return (
    <section class="mt-2 flex flex-wrap items-center justify-between gap-x-10 gap-y-4 rounded-xl border border-line bg-panel px-6 py-4">
      <div class="min-w-0 flex-1 basis-64">
        <h2 class="text-sm font-semibold">Personal links</h2>
        <p class="mt-1 text-[0.9375rem] text-muted">
          Each person on the roster has a link that works once. Students who use it need no
          confirmation.
        </p>
      </div>
      <form method="post" action={url} class="flex flex-wrap gap-3">
        {sendsMail && <Button kind="secondary">E-mail the unused links</Button>}
        <ButtonLink href={url} kind="secondary">Download the links</ButtonLink>
      </form>
    </section>
  );
}

function JoinCode({ cohort, mayChange }: { cohort: StoredCohort; mayChange: boolean }) {
  return (
    <section class="mt-2 flex flex-wrap items-center justify-between gap-x-10 gap-y-5 rounded-xl border border-line bg-panel px-6 py-5">
      <div>
        <h2 class="text-sm font-semibold">Join code</h2>
        <p class="mt-1 select-all font-mono text-3xl font-semibold tracking-wider">
          {cohort.join_code}
        </p>
      </div>
      <div class="w-full max-w-[64ch] space-y-2 sm:w-auto sm:flex-1">
        <p class="text-[0.9375rem] text-muted">
          Anyone with this code can join and start working. Read it out, or show the link. If you
          have a roster, then{" "}
          <a href={`/teach/cohorts/${cohort.id}/people/claims`} class="text-accent underline">
            confirm who is who
          </a>.
        </p>
        <CopyAddress path={`/account/sign-up?code=${cohort.join_code}`} />
      </div>
      {mayChange && (
        <details>
          <summary class="rounded-md border border-line px-4 py-2 text-[0.9375rem] font-semibold hover:border-muted">
            Create new code
          </summary>
          <form
            method="post"
            action={`/teach/cohorts/${cohort.id}/people`}
            class="mt-3 max-w-[28ch] space-y-3 text-[0.9375rem]"
          >
            <SeenField values={{ code: cohort.join_code }} />
            <p>The code {cohort.join_code} will stop working. Members stay.</p>
            <Button kind="danger" name="deed" value="code">Create</Button>
          </form>
        </details>
      )}
    </section>
  );
}
