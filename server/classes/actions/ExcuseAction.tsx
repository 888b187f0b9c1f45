import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { findReasonError, ReasonField } from "../due_times/ExtensionForm.tsx";
import { giveExcuses } from "../due_times/extensions.ts";
import { actorIdOf } from "../load_cohort.ts";
import type { ActionOutcome, ActionRequest } from "./action_request.ts";

/** Excuses the chosen people from exercises. */
export async function runExcuseAction(request: ActionRequest): Promise<ActionOutcome> {
  const { ctx, cohort, exercises, readField, chosen, step } = request;
  const isNew = step === "show";
  const slugs = exercises.map(({ slug }) => slug)
    .filter((slug) => isNew ? slug === readField("exercise") : readField(`excuse-${slug}`) !== "");
  const reason = readField("reason");
  const reasonError = isNew ? undefined : findReasonError(reason);
  const hasErrors = slugs.length === 0 || reasonError !== undefined;
  if (step === "save" && !hasErrors) {
    const excuses = { personIds: chosen.map(({ id }) => id), slugs, reason };
    await giveExcuses(ctx.state.services.db, cohort.id, excuses, { actorId: actorIdOf(ctx) });
    return chosen.length;
  }
  const fields = (
    <>
      <fieldset class="min-w-0 text-[0.9375rem]">
        <legend class="text-sm font-semibold">From which exercises?</legend>
        <p class="mt-1 text-sm text-muted">
          An excused exercise counts in no total. Any score is kept, and counts again if you remove
          the excuse.
        </p>
        <div class="mt-2 gap-x-6 sm:columns-2">
          {exercises.map(({ slug, title }) => (
            <label key={slug} class="flex min-h-[2rem] break-inside-avoid items-center gap-2.5">
              <input
                type="checkbox"
                name={`excuse-${slug}`}
                checked={slugs.includes(slug)}
                class="h-4 w-4 shrink-0"
              />
              {title}
            </label>
          ))}
        </div>
        {!isNew && slugs.length === 0 && (
          <FormError class="mt-1.5">Choose at least one exercise.</FormError>
        )}
      </fieldset>
      <ReasonField value={reason} error={reasonError} />
      <Button name="deed" value="save" class="justify-self-start">Excuse</Button>
    </>
  );
  return { fields, hasErrors };
}
