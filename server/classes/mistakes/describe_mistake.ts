import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";

/** The facts by which programs are grouped, the most telling first. */
export interface MistakeFacts {
  readonly isStarter?: boolean;
  /** The exercise's earlier part, whose program can take the starter's place. */
  readonly continues?: string;
  /** The sentence of its family: "forgets its vote in a crash". Null without a name. */
  readonly does: string | null;
  /** The first check that failed. */
  readonly check?: Pick<CheckResult, "name" | "promise">;
  readonly verdict: VerdictKind;
}

/**
 * Describes a mistake in the words that follow the subject: "12 programs", and then "fail like one
 * that forgets its vote in a crash".
 */
export function describeMistake(
  { isStarter, continues, does, check, verdict }: MistakeFacts,
  count: number,
): string {
  const agree = (singular: string, plural: string) => count === 1 ? singular : plural;
  if (isStarter && continues !== undefined) {
    return `${agree("is", "are")} unchanged from the previous part or the starter`;
  }
  if (isStarter) return `${agree("is", "are")} the unchanged starter`;
  if (does !== null) return `${agree("fails", "fail")} like one that ${does}`;
  if (check?.name === NO_EXCEPTION.name) return `${agree("throws", "throw")} an exception`;
  if (check !== undefined) return `${agree("breaks", "break")} the promise “${check.promise}”`;
  if (verdict === "ran out") {
    return `${agree("exceeds", "exceed")} a limit on time, steps or memory`;
  }
  if (verdict === "not gradable") return "could not be loaded or run";
  return `${agree("fails", "fail")} a check`;
}
