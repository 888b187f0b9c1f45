/** Words that say nothing by themselves. So do all with fewer than three letters. */
const FILLER_WORDS = new Set(
  ("all also and any are been but can does each even ever every for from had has have its may " +
    "must never not one only own still than that the their them then there they this was were " +
    "what when which while will with you your").split(" "),
);

/**
 * Returns whether a task's rule says more than a check's promise and its finding. It does if it has
 * code or a number that they lack, or a sentence in which most words are new.
 */
export function doesRuleAdd(rule: string, shownText: string): boolean {
  const shownStems = listStems(shownText);
  const isMostlyNew = (sentence: string): boolean => {
    const stems = listStems(sentence);
    return stems.filter((stem) => !shownStems.includes(stem)).length > stems.length / 2;
  };
  const details = [...rule.matchAll(/`(.+?)`|\d+/g)].map(([number, code]) => code ?? number);
  return details.some((detail) => !shownText.includes(detail)) ||
    rule.split(/[.:;]\**\s/).some(isMostlyNew);
}

/** Lists the distinct words of a text without their endings, so that "votes" matches "voted". */
function listStems(text: string): string[] {
  const words = text.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
  const stems = words.filter((word) => !FILLER_WORDS.has(word))
    .map((word) => word.replace(/(ing|e[dsr]?|s)$/, ""));
  return [...new Set(stems)];
}
