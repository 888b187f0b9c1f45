import { useState } from "preact/hooks";
import type { BreakTaskName, TaskLink } from "./raft_lab/break_tasks.ts";
import { createTaskLabState } from "./raft_lab/lab.ts";
import { TaskLab } from "./raft_lab/TaskLab.tsx";

/**
 * The Raft lab with a program that contains a mistake. The learner has to make it break a property
 * of Raft.
 */
export default function BreakLab({ task, next, query }: {
  task: BreakTaskName;
  /** The next task, unless the learner has solved all others. */
  next: TaskLink | undefined;
  /** Query of the page's URL, which may contain a run. */
  query: string;
}) {
  const [lab] = useState(() => createTaskLabState(task, new URLSearchParams(query)));
  return <TaskLab task={task} next={next} lab={lab} />;
}
