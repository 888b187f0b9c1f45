import type { ComponentChildren, FunctionComponent } from "preact";
import {
  findUsedLanguage,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { loadExerciseReadme } from "@/server/chapter/sections.ts";

/** An exercise's task in one language. */
export interface TaskVersion {
  readonly language: LanguageName;
  readonly Readme: FunctionComponent | undefined;
  /** The other choices for which this version shows, each with a sentence that says why. */
  readonly replaces: readonly { readonly choice: LanguageName; readonly reason: string }[];
}

/**
 * Loads an exercise's task in each language that the learner may use.
 *
 * @param languages `offered`: those that the exercise has. `allowed`: those that the learner may use.
 */
export async function loadTaskVersions(
  slug: string,
  { offered, allowed }: Readonly<Record<"offered" | "allowed", readonly LanguageName[]>>,
): Promise<TaskVersion[]> {
  return await Promise.all(allowed.map(async (language) => {
    const used = getLanguage(language);
    const replaces = LANGUAGES
      .filter(({ name }) => name !== language && findUsedLanguage(name, allowed) === language)
      .map(({ name, title }) => ({
        choice: name,
        reason: offered.includes(name)
          ? `Your class does not allow ${title} here, so you write this exercise in ${used.title}.`
          : `This exercise has no ${title} version, so you write it in ${used.title}.`,
      }));
    return { language, Readme: await loadExerciseReadme(slug, used), replaces };
  }));
}

/** Renders all versions of a task. The stylesheet shows the one for the reader's choice. */
export function TaskVersions({ versions, children: renderVersion }: {
  versions: readonly TaskVersion[];
  children: (version: TaskVersion) => ComponentChildren;
}) {
  return (
    <>
      {versions.map((version) => (
        <div
          key={version.language}
          data-for-language={[version.language, ...version.replaces.map(({ choice }) => choice)]
            .join(" ")}
        >
          {renderVersion(version)}
        </div>
      ))}
    </>
  );
}

/** Tells a reader why the exercise is not in the chosen language. Shows nothing if it is. */
export function OtherLanguageNote({ versions }: { versions: readonly TaskVersion[] }) {
  return (
    <>
      {versions.flatMap(({ replaces }) => replaces).map(({ choice, reason }) => (
        <p
          key={choice}
          role="note"
          data-for-language={choice}
          class="mt-4 max-w-[70ch] rounded-lg bg-accent/10 px-4 py-3 font-sans text-[0.9375rem] leading-snug"
        >
          {reason}
        </p>
      ))}
    </>
  );
}
