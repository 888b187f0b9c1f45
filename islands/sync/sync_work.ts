import { syncDrafts } from "../drafts/sync_drafts.ts";
import { saveUnsentRuns } from "../raft_lab/save_run.ts";
import { syncProgress } from "./sync_progress.ts";

/** Starts all synchronizations. As one module, they take one request. */
export function syncWork(onProgressRefusal: (message: string | undefined) => void): void {
  syncDrafts();
  saveUnsentRuns();
  syncProgress(onProgressRefusal);
}
