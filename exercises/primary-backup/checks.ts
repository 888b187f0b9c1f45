import type { Check } from "@/engine/mod.ts";
import {
  linearizableStore,
  noRepeatedWrites,
  noStaleAnswers,
  nothingLost,
} from "./answer_checks.ts";
import { everyCommandAnswered, viewAcknowledged } from "./progress_checks.ts";

export const EXPORTS = { Server: "class" } as const;

/** The checks of both suites, without their plans. */
export const CHECKS = {
  acknowledges: {
    name: "acknowledges",
    promise: "After all faults have ended, the primary acknowledges its view.",
    monitor: viewAcknowledged,
  },
  answers: {
    name: "answers",
    promise: "After all faults have ended, every command that reaches the primary is answered.",
    monitor: everyCommandAnswered,
  },
  nothingLost: {
    name: "nothing-lost",
    promise: "No confirmed write is lost.",
    monitor: nothingLost,
  },
  freshReads: {
    name: "fresh-reads",
    promise: "A server that is not the primary never gives an out-of-date answer.",
    monitor: noStaleAnswers,
  },
  once: {
    name: "once",
    promise: "A write takes effect once, and always gets the same answer.",
    monitor: noRepeatedWrites,
  },
  oneCopy: {
    name: "one-copy",
    promise: "The answers look as if a single copy had handled each command once, one by one.",
    monitor: linearizableStore,
  },
} as const satisfies Record<string, Omit<Check, "plans">>;
