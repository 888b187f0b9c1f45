import type { FoldRow, Story, StoryRow } from "@/explanations/story/story.ts";

/** Returns a story's rows, with a row of its own for each other step that `isOpen` accepts. */
export function unfoldRows(
  story: Story,
  stepCount: number,
  isOpen: (step: number) => boolean,
): StoryRow[] {
  let nextStep = 1;
  // A story has no row at all for a step that only lets time pass.
  const tellLeftOut = (lastStep: number) =>
    listFoldedSteps({ firstStep: nextStep, lastStep }).filter(isOpen).map(story.tellStep);
  const rows = story.rows.filter((row) => row.kind !== "end").flatMap((row) => {
    const { firstStep, lastStep } = row.kind === "fold"
      ? row
      : { firstStep: row.step, lastStep: row.step };
    const leftOut = tellLeftOut(firstStep - 1);
    nextStep = lastStep + 1;
    return [...leftOut, ...row.kind === "fold" ? splitFold(story, row, isOpen) : [row]];
  });
  return [...rows, ...tellLeftOut(stepCount), ...story.rows.filter(({ kind }) => kind === "end")];
}

export function listFoldedSteps(
  { firstStep, lastStep }: Pick<FoldRow, "firstStep" | "lastStep">,
): number[] {
  return Array.from({ length: lastStep - firstStep + 1 }, (_, index) => firstStep + index);
}

function splitFold(story: Story, fold: FoldRow, isOpen: (step: number) => boolean): StoryRow[] {
  const openSteps = listFoldedSteps(fold).filter(isOpen);
  if (openSteps.length === 0) return [fold];
  const rows: StoryRow[] = [];
  let nextStep = fold.firstStep;
  for (const step of openSteps) {
    rows.push(...tellRest(story, nextStep, step - 1), story.tellStep(step));
    nextStep = step + 1;
  }
  return [...rows, ...tellRest(story, nextStep, fold.lastStep)];
}

/** Tells the steps that stay folded. Folding a single step would save no room. */
function tellRest(story: Story, firstStep: number, lastStep: number): StoryRow[] {
  if (firstStep > lastStep) return [];
  return [firstStep === lastStep ? story.tellStep(firstStep) : story.tellFold(firstStep, lastStep)];
}
