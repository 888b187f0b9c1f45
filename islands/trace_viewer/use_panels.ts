import { useState } from "preact/hooks";

/** Label of the panel with the raw data of the selected step and the state of the nodes. */
export const DETAILS_PANEL = "Details";
/** Label of the panel with the debugger's answer. */
export const ANSWER_PANEL = "Why";

/** How a panel gets the reader's attention when it opens. The focus also scrolls to it. */
type Attention = "none" | "scroll" | "focus";

/** The panels of a run, by their labels. At first, all of them are closed. */
export interface Panels {
  readonly current: string | undefined;
  /** The panels that have been open. They keep their state while they are hidden. */
  readonly opened: ReadonlySet<string>;
  readonly attention: Attention;
  /** @param attention Default: "scroll". */
  open(label: string, attention?: Attention): void;
  close(): void;
}

export function usePanels(): Panels {
  const [current, setCurrent] = useState<string>();
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  const [attention, setAttention] = useState<Attention>("none");
  return {
    current,
    opened,
    attention,
    open(label, attention = "scroll") {
      setAttention(attention);
      setCurrent(label);
      setOpened((opened) => new Set([...opened, label]));
    },
    close: () => setCurrent(undefined),
  };
}
