import type { PeerConnection } from "@/server/db/peer_connection.ts";
import type { ChangeFeed } from "./change_feed.ts";
import type { SubmissionProgressHub } from "./submission_progress_hub.ts";

type Progress = Parameters<SubmissionProgressHub["report"]>[1];

/** The methods of `SubmissionProgressHub` that report changes. */
type ProgressReporter = Pick<SubmissionProgressHub, "report" | "forget" | "reportChange">;

/** A message between processes that share the queue. */
type Message =
  | { readonly kind: "queue" }
  | { readonly kind: "report"; readonly id: string; readonly progress: Progress }
  | { readonly kind: "forget"; readonly id: string };

/**
 * Wraps the hub so that changes also go to the other processes: a page served by one of them shows
 * the progress of a grading in another.
 */
export function withPeerBroadcast(
  hub: ProgressReporter,
  peers: Pick<PeerConnection, "notify"> | undefined,
): ProgressReporter {
  if (peers === undefined) return hub;
  const notify = (message: Message) => peers.notify(JSON.stringify(message));
  return {
    report(id, progress) {
      hub.report(id, progress);
      notify({ kind: "report", id, progress });
    },
    forget(id) {
      hub.forget(id);
      notify({ kind: "forget", id });
    },
    reportChange() {
      hub.reportChange();
      notify({ kind: "queue" });
    },
  };
}

/** Wraps the hub so that changes also reach this process's change feed. */
export function withChangeFeed(
  hub: ProgressReporter,
  feed: Pick<ChangeFeed, "reportChange">,
): ProgressReporter {
  return {
    report: (id, progress) => hub.report(id, progress),
    forget: (id) => {
      hub.forget(id);
      feed.reportChange();
    },
    reportChange: () => {
      hub.reportChange();
      feed.reportChange();
    },
  };
}

/** Applies a message from another process. `text` is undefined if messages may have been missed. */
export function handlePeerMessage(
  text: string | undefined,
  { hub, wake }: {
    readonly hub: ProgressReporter;
    readonly wake: () => void;
  },
): void {
  const message: Message = text === undefined ? { kind: "queue" } : JSON.parse(text);
  if (message.kind === "report") return hub.report(message.id, message.progress);
  if (message.kind === "forget") return hub.forget(message.id);
  wake();
  hub.reportChange();
}
