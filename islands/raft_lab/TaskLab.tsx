import { useState } from "preact/hooks";
import { planNextStop } from "@/lib/next_stop.ts";
import type { StopId } from "@/lib/path.ts";
import type { Simulation, TimedAction } from "@/lib/scene/simulation.ts";
import { fitsTaskRunLimits, TASK_RUN_TOO_LONG_MESSAGE } from "@/lib/task_run_limits.ts";
import Continue from "../Continue.tsx";
import { usePath } from "../path/use_path.ts";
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
      renderProgress={(simulation, isBroken) =>
        isBroken
          ? (
            <SubmitRun
              task={task}
              simulation={simulation}
              solutionRun={solutionRun}
              linkedRun={lab.moment?.actions ?? []}
            >
              <Continue after={stopId} rendered={next} />
            </SubmitRun>
          )
          : <StepCount simulation={simulation} />}
      renderHelp={(play, isBroken) => (
        <TaskHelp
          task={task}
          hints={hints}
          play={(run) => {
            setSolutionRun(run);
            play(run);
          }}
        >
          {!isBroken && <Continue after={stopId} rendered={next} isSkip={!isSolved} />}
        </TaskHelp>
      )}
    />
  );
}

/** The number of steps so far, or a warning if a further step would not count. */
function StepCount({ simulation: { pastActions, nowMs } }: { simulation: Simulation }) {
  return fitsTaskRunLimits([...pastActions, { atMs: nowMs }])
    ? <p class="lab-steps">Steps: {pastActions.length}</p>
    : <p role="status" class="lab-result">{TASK_RUN_TOO_LONG_MESSAGE}</p>;
}
