import type { Output } from "@/engine/types.ts";

/** A printed line with the place that printed it, or a note on the lines that are missing. */
export interface OutputRow {
  /** "step 3, n1", or "" outside of a run. */
  readonly place: string;
  readonly step?: number;
  readonly text: string;
}

export function listOutputRows({ lines, gapAt }: Output): OutputRow[] {
  const rows = lines.map(({ step, node, text }): OutputRow => {
    const when = step === undefined ? "" : step === 0 ? "start" : `step ${step}`;
    return { place: [when, node].filter(Boolean).join(", "), step, text };
  });
  if (gapAt === undefined) return rows;
  const { step } = lines[gapAt] ?? {};
  const note = { place: "", step, text: "(Too much output: some lines are left out here.)" };
  return rows.toSpliced(gapAt, 0, note);
}
