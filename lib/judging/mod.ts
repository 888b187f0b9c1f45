/**
 * The entry point for exercises in which the learner writes a monitor.
 *
 * @module
 */

export { compareWith, type CorrectMonitor } from "@/engine/judging/compare_reports.ts";
export { planLongRun } from "@/engine/judging/plan_long_run.ts";
export { createUnluckyClients, type Turn } from "@/engine/judging/unlucky_clients.ts";
export { EXPORTS, spawnWatched } from "@/engine/judging/watch_run.ts";
export { WATCHED_FAULTS, WATCHED_PROFILE } from "@/engine/judging/watched_faults.ts";
