import type { FoldRow, Story, StoryRow } from "@/explanations/story/story.ts";

/** Returns a story's rows, with a row of its own for each folded step that `isOpen` accepts. */
export function unfoldRows(story: Story, isOpen: (step: number) => boolean): StoryRow[] {
  return story.rows.flatMap((row) => row.kind === "fold" ? splitFold(story, row, isOpen) : [row]);
}

export function listFoldedSteps({ firstStep, lastStep }: FoldRow): number[] {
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
