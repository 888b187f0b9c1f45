import { useEffect, useState } from "preact/hooks";
import type { CodeDisplay, ShownStep } from "../debugger/shown_step.ts";
import type { ProgramEditor } from "./use_program.ts";
import type { RunStatus } from "./use_run_result.ts";
import type { OpenFile, WorkspaceLayout } from "./use_workspace.ts";

interface CodeDisplayOptions {
  readonly program: ProgramEditor;
  readonly layout: WorkspaceLayout;
  readonly status: RunStatus;
  readonly openFile: (file: OpenFile) => void;
}

/**
 * Lets a run show its steps in the editor. An earlier attempt whose program differs from the editor's
 * gets a file of its own, with `submittedStep`.
 */
export function useCodeDisplay(
  { program, layout, status, openFile }: CodeDisplayOptions,
): { display: CodeDisplay; submittedStep: ShownStep | undefined } {
  const [submittedStep, setSubmittedStep] = useState<ShownStep>();
  const name = submittedStep === undefined ? "program" : "submitted";
  useEffect(() => openFile({ name }), [name]);
  const display: CodeDisplay = {
    show(step) {
      const isOther = status.kind === "graded" && status.isEarlier &&
        step?.source !== program.read();
      setSubmittedStep(isOther ? step : undefined);
      program.editor.current?.showStep(isOther ? undefined : step);
    },
    open(part) {
      layout.open(part);
      if (part === "result") return;
      openFile({ name });
      const pane = program.host.current!.closest("section")!;
      // The code may take the place of the result, and so hide the link that has the focus.
      if (pane.clientHeight === 0) {
        requestAnimationFrame(() => pane.querySelector<HTMLElement>(".step-label")?.focus());
      }
    },
  };
  return { display, submittedStep };
}
