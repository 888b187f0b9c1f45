import type { ComponentChildren } from "preact";
import { Button, ButtonLink } from "@/components/Button.tsx";
import {
  type EarlierPart,
  explainChoice,
  explainWaiting,
  START_LABELS,
  WAITING_LABEL,
} from "@/lib/workspace/earlier_part.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";
import type { Workspace } from "./use_workspace.ts";

interface BeginningChoiceProps {
  readonly workspace: Workspace;
  readonly files: ProgramFiles;
  readonly part: EarlierPart;
  /** Puts the beginning into the editor. */
  readonly reset: () => void;
}

/** Offers a program to begin with, above an editor that is empty or lacks the learner's own. */
export function BeginningChoice({ workspace, files, part, reset }: BeginningChoiceProps) {
  const { carry, program, language, hasPassed } = workspace;
  const { kind, source } = files.beginning;
  const thenEdit = (action: () => void) => () => {
    action();
    (program.editor.current ?? program.textarea.current)?.focus();
  };
  const waitingSource = part.programs.find((each) => each.language === language)?.waitingSource;
  const hasNotBegun = carry.state === "empty" || carry.state === "untouched";
  if (waitingSource !== undefined && hasNotBegun && waitingSource !== program.read()) {
    return (
      <Choice text={explainWaiting(part)}>
        <Button type="button" onClick={thenEdit(() => program.replace(waitingSource))}>
          {WAITING_LABEL}
        </Button>
      </Choice>
    );
  }
  if (kind === "pass") {
    const hasOtherDraft = carry.state === "from starter" && !hasPassed;
    if (!hasOtherDraft && carry.state !== "empty") return null;
    return (
      <Choice text={`You passed “${part.title}”. Do you want that program in place of this draft?`}>
        <Button type="button" onClick={thenEdit(reset)}>{START_LABELS.pass}</Button>
        {hasOtherDraft && (
          <Button type="button" kind="secondary" onClick={thenEdit(carry.keepDraft)}>
            Keep this draft
          </Button>
        )}
      </Choice>
    );
  }
  const choice = (
    <Choice text={explainChoice(part, language)}>
      <ButtonLink href={`/exercises/${part.slug}`}>Do the earlier part</ButtonLink>
      {kind === "nothing" && <p>Or write a program below.</p>}
      {kind !== "nothing" && (program.hasScript
        ? (
          <Button type="button" kind="secondary" onClick={thenEdit(reset)}>
            {START_LABELS[kind]}
          </Button>
        )
        : (
          <details class="w-full">
            <summary class="underline underline-offset-4">
              {START_LABELS[kind]}: copy it from here
            </summary>
            <pre class="code">{source}</pre>
          </details>
        ))}
    </Choice>
  );
  // Only the script knows whether the browser has a draft.
  if (!program.hasScript) return files.source === "" ? <noscript>{choice}</noscript> : null;
  return carry.state === "empty" ? choice : null;
}

function Choice({ text, children }: { text: string; children: ComponentChildren }) {
  return (
    <div
      role="group"
      aria-label="How to begin"
      class="border-b border-line bg-panel px-3 py-3 text-[0.9375rem] sm:px-4"
    >
      <p class="max-w-[64ch]">{text}</p>
      <div class="mt-2.5 flex flex-wrap items-center gap-2">{children}</div>
    </div>
  );
}
