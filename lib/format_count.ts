/** Formats a number, alone or with a noun whose plural ends in "s": "1 step", "1,200 steps". */
export function formatCount(count: number, noun?: string): string {
  const number = count.toLocaleString("en-US");
  return noun === undefined ? number : `${number} ${noun}${count === 1 ? "" : "s"}`;
}
