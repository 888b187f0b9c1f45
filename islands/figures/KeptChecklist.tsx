import { useEffect, useRef } from "preact/hooks";
import type { FigureDescription } from "@/lib/section.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { useSyncCount } from "../sync/use_sync_count.ts";
import {
  CHECKLIST_GROUPS,
  CHECKLIST_ITEM_KEYS,
  decodeCheckedItems,
  describeCheckedItems,
  encodeCheckedItems,
} from "./kept_checklist.ts";
import { FigureFrame } from "./kit/FigureFrame.tsx";
import { usePermalink } from "./kit/use_permalink.ts";

export const about: FigureDescription = {
  title: "Your checklist",
  inWords:
    "Each point of the lists below gets a checkbox. The figure counts the checked points of each list. The marks are stored in the browser.",
};

const FIGURE_ID = "figure-kept-checklist";
const CHECKLIST_STORAGE_KEY = "truthlab:checklist";

/**
 * Figure: adds a checkbox to each point of the section's lists, and counts the checked ones. The
 * reader's marks are stored in this browser.
 */
export default function KeptChecklist() {
  const [checkedKeys, change, isLinkInvalid] = usePermalink<ReadonlySet<string>>({
    id: FIGURE_ID,
    initial: new Set(),
    write: encodeCheckedItems,
    read: decodeCheckedItems,
  });
  const checkboxes = useRef<HTMLInputElement[]>([]);
  useEffect(() => {
    checkboxes.current = addCheckboxes(() => {
      const newCheckedKeys = new Set(
        CHECKLIST_ITEM_KEYS.filter((_, index) => checkboxes.current[index].checked),
      );
      storeItems(newCheckedKeys);
      change(newCheckedKeys);
    });
    // If the URL contains checked items, show those instead of the reader's own.
    if (location.hash.startsWith(`#${FIGURE_ID}=`)) return;
    const storedItems = readStoredItems();
    if (storedItems.size > 0) change(storedItems);
  }, []);
  // Otherwise, the next click here would undo the marks from another tab.
  const syncCount = useSyncCount(() => [...readStoredItems()], checkedKeys);
  useEffect(() => {
    if (syncCount > 0) change(readStoredItems());
  }, [syncCount]);
  useEffect(() => {
    checkboxes.current.forEach((checkbox, index) =>
      checkbox.checked = checkedKeys.has(CHECKLIST_ITEM_KEYS[index])
    );
  }, [checkedKeys]);
  return (
    <FigureFrame
      id={FIGURE_ID}
      about={about}
      isLinkInvalid={isLinkInvalid}
      task={describeCheckedItems(checkedKeys)}
      isDone={checkedKeys.size === CHECKLIST_ITEM_KEYS.length}
    >
      <ul class="grid gap-x-8 gap-y-2 px-4 py-4 text-[0.9375rem] sm:grid-cols-2">
        {CHECKLIST_GROUPS.map(({ name, keys }) => (
          <li key={name} class="flex items-baseline justify-between gap-3">
            {name}
            <span class="shrink-0 tabular-nums text-muted">
              {keys.filter((key) => checkedKeys.has(key)).length} of {keys.length}
            </span>
          </li>
        ))}
      </ul>
    </FigureFrame>
  );
}

/** Adds a checkbox to each point of the section's lists, in the order of `CHECKLIST_ITEM_KEYS`. */
function addCheckboxes(onChange: () => void): HTMLInputElement[] {
  const section = document.getElementById(FIGURE_ID)!.closest(".prose")!;
  return [...section.querySelectorAll(":scope > ul > li")].map((point) => {
    const checkbox = document.createElement("input");
    checkbox.type = "checkbox";
    checkbox.addEventListener("change", onChange);
    const label = document.createElement("label");
    label.append(checkbox, ...point.childNodes);
    point.append(label);
    return checkbox;
  });
}

/** Reads the reader's marks from the browser's storage, if it is accessible. */
function readStoredItems(): ReadonlySet<string> {
  try {
    return decodeCheckedItems(getLearnerStorage().getItem(CHECKLIST_STORAGE_KEY) ?? "") ??
      new Set();
  } catch {
    return new Set();
  }
}

function storeItems(checkedKeys: ReadonlySet<string>): void {
  try {
    getLearnerStorage().setItem(CHECKLIST_STORAGE_KEY, encodeCheckedItems(checkedKeys));
  } catch {
    // The browser cannot store the marks, so they last until the reader leaves the page.
  }
}
