import { type Context, HttpError, page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { matrixUrl, toFilterParams } from "@/lib/matrix_view.ts";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import {
  findTicked,
  NOBODY_CHOSEN,
  readParamsAsFields,
  readTicks,
} from "@/server/classes/actions/action_request.ts";
import { learnerUrl, PEOPLE_ACTIONS } from "@/server/classes/actions/action_url.ts";
import { runExcuseAction } from "@/server/classes/actions/ExcuseAction.tsx";
import { runExtendAction } from "@/server/classes/actions/ExtendAction.tsx";
import { PersonChoice } from "@/server/classes/actions/PersonChoice.tsx";
import { runSectionAction } from "@/server/classes/actions/SectionAction.tsx";
import { runWriteAction } from "@/server/classes/actions/WriteAction.tsx";
import {
  listEverybody,
  listMatchingPeople,
  readMatrixFilter,
} from "@/server/classes/grades/matching_people.ts";
import {
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

const ACTIONS = {
  write: { title: "Write a message", run: runWriteAction, isForAssistants: true },
  extend: { title: "Give more time", run: runExtendAction, isForAssistants: true },
  excuse: { title: "Excuse from exercises", run: runExcuseAction, isForAssistants: false },
  section: { title: "Set the section", run: runSectionAction, isForAssistants: false },
};

export const handler = define.handlers({
  /** Shows an action's form: see `actionUrl`. With `from=ID`, it returns to that member's page. */
  GET: (ctx) => runAction(ctx, readParamsAsFields(ctx.url.searchParams), ""),

  /** Shows the form too, or saves it if `deed` is "save". */
  async POST(ctx) {
    const readField = await createFieldReader(ctx.req);
    return await runAction(ctx, readField, readField("deed"));
  },
});

async function runAction(ctx: Context<State>, readField: FieldReader, deed: string) {
  const cohort = await loadCohort(ctx);
  const action = PEOPLE_ACTIONS.find((each) => each === readField("action"));
  if (action === undefined) return ctx.redirect(matrixUrl(cohort.id), 303);
  const { title, run, isForAssistants } = ACTIONS[action];
  if (!isForAssistants && !ctx.state.isInstructor) {
    throw new HttpError(403, "Only an instructor of this class can excuse people or set sections.");
  }
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const params = new URLSearchParams(readField.names.map((name) => [name, readField(name)]));
  const filter = readMatrixFilter(params, exercises.map(({ slug }) => slug));
  const from = readField("from");
  const returnUrl = from
    ? learnerUrl(cohort.id, from, filter.exercise)
    : matrixUrl(cohort.id, filter);
  const choice = await choosePeople(ctx, readField, params, deed === "");
  const step = deed === "" ? "show" : deed === "save" && !choice.error ? "save" : "check";
  const outcome = await run({ ctx, cohort, exercises, readField, ...choice, step, returnUrl });
  if (typeof outcome === "number") {
    const separator = returnUrl.includes("?") ? "&" : "?";
    return ctx.redirect(`${returnUrl}${separator}done=${action}&count=${outcome}`, 303);
  }
  const kept = [...toFilterParams(filter), ["action", action], ["from", from]];
  const status = step !== "show" && (outcome.hasErrors || choice.error) ? 422 : 200;
  return page({ cohort, title, choice, kept, returnUrl, fields: outcome.fields }, { status });
}

/** The filter only fills a new form. Saving uses the ticks, so it affects only the people shown. */
async function choosePeople(
  ctx: Context<State>,
  readField: FieldReader,
  filter: URLSearchParams,
  isNew: boolean,
) {
  const listMatches = () => listMatchingPeople(ctx, ctx.params.id, filter);
  const ticks = readTicks(readField);
  const chosen = isNew && readField("all") !== ""
    ? await listMatches()
    : findTicked(await listEverybody(ctx.state.services.db, ctx.params.id), ticks);
  if (chosen.length === 0) {
    return { chosen, others: await listMatches(), error: isNew ? undefined : NOBODY_CHOSEN };
  }
  const error = !isNew && chosen.length < ticks.size
    ? "Somebody was removed or merged while this page was open. Check the names, and try again."
    : undefined;
  return { chosen, others: [], error };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, title, choice, kept, returnUrl, fields } = data;
  const isEmpty = choice.chosen.length + choice.others.length === 0 && !choice.error;
  return (
    <Page title={`${title}: ${cohort.name}`}>
      <CohortHeader cohort={cohort} title={title} currentTab="/people" role={state.learner!.role} />
      {isEmpty
        ? <p class="mt-8 text-muted">Nobody is in this group now.</p>
        : (
          <form method="post" class="mt-8 grid max-w-2xl grid-cols-1 gap-5">
            {kept.map(([name, value]) => (
              <input key={name} type="hidden" name={name} value={value} />
            ))}
            <PersonChoice {...choice} />
            {fields}
          </form>
        )}
      <p class="mt-5 font-medium text-accent">
        <a href={returnUrl} class="touch hover:underline">Cancel</a>
      </p>
    </Page>
  );
});
