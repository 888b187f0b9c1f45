import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import { type FormValues, readSeenValues } from "@/server/forms/posted_form.ts";
import { type ReplacedValue, saveForm } from "@/server/forms/save_form.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import type { ActionRequest } from "../actions/action_request.ts";
import { listCohortInstructors } from "../cohort_instructors.ts";
import { actorIdOf } from "../load_cohort.ts";
import { describeExtension, type ExplainedExtension } from "./ExtensionForm.tsx";
import { findLatestCreationTime, giveExtension } from "./extensions.ts";

/** Returns which extensions a page has seen. There may be thousands, so it names the newest. */
export async function readSeenExtensions(db: Database, cohortId: string): Promise<FormValues> {
  return { newest: await findLatestCreationTime(db, cohortId) ?? "" };
}

/**
 * Gives an extension. Extensions add up, so it conflicts with any that the same people got for the
 * same exercise while the page was open.
 */
export async function saveExtensionForm(
  form: ActionRequest,
  extension: ExplainedExtension,
): Promise<void> {
  const { ctx, cohort, readField, chosen, returnUrl } = form;
  const learnerIds = chosen.flatMap(({ member }) => member?.id ?? []);
  const entryIds = chosen.filter(({ member }) => member === null).map(({ id }) => id);
  const given = { ...extension, learnerIds, entryIds };
  await saveForm(ctx.state.services.db, {
    readField,
    pageUrl: returnUrl,
    list: (transaction) => listUnseenExtensions(transaction, form, extension),
    async save(transaction) {
      await giveExtension(transaction, cohort.id, given, { actorId: actorIdOf(ctx) });
      if (!ctx.state.isInstructor && chosen.length > 1) await notifyInstructors(transaction, form);
    },
  });
}

async function notifyInstructors(db: Database, { cohort, chosen }: ActionRequest): Promise<void> {
  const instructors = await listCohortInstructors(db, cohort.id);
  await notifyLearners(db, instructors.map(({ id }) => id), {
    kind: "due",
    cohortId: cohort.id,
    slug: null,
    path: `/teach/cohorts/${cohort.id}/extensions`,
    text: `An assistant gave ${chosen.length} people more time`,
  });
}

async function listUnseenExtensions(
  db: Database,
  form: ActionRequest,
  extension: ExplainedExtension,
): Promise<ReplacedValue[]> {
  const { cohort: { id: cohortId }, chosen, readField } = form;
  const { newest = "" } = readSeenValues(readField);
  const chosenIds = new Set(chosen.map(({ id }) => id));
  const rows = await db.selectFrom("extensions").where("cohort_id", "=", cohortId)
    .where("created_at", ">", newest).where("is_excuse", "=", 0)
    .$if(extension.slug !== "", (query) => query.where("slug", "in", ["", extension.slug]))
    .orderBy("id").selectAll().execute();
  const overlapping = rows.filter((row) => chosenIds.has(personIdOf(row)));
  const typed = describe(extension, chosenIds, form);
  const actions = [...Map.groupBy(overlapping, ({ created_at }) => created_at)];
  const values = actions.map(([createdAt, given]): ReplacedValue => ({
    name: createdAt,
    label: "Extensions, which would add up",
    stored: describe(given[0], new Set(given.map(personIdOf)), form),
    typed,
    log: {
      actions: ["extension.give"],
      subject: personIdOf(given[0]),
      matches: ({ cohort, reason }) => cohort === cohortId && reason === given[0].reason,
    },
  }));
  const repeated = values.filter(({ stored }) => stored === typed);
  return repeated.length > 0 ? repeated : values;
}

function personIdOf({ learner_id, entry_id }: ExtensionTable): string {
  return learner_id ?? entry_id!;
}

function describe(
  extension: ExplainedExtension,
  personIds: ReadonlySet<string>,
  { chosen, exercises, cohort }: ActionRequest,
): string {
  const title = exercises.find(({ slug }) => slug === extension.slug)?.title ?? extension.slug;
  return [
    abridgeNames(chosen.filter(({ id }) => personIds.has(id)).map(({ name }) => name)),
    `${title || "All exercises"}: ${describeExtension(extension, cohort.time_zone)}`,
    extension.reason,
  ].join("\n");
}
