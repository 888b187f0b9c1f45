import type { Output } from "@/engine/types.ts";
import { listOutputRows, type OutputRow } from "@/explanations/results/list_output_rows.ts";
import { type Screen, wrapText } from "./wrap_text.ts";

/** Formats output that belongs to no failing run. */
export function formatOutput(output: Output, screen: Screen): string {
  const lines = listOutputRows(output).map((row) => formatPrinted(row, "    ", screen));
  return ["  Output:", ...lines].join("\n");
}

/** Marks each line, so that a program's text cannot pass for that of the grader. */
export function formatPrinted({ place, text }: OutputRow, indent: string, screen: Screen): string {
  const head = `${indent}> `;
  return wrapText(place === "" ? text : `${place}: ${text}`, screen, { head, indent: head });
}
