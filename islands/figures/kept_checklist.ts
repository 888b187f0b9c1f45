export interface ChecklistGroup {
  /** The heading above the group's list in the section. */
  readonly name: string;
  /**
   * One key for each item of that list, in the same order. They identify the items in URLs and in
   * the browser's storage. Never reuse a key for another item.
   */
  readonly keys: readonly string[];
}

/** All groups of the section's checklist, in order. */
export const CHECKLIST_GROUPS: readonly ChecklistGroup[] = [
  { name: "Decide what you promise", keys: ["in", "gu", "cu", "la", "lo"] },
  { name: "Choose how to agree", keys: ["le", "fa", "qu", "ic", "me", "di"] },
  { name: "Handle edge cases", keys: ["fe", "re", "rd", "ti", "co", "lp"] },
  { name: "Monitor it", keys: ["be", "ch", "tw", "cl", "su", "dr"] },
];

export const CHECKLIST_ITEM_KEYS: readonly string[] = CHECKLIST_GROUPS.flatMap(({ keys }) => keys);

/** Encodes the checked items for the URL, by their keys: `in.qu.fe`. */
export function encodeCheckedItems(checkedKeys: ReadonlySet<string>): string {
  return CHECKLIST_ITEM_KEYS.filter((key) => checkedKeys.has(key)).join(".");
}

/** Decodes the output of `encodeCheckedItems`. Returns undefined if it contains an unknown item. */
export function decodeCheckedItems(text: string): ReadonlySet<string> | undefined {
  const keys = text === "" ? [] : text.split(".");
  return keys.every((key) => CHECKLIST_ITEM_KEYS.includes(key)) ? new Set(keys) : undefined;
}

export function describeCheckedItems(checkedKeys: ReadonlySet<string>): string {
  if (checkedKeys.size === 0) {
    return "Check off what you have done in the lists below. Your marks stay in this browser.";
  }
  return checkedKeys.size === CHECKLIST_ITEM_KEYS.length
    ? `All ${CHECKLIST_ITEM_KEYS.length} points are checked. Could you demonstrate each of them?`
    : `${checkedKeys.size} of ${CHECKLIST_ITEM_KEYS.length} points are checked.`;
}
