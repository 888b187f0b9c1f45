import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useHydration } from "../figures/kit/use_is_hydrated.ts";
import { useElementId } from "../workspace/id_prefix.ts";
import { type MenuGroup, MoreMenu } from "./MoreMenu.tsx";
import { ANSWER_PANEL, DATA_PANEL, OUTPUT_PANEL, type Panels, RULE_PANEL } from "./use_panels.ts";

/** The panels that always have a button. The others are in the menu. */
const MAIN_PANELS = [ANSWER_PANEL, RULE_PANEL, OUTPUT_PANEL, DATA_PANEL];

export interface DockProps {
  readonly panels: Panels;
  /** The content of each panel, by its label. */
  readonly contents: Readonly<Record<string, ComponentChildren>>;
  /** Text in the free part of the bar. */
  readonly tip: string;
  /** Items of the menu, after those that open a panel. */
  readonly menuGroups: readonly MenuGroup[];
  /** Result of the last action in the menu. */
  readonly notice: ComponentChildren;
}

/** A bar of buttons, and the panel that is open. A wide window has them below the code. */
export function Dock({ panels, contents, tip, menuGroups, notice }: DockProps) {
  const id = useElementId(useId());
  const isHydrated = useHydration();
  const frame = useRef<HTMLDivElement>(null);
  const [chosenLabel, setChosenLabel] = useState<string>();
  const { current, opened, attention, open, close } = panels;
  useLayoutEffect(() => {
    if (attention !== "none") frame.current!.scrollIntoView({ block: "nearest" });
    if (attention !== "focus") return;
    frame.current!.querySelector<HTMLElement>(":scope > :not([hidden])")?.focus();
  }, [opened]);
  const labels = Object.keys(contents);
  const isInBar = (label: string) => MAIN_PANELS.includes(label);
  const buttonLabels = labels.filter((label) => isInBar(label) || label === chosenLabel);
  const items = labels.filter((label) => !isInBar(label)).map((label) => ({
    label,
    choose() {
      open(label, "focus");
      setChosenLabel(label);
    },
  }));
  const shown = labels.find((label) => label === current);
  // A panel that the reader has asked for may take room from the code.
  const size = attention === "none" || current === RULE_PANEL ? "small" : "large";
  return (
    <div class="dock" data-size={shown === undefined ? "closed" : size}>
      <div class="trace-bar" role="group" aria-disabled={!isHydrated || undefined}>
        {buttonLabels.map((label) => (
          <button
            key={label}
            type="button"
            aria-expanded={label === current}
            aria-controls={id}
            onClick={() => label === current ? close() : open(label)}
          >
            {label}
            {label === current && <span aria-hidden="true" class="ml-1.5 text-muted">×</span>}
          </button>
        ))}
        <p class="trace-tip">{tip}</p>
        <MoreMenu groups={[{ label: "Panels", items }, ...menuGroups]} />
        {notice}
      </div>
      <div ref={frame} id={id} class="trace-panels" hidden={shown === undefined}>
        {[...opened].map((label) => (
          <section key={label} aria-label={label} tabindex={0} hidden={label !== current}>
            {contents[label]}
          </section>
        ))}
      </div>
    </div>
  );
}
