import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { describeLabAction, formatStepCount } from "@/lib/raft_lab/describe_steps.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import type { TimedAction } from "@/lib/scene/simulation.ts";
import { readTaskSolution, type TaskSolution } from "../workspace/api_client.ts";

/**
 * Helps learners who are stuck, a little more with each press: gives hints, names the program's
 * mistake, and plays a run that breaks it.
 */
export function TaskHelp({ task, hints, play, children }: {
  /** Name of a task, or `day/2026-12-22` for the task of a day. */
  task: string;
  hints: readonly string[];
  play: (run: readonly TimedAction[]) => void;
  /** Shown next to the button. */
  children: ComponentChildren;
}) {
  const [hintCount, setHintCount] = useState(0);
  const [solution, setSolution] = useState<TaskSolution>();
  const [isSolutionPlayed, setIsSolutionPlayed] = useState(false);
  const [failure, setFailure] = useState("");
  const help = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The new text may be below the window.
    if (hintCount > 0 || solution !== undefined) help.current!.scrollIntoView({ block: "nearest" });
  }, [hintCount, solution]);
  const run = solution === undefined ? [] : decodeActions(solution.run)!;
  const nextHelp = hintCount < hints.length
    ? {
      text: hintCount === 0 ? "Show a hint" : "Show another hint",
      show: () => setHintCount(hintCount + 1),
    }
    : solution === undefined
    ? {
      text: "Show the mistake",
      show: () => readTaskSolution(task).then(setSolution, ({ message }) => setFailure(message)),
    }
    : {
      text: `Show a run with ${formatStepCount(run.length)}`,
      show() {
        setIsSolutionPlayed(true);
        play(run);
      },
    };
  const texts = [
    ...hints.slice(0, hintCount),
    solution === undefined ? failure : `The mistake: ${solution.mistake}`,
    isSolutionPlayed
      ? `Our steps: ${run.map(({ action }) => describeLabAction(action)).join(", ")}.`
      : "",
  ].filter((text) => text !== "");
  return (
    <div ref={help} class="lab-help">
      <div aria-live="polite">{texts.map((text) => <p key={text}>{text}</p>)}</div>
      <div class="lab-choice">
        <button type="button" onClick={nextHelp.show}>{nextHelp.text}</button>
        {children}
      </div>
    </div>
  );
}
