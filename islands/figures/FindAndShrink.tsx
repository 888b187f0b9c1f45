import { useState } from "preact/hooks";
import type { FigureDescription } from "@/lib/section.ts";
import { chooseTask, describeExperiment, TASKS } from "./find_and_shrink/describe_experiment.ts";
import {
  type Experiment,
  runWithoutFaults,
  searchAllRuns,
  shrinkFailure,
  tryRandomRuns,
} from "./find_and_shrink/experiments.ts";
import type { BankVersion } from "./find_and_shrink/payments.ts";
import { RunDiagram } from "./find_and_shrink/RunDiagram.tsx";
import { ControlGroup, SmallButton } from "./kit/ControlGroup.tsx";
import { FigureFrame } from "./kit/FigureFrame.tsx";
import { useIsHydrated } from "./kit/use_is_hydrated.ts";

export const about: FigureDescription = {
  title: "The simulator finds a bug, and shrinks it",
  inWords:
    "A shop has a bank charge its orders, and retries after a timeout. The bank skips an order if it is the last one that it charged. Without faults, each order is charged once. Random runs soon find one in which an order is charged twice, and shrinking leaves only the steps that matter: a retry of the first order arrives after the second order. A bank that keeps all orders in memory fails too, because it forgets them in a crash. A bank that looks for the order on its disk passes the random runs, and a search of all possible runs.",
};

const VERSION_LABELS: Readonly<Record<BankVersion, string>> = {
  last: "is the last one that it charged",
  memory: "is in a set in its memory",
  disk: "is among the charges on its disk",
};

/** Any seed would do. The run of this one is long enough to be worth shrinking. */
const FIRST_SEED = 6;

/** Figure: the engine tests three versions of a bank, in the reader's browser. */
export default function FindAndShrink() {
  const [experiment, setExperiment] = useState(() => runWithoutFaults("last"));
  const [nextSeed, setNextSeed] = useState(FIRST_SEED);
  const { kind, version, failure } = experiment;
  const task = chooseTask(experiment);
  const runAtRandom = () => {
    const result = tryRandomRuns(version, nextSeed);
    setExperiment(result);
    setNextSeed(result.seed! + 1);
  };
  return (
    <FigureFrame id="figure-find-and-shrink" about={about} task={task} isDone={task === TASKS.done}>
      <ControlGroup label="Tests">
        <SmallButton onClick={runAtRandom}>Run at random</SmallButton>
        <SmallButton
          onClick={() => setExperiment(searchAllRuns(version))}
        >
          Search all runs
        </SmallButton>
        {kind === "random" && failure !== undefined && (
          <SmallButton onClick={() => setExperiment(shrinkFailure(experiment))}>Shrink</SmallButton>
        )}
      </ControlGroup>
      <RunDiagram experiment={experiment} />
      <div class="scene-captions">
        <p aria-live="polite" aria-atomic class="scene-caption">{describeExperiment(experiment)}</p>
        {task === TASKS.fix && <StepList experiment={experiment} />}
      </div>
      <VersionChoice
        version={version}
        onChange={(next) => setExperiment(runWithoutFaults(next))}
      />
    </FigureFrame>
  );
}

function StepList({ experiment: { steps } }: { experiment: Experiment }) {
  return (
    <ol
      aria-label="Steps of the failing run"
      class="my-2 list-decimal gap-x-8 pl-5 text-sm leading-normal sm:columns-2"
    >
      {steps.map(({ text, charge }, index) => (
        <li key={index} class={charge === "second" ? "font-semibold text-bad" : ""}>{text}</li>
      ))}
    </ol>
  );
}

function VersionChoice({ version, onChange }: {
  version: BankVersion;
  onChange: (version: BankVersion) => void;
}) {
  return (
    <fieldset disabled={!useIsHydrated()} class="mx-4 mb-3 text-[0.9375rem]">
      <legend class="font-semibold">The bank skips an order that…</legend>
      {(Object.keys(VERSION_LABELS) as BankVersion[]).map((each) => (
        <label key={each} class="touch flex min-h-[2rem] cursor-pointer items-center gap-2">
          <input
            type="radio"
            name="bank-version"
            checked={each === version}
            onChange={() => onChange(each)}
            class="h-4 w-4 accent-[rgb(var(--accent))]"
          />
          {VERSION_LABELS[each]}
        </label>
      ))}
    </fieldset>
  );
}
