/**
 * The entry point for exercises in which the learner writes a monitor.
 *
 * @module
 */

export { compareWith, type CorrectMonitor } from "./compare_reports.ts";
export { planLongRun } from "./plan_long_run.ts";
export { createUnluckyClients, type Turn } from "./unlucky_clients.ts";
export { EXPORTS, spawnWatched } from "./watch_run.ts";
export { WATCHED_FAULTS, WATCHED_PROFILE } from "./watched_faults.ts";
