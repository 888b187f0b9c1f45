import { roundScore } from "../grades/round_score.ts";
import { countLateDays, isLate } from "./due_time.ts";
import { addCalendarDays } from "./zoned_time.ts";
import type { LateRule } from "@/server/db/schema.ts";

/** Describes when an exercise is due, and how late work counts. */
export interface LateWorkTerms {
  readonly dueAt: string | null;
  /** IANA name of the time zone that defines late days. */
  readonly timeZone: string;
  readonly rule: LateRule;
  /** Percentage deducted per late day, for the rule "percent". */
  readonly percent: number;
  /** Rule for late work that was submitted before the cohort stopped accepting it. */
  readonly acceptedBefore?: { readonly until: string; readonly percent: number };
  /** Work that is more than `days` late scores 0, unless it is older than the limit. */
  readonly limit?: { readonly days: number; readonly since: string };
}

/** Returns the score after deductions for each late day that has begun. */
export function computeLateScore(
  { createdAt, score }: { readonly createdAt: string; readonly score: number | null },
  terms: LateWorkTerms,
): { score: number; isLate: boolean } {
  const { dueAt, timeZone } = terms;
  const lateDays = dueAt === null ? 0 : countLateDays(createdAt, dueAt, timeZone);
  if (lateDays === 0) return { score: score ?? 0, isLate: false };
  if (isAfterLastDay(createdAt, terms)) return { score: 0, isLate: true };
  const remainingPercent = Math.max(0, 100 - lateDays * deductionPercentPerDay(createdAt, terms));
  return { score: roundScore((score ?? 0) * remainingPercent / 100, 0), isLate: true };
}

function isAfterLastDay(createdAt: string, { dueAt, timeZone, limit }: LateWorkTerms): boolean {
  if (dueAt === null || limit === undefined || createdAt < limit.since) return false;
  const closingMs = addCalendarDays(Date.parse(dueAt), limit.days, timeZone);
  return isLate(createdAt, new Date(closingMs).toISOString());
}

/** The times and rules that decide until when a learner can earn points. */
export interface ClosingTerms extends Pick<LateWorkTerms, "dueAt" | "timeZone"> {
  readonly closesAt: string | null;
  readonly lateRule: LateRule;
  readonly latePercent: number;
}

/** Returns whether it is too late to earn points: work is refused, or loses all of them. */
export function isTooLateForPoints(
  { closesAt, dueAt, timeZone, lateRule, latePercent }: ClosingTerms,
  nowMs: number,
): boolean {
  if (closesAt !== null && isLate(nowMs, closesAt)) return true;
  if (dueAt === null || lateRule !== "percent") return false;
  return countLateDays(new Date(nowMs).toISOString(), dueAt, timeZone) * latePercent >= 100;
}

function deductionPercentPerDay(
  createdAt: string,
  { rule, percent, acceptedBefore }: LateWorkTerms,
): number {
  if (rule === "mark") return 0;
  if (rule === "percent") return percent;
  return acceptedBefore !== undefined && createdAt < acceptedBefore.until
    ? acceptedBefore.percent
    : 100;
}
