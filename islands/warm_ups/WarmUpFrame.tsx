import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { Button } from "@/components/Button.tsx";
import { ProgramOutput } from "@/components/ProgramOutput.tsx";
import { WARM_UP_MINUTES, WARM_UP_TITLES } from "@/lib/warm_ups.ts";
import Continue from "../Continue.tsx";
import { LessonDraftNotes } from "../drafts/DraftNotes.tsx";
import { HasWrongCode } from "../figures/kit/TaskLine.tsx";
import { useHydration } from "../figures/kit/use_is_hydrated.ts";
import { usePath } from "../path/use_path.ts";
import { translateText } from "../run/format_call.ts";
import { ImageDownload } from "../run/ImageDownload.tsx";
import { LanguageSwitch } from "../workspace/LanguageSwitch.tsx";
import { type FunctionEditorState, useFunctionEditor } from "./use_function_editor.ts";
import type { WarmUpState } from "./use_warm_up.ts";
import { createFunctionCode } from "./warm_up.ts";

/** Frame of a warm-up: the figure, and the editor whose code drives it. */
export function WarmUpFrame({ state, children }: {
  state: WarmUpState;
  /** The figure, in a `SceneFrame` or a `FigureFrame`. */
  children: ComponentChildren;
}) {
  const { name } = state.warmUp;
  // A scene is rendered for every frame, but the panel need not be.
  const panel = useMemo(() => <CodePanel state={state} />, [state]);
  return (
    <section id={`warm-up-${name}`} aria-label={`Warm-up: ${WARM_UP_TITLES[name]}`} class="warm-up">
      <div id={`warm-up-${name}-figure`} class="warm-up-figure">
        <div id={`warm-up-${name}-exercise`} class="scroll-mt-20" />
        <HasWrongCode.Provider value={hasWrongCode(state)}>{children}</HasWrongCode.Provider>
      </div>
      {panel}
    </section>
  );
}

/** True if the figure runs wrong code, or the last run did not even reach the figure. */
function hasWrongCode({ program, problem, isRight, report }: WarmUpState): boolean {
  const runsWrongFunction = program.kind === "function" && !isRight;
  return runsWrongFunction || problem !== undefined || report?.kind === "wrong";
}

function CodePanel({ state }: { state: WarmUpState }) {
  const { warmUp, language } = state;
  const { name, task, exercise, code: { [language]: { solution } } } = warmUp;
  const notation = createFunctionCode(warmUp, language);
  const isHydrated = useHydration();
  const editor = useFunctionEditor(state);
  const { stops } = usePath();
  const isDone = (stopId: string) => stops.some((stop) => stop.id === stopId && stop.isDone);
  // Only a learner who was sent back here has nothing left to read below.
  const section = stops.find(({ id }) => id === `warm-up/${name}`)?.section;
  const hasComeBack = isDone(`section/${section}`) && location.hash === `#warm-up-${name}`;
  const offersNextStep = (hasComeBack && state.isRight) || state.program.kind === "exercise";
  return (
    <div class="warm-up-code">
      <div class="warm-up-head">
        <p class="warm-up-label">
          Play · {isDone(`warm-up/${name}`) ? "done" : `${WARM_UP_MINUTES} minutes`}
        </p>
        <LanguageSwitch />
      </div>
      <p class="warm-up-title">{WARM_UP_TITLES[name]}</p>
      <p data-awaits-language={!isHydrated || undefined}>
        <TextWithCode text={translateText(task, notation)} />
      </p>
      <Editor editor={editor} isHydrated={isHydrated} />
      <LessonDraftNotes draft={editor.draft} />
      <div class="warm-up-actions not-printed">
        <Button type="button" disabled={!isHydrated} onClick={editor.run}>Run</Button>
        {exercise !== undefined && isDone(`exercise/${exercise.slug}`) && (
          <Button type="button" kind="secondary" onClick={state.runExercise}>
            Run your {exercise.programName}
          </Button>
        )}
        <span>The figure runs {describeProgram(state)}.</span>
      </div>
      <Report state={state} />
      <ProgramOutput output={state.report?.output} class="pt-2" />
      {offersNextStep && (
        <p class="pt-3">
          <Continue after={`warm-up/${name}`} />
        </p>
      )}
      <details class="warm-up-solution not-printed" data-awaits-language={!isHydrated || undefined}>
        <summary>Show a solution</summary>
        <pre
          tabindex={0}
          role="region"
          aria-label={`A solution for ${translateText(warmUp.function.name, notation)}`}
        >{solution}</pre>
        <Button
          type="button"
          kind="secondary"
          disabled={!isHydrated}
          onClick={() => editor.replace(solution)}
        >
          Replace my code with it
        </Button>
      </details>
    </div>
  );
}

function describeProgram({ warmUp, program }: WarmUpState): string {
  if (program.kind === "starter") return "the starter code";
  return `your ${program.kind === "exercise" ? warmUp.exercise!.programName : "function"}`;
}

function Editor({ editor, isHydrated }: { editor: FunctionEditorState; isHydrated: boolean }) {
  return (
    <div class="warm-up-editor" data-awaits-language={!isHydrated || undefined}>
      <div ref={editor.parent} />
      {!editor.isLoaded && (
        <textarea
          aria-label={editor.label}
          rows={editor.source.split("\n").length}
          value={editor.source}
          readOnly={!isHydrated}
          spellcheck={false}
          autocapitalize="off"
          onInput={({ currentTarget }) => editor.replace(currentTarget.value)}
        />
      )}
    </div>
  );
}

function Report({ state: { warmUp, language, problem, report } }: { state: WarmUpState }) {
  // The figure can make calls that fail although the examples pass.
  const hasLaterProblem = problem !== undefined &&
    (report?.kind === "right" || report?.kind === "loaded");
  const shown = hasLaterProblem ? { kind: "wrong", text: `In the figure: ${problem}` } : report;
  const { kind, text } = shown ?? { kind: "none", text: "" };
  return (
    <div class={`warm-up-report warm-up-${kind}`}>
      <p role="status">
        {kind === "right" && <b>That's right.</b>} <TextWithCode text={text} />
      </p>
      {kind === "running" && <ImageDownload language={language} />}
      {kind !== "none" && kind !== "running" && (
        <a href={`#warm-up-${warmUp.name}-figure`}>Go to the figure</a>
      )}
    </div>
  );
}

/** Shows the parts of a text that are in backticks as code. Without `none`, Orca repeats them. */
function TextWithCode({ text }: { text: string }) {
  return (
    <>
      {text.split("`").map((part, index) =>
        index % 2 === 0 ? part : <code key={index} role="none">{part}</code>
      )}
    </>
  );
}
