import type { TraceEvent } from "@/engine/types.ts";
import {
  isWrapperTimer,
  selectProgramFields,
  selectProgramTypes,
} from "@/engine/world/provided_code.ts";
import type { Json } from "@/engine/world/to_json.ts";
import type { NodeView } from "./cluster_state.ts";

/** Older traces do not name a node's wrapper. That of a clock has these fields. */
const CLOCK_WRAPPER_FIELDS = ["held", "events", "program", "last"];

/** Returns a node without the fields, timers and keys of the wrapper around the learner's object. */
export function selectProgramState(view: NodeView): NodeView {
  const { provided, fields, disk, timers } = view;
  if (provided?.field === undefined) {
    const hidden = fields.has("program") && fields.has("events") ? CLOCK_WRAPPER_FIELDS : [];
    return { ...view, fields: new Map([...fields].filter(([name]) => !hidden.includes(name))) };
  }
  const { isShared, keys = [] } = provided;
  const ownFields = selectProgramFields(provided, Object.fromEntries(fields) as Json);
  const own = {
    ...view,
    fields: new Map(Object.entries(Object(ownFields))),
    ...view.fieldTypes &&
      {
        fieldTypes: selectProgramTypes(provided, view.fieldTypes),
        earlierFieldTypes: selectProgramTypes(provided, view.earlierFieldTypes),
      },
  };
  if (isShared) {
    const shared = { name: `Your ${provided.field}`, isRunning: true, isPaused: false };
    return { ...own, ...shared, disk: new Map(), timers: new Map() };
  }
  return {
    ...own,
    disk: new Map([...disk].filter(([key]) => !keys.some((start) => key.startsWith(start)))),
    timers: new Map([...timers].filter(([name]) => !isWrapperTimer(provided, name))),
  };
}

/** Returns the changes of the learner's fields in an event, with paths that start at these fields. */
export function selectProgramChanges(
  { provided }: Pick<NodeView, "provided">,
  changes: TraceEvent["changes"],
): TraceEvent["changes"] {
  if (provided?.field === undefined || provided.isData) return changes;
  const prefix = `${provided.field}.`;
  return changes.filter(({ path }) => path.startsWith(prefix))
    .map((change) => ({
      ...change,
      path: change.path.slice(prefix.length),
      ...change.keys && { keys: change.keys.slice(1) },
    }));
}
