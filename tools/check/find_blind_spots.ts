import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { findMissedStates } from "./find_missed_states.ts";
import { findUnjudgedChecks } from "./find_unjudged_checks.ts";

export function findBlindSpots(suite: Suite, solution: Guest, seed: number): string[] {
  return [...findMissedStates(suite, solution, seed), ...findUnjudgedChecks(suite, solution, seed)];
}
