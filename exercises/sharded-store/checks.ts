import type { Check } from "@/engine/mod.ts";
import { noShardLost } from "./loss_monitor.ts";
import { onlyOwnerAnswers } from "./owner_monitor.ts";
import { ownersAnswer, ownersKeepServing } from "./progress_monitor.ts";
import { linearizableStore, noRepeatedWrites, noStaleReads } from "./read_monitors.ts";

export const EXPORTS = { Group: "class" } as const;

/** The checks of both suites, without their plans. */
export const CHECKS = {
  nothingLost: {
    name: "nothing-lost",
    promise: "A shard with confirmed writes never disappears from all groups.",
    monitor: noShardLost,
  },
  answers: {
    name: "answers",
    promise: "After the faults, every shard reaches its owner, which answers every command.",
    monitor: ownersAnswer,
  },
  freshReads: {
    name: "fresh-reads",
    promise: "A read returns everything that was confirmed before it began.",
    monitor: noStaleReads,
  },
  once: {
    name: "once",
    promise: "A command takes effect once, even if it is retried at another group.",
    monitor: noRepeatedWrites,
  },
  onlyOwner: {
    name: "only-owner",
    promise: "Only a shard's owner answers a new command.",
    monitor: onlyOwnerAnswers,
  },
  keepsServing: {
    name: "keeps-serving",
    promise: "A shard that is not moving is served, whatever happens to other shards and groups.",
    monitor: ownersKeepServing,
  },
  oneCopy: {
    name: "one-copy",
    promise: "The answers look as if a single copy had handled each command once, one by one.",
    monitor: linearizableStore,
  },
} satisfies Record<string, Omit<Check, "plans">>;
