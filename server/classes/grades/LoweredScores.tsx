import { ConfirmChange } from "@/components/ConfirmChange.tsx";
import { formatCount } from "@/lib/format_count.ts";
import type { CohortChangeOptions } from "../run_cohort_change.ts";
import {
  type DroppedExercise,
  type LoweredScore,
  LoweredScoresError,
  nameLoss,
  type ScoreLoss,
} from "./lowered_scores.ts";

/** Maximum number of scores listed. */
const SCORES_SHOWN_MAX = 10;

/**
 * Tries an instructor's change to a cohort. If it would lower or drop scores and the instructor has not
 * confirmed that, nothing changes, and these scores are returned.
 */
export async function tryCohortChange(
  change: () => Promise<void>,
): Promise<readonly ScoreLoss[] | undefined> {
  try {
    await change();
    return undefined;
  } catch (error) {
    if (error instanceof LoweredScoresError) return error.scores;
    throw error;
  }
}

/**
 * Reads which losses the instructor has confirmed. The form can still be edited below the question,
 * so the answer covers only the listed ones.
 */
export function readConsent(
  readField: (name: string) => string,
): Omit<CohortChangeOptions, "actorId"> {
  return { mayLowerScores: false, agreedLosses: readField("asked").split(" ") };
}

/** Asks before a change lowers or drops scores. Part of the form that makes the change. */
export function ConfirmLoweredScores({ scores, titles, cancelUrl, action }: {
  scores: readonly ScoreLoss[];
  /** Titles of the exercises, by slug. */
  titles: ReadonlyMap<string, string>;
  /** URL of the page without the change. */
  cancelUrl: string;
  /** Name and value of the button, if the form has several actions. */
  action?: { readonly name: string; readonly value: string };
}) {
  const lowered = scores.filter((each) => "learner" in each);
  const dropped = scores.filter((each) => "grades" in each);
  const dropText = dropped.length > 0 && `drop ${formatCount(dropped.length, "exercise")}`;
  const lowerText = lowered.length > 0 && `lower ${formatCount(lowered.length, "score")}`;
  const question = [dropText, lowerText].filter(Boolean).join(" and ");
  return (
    <ConfirmChange
      question={`${question[0].toUpperCase()}${question.slice(1)}?`}
      saveLabel={lowerText ? "Save and lower scores" : `Save and ${dropText}`}
      cancelUrl={cancelUrl}
      action={action}
    >
      {dropped.length > 0 && <DroppedList exercises={dropped} titles={titles} />}
      {lowered.length > 0 && <LoweredList scores={lowered} titles={titles} />}
      <input type="hidden" name="asked" value={[...new Set(scores.map(nameLoss))].join(" ")} />
    </ConfirmChange>
  );
}

function DroppedList({ exercises, titles }: {
  exercises: readonly DroppedExercise[];
  titles: ReadonlyMap<string, string>;
}) {
  const describe = ({ grades, checkoffs }: DroppedExercise): string =>
    [
      grades > 0 && formatCount(grades, "grade"),
      checkoffs > 0 && formatCount(checkoffs, "checkoff"),
    ]
      .filter(Boolean).join(" and ");
  return (
    <>
      <p class="mt-2 text-[0.9375rem]">
        These results would leave the list of people and the exports. They come back if you tick the
        exercise again.
      </p>
      <ul class="mt-2 space-y-1 text-[0.9375rem]">
        {exercises.map((each) => (
          <li key={each.slug}>{`${titles.get(each.slug) ?? each.slug}: ${describe(each)}`}</li>
        ))}
      </ul>
    </>
  );
}

function LoweredList({ scores, titles }: {
  scores: readonly LoweredScore[];
  titles: ReadonlyMap<string, string>;
}) {
  return (
    <>
      <p class="mt-2 text-[0.9375rem]">
        With these changes, work that was already accepted would count less:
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
    </>
  );
}
