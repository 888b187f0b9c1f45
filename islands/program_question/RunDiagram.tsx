import { useEffect, useMemo } from "preact/hooks";
import { describeEventFully } from "@/explanations/story/describe_event.ts";
import { PhraseText } from "@/components/PhraseText.tsx";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Counterexample, Trace, TraceEvent } from "@/engine/types.ts";
import type { Outcome, ProgramQuestion } from "@/sandbox/questions/question.ts";
import { computeClusterState } from "../trace_viewer/cluster_state.ts";
import { collectMessages } from "@/components/story/collect_messages.ts";
import { collectRoleLanes } from "../trace_viewer/collect_role_lanes.ts";
import { layOutRows } from "../trace_viewer/lay_out_rows.ts";
import { SpaceTimeDiagram } from "../trace_viewer/SpaceTimeDiagram.tsx";
import { createKeyActions, useSteps } from "../trace_viewer/use_steps.ts";

/** Space for the heads of the lanes, and for labels above and below the rows, in pixels. */
const EXTRA_HEIGHT = 170;
const NO_LOGS: readonly never[] = [];

interface RunDiagramProps {
  readonly run: Counterexample;
  readonly start: ProgramQuestion["start"];
  /** All that these steps send is drawn, even if it never arrives. */
  readonly options: readonly Outcome[];
  /** The step to select. The reader can then select others. */
  readonly step: number;
}

/** The trace viewer's diagram of a short run, with all the data of the selected step below it. */
export function RunDiagram({ run, start: fields, options, step }: RunDiagramProps) {
  const { events } = run.trace;
  const { start, ...parts } = useMemo(() => {
    const start = fields.map((each) => ({ fields: undefined, ...each, timers: [] }));
    return {
      start,
      // The diagram heeds named steps only in a run with a culprit. No step has this number.
      counterexample: { ...run, culprit: -1, namedSteps: options.map(({ step }) => step) },
      messages: collectMessages(run.trace),
      lanes: collectRoleLanes(run, start),
      layout: layOutRows(events.length, () => true),
    };
  }, [run]);
  const toRow = (step: number) => Math.min(step, events.length) - 1;
  const steps = useSteps({
    eventCount: events.length,
    startRow: toRow(step),
    startsPlaying: false,
    isShown: () => true,
    isVisible: () => true,
  });
  useEffect(() => steps.go(toRow(step)), [step]);
  const onKey = (key: KeyboardEvent) => {
    const actions = createKeyActions(steps, events.length);
    if (key.ctrlKey || key.metaKey || key.altKey || !Object.hasOwn(actions, key.key)) return;
    key.preventDefault();
    actions[key.key]();
  };
  return (
    <div class="trace-viewer quiz-run">
      <div class="quiz-diagram">
        {/* Sets the height. The content security policy allows no `style` attribute. */}
        <svg width="0" height={parts.layout.height + EXTRA_HEIGHT} aria-hidden="true" />
        <SpaceTimeDiagram
          {...parts}
          failureLabel=""
          causes={undefined}
          // The question is about the whole run, so later steps are not dimmed.
          steps={{ ...steps, hasMoved: false }}
          onKey={onKey}
          logs={NO_LOGS}
          nodes={computeClusterState(run, steps.row + 1, start).nodes}
          isLoading={false}
          unfold={() => {}}
        />
      </div>
      <StepText event={events[steps.row]} trace={run.trace} />
    </div>
  );
}

function StepText({ event, trace }: { event: TraceEvent; trace: Trace }) {
  const { action, effects } = describeEventFully(event, trace);
  return (
    <div role="status" tabindex={0} aria-label="The selected step" class="quiz-step">
      <p>
        <strong>{`Step ${event.step}: `}</strong>
        {event.node && `${nameNode(trace, event.node)} `}
        <PhraseText phrase={action} />
      </p>
      {effects.map((phrase, index) => (
        <p key={index} class="text-muted">
          <PhraseText phrase={phrase} />
        </p>
      ))}
    </div>
  );
}
