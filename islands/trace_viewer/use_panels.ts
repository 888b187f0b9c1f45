import { useState } from "preact/hooks";

/** Label of the panel with the raw data of the selected step and the state of the nodes. */
export const DETAILS_PANEL = "Details";

/** The panels of a run, by their labels. At first, all of them are closed. */
export interface Panels {
  readonly current: string | undefined;
  /** The panels that have been open. They keep their state while they are hidden. */
  readonly opened: ReadonlySet<string>;
  open(label: string): void;
  close(): void;
}

export function usePanels(): Panels {
  const [current, setCurrent] = useState<string>();
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  return {
    current,
    opened,
    open(label) {
      setCurrent(label);
      setOpened(new Set([...opened, label]));
    },
    close: () => setCurrent(undefined),
  };
}
