/** A page with one of each thing that a learner edits, built from the site's islands and hooks. */
import { options, render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { DeleteProgress } from "@/islands/contents/DeleteProgress.tsx";
import { LessonDraftNotes } from "@/islands/drafts/DraftNotes.tsx";
import { MAJORITY_WARM_UP } from "@/islands/figures/majority/warm_up.ts";
import Notices from "@/islands/Notices.tsx";
import OpenAnswer from "@/islands/OpenAnswer.tsx";
import { useFunctionEditor } from "@/islands/warm_ups/use_function_editor.ts";
import { useWarmUp } from "@/islands/warm_ups/use_warm_up.ts";
import { useLatestWork } from "@/islands/workspace/use_latest_work.ts";
import { useProgram } from "@/islands/workspace/use_program.ts";
import { useStages } from "@/islands/workspace/use_stages.ts";

const PROGRAM = { slug: "vector-clock", language: "typescript", files: { source: "", api: "" } };
const STAGES = ["One", "Two", "Three"].map((title) => ({ title }));

export function showPage(): void {
  options.requestAnimationFrame = queueMicrotask;
  render(
    [Answer, WarmUp, Draft, Stages, Reset].map((Part) => (
      <div key={Part.name} id={Part.name}>
        <Part />
      </div>
    )),
    document.querySelector("main"),
  );
  render(<Notices />, document.querySelector("aside"));
}

function Answer() {
  return <OpenAnswer questionKey="lesson/why" id="why" />;
}

function WarmUp() {
  const { source, draft, replace } = useFunctionEditor(useWarmUp(MAJORITY_WARM_UP));
  return (
    <>
      <textarea value={source} onInput={({ target }) => replace(target.value)} />
      <LessonDraftNotes draft={draft} />
    </>
  );
}

function Draft() {
  const program = useProgram({ ...PROGRAM, onChange() {} });
  return (
    <>
      <textarea ref={program.textarea} onInput={program.handleChange} />
      <LessonDraftNotes draft={program.draft} />
    </>
  );
}

function Stages() {
  const { progress, record } = useStages(
    { ...PROGRAM, stages: STAGES, attempts: [] },
    "typescript",
    useLatestWork({ ...PROGRAM, attempts: [] }, "typescript"),
  );
  return (
    <>
      <output>{progress.bestCount}</output>
      {[0, 1, 2, 3].map((count) => (
        <button key={count} type="button" onClick={() => record(count)}>Pass {count}</button>
      ))}
    </>
  );
}

/** The table of contents renders this again after each change of the progress. */
function Reset() {
  const [count, setCount] = useState(0);
  useEffect(() => addEventListener("truthlab:progress", () => setCount((old) => old + 1)), []);
  return <DeleteProgress count={count} />;
}
