import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import type { ProgramView } from "./create_program_view.ts";
import type { CodeDisplay, ShownStep } from "./shown_step.ts";

interface WithProgramProps {
  /** Empty if the page must not or cannot show the program. */
  readonly source: string;
  readonly language: LanguageName | undefined;
  readonly children: (display: CodeDisplay) => ComponentChildren;
}

/** Puts a read-only copy of the program beside a run, on a page without an editor. */
export function WithProgram({ source, language, children }: WithProgramProps) {
  const host = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<ProgramView>();
  const [hasFailed, setFailed] = useState(false);
  const [step, setStep] = useState<ShownStep>();
  const hasProgram = (step?.source ?? source) !== "";
  useEffect(() => {
    if (!hasProgram || view !== undefined) return;
    import("./create_program_view.ts").then(
      ({ createProgramView }) => host.current && setView(createProgramView(host.current, language)),
      () => setFailed(true),
    );
  }, [hasProgram]);
  useEffect(() => () => view?.destroy(), [view]);
  useEffect(() => step && view?.show(step), [view, step]);
  const display: CodeDisplay = {
    show: setStep,
    open: (part) => part === "code" && host.current!.scrollIntoView({ block: "nearest" }),
  };
  return (
    <div class="with-program">
      {children(display)}
      <div ref={host} class="program-view" hidden={!hasProgram}>
        {hasFailed && (
          <p role="alert" class="px-4 py-3 text-sm text-warn">
            The program could not be loaded. Check your connection and reload the page.
          </p>
        )}
      </div>
    </div>
  );
}
