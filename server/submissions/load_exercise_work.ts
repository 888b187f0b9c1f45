import type { AttemptSummary } from "@/components/AttemptList.tsx";
import { selectTaskRules } from "@/explanations/rules/task_rules.ts";
import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { planNextStop } from "@/lib/next_stop.ts";
import type { LearnerStop } from "@/lib/path.ts";
import { listRecipes } from "@/lib/stages/recipes.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import { planAfterPass } from "@/lib/workspace/after_pass.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import { readCohortNotes } from "@/server/classes/cohort_notes.ts";
import { findHiddenNamesRule, listAllowedLanguages } from "@/server/classes/cohort_rules.ts";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import { type ExercisePage, listEarlierParts } from "@/server/exercises/exercises.ts";
import { listOpenedHints } from "@/server/exercises/hints.ts";
import { listLanguagesOf, readLanguageFiles, readTask } from "@/server/exercises/language_files.ts";
import { listPublicChecks, readPublicCheckHints } from "@/server/exercises/public_check_hints.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { readTaskRules } from "@/server/exercises/read_task_rules.ts";
import { renderHints } from "@/server/exercises/render_hints.ts";
import { loadTaskVersions } from "@/server/exercises/TaskVersions.tsx";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { readKnownAs } from "../exercises/parse_stages.ts";
import { hasQuestions } from "../exercises/program_question.ts";
import { chooseDisplayedVerdict } from "./Attempts.tsx";
import type { LearnerTask } from "./ExerciseTask.tsx";
import { loadEarlierPart } from "./carried_programs.ts";
import type { Attempt, GradingService } from "./grading_service.ts";
import { listLostPasses } from "./regrades/regrades.ts";
import { seesPoints } from "./sees_points.ts";
import { readVisitorSolutionAccess, staysClosedAfterPass } from "./solutions/solution_access.ts";

type WorkState = RequestContext<{ readonly grading: GradingService }>["state"];

/**
 * Loads an exercise as the visitor may see it under the rules of their classes, for its own page and
 * for a section. Stores nothing.
 */
export async function loadExerciseWork(
  state: WorkState,
  exercise: ExercisePage,
  stops: readonly LearnerStop[],
): Promise<{ work: ExerciseWork; task: LearnerTask }> {
  const { learner, services: { db, grading } } = state;
  const { slug, title, starter, api } = exercise;
  const attempts = learner ? await grading.attempts(learner.id, slug) : [];
  const exercises = await grading.exercises();
  const hidesChecks = learner && await findHiddenNamesRule(db, learner.id, slug) !== "all";
  const openedHints = learner ? await listOpenedHints(db, learner.id, slug) : [];
  const cohorts = learner ? await listCohortsOfLearner(db, learner.id) : [];
  const offered = await listLanguagesOf(ROOT, slug);
  const languages = await listAllowedLanguages(db, { learnerId: learner?.id, slug, offered });
  const hasPassed = attempts.some((attempt) => chooseDisplayedVerdict(attempt) === "passed");
  const readme = await readTask(ROOT, slug, DEFAULT_LANGUAGE.name);
  const stop = stops.find(({ id }) => id === `exercise/${slug}`);
  const work: ExerciseWork = {
    slug,
    title,
    stages: await readVisibleStages(slug, hidesChecks === true),
    recipeNumbers: listRecipes(readme).map(({ number }) => number),
    knownAs: readKnownAs(readme),
    taskRules: await readVisibleRules(slug, languages, hidesChecks === true),
    starter,
    apiSource: api,
    sourceByLanguage: await readNewestSources(grading, attempts),
    workedIn: stop?.workedIn,
    needsSubmission: stop?.needsSubmission,
    earlierPart: await loadEarlierPart(db, learner?.id, listEarlierParts(exercises, exercise)),
    afterPass: planAfterPass(exercise, exercises, stops),
    hints: { ...await renderHints(slug, openedHints), hasInstructor: cohorts.length > 0 },
    ...await readCheckHints(exercise, languages, hidesChecks === true),
    languages,
    attempts: attempts.map(summarizeAttempt),
    hasAccount: learner?.hasAccount ?? false,
    showsPoints: await seesPoints({ state }),
    hasQuestions: hasQuestions(exercise),
    withholdsSolution: hasPassed
      ? !(await readVisitorSolutionAccess(state, slug)).isOpen
      : learner !== undefined && await staysClosedAfterPass(db, learner.id, slug),
    nextStop: planNextStop(stops, `exercise/${slug}`),
  };
  const task: LearnerTask = {
    exercise,
    versions: await loadTaskVersions(slug, { offered, allowed: languages }),
    cohortNotes: learner ? await readCohortNotes(db, learner.id, slug) : { notes: [], grades: [] },
    regradeFailures: learner ? await listLostPasses(db, learner.id, slug) : [],
  };
  return { work, task };
}

function summarizeAttempt(attempt: Attempt): AttemptSummary {
  const { id, language, createdAt, verdict, comments } = attempt;
  const standing = chooseDisplayedVerdict(attempt);
  return { id, language, createdAt, standing, score: verdict?.score ?? null, comments };
}

/** Returns the program of the newest attempt in each language. */
async function readNewestSources(
  grading: GradingService,
  attempts: readonly Attempt[],
): Promise<ExerciseWork["sourceByLanguage"]> {
  const sources: ExerciseWork["sourceByLanguage"] = {};
  for (const { id, language } of attempts) {
    sources[language] ??= (await grading.submission(id))?.source;
  }
  return sources;
}

/** Returns the task's rules in each language, for the checks whose names the learner may see. */
async function readVisibleRules(
  slug: string,
  languages: readonly LanguageName[],
  hidesChecks: boolean,
): Promise<ExerciseWork["taskRules"]> {
  const visible: ExerciseWork["taskRules"] = {};
  for (const language of languages) {
    const rules = await readTaskRules(slug, language);
    visible[language] = hidesChecks ? selectTaskRules(rules, await listPublicChecks(slug)) : rules;
  }
  return visible;
}

/** Returns the stages. Their rules also name hidden checks, which a class may keep secret. */
async function readVisibleStages(slug: string, hidesChecks: boolean): Promise<Stage[]> {
  const stages = await readStages(ROOT, slug);
  if (!hidesChecks) return stages;
  const names = await listPublicChecks(slug);
  return stages.map((stage) => ({
    ...stage,
    checks: stage.checks.filter((name) => names.includes(name)),
  }));
}

/** Returns the checks' hints that the learner may see, and how they differ in each language. */
async function readCheckHints(
  exercise: ExercisePage,
  languages: readonly LanguageName[],
  hidesChecks: boolean,
): Promise<Pick<ExerciseWork, "checkHints" | "checkHintsByLanguage">> {
  const checkHints = (hidesChecks ? await readPublicCheckHints(exercise) : exercise.checkHints) ??
    {};
  const checkHintsByLanguage: ExerciseWork["checkHintsByLanguage"] = {};
  for (const language of languages.filter((name) => name !== DEFAULT_LANGUAGE.name)) {
    const files = await readLanguageFiles(ROOT, exercise.slug, language);
    const changedHints = Object.entries(files?.checkHints ?? {}).filter(([name, hints]) =>
      Object.hasOwn(checkHints, name) && JSON.stringify(checkHints[name]) !== JSON.stringify(hints)
    );
    checkHintsByLanguage[language] = Object.fromEntries(changedHints);
  }
  return { checkHints, checkHintsByLanguage };
}
