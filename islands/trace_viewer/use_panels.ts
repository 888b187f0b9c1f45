import { useState } from "preact/hooks";

/** Label of the panel with the debugger's answer. */
export const ANSWER_PANEL = "Why";
/** Label of the panel with the task's rule that the failure breaks. */
export const RULE_PANEL = "Rule";
/** Label of the panel with the raw data of the selected step, and all fields of the nodes. */
export const DATA_PANEL = "Data";
/** Label of the panel with the printed lines that the story does not show. */
export const OUTPUT_PANEL = "Output";

/** How a panel gets the reader's attention when it opens. The focus also scrolls to it. */
type Attention = "none" | "scroll" | "focus";

/** The panels in a run's dock, by their labels. */
export interface Panels {
  readonly current: string | undefined;
  /** The panels that have been open. They keep their state while they are hidden. */
  readonly opened: ReadonlySet<string>;
  readonly attention: Attention;
  /** @param attention Default: "scroll". */
  open(label: string, attention?: Attention): void;
  close(): void;
}

/** @param first the panel that is open at first. Default: none. */
export function usePanels(first?: string): Panels {
  const [current, setCurrent] = useState(first);
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set(first ? [first] : []));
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
