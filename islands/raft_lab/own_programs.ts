import type { AttemptSummary } from "@/components/AttemptList.tsx";
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { describeMoment } from "@/lib/describe_moment.ts";
import { nameDraft } from "@/lib/draft_name.ts";
import type { RunWorker } from "../run/run_client.ts";
import { startWorker } from "../run/start_worker.ts";
import { readAttempt } from "../workspace/api_client.ts";

/** A Raft exercise, with the learner's attempts that the lab offers. */
export interface RaftExercise {
  readonly slug: string;
  readonly title: string;
  /** True if its programs only elect leaders. */
  readonly ignoresWrites: boolean;
  readonly attempts: readonly Pick<AttemptSummary, "id" | "language" | "createdAt" | "standing">[];
}

/**
 * A program that is not part of the lab: one of the learner's, or one that another learner shares.
 */
export interface OwnProgram {
  readonly key: string;
  readonly label: string;
  readonly slug: string;
  readonly language: LanguageName;
  readonly ignoresWrites: boolean;
  /** Starts a worker that can run the program. */
  readonly startWorker: () => RunWorker;
  /** Returns the program's text. Throws an error with a message for the learner. */
  readonly loadSource: () => Promise<string>;
}

/** Lists the learner's programs: each exercise's draft in each language, and the attempts. */
export function listOwnPrograms(
  exercises: readonly RaftExercise[],
  readDraft: (name: string) => string | undefined,
): OwnProgram[] {
  return exercises.flatMap(({ slug, title, ignoresWrites, attempts }) => {
    const describeIn = (language: LanguageName, detail: string) => ({
      slug,
      language,
      ignoresWrites,
      label: language === DEFAULT_LANGUAGE.name
        ? `${title}, ${detail}`
        : `${title} in ${getLanguage(language).title}, ${detail}`,
      startWorker: () => startWorker(slug, language),
    });
    const drafts = LANGUAGES.flatMap(({ name }) => {
      const draft = readDraft(nameDraft(slug, name));
      if (draft === undefined) return [];
      const key = `draft of ${nameDraft(slug, name)}`;
      return [{ ...describeIn(name, "draft"), key, loadSource: () => Promise.resolve(draft) }];
    });
    const submitted = attempts.map(({ id, language, createdAt, standing }) => ({
      ...describeIn(getLanguage(language).name, `${standing}, ${describeMoment(createdAt)}`),
      key: id,
      loadSource: () => readAttempt(id),
    }));
    return [...drafts, ...submitted];
  });
}

/**
 * Chooses the program that a link to the learner's own program opens: the latest attempt that
 * passed, otherwise the latest attempt, otherwise a draft, if possible in `language`.
 */
export function chooseOwnProgram(
  exercises: readonly Pick<RaftExercise, "attempts">[],
  programs: readonly OwnProgram[],
  language?: LanguageName,
): OwnProgram | undefined {
  const attempts = exercises.flatMap(({ attempts }) => attempts)
    .toSorted((one, other) => other.createdAt.localeCompare(one.createdAt));
  const chosenAttempt = attempts.find(({ standing }) => standing === "passed") ?? attempts[0];
  return programs.find(({ key }) => key === chosenAttempt?.id) ??
    programs.find((program) => program.language === language) ?? programs[0];
}
