import type { AttemptSummary } from "@/components/AttemptList.tsx";
import type { CheckHints } from "@/engine/check_hints.ts";
import type { TaskRule } from "@/explanations/rules/task_rules.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { NextStop } from "../next_stop.ts";
import type { Stage } from "../stages/stage.ts";
import type { AfterPass } from "./after_pass.ts";
import type { EarlierPart } from "./earlier_part.ts";

/** An exercise and a learner's work on it, as the server gives them to the workspace. */
export interface ExerciseWork {
  readonly slug: string;
  readonly title: string;
  /** Empty for an exercise without stages. */
  readonly stages: readonly Stage[];
  readonly recipeNumbers: readonly number[];
  /** What the field calls the exercise's problem and its usual answer, to show after a pass. */
  readonly knownAs?: string;
  /** The rules that failed checks quote, in each of `languages`. */
  readonly taskRules: Partial<Record<LanguageName, readonly TaskRule[]>>;
  readonly hints: HintsProps;
  /** Hints for learners whose program fails a check, by name of the check. */
  readonly checkHints: CheckHints;
  /** The entries of `checkHints` that read differently in another language. */
  readonly checkHintsByLanguage: Partial<Record<LanguageName, CheckHints>>;
  /** The languages that the exercise has and the learner's classes allow. Never empty. */
  readonly languages: readonly LanguageName[];
  readonly starter: string;
  /** Text of the exercise's `api.ts`. */
  readonly apiSource: string;
  /** Program of the latest submission in each language. */
  readonly sourceByLanguage: Partial<Record<LanguageName, string>>;
  /** Language of the latest draft or submission. */
  readonly workedIn?: string;
  /** See `LearnerStop`. It is not updated after the page has loaded. */
  readonly needsSubmission?: boolean;
  /** Set if the exercise continues another one. */
  readonly earlierPart?: EarlierPart;
  readonly afterPass: AfterPass;
  readonly attempts: readonly AttemptSummary[];
  readonly hasAccount: boolean;
  /** False for learners without a class, who see only checks. */
  readonly showsPoints: boolean;
  /** True if a learner who has passed can get questions about their program. */
  readonly hasQuestions: boolean;
  /** True if the learner had passed when the page loaded, but a class keeps the solution closed. */
  readonly withholdsSolution: boolean;
  /** Where "Continue" leads, as far as the server knows. */
  readonly nextStop: NextStop | undefined;
}

export interface HintsProps extends ShownHints {
  readonly slug: string;
  /** Number of hints. */
  readonly count: number;
  /** The numbers of each stage's hints. Hints without stages are a single group. */
  readonly groups: readonly (readonly number[])[];
  /** Whether the learner is in a cohort, whose instructors see which hints were opened. */
  readonly hasInstructor?: boolean;
}

/** The hints that a learner has opened, as HTML from the build. */
export interface ShownHints {
  /** The number of each hint in `shown`. */
  readonly shownNumbers: readonly number[];
  /** In the default language. */
  readonly shown: readonly string[];
  /** The same hints in the other languages that have them, by the language's name. */
  readonly shownByLanguage?: Partial<Record<string, readonly string[]>>;
}
