/** The states of the learner's objects during a run, without the exercise's code around them. */
import {
  isWrapperTimer,
  selectProgramFields,
  selectProgramTypes,
} from "@/engine/world/provided_code.ts";
import type { Json } from "@/engine/world/to_json.ts";
import { listClusterStates, type NodeView, type RecordedRun } from "./cluster_state.ts";

/** One object's state after each step, from step 0. It is the same object until its node acts. */
export type ProgramHistory = readonly NodeView[];

/** Older traces do not name a node's wrapper. That of a clock has these fields. */
const CLOCK_WRAPPER_FIELDS = ["held", "events", "program", "last"];

/** Returns a history for each node that runs the program, or one for an object that all nodes share. */
export function listProgramHistories(run: RecordedRun): ProgramHistory[] {
  const states = listClusterStates(run);
  const histories = states[0].nodes.flatMap(({ isScripted }, place) =>
    isScripted ? [] : [selectHistory(states.map(({ nodes }) => nodes[place]))]
  );
  const copies = histories.filter(([{ provided }]) => provided?.isShared);
  if (copies.length === 0) return histories;
  // Each node records the shared object in its own steps, but not in a crash.
  const shared = [copies[0][0]];
  for (const { node, kind, step } of run.trace.events) {
    const copy = kind === "crash" ? undefined : copies.find(([{ id }]) => id === node);
    shared.push(copy?.[step] ?? shared.at(-1)!);
  }
  return [shared];
}

function selectHistory(views: readonly NodeView[]): ProgramHistory {
  const history: NodeView[] = [];
  for (const [step, view] of views.entries()) {
    history.push(view === views[step - 1] ? history[step - 1] : selectProgramState(view));
  }
  return history;
}

/** Returns a node without the fields, timers and keys of the wrapper around the learner's object. */
function selectProgramState(view: NodeView): NodeView {
  const { provided, fields, disk, timers } = view;
  if (provided?.field === undefined) {
    if (!("program" in fields && "events" in fields)) return view;
    const own = Object.entries(fields).filter(([name]) => !CLOCK_WRAPPER_FIELDS.includes(name));
    return { ...view, fields: Object.fromEntries(own) };
  }
  const { field, isShared, keys = [] } = provided;
  const own = {
    ...view,
    fields: Object(selectProgramFields(provided, fields as Json)),
    fieldTypes: selectProgramTypes(provided, view.fieldTypes),
    disk: new Map([...disk].filter(([key]) => !keys.some((start) => key.startsWith(start)))),
    timers: new Map([...timers].filter(([name]) => !isWrapperTimer(provided, name))),
  };
  if (!isShared) return own;
  const nothing = new Map<string, never>();
  return { ...own, name: field, isRunning: true, isPaused: false, disk: nothing, timers: nothing };
}
