import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

/**
 * Returns a ref for an open check. If the lower edge of the pane cuts off the check's diagram or
 * its state, the check scrolls to the top, so that its cause and its run come first. It does not if
 * the program's output, a warning or the news of a broken stage stands above it.
 */
export function useRunInView(isOpen: boolean): RefObject<HTMLLIElement> {
  const check = useRef<HTMLLIElement>(null);
  const wasClosed = useRef(false);
  useEffect(() => {
    wasClosed.current ||= !isOpen;
    if (!isOpen) return;
    const element = check.current!;
    const pane = element.closest(".pane-body");
    // In a section, there is no pane. A new result must not scroll the page away from the reader.
    if (pane === null && !wasClosed.current) return;
    // Closing the previous check may have moved this one out of view.
    element.firstElementChild!.scrollIntoView({ block: "nearest" });
    if (pane === null) return;
    // The check grows when its run and the details of its cause have loaded, and when its pane is
    // shown.
    const observer = new ResizeObserver(() => {
      const panels = element.querySelector(".trace-panels");
      const isBelowNews = !wasClosed.current &&
        pane.querySelector(".program-output, .program-warnings, [data-broken-stage]") !== null;
      if (panels === null || isBelowNews) return;
      const { top, bottom } = pane.getBoundingClientRect();
      if (panels.getBoundingClientRect().bottom <= bottom) return;
      pane.scrollTop += Math.max(0, element.getBoundingClientRect().top - top);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [isOpen]);
  return check;
}
