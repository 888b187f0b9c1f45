import { useState } from "preact/hooks";
import type { AttemptSummary } from "@/components/AttemptList.tsx";
import type { SourcePosition } from "@/engine/types.ts";
import type { Definition } from "../language/protocol.ts";
import type { RanLines } from "./ran_lines.ts";
import { useDraftSync } from "./use_draft_sync.ts";
import { usePanes } from "./use_panes.ts";
import { type ProgramEditor, useProgram } from "./use_program.ts";
import { useRunResult } from "./use_run_result.ts";
import { useShortcuts } from "./use_shortcuts.ts";

/** The file that the code pane shows. */
export interface OpenFile {
  readonly name: "program.ts" | "api.ts";
  /** The part of `api.ts` to show. Default: its beginning. */
  readonly definition?: Definition;
}

export type Workspace = ReturnType<typeof useWorkspace>;

/** State of the exercise page: its panes, the program, and the result of the last Run or Submit. */
export function useWorkspace({ slug, source, attempts, showsPoints }: {
  readonly slug: string;
  /** Initial program. */
  readonly source: string;
  readonly attempts: readonly AttemptSummary[];
  readonly showsPoints: boolean;
}) {
  const panes = usePanes();
  const [file, openFile] = useState<OpenFile>({ name: "program.ts" });
  const program: ProgramEditor = useProgram({
    slug,
    source,
    onRun: () => run(),
    showApi: (definition) => openFile({ name: "api.ts", definition }),
    onChange: () => draftSync.handleChange(),
  });
  const draftSync = useDraftSync({
    slug,
    initialSource: source,
    read: program.read,
    replace: program.replace,
  });
  const result = useRunResult({ slug, attempts, showsPoints, read: program.read });
  const showResult = () => {
    panes.open("result");
    program.editor.current?.rememberRun();
  };
  const run = () => {
    showResult();
    result.run();
  };
  const send = () => {
    if (result.isSubmitting) return;
    showResult();
    result.send();
  };
  useShortcuts({
    submit: send,
    openResult: () => panes.open("result"),
    openProgram() {
      panes.open("code");
      openFile({ name: "program.ts" });
      (program.editor.current ?? program.textarea.current)?.focus();
    },
  });
  return {
    ...result,
    panes,
    file,
    openFile,
    program,
    draftSync,
    run,
    send,
    /** Goes to a place in the program. */
    jump(place: SourcePosition) {
      panes.open("code");
      openFile({ name: "program.ts" });
      program.jump(place);
    },
    /** Marks the lines that the selected step executed, and none if they are unknown. */
    markLines(ran: RanLines | undefined) {
      program.editor.current?.markLines(ran);
    },
  };
}
