import { useState } from "preact/hooks";
import type { TimedAction } from "../figures/kit/scene/simulation.ts";
import type { TaskLink } from "./break_tasks.ts";
import { LabScene } from "./LabScene.tsx";
import { SubmitRun } from "./SubmitRun.tsx";
import { TaskHelp } from "./TaskHelp.tsx";
import type { DisplayedLab } from "./use_lab.ts";

/** The lab with a program that the learner has to break. */
export function TaskLab({ task, next, lab, recording }: Pick<DisplayedLab, "lab"> & {
  /** Name of a task, or `day/2026-12-22` for the task of a day. */
  task: string;
  /** The next task, unless the learner has solved all others. */
  next: TaskLink | undefined;
  /** Recording of the program's run. Set if the program runs on the server. */
  recording?: NonNullable<DisplayedLab["recordedProgram"]>["recording"];
}) {
  const [solutionRun, setSolutionRun] = useState<readonly TimedAction[]>([]);
  return (
    <LabScene
      lab={lab}
      recordedProgram={recording && { recording }}
      renderProgress={(simulation, isBroken) =>
        isBroken
          ? (
            <SubmitRun
              task={task}
              simulation={simulation}
              solutionRun={solutionRun}
              next={next}
              linkedRun={lab.moment?.actions ?? []}
            />
          )
          : <p class="lab-steps">Steps: {simulation.pastActions.length}</p>}
      renderHelp={(play) => (
        <TaskHelp
          task={task}
          play={(run) => {
            setSolutionRun(run);
            play(run);
          }}
        />
      )}
    />
  );
}
