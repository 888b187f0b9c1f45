import { useEffect, useRef, useState } from "preact/hooks";
import { Chevron } from "@/components/Chevron.tsx";
import { usePath } from "./path/use_path.ts";
import { CodePane } from "./workspace/CodePane.tsx";
import { Hints } from "./workspace/Hints.tsx";
import { IdPrefix, useElementId } from "./workspace/id_prefix.ts";
import { LanguageSwitch } from "./workspace/LanguageSwitch.tsx";
import { LazyImageDownload } from "./workspace/LazyImageDownload.tsx";
import { PassNote } from "./workspace/PassNote.tsx";
import { Results, RunAndSubmitHelp } from "./workspace/Results.tsx";
import { RunButtons } from "./workspace/RunButtons.tsx";
import { StageBar } from "./workspace/StageBar.tsx";
import { isRunKey } from "./workspace/use_shortcuts.ts";
import { type ExerciseWork, useWorkspace, type Workspace } from "./workspace/use_workspace.ts";

/** The workspace in the text of a section: the stages, the code, Run and Submit, the result, and the hints. */
export default function EmbeddedWorkspace({ exercise }: { exercise: ExerciseWork }) {
  return (
    <IdPrefix.Provider value={`exercise-${exercise.slug}-`}>
      <EmbeddedPanes exercise={exercise} />
    </IdPrefix.Provider>
  );
}

function EmbeddedPanes({ exercise }: { exercise: ExerciseWork }) {
  const { hints } = exercise;
  const root = useRef<HTMLDivElement>(null);
  const code = useRef<HTMLDivElement>(null);
  const result = useRef<HTMLDivElement>(null);
  const [isInUse, setInUse] = useState(false);
  const [resultRequests, setResultRequests] = useState(0);
  const workspace = useWorkspace(exercise, {
    // The stages come into view by themselves when they get the focus.
    open(part) {
      if (part === "result") setResultRequests((count) => count + 1);
      if (part === "code") code.current!.scrollIntoView({ block: "nearest" });
    },
    isInUse,
    keyScope: root,
  });
  useEffect(() => {
    if (resultRequests > 0) result.current!.scrollIntoView({ block: "nearest" });
  }, [resultRequests]);
  const hasPassed = useHasPassed(workspace);
  const hasResult = workspace.status.kind !== "none";
  return (
    <div
      ref={root}
      data-passed={hasPassed || undefined}
      data-result={hasResult || undefined}
      class="embedded-workspace not-printed"
      onKeyDown={(event) => isRunKey(event) && workspace.run()}
    >
      <StageBar workspace={workspace} class="border-t border-line" />
      <div
        ref={code}
        role="group"
        aria-label="Code"
        onFocusIn={() => setInUse(true)}
        class="embedded-code flex flex-col border-y border-line bg-sunken"
      >
        <CodePane workspace={workspace} />
      </div>
      <Actions workspace={workspace} />
      <div
        ref={result}
        id={useElementId("result")}
        role="group"
        aria-label="Result"
        tabindex={-1}
        class="embedded-result grid grid-cols-1 border-t border-line outline-none"
      >
        <Results workspace={workspace}>
          <BeforeFirstResult workspace={workspace} />
        </Results>
      </div>
      {hasPassed && !hasResult && <PassNote exercise={exercise} isNew={false} />}
      {hints.count > 0 && <FoldedHints exercise={exercise} />}
    </div>
  );
}

const LINK_CLASS =
  "touch text-sm font-medium text-accent underline decoration-1 underline-offset-4 hover:decoration-2";

function Actions({ workspace }: { workspace: Workspace }) {
  const { exercise: { slug, languages }, language } = workspace;
  return (
    <div class="embedded-actions flex flex-wrap items-center justify-between gap-x-3 gap-y-2 px-4 py-2.5">
      <a
        href={`/exercises/${slug}`}
        class={`${LINK_CLASS} order-last w-full sm:order-none sm:mr-auto sm:w-auto`}
      >
        Open the full workspace
      </a>
      <LanguageSwitch languages={languages} />
      <RunButtons workspace={workspace} />
      <LazyImageDownload language={language} class="order-last w-full" />
    </div>
  );
}

/** Also asks the path, since "Back" can show the section as it was before a pass on another page. */
function useHasPassed({ exercise, hasPassed }: Workspace): boolean {
  return usePath().stops.some(({ id, isDone }) => isDone && id === `exercise/${exercise.slug}`) ||
    hasPassed;
}

/** An earlier result waits for a click. Otherwise it would push away the text being read. */
function BeforeFirstResult({ workspace }: { workspace: Workspace }) {
  return (
    <div class="w-full text-sm">
      {workspace.showNewestAttempt === undefined
        ? <RunAndSubmitHelp />
        : (
          <button type="button" onClick={workspace.showNewestAttempt} class={LINK_CLASS}>
            Show the result of your last submission
          </button>
        )}
    </div>
  );
}

function FoldedHints({ exercise }: { exercise: ExerciseWork }) {
  return (
    <details class="group border-t border-line">
      <summary class="embedded-fold">
        Stuck? Get a hint
        <Chevron />
      </summary>
      <div class="max-w-[46rem] px-4 pb-4">
        <Hints {...exercise.hints} />
      </div>
    </details>
  );
}
