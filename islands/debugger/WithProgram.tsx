import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import { ProgramCopy } from "./ProgramCopy.tsx";
import type { CodeDisplay, ShownStep } from "./shown_step.ts";

interface WithProgramProps {
  /** Empty if the page must not or cannot show the program. */
  readonly source: string;
  readonly language: LanguageName | undefined;
  readonly children: (display: CodeDisplay) => ComponentChildren;
}

/** Puts a read-only copy of the program beside a run, on a page without an editor. */
export function WithProgram({ source, language, children }: WithProgramProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [step, setStep] = useState<ShownStep>();
  const hasProgram = (step?.source ?? source) !== "";
  const display: CodeDisplay = {
    show: setStep,
    open(part) {
      if (part === "code") frame.current!.lastElementChild!.scrollIntoView({ block: "nearest" });
    },
  };
  return (
    <div ref={frame} class="with-program">
      {children(display)}
      {hasProgram && <ProgramCopy step={step} language={language} />}
    </div>
  );
}
