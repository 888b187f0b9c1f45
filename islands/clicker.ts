/** The keys of a presentation clicker, which step through a run, the lab or a figure. */
import { useLayoutEffect } from "preact/hooks";

/** Takes one step forward or back. */
export type Step = (by: 1 | -1) => void;

const DIRECTION_BY_KEY: Readonly<Record<string, 1 | -1>> = {
  PageDown: 1,
  ArrowRight: 1,
  PageUp: -1,
  ArrowLeft: -1,
};

/** Selects the elements that need these keys themselves. */
const KEY_OWNERS = "input, textarea, select, [contenteditable], [role=slider], [role=menu], dialog";

/** Steps on a clicker key, unless something else needs that key. */
export function handleClickerKey(event: KeyboardEvent, step: Step): void {
  const { key, altKey, ctrlKey, metaKey, shiftKey, defaultPrevented, target } = event;
  const direction = DIRECTION_BY_KEY[key];
  if (direction === undefined || altKey || ctrlKey || metaKey || shiftKey) return;
  if (defaultPrevented || (target as Element).closest(KEY_OWNERS) !== null) return;
  event.preventDefault();
  step(direction);
}

/** Follows a clicker wherever the focus is, for a page that shows only one thing. */
export function usePageClicker(step: Step, isEnabled = false): void {
  useLayoutEffect(() => {
    if (!isEnabled) return;
    const listener = (event: KeyboardEvent) => handleClickerKey(event, step);
    addEventListener("keydown", listener);
    return () => removeEventListener("keydown", listener);
  }, [step, isEnabled]);
}
