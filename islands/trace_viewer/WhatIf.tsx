import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { Button } from "@/components/Button.tsx";
import { PointOfNoReturn } from "@/components/story/PointOfNoReturn.tsx";
import type { Continuation } from "@/engine/counterexamples/replay_request.ts";
import type { BranchPoint } from "@/engine/counterexamples/split_schedule.ts";
import type { Action, TraceEvent } from "@/engine/types.ts";
import { collectMessages } from "@/components/story/collect_messages.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import type { Story } from "@/explanations/story/story.ts";
import { CHOICE_GROUPS, describeChoice } from "./describe_choice.ts";
import { listChoices, listFaults, NOTHING_HAPPENS } from "./list_choices.ts";
import { findScriptedPeers } from "@/explanations/state/scripted_peers.ts";
import type { Replayer } from "./use_replayer.ts";
import {
  HIDDEN_CHECK_TEXT,
  type RunBranch,
  type RunBranches,
  toCounterexampleRef,
} from "./use_run_branches.ts";
import type { StepSelection } from "./use_steps.ts";

interface WhatIfProps {
  readonly branches: RunBranches;
  readonly replayer: Replayer;
  readonly event: TraceEvent;
  /** Returns the programs with which the run can continue. */
  readonly listPrograms: () => readonly ReplayProgram[];
  readonly steps: StepSelection;
  readonly story: Story;
}

/** A program with which a run can continue. */
export interface ReplayProgram {
  readonly label: string;
  /** The program's text. Empty if only the server has it. */
  readonly source: string;
}

const CONTINUATION_LABELS: Readonly<Record<Continuation, string>> = {
  rest: "continue as recorded",
  calm: "continue without faults",
  nothing: "stop",
};

/** Lets the reader choose another action at the selected step, and continues the run from there. */
export function WhatIf({ branches, replayer, event, listPrograms, steps, story }: WhatIfProps) {
  const [isInstead, setInstead] = useState(true);
  const [pickedKey, setPickedKey] = useState("");
  const [then, setThen] = useState<Continuation>("rest");
  const [label, setLabel] = useState("");
  const { run } = branches;
  const turn = { step: event.step, isInstead };
  const availablePrograms = listPrograms();
  const program = availablePrograms.find((each) => each.label === label) ?? availablePrograms[0];
  const { choices, problem } = useChoices({ replayer, run, turn, program });
  const alternatives = useMemo(() => {
    const { start, counterexample: { trace } } = run;
    const scriptedPeers = findScriptedPeers(trace.events, start);
    return choices && listChoices(choices, { event, isInstead, trace, scriptedPeers });
  }, [choices, run]);
  const choice = alternatives?.find((each) => choiceKey(each) === pickedKey) ?? alternatives?.[0];
  const problemText = problem || branches.problem ||
    (availablePrograms.length === 0 ? NO_PROGRAM_TEXT : "");
  return (
    <form
      class="trace-choices text-sm"
      // Playback must not change the step while the reader chooses.
      onFocusCapture={steps.pause}
      onSubmit={(submitted) => {
        submitted.preventDefault();
        if (choice !== undefined) branches.branch({ ...turn, choice, then }, program.source);
      }}
    >
      <BranchPointSelect
        turn={turn}
        story={story}
        run={run}
        onPick={(next) => {
          setInstead(next.isInstead);
          if (next.step === event.step) return;
          setPickedKey("");
          steps.go(next.step - 1);
        }}
      />
      <ActionSelect
        alternatives={alternatives}
        choice={choice}
        run={run}
        onPick={setPickedKey}
        replacedEvent={isInstead ? event : undefined}
        hasProgram={program !== undefined}
      />
      <ContinuationSelect then={then} onPick={setThen} />
      {availablePrograms.length > 1 && (
        <SelectBox label="With" value={program.label} onPick={setLabel}>
          {availablePrograms.map((each) => (
            <option key={each.label} value={each.label}>{each.label}</option>
          ))}
        </SelectBox>
      )}
      <div class="flex flex-wrap items-center gap-3 self-end">
        <Button kind="secondary" disabled={choice === undefined || branches.isBusy}>
          {branches.isBusy ? "Running…" : "Run it"}
        </Button>
        {availablePrograms.length === 1 && (
          <span class="min-w-0 flex-1 text-muted">With {program.label}.</span>
        )}
      </div>
      <PointOfNoReturn run={run.counterexample} />
      <p role="alert" class={problemText === "" ? "" : "break-words text-warn"}>{problemText}</p>
    </form>
  );
}

/**
 * Select box for the event that the choice replaces or follows: the selected one, or any fault of
 * the run.
 */
function BranchPointSelect({ turn: { step, isInstead }, run: { counterexample }, story, onPick }: {
  readonly turn: BranchPoint;
  readonly run: RunBranch;
  readonly story: Story;
  readonly onPick: (turn: BranchPoint) => void;
}) {
  const faults = listFaults(counterexample.trace.events, counterexample.culprit)
    .filter((fault) => fault.step !== step);
  return (
    <SelectBox
      label="When"
      value={isInstead ? `${step}` : "after"}
      onPick={(value) =>
        onPick(
          value === "after" ? { step, isInstead: false } : { step: Number(value), isInstead: true },
        )}
    >
      <option value={step}>instead of step {step}</option>
      <option value="after">after step {step}</option>
      {faults.length > 0 && (
        <optgroup label="Instead of a fault">
          {faults.map((fault) => (
            <option key={fault.step} value={fault.step}>
              instead of step {fault.step}: {formatSentence(story.tellStep(fault.step).sentence)}
            </option>
          ))}
        </optgroup>
      )}
    </SelectBox>
  );
}

