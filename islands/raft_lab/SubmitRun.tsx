import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { formatStepCount } from "@/lib/raft_lab/describe_steps.ts";
import { encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import type { TimedAction } from "@/lib/scene/simulation.ts";
import { saveStopDone } from "../chapter/progress.ts";
import { refreshPath } from "../path/use_path.ts";
import { ApiError } from "../request/api_error.ts";
import { readTaskSolution } from "../workspace/api_client.ts";
import { LabResult } from "./LabResult.tsx";
import { saveRun, type TaskStanding } from "./save_run.ts";

/**
 * Saves the run with which the learner has just broken a task's program, and names the mistake. A
 * run that was opened by a link is only saved if the learner asks for it.
 */
export function SubmitRun({ task, actions, solutionRun, linkedRun, children }: {
  /** Name of a task, or `day/2026-12-22` for the task of a day. */
  task: string;
  /** The steps until a property broke. */
  actions: readonly TimedAction[];
  /** The run of the solution, if the learner has asked to see it. Otherwise empty. */
  solutionRun: readonly TimedAction[];
  /** The run in the page's URL. Otherwise empty. */
  linkedRun: readonly TimedAction[];
  /** The way on. It is hidden for the moment in which the run is being saved. */
  children: ComponentChildren;
}) {
  const isPartOf = (run: readonly TimedAction[]) =>
    run.length > 0 && actions.every((action) => run.includes(action));
  const [isSolution] = useState(isPartOf(solutionRun));
  const isOwn = !isSolution && !isPartOf(linkedRun);
  const { isSaving, standing, note, localWin, save } = useRunSaving(task, actions, isOwn);
  const stepsText = formatStepCount(actions.length);
  const status = isSaving ? "Saving your run." : standing ? describeStanding(standing) : note;
  const win = standing ?? localWin;
  return (
    <LabResult scrollKey={status}>
      <div role="status" aria-atomic={false} class={`lab-outcome ${isOwn || win ? "lab-won" : ""}`}>
        <h2>
          {isSolution
            ? "That was our run. Start again, and break it yourself."
            : isOwn
            ? `You broke it in ${stepsText}!`
            : `This run breaks it in ${stepsText}.`}
        </h2>
        {win?.mistake && (
          <p>
            <b>The mistake:</b> {win.mistake}
          </p>
        )}
        <p key={status}>{status}</p>
      </div>
      {!isSaving && (
        <div class="lab-choice">
          {!isSolution && !win
            ? <button type="button" onClick={save}>Save this run</button>
            : children}
          <a href="/break" class="touch underline underline-offset-4">All tasks</a>
        </div>
      )}
    </LabResult>
  );
}

function useRunSaving(task: string, actions: readonly TimedAction[], savesAtOnce: boolean) {
  const [isSaving, setIsSaving] = useState(savesAtOnce);
  const [standing, setStanding] = useState<TaskStanding>();
  const [note, setNote] = useState("");
  const [localWin, setLocalWin] = useState<{ readonly mistake?: string }>();
  const onRetry = () => {
    setLocalWin({});
    setNote(
      "The server has not saved your run yet. This browser keeps it, and will send it again.",
    );
    setIsSaving(false);
  };
  const save = async () => {
    setIsSaving(true);
    saveStopDone(`break/${task}`);
    try {
      setStanding(await saveRun(task, encodeActions(actions), onRetry));
      refreshPath();
    } catch (error) {
      // A closed site stores no run of a stranger.
      if (error instanceof ApiError && error.code === "members-only") {
        setLocalWin(await readTaskSolution(task).catch(() => ({})));
        setNote("This browser remembers your win. Only members of this site can set records.");
      } else {
        setLocalWin(undefined);
        setNote(
          `This browser remembers your win, but the server refused the run. ${
            (error as Error).message
          }`,
        );
      }
    }
    setIsSaving(false);
  };
  useEffect(() => {
    if (isSaving) save();
  }, []);
  return { isSaving, standing, note, localWin, save };
}

/** Compares the length of the learner's run with that of the shortest run so far. */
function describeStanding({ steps, own, fewest, previous }: TaskStanding): string {
  const comparison = steps < previous
    ? `New record: ${formatStepCount(steps)}, down from ${previous}.`
    : own === fewest
    ? `Nobody has done it in fewer than ${formatStepCount(fewest)}.`
    : `Your best run has ${formatStepCount(own)}. The record is ${formatStepCount(fewest)}.`;
  return `Your run is saved. ${comparison}`;
}
