import { Button } from "@/components/Button.tsx";
import { sha256 } from "@/files/hash_files.ts";
import type { Database } from "@/server/db/schema.ts";
import { readSeenValues } from "@/server/forms/posted_form.ts";
import { type ReplacedValue, saveForm, toStoredValues } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";
import { ConfirmLoweredScores, readConsent, tryCohortChange } from "../grades/LoweredScores.tsx";
import { actorIdOf } from "../load_cohort.ts";
import { personKey } from "../roster/list_people.ts";
import { setSection } from "../sections/change_sections.ts";
import { findSectionNameError, toSectionName } from "../sections/section_name.ts";
import { SectionNameField } from "../sections/SectionField.tsx";
import { listSections, readSectionsOfPeople } from "../sections/sections.ts";
import type { ActionOutcome, ActionRequest } from "./action_request.ts";

/** Moves the chosen people to a section. Asks first if that lowers a score or cuts an exercise short. */
export async function runSectionAction(request: ActionRequest): Promise<ActionOutcome> {
  const { ctx, cohort, exercises, readField, chosen, step, returnUrl } = request;
  const { db } = ctx.state.services;
  const section = toSectionName(readField("new-section"));
  const error = findSectionNameError(section);
  const isSaving = step === "save" && error === undefined;
  const lowered = isSaving && await tryCohortChange(() => saveSection(request, section));
  if (isSaving && !lowered) return chosen.length;
  const seen = step === "show"
    ? toStoredValues(await listReplaced(db, request, section))
    : readSeenValues(readField);
  const sections = await listSections(db, cohort.id);
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  const fields = (
    <>
      <SeenField values={seen} />
      <input type="hidden" name="deed" value="save" />
      <SectionNameField
        name="new-section"
        sections={sections}
        value={section ?? ""}
        error={error}
      />
      {lowered
        ? <ConfirmLoweredScores scores={lowered} titles={titles} cancelUrl={returnUrl} />
        : <Button class="justify-self-start">Set section</Button>}
    </>
  );
  return { fields, hasErrors: error !== undefined };
}

async function saveSection(request: ActionRequest, section: string | null): Promise<void> {
  const { ctx, cohort, readField, chosen, returnUrl } = request;
  const move = { personIds: chosen.map(({ id }) => id), section };
  const options = { actorId: actorIdOf(ctx), ...readConsent(readField) };
  await saveForm(ctx.state.services.db, {
    readField,
    pageUrl: returnUrl,
    list: (transaction) => listReplaced(transaction, request, section),
    save: (transaction) => setSection(transaction, cohort.id, move, options),
  });
}

/** Lists people's sections as short hashes, since 2,000 long names would not fit into a form. */
async function listReplaced(
  db: Database,
  { cohort, chosen, others }: ActionRequest,
  typed: string | null,
): Promise<ReplacedValue[]> {
  const sections = await readSectionsOfPeople(db, cohort.id);
  const hashes = new Map<string | null | undefined, string>();
  for (const name of new Set([typed, ...sections.values()])) {
    if (name !== null) hashes.set(name, (await sha256(name)).slice(0, 8));
  }
  return [...chosen, ...others].map((person) => ({
    name: personKey(person),
    label: `Section of ${person.name}`,
    stored: hashes.get(sections.get(person.id)) ?? "",
    typed: hashes.get(typed) ?? "",
    describe: (value) => [...hashes].find(([, hash]) => hash === value)?.[0] ?? "No section",
    log: {
      actions: ["member.section"],
      subject: person.id,
      matches: (detail) => detail.cohort === cohort.id,
    },
  }));
}
