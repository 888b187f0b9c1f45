import process from "node:process";
import { showProgressLine } from "./show_progress_line.ts";

const LOG_INTERVAL_MS = 10_000;

/**
 * Shows the progress of some tasks, and returns a function to call when one is done. A terminal shows
 * every count, and a log gets a line now and then.
 */
export function countProgress(describe: (doneCount: number) => string): () => void {
  let doneCount = 0;
  let loggedAtMs = performance.now();
  showProgressLine(describe(doneCount));
  return () => {
    showProgressLine(describe(++doneCount));
    if (process.stdout.isTTY || performance.now() - loggedAtMs < LOG_INTERVAL_MS) return;
    loggedAtMs = performance.now();
    console.log(describe(doneCount));
  };
}
