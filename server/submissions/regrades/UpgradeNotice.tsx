import type { JSX } from "preact";
import { Button } from "@/components/Button.tsx";
import { getLanguage } from "@/languages/languages.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import type { CohortChanges } from "./upgrade_changes.ts";

const LINK_CLASS = "font-medium text-accent underline underline-offset-4";
/** With more exercises, only their number is shown. The page of regrades lists them all. */
const TITLES_MAX = 3;

interface UpgradeNoticeProps {
  readonly changes: readonly CohortChanges[];
  readonly exercises: readonly ExerciseEntry[];
}

/** Tells an instructor what an upgrade has changed for their cohorts, until they dismiss it. */
export function UpgradeNotice({ changes, exercises }: UpgradeNoticeProps): JSX.Element | null {
  if (changes.length === 0) return null;
  return (
    <section
      aria-labelledby="upgrade-title"
      class="mt-8 rounded-lg border-l-4 border-accent bg-panel px-4 py-4 text-[0.9375rem]"
    >
      <h2 id="upgrade-title" class="text-lg font-semibold">What has changed for your classes</h2>
      {changes.map(({ cohort, newLanguage, slugs }) => (
        <div key={cohort.id} class="mt-4 grid max-w-[70ch] gap-1">
          <h3 class="min-w-0 break-words font-semibold">{cohort.name}</h3>
          {slugs.length > 0 && (
            <p>
              The grading of {nameExercises(slugs, exercises)}{" "}
              has changed, so a program that passed may now fail. Its learners' earlier verdicts
              stay as they are.{" "}
              <a href={`/teach/regrade?cohort=${cohort.id}`} class={LINK_CLASS}>
                Preview a regrade
              </a>
            </p>
          )}
          {newLanguage !== undefined && (
            <p>
              The site now also grades {getLanguage(newLanguage).title}. This class accepts{" "}
              {cohort.languages === "all"
                ? "all languages"
                : `only ${getLanguage(cohort.languages).title}`}.{" "}
              <a href={`/teach/cohorts/${cohort.id}/settings`} class={LINK_CLASS}>
                Choose its languages
              </a>
            </p>
          )}
        </div>
      ))}
      <form method="post" class="mt-4">
        <Button kind="secondary">Dismiss</Button>
      </form>
    </section>
  );
}

function nameExercises(slugs: readonly string[], exercises: readonly ExerciseEntry[]): string {
  if (slugs.length > TITLES_MAX) return `${slugs.length} exercises`;
  const titles = exercises.filter(({ slug }) => slugs.includes(slug)).map(({ title }) =>
    `"${title}"`
  );
  return new Intl.ListFormat("en").format(titles);
}
