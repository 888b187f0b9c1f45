import type { ComponentChildren } from "preact";
import { chooseHint, type Failure } from "@/explanations/hints/choose_hint.ts";
import { chooseTaskRule, type TaskRule } from "@/explanations/rules/task_rules.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { CheckHints } from "@/lib/check_hints/check_hints.ts";

/** An exercise's help with its failed checks, in the language of the program. */
export interface ExerciseHelp {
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
  const rule = chooseTaskRule(help.taskRules, failure);
  return (
    <>
      {rule !== undefined && <QuotedRule rule={rule} />}
      <FailureHint help={help} failure={failure} />
    </>
  );
}

export function QuotedRule({ rule }: { rule: string }) {
  return <p class="failure-rule">From the task: {renderMarkup(rule)}</p>;
}

export function FailureHint({ help, failure }: HelpProps) {
  const hint = chooseHint(help.checkHints, failure, help.language);
  if (hint === undefined) return null;
  return (
    <p class="failure-hint">
      <b class="text-accent">Hint:</b> {renderMarkup(hint)}
    </p>
  );
}

/** Renders the `code` and **bold** parts of a text. */
function renderMarkup(text: string): ComponentChildren {
  return text.split(/(`.+?`|\*\*.+?\*\*)/s).map((part, index) => {
    if (index % 2 === 0) return part;
    return part.startsWith("`")
      ? <code key={index}>{part.slice(1, -1)}</code>
      : <b key={index}>{renderMarkup(part.slice(2, -2))}</b>;
  });
}
