import { useEffect, useRef, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import type { ProgramView } from "./create_program_view.ts";
import type { ShownStep } from "./shown_step.ts";

/** The program of a run, read-only, with the values of a step. */
export function ProgramCopy(
  { step, language }: { step: ShownStep | undefined; language: LanguageName | undefined },
) {
  const host = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<ProgramView>();
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    import("./create_program_view.ts").then(
      ({ createProgramView }) => host.current && setView(createProgramView(host.current, language)),
      () => setFailed(true),
    );
  }, []);
  useEffect(() => () => view?.destroy(), [view]);
  useEffect(() => step && view?.show(step), [view, step]);
  return (
    <div ref={host} class="program-view">
      {hasFailed && (
        <p role="alert" class="px-4 py-3 text-sm text-warn">
          The program could not be loaded. Check your connection and reload the page.
        </p>
      )}
    </div>
  );
}
