import { syncDrafts } from "../drafts/sync_drafts.ts";
import { syncProgress } from "./sync_progress.ts";

/** Starts both synchronizations. As one module, they take one request. */
export function syncWork(onProgressRefusal: (message: string | undefined) => void): void {
  syncDrafts();
  syncProgress(onProgressRefusal);
}
