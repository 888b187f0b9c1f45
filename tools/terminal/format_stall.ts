import { describeStall } from "@/explanations/story/describe_stall.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import type { Counterexample } from "@/engine/types.ts";
import { escapeControlCharacters } from "./escape_control_characters.ts";

/** Formats what happened in place of an expected event. Returns "" for any other failure. */
export function formatStall(counterexample: Counterexample): string {
  const stall = describeStall(counterexample);
  if (stall === undefined) return "";
  const lines = [
    `${stall.title}:`,
    ...stall.messages.map((sentence) => `  - ${formatSentence(sentence)}`),
    ...stall.nodes.flatMap(({ state, handlers }) => [
      `  ${formatSentence(state)}`,
      ...handlers.flatMap(({ title, lines }) => [
        `    ${title}`,
        ...lines.map(({ number, text }) => `    ${String(number).padStart(5)}  ${text}`),
      ]),
    ]),
  ];
  return escapeControlCharacters(lines.join("\n"));
}
