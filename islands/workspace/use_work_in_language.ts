import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ExerciseHelp } from "@/components/failure/FailureHelp.tsx";
import {
  DEFAULT_LANGUAGE,
  findUsedLanguage,
  isLanguageName,
  type LanguageName,
} from "@/languages/languages.ts";
import { type Beginning, chooseBeginning } from "@/lib/workspace/earlier_part.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import { useModule } from "../lazy/use_module.ts";
import { type ExerciseFiles, loadExerciseFiles } from "../run/load_exercise_files.ts";
import { guessLanguage, useLanguage } from "../use_language.ts";
import type { OpenFolds } from "./recipe_folds.ts";

/** The exercise's files in one language, and the program with which the learner starts. */
export interface ProgramFiles extends ExerciseFiles {
  /** The program to open if there is no draft. Empty if the learner has to choose one. */
  readonly source: string;
  /** The program for Reset and Compare: the starter, or the learner's own from the earlier part. */
  readonly beginning: { readonly kind: Beginning["kind"]; readonly source: string };
}

/** The parts of an exercise that depend on the chosen language. */
export interface WorkInLanguage {
  readonly language: LanguageName;
  /** Undefined until they have loaded. Afterward, the same object until the language changes. */
  readonly files: ProgramFiles | undefined;
  /** The element with the task's HTML. Its open recipes add to the help. */
  readonly task: RefObject<HTMLDivElement | null>;
  readonly help: ExerciseHelp;
  readonly openFolds: OpenFolds;
  /** Opens the next part of a recipe, whose task must be in view. */
  revealRecipe(number: number): void;
}

/** Follows the learner's choice of a language. The page brings only the default language's files. */
export function useWorkInLanguage(exercise: ExerciseWork): WorkInLanguage {
  const { slug, starter, apiSource } = exercise;
  const [choice] = useLanguage();
  const language = findUsedLanguage(choice, exercise.languages);
  useEffect(() => {
    // On a new device, default to the language that the learner last used for this exercise.
    if (isLanguageName(exercise.workedIn)) guessLanguage(exercise.workedIn);
  }, []);
  const [filesByLanguage, setFiles] = useState<Partial<Record<LanguageName, ProgramFiles>>>(() => ({
    [DEFAULT_LANGUAGE.name]: addPrograms(
      { starter, api: apiSource },
      exercise,
      DEFAULT_LANGUAGE.name,
    ),
  }));
  const files = filesByLanguage[language];
  useEffect(() => {
    if (files !== undefined) return;
    loadExerciseFiles(slug, language).then(({ starter, api }) => {
      const loaded = addPrograms({ starter, api }, exercise, language);
      setFiles((others) => ({ [language]: loaded, ...others }));
    });
  }, [language]);
  const task = useRef<HTMLDivElement>(null);
  const [openFolds, setOpenFolds] = useState<OpenFolds>({ idea: [], steps: [] });
  const folds = useModule(exercise.recipeNumbers.length > 0, () => import("./recipe_folds.ts"));
  useEffect(() => folds?.followRecipes(task.current!, slug, setOpenFolds), [folds]);
  const help = {
    openRecipes: openFolds.steps,
    language,
    taskRules: exercise.taskRules[language] ?? [],
    checkHints: { ...exercise.checkHints, ...exercise.checkHintsByLanguage[language] },
  };
  const revealRecipe = (number: number) => folds?.revealRecipe(task.current!, number);
  return { language, files, task, help, openFolds, revealRecipe };
}

function addPrograms(
  files: ExerciseFiles,
  { earlierPart, sourceByLanguage }: ExerciseWork,
  language: LanguageName,
): ProgramFiles {
  const { kind, source = files.starter } = chooseBeginning(earlierPart, language);
  const needsChoice = earlierPart !== undefined && kind !== "pass";
  return {
    ...files,
    source: toEditorText(sourceByLanguage[language] ?? (needsChoice ? "" : source)),
    beginning: { kind, source: toEditorText(source) },
  };
}

/** A text area converts Windows line ends, which would then look like the learner's changes. */
function toEditorText(source: string): string {
  return source.replace(/\r\n?/g, "\n");
}
