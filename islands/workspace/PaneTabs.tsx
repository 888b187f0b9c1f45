import type { ComponentChildren } from "preact";
import { selectTabByArrowKey } from "@/components/select_tab_by_arrow_key.ts";
import { type Panes, TAB_TITLES, type WorkspaceTab } from "./use_panes.ts";

/** The tab bar for one layout, with a tab for each pane that can be shown here. */
export function PaneTabs({ panes, layout, tabs, children }: {
  panes: Panes;
  /** The number of panes beside each other in this layout. */
  layout: "one" | "two" | "three";
  tabs: readonly WorkspaceTab[];
  /** Buttons at the end of the row. */
  children?: ComponentChildren;
}) {
  const open = panes.findLastOpened(tabs);
  const step = (event: KeyboardEvent) =>
    selectTabByArrowKey(event, tabs.indexOf(open), (index) => panes.open(tabs[index]));
  return (
    <div data-tabs data-at={layout} class={PANE_HEAD_CLASS}>
      <div role="tablist" aria-label="Panes" onKeyDown={step} class="flex h-full min-w-0">
        {tabs.map((tab) => (
          <button
            key={tab}
            type="button"
            role="tab"
            aria-selected={tab === open}
            aria-controls={panes.idOf(tab)}
            tabindex={tab === open ? 0 : -1}
            onClick={() => panes.open(tab)}
            class={getTabClass(tab === open)}
          >
            {TAB_TITLES[tab]}
          </button>
        ))}
      </div>
      {children}
    </div>
  );
}

/** CSS classes of the bar at the top of a pane. */
export const PANE_HEAD_CLASS =
  "pane-head flex h-8 shrink-0 items-center justify-between gap-2 border-b border-line bg-panel px-1.5";

/** Returns a tab's CSS classes. */
export function getTabClass(isOpen: boolean): string {
  const look = isOpen ? "border-accent font-semibold text-ink" : "border-transparent text-muted";
  return `whitespace-nowrap border-b-2 px-2.5 text-sm hover:text-ink ${look}`;
}
