import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";

/**
 * True once the focus has been in the figure around an element. Until then, the figure must announce
 * nothing, or a screen reader would speak all figures while they load or play by themselves.
 */
export function useHasEntered(element: RefObject<HTMLElement | null>): boolean {
  const [hasEntered, setEntered] = useState(false);
  useEffect(() => {
    const figure = element.current!.closest("figure")!;
    setEntered(figure.matches(":focus-within"));
    figure.addEventListener("focusin", () => setEntered(true), { once: true });
  }, []);
  return hasEntered;
}
