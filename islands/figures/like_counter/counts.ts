export const PHONES = ["Ana", "Ben", "Cem"];

/** Number of likes by phone. A missing phone has none. */
export type Counts = Readonly<Record<string, number>>;

export function sumLikes(counts: Counts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

export function addLike(counts: Counts, phone: string): Counts {
  return { ...counts, [phone]: (counts[phone] ?? 0) + 1 };
}

const COMPACT_FORMAT = new Intl.NumberFormat("en", {
  notation: "compact",
  maximumFractionDigits: 0,
});

/** Formats any number that a wrong merge may produce in a few characters: 1.5, 24K, NaN. */
export function abbreviateNumber(count: number): string {
  if (Math.abs(count) >= 1e15) return "lots";
  return Math.abs(count) < 100 ? `${Math.round(count * 10) / 10}` : COMPACT_FORMAT.format(count);
}

export function formatLikes(count: number): string {
  return `${abbreviateNumber(count)} ${count === 1 ? "like" : "likes"}`;
}
