import { ConfirmChange } from "@/components/ConfirmChange.tsx";
import { formatCount } from "@/lib/format_count.ts";
import type { CohortChangeOptions } from "../run_cohort_change.ts";
import {
  type CutExercise,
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
  const lowered = scores.filter((each) => "after" in each);
  const cut = scores.filter((each) => "becomes" in each);
  const dropped = scores.filter((each) => "grades" in each);
  const dropText = dropped.length > 0 && `drop ${formatCount(dropped.length, "exercise")}`;
  const lowerText = lowered.length > 0 && `lower ${formatCount(lowered.length, "score")}`;
  const cutText = cut.length > 0 && `cut short ${formatCount(cut.length, "exercise")}`;
  const question = [dropText, lowerText, cutText].filter(Boolean).join(" and ");
  return (
    <ConfirmChange
      question={`${question[0].toUpperCase()}${question.slice(1)}?`}
      saveLabel={lowerText ? "Save and lower scores" : `Save and ${question}`}
      cancelUrl={cancelUrl}
      action={action}
    >
      {dropped.length > 0 && <DroppedList exercises={dropped} titles={titles} />}
      <LossList losses={lowered} titles={titles}>
        With these changes, work that was already accepted would count less:
      </LossList>
      <LossList losses={cut} titles={titles}>
        In the new section, the time for these unfinished exercises has already passed. To keep one
        open, give an extension first.
      </LossList>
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

function LossList({ losses, titles, children }: {
  losses: readonly (LoweredScore | CutExercise)[];
  titles: ReadonlyMap<string, string>;
  children: string;
}) {
  if (losses.length === 0) return null;
  const describe = (loss: LoweredScore | CutExercise): string =>
    "becomes" in loss ? loss.becomes : `${loss.after} instead of ${loss.before}`;
  return (
    <>
      <p class="mt-2 text-[0.9375rem]">{children}</p>
      <ul class="mt-2 space-y-1 text-[0.9375rem]">
        {losses.slice(0, SCORES_SHOWN_MAX).map((loss) => (
          <li key={`${loss.learner} ${loss.slug}`} class="break-words">
            <bdi>{loss.learner}</bdi>
            {`, ${titles.get(loss.slug) ?? loss.slug}: ${describe(loss)}`}
          </li>
        ))}
        {losses.length > SCORES_SHOWN_MAX && (
          <li>{`and ${losses.length - SCORES_SHOWN_MAX} more`}</li>
        )}
      </ul>
    </>
  );
}
