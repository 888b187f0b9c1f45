import type { Counterexample } from "@/engine/types.ts";
import type { Story, StoryOptions, StoryRow } from "@/explanations/story/story.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { OperationBars } from "../OperationBars.tsx";
import { FinalStates } from "./FinalStates.tsx";
import { PointOfNoReturn } from "./PointOfNoReturn.tsx";
import { RowLine } from "./RowLine.tsx";
import { StepData } from "./StepData.tsx";
import { StoryDiagram } from "./StoryDiagram.tsx";

/** Maximum number of steps listed in a fold, since all of them are part of the page. */
const LISTED_STEPS_MAX = 50;

interface RunStoryProps extends Pick<StoryOptions, "message" | "isOthers"> {
  readonly counterexample: Counterexample;
}

/** The story of a run. It needs no script: each row opens to show the data or steps behind it. */
export function RunStory({ counterexample: run, message, isOthers }: RunStoryProps) {
  const story = tellStory(run, { message, isOthers });
  if (story.rows.length === 0) return <p>It fails at step 0, while the nodes start.</p>;
  return (
    <div>
      <StoryDiagram trace={run.trace} cast={story.cast} rows={story.rows}>
        {story.rows.map((row, index) => <Row key={index} row={row} run={run} story={story} />)}
      </StoryDiagram>
      <div class="px-4">
        {run.operations && <OperationBars operations={run.operations} />}
        <PointOfNoReturn run={run} />
      </div>
    </div>
  );
}

interface RowProps {
  readonly row: StoryRow;
  readonly run: Counterexample;
  readonly story: Story;
}

function Row({ row, run, story }: RowProps) {
  return (
    <li>
      <details>
        <summary>
          <RowLine row={row} trace={run.trace} />
        </summary>
        <RowDetails row={row} run={run} story={story} />
      </details>
    </li>
  );
}

function RowDetails({ row, run, story }: RowProps) {
  const { trace } = run;
  if (row.kind !== "fold") {
    return (
      <div class="story-details">
        {row.kind === "step"
          ? <StepData event={trace.events[row.step - 1]} trace={trace} />
          : <FinalStates run={run} />}
      </div>
    );
  }
  const lastListed = Math.min(row.lastStep, row.firstStep + LISTED_STEPS_MAX - 1);
  return (
    <ol>
      {trace.events.slice(row.firstStep - 1, lastListed).map(({ step }) => (
        <Row key={step} row={story.tellStep(step)} run={run} story={story} />
      ))}
      {lastListed < row.lastStep && (
        <li>
          <RowLine row={story.tellFold(lastListed + 1, row.lastStep)} trace={trace} />
        </li>
      )}
    </ol>
  );
}
