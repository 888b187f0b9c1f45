import { useEffect } from "preact/hooks";

/** Focuses the page's `Alert` in another site's frame, where browsers ignore `autofocus`. */
export default function FocusAlert() {
  useEffect(() => document.querySelector<HTMLElement>("[role=alert]")?.focus(), []);
  return null;
}
