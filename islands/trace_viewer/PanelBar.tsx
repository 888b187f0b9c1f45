import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useHydration } from "../figures/kit/use_is_hydrated.ts";
import { useElementId } from "../workspace/id_prefix.ts";
import { type MenuGroup, MoreMenu } from "./MoreMenu.tsx";
import { ANSWER_PANEL, DETAILS_PANEL, type Panels } from "./use_panels.ts";

export interface PanelBarProps {
  readonly panels: Panels;
  /** The content of each panel, by its label. */
  readonly contents: Readonly<Record<string, ComponentChildren>>;
  /** Buttons at the start of the bar. */
  readonly controls: ComponentChildren;
  /** Items of the menu, after those that open a panel. */
  readonly menuGroups: readonly MenuGroup[];
  /** Result of the last action in the menu. */
  readonly notice: ComponentChildren;
}

/**
 * The bar below a story, and the panel that is open. An answer and the details have a button in the
 * bar, and so does the last panel that the reader chose in the menu.
 */
export function PanelBar({ panels, contents, controls, menuGroups, notice }: PanelBarProps) {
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
  const isInBar = (label: string) => label === ANSWER_PANEL || label === DETAILS_PANEL;
  const buttonLabels = labels.filter((label) => isInBar(label) || label === chosenLabel);
  const items = labels.filter((label) => !isInBar(label)).map((label) => ({
    label,
    choose() {
      open(label, "focus");
      setChosenLabel(label);
    },
  }));
  return (
    <>
      <div class="trace-bar" role="group" aria-disabled={!isHydrated || undefined}>
        {controls}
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
        <MoreMenu groups={[{ label: "Panels", items }, ...menuGroups]} />
        {notice}
      </div>
      <div ref={frame} id={id} class="trace-panels" hidden={current === undefined}>
        {[...opened].map((label) => (
          <section key={label} aria-label={label} tabindex={0} hidden={label !== current}>
            {contents[label]}
          </section>
        ))}
      </div>
    </>
  );
}
