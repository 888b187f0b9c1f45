import type { CheckHints } from "@/engine/check_hints.ts";
import { chooseHint, type Failure } from "@/explanations/hints/choose_hint.ts";
import { chooseTaskRule, type TaskRule } from "@/explanations/rules/task_rules.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { Markup } from "../Markup.tsx";

/** An exercise's help with its failed checks, in the language of the program. */
export interface ExerciseHelp extends Pick<Failure, "openRecipes"> {
  readonly taskRules: readonly TaskRule[];
  readonly checkHints: CheckHints;
  readonly language: LanguageName;
}

interface HelpProps {
  readonly help: ExerciseHelp;
  readonly failure: Failure;
}

/** The task's rule and the hint for a failure. Each is left out unless one fits the run. */
export function FailureHelp({ help, failure }: HelpProps) {
  const rule = chooseTaskRule(help.taskRules, { ...failure, openRecipes: help.openRecipes });
  return (
    <>
      {rule !== undefined && <QuotedRule rule={rule} />}
      <FailureHint help={help} failure={failure} />
    </>
  );
}

export function QuotedRule({ rule }: { rule: string }) {
  return (
    <p class="failure-rule">
      From the task: <Markup text={rule} />
    </p>
  );
}

export function FailureHint({ help, failure }: HelpProps) {
  const { checkHints, openRecipes, language } = help;
  const hint = chooseHint(checkHints, { ...failure, openRecipes }, language);
  if (hint === undefined) return null;
  return (
    <p class="failure-hint">
      <b class="text-accent">Hint:</b> <Markup text={hint} />
    </p>
  );
}
