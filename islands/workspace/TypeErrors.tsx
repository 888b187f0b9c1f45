import type { ProgramEditor } from "./use_program.ts";

/** Number of errors, as a button that lists them. */
export function TypeErrors({ program }: { program: ProgramEditor }) {
  const typeCheck = program.typeCheck;
  if (typeCheck.kind === "waiting") return null;
  if (typeCheck.kind === "unavailable") {
    return <span class="program-note">Types are not checked: the type checker has stopped.</span>;
  }
  if (typeCheck.errorCount === 0) return <span class="program-note">No type errors.</span>;
  return (
    <span class="program-note">
      <button
        type="button"
        title="F8 goes to the next one"
        onClick={() => program.editor.current?.listProblems()}
        class="text-bad underline decoration-1 underline-offset-4 hover:decoration-2"
      >
        {typeCheck.errorCount === 1 ? "1 error" : `${typeCheck.errorCount} errors`}
      </button>{" "}
      (only syntax errors stop a run)
    </span>
  );
}
