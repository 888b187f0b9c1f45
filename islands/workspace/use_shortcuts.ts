import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useElementId } from "./id_prefix.ts";

export interface ShortcutActions {
  run(): void;
  submit(): void;
  escape(): void;
  openResult(): void;
  openProgram(): void;
}

/**
 * Handles the keys for Run and Submit, for going from the program to its result and back, and Escape.
 *
 * The editor's keys are in `code_editor.ts` and `islands/language/`, those of a run's diagram in
 * `use_steps.ts`. `KeyboardHelp.tsx` lists the keys for learners.
 *
 * @param scope The element in which the keys work. Default: the whole page.
 */
export function useShortcuts(
  actions: ShortcutActions,
  scope?: RefObject<HTMLElement | null>,
): void {
  const resultId = useElementId("result");
  const latestActions = useRef(actions);
  latestActions.current = actions;
  useLayoutEffect(() => {
    const isInScope = ({ target }: Event) => scope?.current?.contains(target as Node) ?? true;
    const onKey = (event: KeyboardEvent) => {
      const { key, altKey, shiftKey, target } = event;
      if (!isInScope(event)) return;
      const isCommand = event.ctrlKey || event.metaKey;
      if (key !== "Enter" || altKey === isCommand || shiftKey !== isCommand) return;
      event.preventDefault();
      if (event.repeat) return;
      if (isCommand) return latestActions.current.submit();
      const result = document.getElementById(resultId)!;
      if (result.contains(target as Node)) return latestActions.current.openProgram();
      latestActions.current.openResult();
      const focus = () => (result.querySelector<HTMLElement>(".trace-scroller") ?? result).focus();
      // Focus the run at once, so that it already gets the next key. If its pane is still hidden,
      // that fails, so try again once the pane is visible.
      focus();
      requestAnimationFrame(focus);
    };
    const onUnusedKey = (event: KeyboardEvent) => {
      if (event.defaultPrevented || !isInScope(event)) return;
      if (isFreeEscape(event)) return latestActions.current.escape();
      if (!isRunKey(event)) return;
      // The browser would save the page.
      event.preventDefault();
      latestActions.current.run();
    };
    const listening = new AbortController();
    // Capture these keys before the editor and Run, which would also accept Ctrl Shift Enter.
    addEventListener("keydown", onKey, { capture: true, signal: listening.signal });
    addEventListener("keydown", onUnusedKey, { signal: listening.signal });
    return () => listening.abort();
  }, [scope]);
}

function isRunKey({ key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && (key === "Enter" || key === "s");
}

/** True for an Escape that neither the editor, a dialog nor a popover needs. */
function isFreeEscape({ key, repeat, target }: KeyboardEvent): boolean {
  return key === "Escape" && !repeat && !(target as Element).closest(".cm-editor, dialog") &&
    !document.querySelector(":modal, :popover-open");
}
