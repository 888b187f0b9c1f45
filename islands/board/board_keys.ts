/** A table of the board is one stop for Tab, and the arrow keys move between its values. */

/** Keeps the stop at the focused button, or else puts it on the first one. */
export function offerOneTabStop(table: HTMLElement): void {
  const buttons = [...table.querySelectorAll("button")];
  const stop = buttons.find((button) => button === document.activeElement) ?? buttons[0];
  for (const button of buttons) button.tabIndex = button === stop ? 0 : -1;
}

export function moveFocusByArrowKey(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  if (!key.startsWith("Arrow") || altKey || ctrlKey || metaKey) return;
  event.preventDefault();
  const table = event.currentTarget as HTMLElement;
  const current = event.target as HTMLButtonElement;
  const all = [...table.querySelectorAll("button")];
  const inOrder = key === "ArrowRight" || key === "ArrowDown" ? all : all.reverse();
  const ahead = inOrder.slice(inOrder.indexOf(current) + 1);
  const isVertical = key === "ArrowDown" || key === "ArrowUp";
  (isVertical ? findInNextRow(current, ahead) : ahead.at(0))?.focus();
  offerOneTabStop(table);
}

function findInNextRow(current: Element, ahead: readonly HTMLElement[]): HTMLElement | undefined {
  const row = ahead.find((button) => !current.closest("tr")!.contains(button))?.closest("tr");
  const measureDistance = (button: Element) =>
    Math.abs(button.getBoundingClientRect().left - current.getBoundingClientRect().left);
  return ahead.filter((button) => row?.contains(button))
    .sort((one, other) => measureDistance(one) - measureDistance(other)).at(0);
}
