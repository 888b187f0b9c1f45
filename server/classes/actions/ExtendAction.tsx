import { Button } from "@/components/Button.tsx";
import { readSeenValues } from "@/server/forms/posted_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";
import { ExtensionFields, readExtensionForm } from "../due_times/ExtensionForm.tsx";
import { ExtensionPreview } from "../due_times/ExtensionPreview.tsx";
import { readSeenExtensions, saveExtensionForm } from "../due_times/save_extension_form.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import type { ActionOutcome, ActionRequest } from "./action_request.ts";

/** Gives the chosen people more time. */
export async function runExtendAction(request: ActionRequest): Promise<ActionOutcome> {
  const { ctx, cohort, exercises, readField, chosen, step } = request;
  const { db } = ctx.state.services;
  const { draft, extension } = readExtensionForm(readField, cohort.time_zone);
  if (step === "save" && extension !== undefined) {
    await saveExtensionForm(request, extension);
    return chosen.length;
  }
  const seen = step === "show"
    ? await readSeenExtensions(db, cohort.id)
    : readSeenValues(readField);
  const schedule = await readSchedule(db, cohort.id);
  const firstDraft = { values: { ...draft.values, slug: readField("exercise") }, errors: {} };
  const fields = (
    <>
      <SeenField values={seen} />
      <WholeGroupNote {...request} schedule={schedule} />
      <ExtensionFields draft={step === "show" ? firstDraft : draft} exercises={exercises} />
      <div class="flex flex-wrap gap-3">
        <Button name="deed" value="save">Give more time</Button>
        <Button kind="secondary" name="deed" value="preview">Show new due times</Button>
      </div>
      {extension && chosen.length > 0 && (
        <ExtensionPreview
          added={extension}
          people={chosen}
          schedule={schedule}
          exercises={exercises}
        />
      )}
    </>
  );
  return { fields, hasErrors: extension === undefined };
}

/** Suggests moving the due time if the chosen people are the whole cohort or a whole section. */
function WholeGroupNote({ ctx, cohort, chosen, schedule }: ActionRequest & { schedule: Schedule }) {
  const section = chosen.at(0)?.section;
  const isEverybody = chosen.length === schedule.personIds.length;
  const isSection = section && chosen.every((person) => person.section === section) &&
    chosen.length === schedule.personIds.filter((id) => schedule.sectionOf(id) === section).length;
  if (chosen.length < 2 || !(isEverybody || isSection)) return null;
  return (
    <p class="rounded-xl border border-warn px-5 py-4 text-[0.9375rem]">
      {`This is everybody in ${isEverybody ? "the class" : section} now. `}
      People who are added later will not get this extension. To include them,{" "}
      {!ctx.state.isInstructor && "ask an instructor to "}
      <a href={`/teach/cohorts/${cohort.id}/exercises`} class="text-accent underline">
        move the due time
      </a>{" "}
      instead.
    </p>
  );
}
