import type { RefObject } from "preact";
import { useContext, useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { IdPrefix } from "./id_prefix.ts";

/** The workspace's tabs with their labels. */
export const TAB_TITLES = {
  task: "Task",
  code: "Code",
  result: "Result",
  attempts: "Attempts",
  hints: "Hints",
} as const;
export type WorkspaceTab = keyof typeof TAB_TITLES;

/** Groups of tabs that share a pane in the layout with three panes. */
export const TABS_BY_GROUP = {
  task: ["task", "hints"],
  code: ["code"],
  result: ["result", "attempts"],
} as const satisfies Record<string, readonly WorkspaceTab[]>;
export type PaneGroupName = keyof typeof TABS_BY_GROUP;

/** The tabs that share the pane beside the code in the layout with two panes. */
export const SIDE_TABS: readonly WorkspaceTab[] = ["task", "result", "attempts", "hints"];
export const WORKSPACE_TABS = Object.keys(TAB_TITLES) as readonly WorkspaceTab[];

/** The borders that can be moved. Each sets the width of a pane, in percent of the window. */
export const PANE_EDGES = {
  code: { label: "Width of the code", start: 47.5, min: 30, max: 75 },
  task: { label: "Width of the task", start: 21, min: 15, max: 40 },
  result: { label: "Width of the result", start: 42, min: 20, max: 50 },
} as const;
export type PaneEdgeName = keyof typeof PANE_EDGES;
export type PaneWidths = Readonly<Record<PaneEdgeName, number>>;

export interface Panes {
  readonly root: RefObject<HTMLDivElement | null>;
  readonly widths: PaneWidths;
  /** The maximized group. */
  readonly maximized: PaneGroupName | undefined;
  /** True if the result hides the task or the hints in the layout with two panes. */
  readonly canPinTask: boolean;
  /** True if they then stand above the code. */
  readonly isTaskPinned: boolean;
  toggleTaskPin(): void;
  /** Returns the id of the element with a tab's content. */
  idOf(tab: WorkspaceTab): string;
  /** Returns the layouts in which a group is visible: see panes.css. */
  layoutsOf(group: PaneGroupName): string;
  /** True if a tab is the selected one of its group. */
  isOpen(tab: WorkspaceTab): boolean;
  /** Returns which of these tabs was opened last. */
  findLastOpened(tabs: readonly WorkspaceTab[]): WorkspaceTab;
  open(tab: WorkspaceTab): void;
  toggleMaximized(group: PaneGroupName): void;
  moveEdge(edge: PaneEdgeName, width: number): void;
}

const PANES_STORAGE_KEY = "truthlab:panes";
const DEFAULT_WIDTHS = Object.fromEntries(
  Object.entries(PANE_EDGES).map(([name, { start }]) => [name, start]),
) as PaneWidths;

/** Manages the selected tabs and the widths of the panes, which are stored in the browser. */
export function usePanes(firstTab: WorkspaceTab): Panes {
  const idPrefix = useContext(IdPrefix);
  const idOf = (tab: WorkspaceTab) => idPrefix + tab;
  const root = useRef<HTMLDivElement>(null);
  /** All tabs, the most recently opened first. */
  const [tabsByRecency, setTabsByRecency] = useState([firstTab, ...WORKSPACE_TABS]);
  const [maximized, setMaximized] = useState<PaneGroupName>();
  const [wantsTaskPin, setWantsTaskPin] = useState(false);
  const findLastOpened = (tabs: readonly WorkspaceTab[]) =>
    tabsByRecency.find((tab) => tabs.includes(tab))!;
  const open = (tab: WorkspaceTab) => {
    setTabsByRecency((before) => [tab, ...before.filter((each) => each !== tab)]);
    // Make the opened tab visible: beside the code, or maximized in place of the previous pane.
    const group = findTabGroup(tab);
    const isBeside = group !== maximized && (group === "code" || maximized === "code");
    setMaximized(maximized === undefined || isBeside ? undefined : group);
  };
  const canPinTask = maximized === undefined && findLastOpened(SIDE_TABS) === "result";
  const isTaskPinned = canPinTask && wantsTaskPin;
  useEffect(() => {
    // Opens the tab that contains the element in the URL's fragment.
    const openTabOfFragment = () => {
      const target = document.getElementById(location.hash.slice(1));
      const tab = SIDE_TABS.find((each) => idOf(each) === target?.closest("[role=tabpanel]")?.id);
      if (tab !== undefined) open(tab);
    };
    openTabOfFragment();
    addEventListener("hashchange", openTabOfFragment);
    return () => removeEventListener("hashchange", openTabOfFragment);
  }, []);

  return {
    root,
    idOf,
    ...useWidths(root),
    maximized,
    canPinTask,
    isTaskPinned,
    toggleTaskPin: () => setWantsTaskPin(!wantsTaskPin),
    findLastOpened,
    layoutsOf(group) {
      const smallestLayout = findTabGroup(findLastOpened(WORKSPACE_TABS)) === group ? "one " : "";
      return `${smallestLayout}${
        group === "code" || findTabGroup(findLastOpened(SIDE_TABS)) === group ? "two " : ""
      }three`;
    },
    isOpen: (tab) => findLastOpened(TABS_BY_GROUP[findTabGroup(tab)]) === tab,
    open,
    toggleMaximized: (group) => setMaximized(maximized === group ? undefined : group),
  };
}

function useWidths(root: Panes["root"]): Pick<Panes, "widths" | "moveEdge"> {
  const [widths, setWidths] = useState(DEFAULT_WIDTHS);
  useLayoutEffect(() => {
    const code = parseFloat(getComputedStyle(root.current!).getPropertyValue("--code"));
    setWidths({ ...DEFAULT_WIDTHS, code: code || DEFAULT_WIDTHS.code, ...readWidths() });
  }, []);
  useLayoutEffect(() => {
    // Set the widths here, since the Content Security Policy forbids style attributes in HTML.
    for (const [edge, width] of Object.entries(widths)) {
      root.current!.style.setProperty(`--${edge}`, `${width}%`);
    }
  }, [widths]);
  return {
    widths,
    moveEdge(edge, width) {
      const { min, max } = PANE_EDGES[edge];
      const newWidths = {
        ...widths,
        [edge]: Math.min(max, Math.max(min, Math.round(width * 10) / 10)),
      };
      setWidths(newWidths);
      try {
        getLearnerStorage().setItem(PANES_STORAGE_KEY, JSON.stringify(newWidths));
      } catch {
        // The widths are not stored if the browser has no storage.
      }
    },
  };
}

export function findTabGroup(tab: WorkspaceTab): PaneGroupName {
  const groups = Object.keys(TABS_BY_GROUP) as PaneGroupName[];
  return groups.find((group) => (TABS_BY_GROUP[group] as readonly WorkspaceTab[]).includes(tab))!;
}

function readWidths(): Partial<PaneWidths> {
  try {
    return JSON.parse(getLearnerStorage().getItem(PANES_STORAGE_KEY) ?? "{}");
  } catch {
    return {};
  }
}
