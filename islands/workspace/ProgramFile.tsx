import { DraftConflict } from "../drafts/DraftNotes.tsx";
import { useModule } from "../lazy/use_module.ts";
import { BeginningChoice } from "./BeginningChoice.tsx";
import type { ProgramFiles } from "./use_work_in_language.ts";
import type { Workspace } from "./use_workspace.ts";

export interface ProgramFileProps {
  readonly workspace: Workspace;
  readonly files: ProgramFiles;
  /**
   * Key of the program with which the learner compares theirs: see `listComparablePrograms`.
   * Undefined while the editor is shown.
   */
  readonly comparedKey: string | undefined;
  readonly setComparedKey: (other: string | undefined) => void;
  readonly reset: () => void;
  readonly isHidden: boolean;
}

/** The program in the editor (a text area until that has loaded), or compared with another one. */
export function ProgramFile(props: ProgramFileProps) {
  const { workspace, files, reset, comparedKey, setComparedKey, isHidden } = props;
  const { program, language, exercise } = workspace;
  const diff = useModule(comparedKey !== undefined, () => import("./ProgramDiff.tsx"));
  const isComparing = comparedKey !== undefined && diff !== undefined;
  // The server does not know the learner's language. Until the script runs, the style sheet decides.
  const isGuess = !program.hasScript && exercise.languages.length > 1;
  return (
    <div class={`min-h-0 flex-1 flex-col ${isHidden ? "hidden" : "flex"}`}>
      <DraftConflict
        draft={program.draft}
        compare={() => setComparedKey("theirs")}
        class="border-b border-line"
      />
      {exercise.earlierPart !== undefined && program.draft.other === undefined && (
        <BeginningChoice
          workspace={workspace}
          files={files}
          part={exercise.earlierPart}
          reset={reset}
        />
      )}
      {isComparing && (
        <diff.ProgramDiff
          key={comparedKey}
          others={diff.listComparablePrograms(workspace, files)}
          language={language}
          initialKey={comparedKey}
          readProgram={program.read}
          close={() => setComparedKey(undefined)}
        />
      )}
      <div
        data-for-language={isGuess ? language : undefined}
        class={`min-h-0 flex-1 flex-col ${isComparing ? "hidden" : "flex"}`}
      >
        <textarea
          // The program keeps its text area after a change of the language, to save the last edits.
          ref={(area) => void (program.textarea.current = area ?? program.textarea.current)}
          name="source"
          form={program.formId}
          rows={24}
          hidden={program.hasEditor}
          required={!program.hasEditor}
          spellcheck={false}
          autocomplete="off"
          autocapitalize="off"
          wrap="off"
          aria-label={program.label}
          defaultValue={files.source}
          onInput={program.handleChange}
          class={`w-full flex-1 resize-none bg-sunken p-3 font-mono text-[0.8125rem] leading-normal ${
            program.hasEditor ? "hidden" : "block"
          }`}
        />
        <div ref={program.host} class={program.hasEditor ? "flex min-h-0 flex-1 flex-col" : ""} />
      </div>
    </div>
  );
}
