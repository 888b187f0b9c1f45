import { useEffect, useState } from "preact/hooks";
import type { ProgramEditor } from "./use_program.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";

interface Resetting {
  readonly reset: () => void;
  /** Set after a reset has replaced a program. */
  readonly undo?: () => void;
}

/** Resets the program to its beginning, and keeps the one that it replaces. */
export function useResetting(program: ProgramEditor, files: ProgramFiles | undefined): Resetting {
  const [replacedSource, setReplacedSource] = useState("");
  useEffect(() => {
    // Undo would replace whatever is written after the reset, here or on another page.
    const forget = () => setReplacedSource("");
    forget();
    program.changes.addEventListener("change", forget);
    return () => program.changes.removeEventListener("change", forget);
  }, [files]);
  const undo = () => program.replace(replacedSource);
  return {
    reset() {
      if (files === undefined || program.read() === files.beginning.source) return;
      const source = program.read();
      program.replace(files.beginning.source);
      setReplacedSource(source);
    },
    undo: replacedSource.trim() === "" ? undefined : undo,
  };
}

/** Buttons above the program, except Run and Submit. */
export function ProgramTools({ program, resetting, compare }: {
  program: ProgramEditor;
  resetting: Resetting;
  compare: () => void;
}) {
  return (
    <>
      {program.editor.current?.canFormat && <FormatButton program={program} />}
      {program.hasScript && (
        <button
          type="button"
          title={resetting.undo ? undefined : "Erase your program, and begin again"}
          onClick={resetting.undo ?? resetting.reset}
          class={QUIET_BUTTON_CLASS}
        >
          {resetting.undo ? "Undo the reset" : "Reset"}
        </button>
      )}
      {program.hasScript && (
        <button type="button" onClick={compare} class={QUIET_BUTTON_CLASS}>Compare</button>
      )}
    </>
  );
}

const QUIET_BUTTON_CLASS = "h-7 rounded px-2 text-sm text-muted hover:bg-sunken hover:text-ink";

function FormatButton({ program }: { program: ProgramEditor }) {
  return (
    <button
      type="button"
      title="Format (Shift Alt F)"
      onClick={program.format}
      class={QUIET_BUTTON_CLASS}
    >
      Format
    </button>
  );
}
