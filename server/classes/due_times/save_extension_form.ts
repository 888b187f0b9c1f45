import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import { type FieldReader, type FormValues, readSeenValues } from "@/server/forms/posted_form.ts";
import { type ReplacedValue, saveForm } from "@/server/forms/save_form.ts";
import { describeExtension, type NamedPerson } from "./ExtensionForm.tsx";
import { findLatestCreationTime, giveExtension, type NewExtension } from "./extensions.ts";
import type { Extension } from "./learner_due_time.ts";

interface ExtensionForm {
  readonly readField: FieldReader;
  readonly extension: NewExtension;
  readonly people: readonly NamedPerson[];
  /** Titles of the cohort's exercises, by slug. */
  readonly titles: ReadonlyMap<string, string>;
  readonly timeZone: string;
  readonly actorId: string;
}

const NAMES_SHOWN_MAX = 5;

/** Returns which extensions a page has seen. There may be thousands, so it names the newest. */
export async function readSeenExtensions(db: Database, cohortId: string): Promise<FormValues> {
  return { newest: await findLatestCreationTime(db, cohortId) ?? "" };
}

/**
 * Gives an extension. Extensions add up, so it conflicts with any that the same people got for the
 * same exercise while the page was open.
 */
export async function saveExtensionForm(
  db: Database,
  cohortId: string,
  form: ExtensionForm,
): Promise<void> {
  const { readField, extension, actorId } = form;
  await saveForm(db, {
    readField,
    pageUrl: `/teach/cohorts/${cohortId}/extensions`,
    list: (transaction) => listUnseenExtensions(transaction, cohortId, form),
    save: (transaction) => giveExtension(transaction, cohortId, extension, { actorId }),
  });
}

async function listUnseenExtensions(
  db: Database,
  cohortId: string,
  form: ExtensionForm,
): Promise<ReplacedValue[]> {
  const { extension, readField } = form;
  const newest = readSeenValues(readField)?.newest;
  if (newest === undefined) return [];
  const chosenIds = new Set([...extension.learnerIds, ...extension.entryIds ?? []]);
  const rows = await db.selectFrom("extensions").where("cohort_id", "=", cohortId)
    .where("created_at", ">", newest)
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
  extension: Extension & { readonly reason: string },
  personIds: ReadonlySet<string>,
  { people, titles, timeZone }: ExtensionForm,
): string {
  const names = people.filter(({ id }) => personIds.has(id)).map(({ name }) => name);
  const others = names.length - NAMES_SHOWN_MAX;
  const exercise = titles.get(extension.slug) ?? (extension.slug || "All exercises");
  return [
    names.slice(0, NAMES_SHOWN_MAX).join("; ") + (others > 0 ? ` and ${others} more` : ""),
    `${exercise}: ${describeExtension(extension, timeZone)}`,
    extension.reason,
  ].join("\n");
}
