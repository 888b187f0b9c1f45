import { useState } from "preact/hooks";
import { BREAK_TASKS, type BreakTask, type BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { createTaskLabState } from "@/lib/raft_lab/lab.ts";
import { TaskLab } from "./raft_lab/TaskLab.tsx";

/**
 * The Raft lab with a program that contains a mistake. The learner has to make it break a property
 * of Raft.
 */
export default function BreakLab({ task, isAboutElections, query }: {
  task: BreakTaskName;
  /** True if the task needs no writes. */
  isAboutElections: boolean;
  /** Query of the page's URL, which may contain a run. */
  query: string;
}) {
  const [lab] = useState(() => createTaskLabState(task, new URLSearchParams(query)));
  const { hints }: BreakTask = BREAK_TASKS[task];
  return <TaskLab task={task} lab={lab} hints={hints} isAboutElections={isAboutElections} />;
}
