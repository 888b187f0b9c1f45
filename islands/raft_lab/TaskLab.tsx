import { useState } from "preact/hooks";
import { planNextStop } from "@/lib/next_stop.ts";
import type { StopId } from "@/lib/path.ts";
import type { TimedAction } from "@/lib/scene/simulation.ts";
import { findTaskOutcome, TASK_RUN_LIMITS_TEXT } from "@/lib/raft_lab/task_outcome.ts";
import Continue from "../Continue.tsx";
import { usePath } from "../path/use_path.ts";
import { LabResult } from "./LabResult.tsx";
import { LabScene } from "./LabScene.tsx";
import type { Recording } from "./recording.ts";
import { SubmitRun } from "./SubmitRun.tsx";
import { TaskHelp } from "./TaskHelp.tsx";
import type { DisplayedLab } from "./use_lab.ts";

/** The lab with a program that the learner has to break. */
export function TaskLab(
  { task, lab, hints = [], isAboutElections, recording }: Pick<DisplayedLab, "lab"> & {
    /** Name of a task, or `day/2026-12-22` for the task of a day. */
    task: string;
    hints?: readonly string[];
    /** True if the task needs no writes. */
    isAboutElections?: boolean;
    /** Recording of the program's run. Set if the program runs on the server. */
    recording?: Recording;
  },
) {
  const [solutionRun, setSolutionRun] = useState<readonly TimedAction[]>([]);
  const { stops } = usePath();
  const stopId: StopId = `break/${task}`;
  // A link that appears after the win would otherwise wait for the refreshed path.
  const next = planNextStop(stops, stopId);
  const isSolved = stops.some(({ id, isDone }) => id === stopId && isDone);
  return (
    <LabScene
      lab={lab}
      recordedProgram={recording && { recording }}
      isAboutElections={isAboutElections}
      renderProgress={({ simulation, restart }) => {
        const { kind, actions } = findTaskOutcome(simulation);
        if (kind === "open") return <p class="lab-steps">Steps: {actions.length}</p>;
        if (kind === "too long") return <TooLong restart={restart} />;
        return (
          <SubmitRun
            task={task}
            actions={actions}
            solutionRun={solutionRun}
            linkedRun={lab.moment?.actions ?? []}
          >
            <Continue after={stopId} rendered={next} />
          </SubmitRun>
        );
      }}
      renderHelp={({ simulation }, play) => (
        <TaskHelp
          task={task}
          hints={hints}
          play={(run) => {
            setSolutionRun(run);
            play(run);
          }}
        >
          {findTaskOutcome(simulation).kind !== "won" && (
            <Continue after={stopId} rendered={next} isSkip={!isSolved} />
          )}
        </TaskHelp>
      )}
    />
  );
}

function TooLong({ restart }: { restart: () => void }) {
  return (
    <LabResult scrollKey="">
      <div role="alert" class="lab-outcome">
        <h2>This run is too long to count.</h2>
        <p>{TASK_RUN_LIMITS_TEXT}</p>
      </div>
      <button type="button" onClick={restart}>Start a new run</button>
    </LabResult>
  );
}