function ContinuationSelect(
  { then, onPick }: { readonly then: Continuation; readonly onPick: (then: Continuation) => void },
) {
  return (
    <SelectBox label="Then" value={then} onPick={(value) => onPick(value as Continuation)}>
      {Object.entries(CONTINUATION_LABELS).map(([key, label]) => (
        <option key={key} value={key}>{label}</option>
      ))}
    </SelectBox>
  );
}

function ActionSelect({ alternatives, choice, run, replacedEvent, onPick, hasProgram }: {
  /** Undefined while loading. */
  readonly alternatives: readonly Action[] | undefined;
  readonly choice: Action | undefined;
  readonly run: RunBranch;
  readonly replacedEvent: TraceEvent | undefined;
  readonly onPick: (key: string) => void;
  readonly hasProgram: boolean;
}) {
  return (
    <SelectBox
      label="What happens"
      value={choice === undefined ? "" : choiceKey(choice)}
      onPick={onPick}
    >
      {alternatives === undefined && (
        <option value="">{hasProgram ? "looking…" : "nothing"}</option>
      )}
      {alternatives?.length === 0 && <option value="">no alternatives</option>}
      <Choices choices={alternatives ?? []} run={run} replacedEvent={replacedEvent} />
    </SelectBox>
  );
}

const NO_PROGRAM_TEXT = "The link does not contain the program. Write one for this " +
  "exercise to continue the run with it.";

function SelectBox({ label, value, onPick, children }: {
  readonly label: string;
  readonly value: string;
  readonly onPick: (value: string) => void;
  readonly children: ComponentChildren;
}) {
  return (
    <label class="block">
      {label}
      <select
        value={value}
        onChange={(changed) => onPick(changed.currentTarget.value)}
        class="mt-0.5 min-h-[2.25rem] w-full min-w-0 rounded-md border border-line bg-sunken px-2 text-sm text-ink"
      >
        {children}
      </select>
    </label>
  );
}

function Choices({ choices, run, replacedEvent }: {
  choices: readonly Action[];
  run: RunBranch;
  replacedEvent: TraceEvent | undefined;
}) {
  const { trace } = run.counterexample;
  const messages = useMemo(() => collectMessages(trace), [trace]);
  const toOption = (choice: Action) => (
    <option key={choiceKey(choice)} value={choiceKey(choice)}>
      {describeChoice(choice, { messages, roles: trace.roles }, replacedEvent)}
    </option>
  );
  // The list can begin with two choices that belong to no group: the same event without its crash,
  // and "nothing happens".
  const firstGroupedIndex = choices.indexOf(NOTHING_HAPPENS) + 1;
  const groups = Map.groupBy(choices.slice(firstGroupedIndex), ({ kind }) => CHOICE_GROUPS[kind]);
  return (
    <>
      {choices.slice(0, firstGroupedIndex).map(toOption)}
      {[...groups].map(([label, members]) => (
        <optgroup key={label} label={label}>{members.map(toOption)}</optgroup>
      ))}
    </>
  );
}

/**
 * Returns a key that ignores the action's time, because the same action may be possible at the next
 * step.
 */
function choiceKey({ atMs: _atMs, ...choice }: Action): string {
  return JSON.stringify(choice);
}

/**
 * Delay before requesting alternatives, so that quick stepping does not cause a request per step.
 */
const REQUEST_DELAY_MS = 200;

interface LoadedChoices {
  readonly key: string;
  readonly choices?: readonly Action[];
  readonly problem: string;
}

/** Loads the alternative actions at a step of the run. */
function useChoices({ replayer, run, turn, program }: {
  readonly replayer: Replayer;
  readonly run: RunBranch;
  readonly turn: BranchPoint;
  /** Undefined if no program is available. */
  readonly program: ReplayProgram | undefined;
}): Pick<LoadedChoices, "choices" | "problem"> {
  const [loaded, setLoaded] = useState<LoadedChoices>();
  const key = `${turn.step} ${turn.isInstead} ${program?.source}`;
  useEffect(() => {
    if (program === undefined) return;
    let isCancelled = false;
    const loadChoices = async () => {
      const claim = toCounterexampleRef(run.counterexample);
      const outcome = await replayer.play(program.source, { claim, turn });
      if (isCancelled || outcome.kind === "stopped") return;
      if (outcome.kind !== "played") setLoaded({ key, problem: outcome.reason });
      else setLoaded({ key, ...toLoadedState(outcome.choices) });
    };
    const timer = setTimeout(loadChoices, REQUEST_DELAY_MS);
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [key, run.counterexample]);
  return loaded?.key === key ? loaded : { problem: "" };
}

function toLoadedState(choices: readonly Action[] | null): Omit<LoadedChoices, "key"> {
  return choices === null ? { choices: [], problem: HIDDEN_CHECK_TEXT } : { choices, problem: "" };
}
