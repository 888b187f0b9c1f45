import { Button, ButtonLink } from "@/components/Button.tsx";
import { type LoweredScore, LoweredScoresError } from "./lowered_scores.ts";

/** Maximum number of scores listed. */
const SCORES_SHOWN_MAX = 10;

/**
 * Tries an instructor's change to a cohort. If it would lower scores and the instructor has not
 * confirmed that, nothing changes, and these scores are returned.
 */
export async function tryCohortChange(
  change: () => Promise<void>,
): Promise<readonly LoweredScore[] | undefined> {
  try {
    await change();
    return undefined;
  } catch (error) {
    if (error instanceof LoweredScoresError) return error.scores;
    throw error;
  }
}

/** Asks for confirmation before a change lowers scores. Part of the form that makes the change. */
export function ConfirmLoweredScores({ scores, titles, cancelUrl, action }: {
  scores: readonly LoweredScore[];
  /** Titles of the exercises, by slug. */
  titles: ReadonlyMap<string, string>;
  /** URL of the page without the change. */
  cancelUrl: string;
  /** Name and value of the button, if the form has several actions. */
  action?: { readonly name: string; readonly value: string };
}) {
  const countText = scores.length === 1 ? "1 score" : `${scores.length} scores`;
  return (
    <section role="alert" class="mt-8 rounded-xl border border-warn px-5 py-4">
      <h2 class="font-semibold">{`Lower ${countText}?`}</h2>
      <p class="mt-2 text-[0.9375rem]">
        Nothing was saved yet. With these changes, work that was already accepted would count less:
      </p>
      <ul class="mt-2 space-y-1 text-[0.9375rem]">
        {scores.slice(0, SCORES_SHOWN_MAX).map(({ learner, slug, before, after }) => (
          <li key={`${learner} ${slug}`} class="break-words">
            <bdi>{learner}</bdi>
            {`, ${titles.get(slug) ?? slug}: ${after} instead of ${before}`}
          </li>
        ))}
        {scores.length > SCORES_SHOWN_MAX && (
          <li>{`and ${scores.length - SCORES_SHOWN_MAX} more`}</li>
        )}
      </ul>
      <input type="hidden" name="lower" value="yes" />
      <div class="mt-4 flex flex-wrap gap-3">
        <Button {...action}>Save and lower scores</Button>
        <ButtonLink href={cancelUrl} kind="secondary">Change nothing</ButtonLink>
      </div>
    </section>
  );
}
