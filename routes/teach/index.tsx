import { HttpError, page } from "fresh";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { canSignIn } from "@/server/accounts/account_queries.ts";
import { PasswordReminder } from "@/server/accounts/PasswordReminder.tsx";
import { StaffNav } from "@/server/classes/StaffNav.tsx";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { listVisibleCohorts, mayHaveSample } from "@/server/classes/cohort_staff.ts";
import { isAtLeast } from "@/server/roles.ts";
import {
  listUnseenChanges,
  markChangesSeen,
} from "@/server/submissions/regrades/upgrade_changes.ts";
import { UpgradeNotice } from "@/server/submissions/regrades/UpgradeNotice.tsx";
import { define } from "@/server/site/define.ts";
import { listHostingWarnings } from "@/server/site/hosting_warnings.ts";
import {
  hasRandomName,
  StaffNameField,
  storeStaffName,
} from "@/server/learners/StaffNameField.tsx";
import { createFieldReader } from "@/server/classes/load_cohort.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const isInstructor = isAtLeast(ctx.state.learner!.role, "instructor");
    const cohorts = await listVisibleCohorts(ctx);
    return page({
      cohorts: cohorts.filter(({ is_sample }) => is_sample === 0),
      hasSample: cohorts.some(({ is_sample }) => is_sample === 1),
      needsSignInMethod: !await canSignIn(db, ctx.state.learner!.id),
      needsName: isInstructor && await hasRandomName(ctx),
      warnings: isInstructor ? await listHostingWarnings(ctx) : [],
      changes: isInstructor
        ? await listUnseenChanges(db, ctx.state.learner!, grading.currentGraders())
        : [],
      exercises: await grading.exercises(),
    });
  },

  /** Stores the instructor's name with `?name`. Otherwise dismisses the notice of an upgrade. */
  async POST(ctx) {
    const { db, grading } = ctx.state.services;
    if (ctx.url.searchParams.has("name")) {
      const error = await storeStaffName(ctx, await createFieldReader(ctx.req));
      if (error !== undefined) throw new HttpError(422, error);
    } else await markChangesSeen(db, ctx.state.learner!, grading.currentGraders());
    return ctx.redirect("/teach", 303);
  },
});

export default define.page<typeof handler>((
  {
    data: { cohorts, hasSample, needsName, needsSignInMethod, warnings, changes, exercises },
    state,
  },
) => (
  <Page title="Classes" padding="medium">
    <StaffNav currentPath="/teach" user={state.learner!} />
    {needsSignInMethod && <PasswordReminder />}
    {needsName && (
      <form
        method="post"
        action="/teach?name"
        class="mt-8 grid max-w-xl grid-cols-[1fr_auto] items-end gap-3 rounded-xl border border-line bg-panel p-4"
      >
        <StaffNameField />
        <Button kind="secondary">Save name</Button>
      </form>
    )}
    {warnings.map((warning) => (
      <p
        key={warning}
        class="mt-8 break-words rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]"
      >
        {warning.split("`").map((part, index) =>
          index % 2 === 0 ? part : <code key={index}>{part}</code>
        )}
      </p>
    ))}
    <div class="mt-8 flex flex-wrap items-end justify-between gap-4">
      <h1 class="text-4xl font-semibold tracking-[-0.03em]">Classes</h1>
      {state.isInstructor && (
        <div class="flex flex-wrap gap-3">
          <ButtonLink href="/teach/cohorts/import" kind="secondary">Import</ButtonLink>
          <ButtonLink href="/teach/cohorts/new">New class</ButtonLink>
        </div>
      )}
    </div>
    <UpgradeNotice changes={changes} exercises={exercises} />
    {cohorts.length === 0
      ? (
        <p class="mt-8 max-w-[50ch] font-serif text-xl leading-relaxed text-muted">
          {state.isInstructor
            ? "Create a class, and give its join code to your learners. To see a colleague's " +
              "class, ask them to add you in its settings."
            : "You are not assisting in any class yet. Ask an instructor for an invitation link."}
        </p>
      )
      : (
        <ul class="mt-8 border-t-2 border-ink">
          {cohorts.map((cohort) => <Cohort key={cohort.id} cohort={cohort} />)}
        </ul>
      )}
    {mayHaveSample(state.learner!) && (
      <form method="post" action="/teach/sample" class="mt-8 flex flex-wrap items-center gap-4">
        <Button kind={cohorts.length === 0 ? "primary" : "secondary"}>
          {hasSample ? "Back to the sample class" : "Open a sample class"}
        </Button>
        <p class="text-[0.9375rem] text-muted">
          See the dashboards with made-up students.
          {!hasSample && " Grading their programs can take half a minute."}
        </p>
      </form>
    )}
  </Page>
));

function Cohort({ cohort }: { cohort: StoredCohort }) {
  const { id, name, members, time_zone, join_code, archived_at } = cohort;
  return (
    <li class="border-b border-line">
      <a
        href={`/teach/cohorts/${id}`}
        class="group grid gap-x-8 gap-y-1 py-5 sm:grid-cols-[1fr_auto] sm:items-baseline"
      >
        <h2 class="min-w-0 break-words text-xl font-semibold tracking-tight group-hover:text-accent">
          {name}
        </h2>
        <p class="text-[0.9375rem] text-muted">
          {Number(members).toLocaleString("en")} {Number(members) === 1 ? "learner" : "learners"},
          {" "}
          {time_zone}, {archived_at === null
            ? (
              <>
                code <span class="font-mono text-ink">{join_code}</span>
              </>
            )
            : "archived"}
        </p>
      </a>
    </li>
  );
}
