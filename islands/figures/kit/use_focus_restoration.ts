import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

/** Selects all controls that can have the focus. */
const CONTROLS_SELECTOR = ":is(button, input, select):enabled";

interface FocusedControl {
  readonly element: HTMLElement;
  /**
   * Ancestors of the focused element, innermost first. Some of them remain when the element
   * disappears.
   */
  readonly ancestors: readonly HTMLElement[];
}

/**
 * Keeps the keyboard focus inside a figure when the focused control disappears. For example, a
 * delivered message has no buttons any more. Moves the focus to the nearest remaining control
 * instead of the beginning of the page. Put all three properties on the figure's outermost element.
 */
export function useFocusRestoration(ref: RefObject<HTMLElement | null> = useRef(null)) {
  const lastFocus = useRef<FocusedControl | undefined>(undefined);
  useEffect(() => {
    if (lastFocus.current === undefined) return;
    const { element, ancestors } = lastFocus.current;
    const isControlGone = !element.isConnected || element.matches(":disabled");
    const isFocusFree = [element, document.body].includes(document.activeElement as HTMLElement);
    if (!isControlGone || !isFocusFree) return;
    lastFocus.current = undefined;
    const remainingAncestors = ancestors.filter((each) => each.isConnected);
    remainingAncestors.map((each) => each.querySelector<HTMLElement>(CONTROLS_SELECTOR)).find((
      found,
    ) => found !== null)
      ?.focus();
  });
  return {
    ref,
    onFocusIn({ target }: { target: EventTarget | null }) {
      const element = target as HTMLElement;
      const ancestors: HTMLElement[] = [];
      for (let each = element.parentElement; each !== null; each = each.parentElement) {
        ancestors.push(each);
        if (each === ref.current) break;
      }
      lastFocus.current = { element, ancestors };
    },
    /**
     * If the reader has moved the focus away from a control, do not bring it back. In that case,
     * the control still exists.
     */
    onFocusOut({ target }: { target: EventTarget | null }) {
      const element = target as HTMLElement;
      setTimeout(() => {
        const isControlUsable = element.isConnected && !element.matches(":disabled");
        if (
          isControlUsable && lastFocus.current?.element === element &&
          document.activeElement !== element
        ) {
          lastFocus.current = undefined;
        }
      });
    },
  };
}
