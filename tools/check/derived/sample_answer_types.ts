import { sampleOutcomes } from "@/engine/service/command_draws.ts";
import type { ServiceDescription } from "@/engine/service/description.ts";
import type { Outcome } from "@/engine/service/single_copy.ts";
import type { Data } from "@/engine/types.ts";

/** The type of a value, as far as all languages can say it. */
export type DataType =
  | "unknown"
  | "null"
  | "boolean"
  | "number"
  | "string"
  | { readonly literal: string }
  | { readonly items: readonly DataType[] };

const SERIES_COUNT = 200;
/** A command with no more different texts than this answers with fixed words, such as "ok". */
const LITERALS_MAX = 2;

/** Returns the types of each command's answers, by running the model on random commands. */
export function sampleAnswerTypes(description: ServiceDescription): Map<string, DataType[]> {
  // A program answers with a field's text, which is any string to it.
  const choices = Object.values(description.commands).flatMap(Object.values).flat();
  const hasChoice = ({ answer }: Outcome): boolean =>
    typeof answer === "string" && choices.includes(answer);
  return new Map(
    [...sampleOutcomes(description, SERIES_COUNT)].map(([op, outcomes]) => [
      op,
      outcomes.some(({ answerText }) => answerText === undefined) ? ["unknown"] : listTypes(
        outcomes.map(({ answer }) => answer),
        outcomes.some(hasChoice) ? 0 : LITERALS_MAX,
      ),
    ]),
  );
}

/** Returns the types of these values. Up to `literalsMax` texts get a type each. */
export function listTypes(values: readonly Data[], literalsMax: number): DataType[] {
  const kinds = Object.groupBy(values, findKind);
  if (kinds.unknown !== undefined) return ["unknown"];
  const texts = [...new Set(kinds.string as string[] | undefined)].sort();
  const types: DataType[] = texts.length > literalsMax
    ? ["string"]
    : texts.map((literal) => ({ literal }));
  if (kinds.list !== undefined) types.push({ items: listTypes(kinds.list.flat(), 0) });
  return [...types, ...(["number", "boolean", "null"] as const).filter((kind) => kind in kinds)];
}

function findKind(value: Data): "unknown" | "null" | "boolean" | "number" | "string" | "list" {
  if (value === null) return "null";
  if (Array.isArray(value)) return "list";
  const kind = typeof value;
  return kind === "boolean" || kind === "number" || kind === "string" ? kind : "unknown";
}
