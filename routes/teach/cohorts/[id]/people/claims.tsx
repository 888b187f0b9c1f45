import { type Context, HttpError, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import type { ScoreLoss } from "@/server/classes/grades/lowered_scores.ts";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";
import { actorIdOf, listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { type ClaimGroups, readClaimGroups } from "@/server/classes/roster/claim_groups.ts";
import {
  type ClaimValues,
  ClearClaims,
  readClaimDecisions,
  RivalClaims,
} from "@/server/classes/roster/ClaimFields.tsx";
import { settleClaims } from "@/server/classes/roster/settle_claims.ts";
import { toFieldReader } from "@/server/forms/posted_form.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

/** A form that was not saved, and why. */
interface Draft {
  readonly values?: ClaimValues;
  readonly error?: string;
  readonly losses?: readonly ScoreLoss[];
}

export const handler = define.handlers({
  GET: async (ctx) => page(await loadPage(ctx, {})),

  async POST(ctx) {
    const { id } = await loadCohort(ctx);
    const form = await readForm(ctx.req);
    const values = new Map([...form].map(([name, bytes]) => [name, decodeUtf8(bytes)]));
    const decisions = readClaimDecisions(values);
    if (!ctx.state.isInstructor && decisions.some(({ replacedId }) => replacedId !== undefined)) {
      throw new HttpError(403, "Only an instructor can give an entry to another account.");
    }
    const options = { actorId: actorIdOf(ctx), ...readConsent(toFieldReader(form)) };
    try {
      const { db } = ctx.state.services;
      const losses = await tryCohortChange(() => settleClaims(db, id, decisions, options));
      if (losses !== undefined) return page(await loadPage(ctx, { values, losses }));
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return page(await loadPage(ctx, { values, error: error.message }), { status: error.status });
    }
    return ctx.redirect(`${ctx.url.pathname}?saved`, 303);
  },
});

async function loadPage(ctx: Context<State>, draft: Draft) {
  const cohort = await loadCohort(ctx);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  return { cohort, titles, draft, groups: await readClaimGroups(ctx.state.services.db, cohort.id) };
}

export default define.page<typeof handler>(({ data, state, url }) => {
  const { cohort, titles, groups, draft: { values, error, losses } } = data;
  return (
    <Page title={`Confirm students: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title="Confirm students"
        currentTab="/people"
        role={state.learner!.role}
      />
      {url.searchParams.has("saved") && values === undefined && (
        <p role="status" class="mt-4 font-medium text-good">Saved.</p>
      )}
      <form method="post" class="max-w-4xl">
        {error !== undefined && <FormError class="mt-4">{error}</FormError>}
        {losses !== undefined && (
          <ConfirmLoweredScores scores={losses} titles={titles} cancelUrl={url.pathname} />
        )}
        {groups.clear.length + groups.unclear.length === 0
          ? <p class="mt-6 font-serif text-xl">No student is waiting for confirmation.</p>
          : <ClaimSections {...groups} values={values} mayReplace={state.isInstructor} />}
      </form>
    </Page>
  );
});

const TITLE_CLASS = "text-xl font-semibold tracking-tight";

function ClaimSections(
  { clear, unclear, hiddenCount, values, mayReplace }: ClaimGroups & {
    values: ClaimValues;
    mayReplace: boolean;
  },
) {
  return (
    <>
      <p class="mt-4 max-w-[75ch] text-[0.9375rem] text-muted">
        The site cannot tell for sure who these students are, since anybody can type a name or an
        address. They can already work. Once you confirm one, their scores go to the roster entry,
        and they get its section and extensions.
        {clear.length > 0 && unclear.length > 0 &&
          " Some cases at the end of the page need your decision."}
      </p>
      {clear.length > 0 && (
        <section class="mt-6">
          <div class="flex flex-wrap items-center justify-between gap-3">
            <h2 class={TITLE_CLASS}>{`Clear matches (${formatCount(clear.length)})`}</h2>
            <Button>Confirm</Button>
          </div>
          <ClearClaims claims={clear} values={values} />
        </section>
      )}
      {unclear.length > 0 && (
        <section class="mt-8">
          <h2 class={TITLE_CLASS}>For you to decide</h2>
          <p class="mt-1 max-w-[75ch] text-[0.9375rem] text-muted">
            If in doubt, ask the student, or have them use their personal link. Instructors can
            download the links on “People”.
          </p>
          {unclear.map((group) => (
            <RivalClaims key={group.claims[0].member.id} {...{ group, values, mayReplace }} />
          ))}
          {hiddenCount > 0 && <p class="mt-4">{`${hiddenCount} more will appear after these.`}</p>}
          <Button class="mt-5">Save all</Button>
        </section>
      )}
    </>
  );
}
