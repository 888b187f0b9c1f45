import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "../check/grade_programs.ts";
import { locateMutant } from "../mutants/build_mutants.ts";

/** Names of mutants with everyday mistakes, by exercise. The most common one comes first. */
export const EVERYDAY_MISTAKES: Readonly<
  Record<string, Partial<Record<LanguageName, readonly string[]>>>
> = {
  "lamport-clock": {
    typescript: ["receive_ignores_message", "no_tie_break"],
    python: ["receive_changes_message"],
  },
  "vector-clock": {
    typescript: ["equal_is_concurrent", "merge_own_keys_only", "increment_changes_argument"],
    python: ["increment_changes_argument", "equal_is_concurrent"],
  },
  "gcounter": {
    typescript: ["merge_adds", "merge_takes_theirs"],
    python: ["merge_adds", "merge_takes_theirs"],
  },
  "pncounter": { typescript: ["one_net_count", "decrements_not_merged"] },
  "lww-register": {
    typescript: ["merge_takes_theirs", "delete_without_time"],
    python: ["merge_takes_theirs"],
  },
  "raft-election": {
    typescript: [
      "forgets_vote_in_crash",
      "counts_votes_not_voters",
      "votes_for_everybody",
      "same_timeout_for_all",
      "any_log_will_do",
      "heartbeat_resets_nothing",
      "counts_old_votes",
    ],
    python: [
      "votes_for_everybody",
      "longer_or_newer",
      "own_vote_does_not_count",
      "last_entry_of_empty_log",
    ],
  },
};

/** Returns the solution and some mutants of each exercise, in every language. */
export async function chooseExamples(slugs: readonly string[]): Promise<TestProgram[]> {
  const examples: TestProgram[] = [];
  for (const { name: language } of LANGUAGES) {
    for (const folders of await readExerciseFolders(slugs, language)) {
      const programs = listTestPrograms(folders);
      const names = EVERYDAY_MISTAKES[folders.slug]?.[language] ??
        Object.keys(folders.mutants).filter((name) => !folders.mutants[name].of).slice(0, 1);
      const paths = names.map((name) => locateMutant(folders.slug, name, language));
      examples.push(
        ...programs.filter(({ kind }) => kind === "solution"),
        ...paths.flatMap((path) => programs.filter((program) => program.path === path)),
      );
    }
  }
  return examples;
}
