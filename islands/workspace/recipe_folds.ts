/** The folds in a task's HTML, which has each recipe once in every language. */
import { getLearnerStorage } from "../owner/get_learner_storage.ts";

/** The numbers of the recipes whose idea is open, and of those whose steps are. */
export type OpenFolds = Readonly<Record<Part, readonly number[]>>;

const PARTS = ["idea", "steps"] as const;
type Part = typeof PARTS[number];

/** Keeps recipes open across visits and languages. Only the browser knows which ones are. */
export function followRecipes(
  task: HTMLElement,
  slug: string,
  onChange: (open: OpenFolds) => void,
): void {
  const keys = { idea: `truthlab:ideas:${slug}`, steps: `truthlab:recipes:${slug}` };
  const listOpen = (part: Part) => listFolds(task, part).filter(({ open }) => open).map(getNumber);
  const setOpen = (part: Part, number: number, isOpen: boolean): void => {
    for (const fold of listFolds(task, part)) if (getNumber(fold) === number) fold.open = isOpen;
    storeChoice(keys[part], number, isOpen);
    if (part === "steps" && isOpen) setOpen("idea", number, true);
    if (part === "idea" && !isOpen) setOpen("steps", number, false);
    onChange({ idea: listOpen("idea"), steps: listOpen("steps") });
  };
  for (const part of PARTS) {
    // The learner may have opened one before this script ran.
    for (const each of [...readStored(keys[part]), ...listOpen(part)]) setOpen(part, each, true);
    for (const fold of listFolds(task, part)) {
      fold.addEventListener("toggle", () => setOpen(part, getNumber(fold), fold.open));
    }
  }
}

/** Opens a recipe's idea in the task that is in view, or else its steps, and gives it the focus. */
export function revealRecipe(task: HTMLElement, number: number): void {
  const fold = PARTS.flatMap((part) => listFolds(task, part))
    .find((each) => getNumber(each) === number && !each.open && each.offsetHeight > 0);
  if (fold === undefined) return;
  fold.open = true;
  fold.querySelector("summary")!.focus({ preventScroll: true });
  fold.scrollIntoView({ block: "nearest" });
}

function listFolds(task: HTMLElement, part: Part): HTMLDetailsElement[] {
  const selector = part === "idea" ? "[data-recipe]" : "[data-steps]";
  return [...task.querySelectorAll<HTMLDetailsElement>(selector)];
}

function getNumber(fold: HTMLElement): number {
  return Number(fold.dataset.recipe ?? fold.dataset.steps);
}

function readStored(key: string): number[] {
  try {
    return JSON.parse(getLearnerStorage().getItem(key) ?? "[]").filter(Number.isInteger);
  } catch {
    return [];
  }
}

function storeChoice(key: string, number: number, isOpen: boolean): void {
  const others = readStored(key).filter((each) => each !== number);
  try {
    getLearnerStorage().setItem(key, JSON.stringify(isOpen ? [...others, number] : others));
  } catch {
    // Without storage, a recipe stays open until the page is closed.
  }
}
