import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";

/** How much of its neighbors stays in view around a row, in pixels. */
const ROW_MARGIN = 36;

/**
 * Returns a ref for the element in which a story scrolls. It keeps the selected row in view, and at
 * first the failing row too if there is room. In a small window the page scrolls instead, but only
 * while the reader uses the run.
 *
 * @param selection changes whenever the selected row should come into view.
 */
export function useSelectionInView(
  selection: readonly unknown[],
): RefObject<HTMLDivElement | null> {
  const scroller = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = scroller.current!;
    const selected = element.querySelector<HTMLElement>("[aria-current]");
    scrollToRow(element, selected);
    scrollPageToRow(element, selected);
    if (element.querySelector(":focus")) selected?.focus({ preventScroll: true });
  }, selection);
  useEffect(() => {
    const element = scroller.current!;
    let wasVisible = false;
    // The size changes when a panel opens, and when the tab with the story is shown.
    const observer = new ResizeObserver(() => {
      if (!wasVisible) scrollToRow(element, element.querySelector(".story-failed"));
      wasVisible = element.clientHeight > 0;
      scrollToRow(element, element.querySelector("[aria-current]"));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return scroller;
}

/** Brings a row into view below the board, which stays at the top. */
function scrollPageToRow(story: HTMLElement, row: HTMLElement | null): void {
  const stage = story.parentElement!.querySelector(".trace-stage");
  // Safari does not focus a button on a tap.
  const isInUse = [stage, story].some((part) => part?.matches(":focus-within, :hover"));
  if (!row || !stage || !isInUse || getComputedStyle(story).overflowY !== "clip") return;
  row.style.scrollMarginTop = `${stage.clientHeight}px`;
  row.scrollIntoView({ block: "nearest" });
}

function scrollToRow(scroller: HTMLElement, row: Element | null): void {
  if (row === null) return;
  const { top, bottom } = row.getBoundingClientRect();
  const view = scroller.getBoundingClientRect();
  const roomAbove = top - view.top - scroller.querySelector(".story-head")!.clientHeight;
  const roomBelow = view.bottom - bottom;
  if (roomAbove < 0) scroller.scrollTop += roomAbove - ROW_MARGIN;
  else if (roomBelow < 0) scroller.scrollTop += Math.min(ROW_MARGIN - roomBelow, roomAbove);
}
