import { DataText } from "@/components/DataText.tsx";
import { formatData } from "@/explanations/format_trace_data.ts";
import type { DataTypes, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import type { MessagePath } from "@/components/story/collect_messages.ts";
import { listKeys } from "@/engine/world/to_json.ts";
import { type ClusterState, hasLateTimer, isTimerLate, type NodeView } from "./cluster_state.ts";
import { selectProgramChanges, selectProgramState } from "./select_program_state.ts";

/**
 * Fields, disk and timers of every node after an event, with the event's changes highlighted. The
 * current node comes first, so that its state stays in view from step to step.
 */
export function NodeStates({ event, state, inFlight, currentNode }: {
  event: TraceEvent;
  state: ClusterState;
  inFlight: readonly MessagePath[];
  /** The last node that acted, not counting scripted peers. */
  currentNode: NodeView | undefined;
}) {
  const views = state.nodes.filter(({ isScripted }) => !isScripted).map(selectProgramState);
  const hasStates = views.some((view) => !isBlank(view));
  const current = views.find(({ id }) => id === currentNode?.id);
  const others = views.filter((view) => view !== current && !view.provided?.isShared);
  const peers = state.nodes.filter(({ isScripted }) => isScripted).map(({ id }) => id);
  const toSection = (view: NodeView) => (
    <NodeState
      key={view.id}
      view={view}
      event={view.id === event.node ? event : undefined}
      nowMs={event.timeMs}
    />
  );
  return (
    <>
      {hasStates && current !== undefined && <div class="story-states">{toSection(current)}</div>}
      {hasStates && others.length > 0 && <div class="story-states">{others.map(toSection)}</div>}
      {peers.length > 0 && (
        <p class="text-sm text-muted">
          {new Intl.ListFormat("en-US").format(peers)} {peers.length === 1 ? "is" : "are"}{" "}
          part of the test, not your program.
        </p>
      )}
      {views.some((view) => hasLateTimer(view, event.timeMs)) && (
        <p class="text-sm text-muted">
          A timer may fire late, as on a busy machine. Your program must work anyway.
        </p>
      )}
      {state.cutLinks.size > 0 && (
        <p class="text-sm text-bad">Links that are cut: {[...state.cutLinks].join(", ")}</p>
      )}
      {inFlight.length > 0 && (
        <details class="text-sm">
          <summary class="underline decoration-line underline-offset-4">
            {inFlight.length === 1 ? "1 message" : `${inFlight.length} messages`} in flight
          </summary>
          <ul class="mt-1 space-y-1">
            {inFlight.map(({ name, payload, types }) => (
              <li key={name} class="break-words font-mono text-[0.8125rem]">
                <strong>{name}</strong> <DataText text={formatData(payload, types)} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

/** Returns whether there is nothing to show about a node except its name. */
function isBlank(view: NodeView): boolean {
  const { isRunning, isPaused, disk, timers } = view;
  return isRunning && !isPaused && disk.size === 0 && timers.size === 0 &&
    view.fields.size === 0;
}

function NodeState({ view, event, nowMs }: {
  view: NodeView;
  /** The selected event if it happened on this node. */
  event: TraceEvent | undefined;
  nowMs: number;
}) {
  const { name: nodeName, isRunning, isPaused, disk, timers } = view;
  const changesByField = new Map(
    selectProgramChanges(view, event?.changes ?? []).map((each) => [listKeys(each)[0], each]),
  );
  const writtenKeys = new Set(
    event?.effects.flatMap(({ kind, name }) => kind === "save" || kind === "write" ? [name] : []),
  );
  // Do not show the previous values of fields after a restart. A crash erases all fields, but the
  // program may have just loaded the same values from its disk.
  const isRestart = event?.kind === "restart";
  const state = !isRunning ? "down" : isPaused ? "paused" : "";
  return (
    <div role="group" aria-label={nodeName}>
      <p class="font-mono font-semibold">
        {nodeName} {state !== "" && <span class="font-sans font-normal text-bad">{state}</span>}
      </p>
      <dl>
        {[...view.fields].map(([name, value]) => {
          const change = changesByField.get(name);
          return (
            <div key={name} class={change === undefined ? "" : "trace-changed"}>
              <dt>{name}</dt>
              <dd>
                <DataText text={formatData(value, selectTypes(view.fieldTypes, name))} />
                {change !== undefined && !isRestart && (
                  <PreviousValue
                    name={name}
                    change={change}
                    types={selectTypes(view.earlierFieldTypes ?? (view.fieldTypes && {}), name)}
                  />
                )}
              </dd>
            </div>
          );
        })}
        {[...disk].map(([key, { value, types, isDurable }]) => (
          <div key={`disk ${key}`} class={writtenKeys.has(key) ? "trace-changed" : ""}>
            <dt>disk: {key}</dt>
            <dd>
              <DataText text={formatData(value, types)} />
              {isDurable ? "" : " (not synced)"}
            </dd>
          </div>
        ))}
        {[...timers].map(([name, atMs]) => (
          <div key={`timer ${name}`}>
            <dt>timer: {name}</dt>
            <dd>due at {Math.round(atMs)} ms{isTimerLate(atMs, nowMs) && ", late"}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** Previous value of a field, if it is short enough to compare. */
function PreviousValue({ name, change: { path, before }, types }: {
  name: string;
  types?: DataTypes;
  change: TraceEvent["changes"][number];
}) {
  const isPlain = path === name && (typeof before !== "object" || before === null);
  return (
    <span class="trace-before">
      {isPlain
        ? <DataText text={`was ${formatData(before, types)}`} />
        : <span class="sr-only">(changed)</span>}
    </span>
  );
}
