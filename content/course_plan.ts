/** The order of the course: of its contents, the sidebar, Continue, and instructors' lists. */
import { CORE_ID, type StopId } from "@/lib/path.ts";

/** The core, or one of the tracks after it. */
export interface TrackPlan {
  /** Appears in links and in stored progress, so it must not change. */
  readonly id: string;
  readonly title: string;
  /** What a learner has built at the end. Completes "You'll build". */
  readonly goal: string;
  /** What to do first, along with whatever that needs. `finish` stands for the whole core. */
  readonly needs: readonly StopId[];
  /** A lesson of the core at which a newcomer can enter this track. */
  readonly entrance?: string;
  readonly parts: readonly PartPlan[];
}

export interface PartPlan {
  readonly title: string;
  /** What to remember, for the track's end. */
  readonly idea: string;
  readonly lessons: readonly LessonPlan[];
}

/** A section with its games and exercises. A later track can name it again, with more tasks. */
export interface LessonPlan {
  readonly slug: string;
  /** Anchor to read from, if the tasks need neither the text above it nor the lesson's `needs`. */
  readonly heading?: string;
  readonly tasks?: readonly StopId[];
  /** Optional tasks, which Continue passes by. */
  readonly practice?: readonly StopId[];
  /** True for a lesson without tasks that counts toward nothing, and that Continue passes by. */
  readonly isOptional?: boolean;
}

export const CORE: TrackPlan = {
  id: CORE_ID,
  title: "The core",
  goal: "a vector clock, Raft's election and a counter that merges",
  needs: [],
  parts: [{
    title: "Why a majority",
    idea: "You can't tell a dead server from a slow one, but any two majorities share a member.",
    lessons: [
      { slug: "truth-is-negotiated", tasks: ["warm-up/majority"] },
      { slug: "working-cluster" },
      { slug: "how-sure-are-you" },
      { slug: "system-model", practice: ["find/line-by-line/1", "find/spreading-news/3"] },
      {
        slug: "split-brain",
        tasks: ["break/two-leaders-of-four", "exercise/judge-election"],
        practice: ["break/two-leaders-one-term"],
      },
    ],
  }, {
    title: "Time and order",
    idea:
      "Clocks disagree. Vector clocks put causes before their effects without knowing the time.",
    lessons: [
      { slug: "clock-skew" },
      {
        slug: "vector-clocks",
        tasks: ["warm-up/happened-before", "find/one-order/4", "exercise/vector-clock"],
      },
      { slug: "consistent-snapshots", isOptional: true },
    ],
  }, {
    title: "Electing a leader",
    idea: "A careless failover loses writes. Raft's terms and votes allow one leader per term.",
    lessons: [
      { slug: "unknown-outcome", practice: ["find/line-by-line/2", "find/line-by-line/3"] },
      { slug: "failover" },
      {
        slug: "raft-states",
        tasks: ["warm-up/may-vote", "break/vote-after-restart", "exercise/raft-election"],
        practice: ["break/term-after-restart", "break/late-replies", "break/clocks-that-disagree"],
      },
    ],
  }, {
    title: "Merging without a leader",
    idea: "With CRDTs, replicas merge their states in any order, and still end up the same.",
    lessons: [{
      slug: "crdts",
      tasks: ["warm-up/merge", "find/spreading-news/2", "exercise/gcounter"],
      practice: ["exercise/judge-convergence", "exercise/pncounter"],
    }],
  }],
};

export const RAFT_TRACK: TrackPlan = {
  id: "raft",
  title: "Your own Raft",
  goal: "a Raft that survives crashes and trims its log, and a key-value store that runs on it " +
    "as three real processes",
  needs: ["exercise/raft-election"],
  entrance: "raft-states",
  parts: [{
    title: "The replicated log",
    idea:
      "Once an entry is committed, the leader of every later term has it, whichever servers crash.",
    lessons: [{
      slug: "raft-log",
      tasks: ["find/one-order/1", "break/executed-too-early"],
      practice: ["find/one-order/2", "find/one-order/3", "break/leader-deletes"],
    }, {
      slug: "raft-log-repair",
      tasks: ["break/gap-in-log", "break/leader-with-long-log"],
      practice: [
        "find/line-by-line/4",
        "break/two-different-commands",
        "break/entries-of-different-leaders",
        "break/messages-out-of-order",
        "break/leader-without-write",
        "break/leader-with-short-log",
      ],
    }, {
      slug: "raft-commit-rule",
      tasks: [
        "break/figure-8",
        "exercise/raft-replication",
        "break/write-lost-in-crash",
        "exercise/raft-persistence",
      ],
      practice: ["break/hasty-leader"],
    }],
  }, {
    title: "From a log to a service",
    idea: "A leader may have been replaced without knowing it, so even reads need care. " +
      "Snapshots keep the log short.",
    lessons: [
      { slug: "leader-reads", tasks: ["exercise/raft-kv"] },
      { slug: "raft-snapshots", tasks: ["exercise/raft-snapshots"] },
      { slug: "testing" },
      { slug: "raft-members" },
      { slug: "reality-check" },
      { slug: "kubernetes" },
      { slug: "run-it-for-real" },
    ],
  }],
};

const LEADERLESS_TRACK: TrackPlan = {
  id: "leaderless",
  title: "Without a leader",
  goal: "causal broadcast, a shopping cart that merges, and a cluster that finds its dead " +
    "members by gossip",
  needs: ["finish"],
  parts: [{
    title: "Causal order",
    idea: "Hold a message back until its causes are delivered, and no answer beats its question.",
    lessons: [
      { slug: "vector-clocks", practice: ["exercise/lamport-clock"] },
      { slug: "causal-delivery", tasks: ["exercise/judge-causality", "exercise/causal-broadcast"] },
    ],
  }, {
    title: "Merging and gossip",
    idea: "Concurrent changes have to be merged. If news can never overturn an answer, " +
      "replicas only need to spread it.",
    lessons: [
      { slug: "siblings", tasks: ["exercise/lww-register"] },
      { slug: "crdt-operations", tasks: ["exercise/orset-cart"] },
      { slug: "shared-text" },
      { slug: "calm" },
      { slug: "gossip-membership", tasks: ["find/spreading-news/1", "exercise/gossip-membership"] },
    ],
  }],
};

const ONE_COPY_TRACK: TrackPlan = {
  id: "one-copy",
  title: "As if there were one copy",
  goal: "a linearizability checker, and two linearizable stores: one with quorums, and one " +
    "with a primary and a backup",
  needs: ["finish", "section/leader-reads", "section/calm"],
  parts: [{
    title: "Linearizability",
    idea: "Each operation seems to happen at one instant between its request and its answer.",
    lessons: [
      { slug: "guarantees", tasks: ["exercise/judge-register"] },
      { slug: "quorums", tasks: ["exercise/quorum-register"] },
      { slug: "primary-backup", tasks: ["exercise/primary-backup"] },
    ],
  }, {
    title: "What it costs",
    idea: "During a partition, a cut-off copy must refuse or risk a stale answer. The rest of " +
      "the time, you pay for distance.",
    lessons: [{ slug: "cap-and-calm" }, { slug: "multi-region" }, { slug: "decision" }],
  }],
};

const TRANSACTIONS_TRACK: TrackPlan = {
  id: "transactions",
  title: "Payments, shards and transactions",
  goal: "payments that are safe to retry, a fenced lock, a sharded store and two-phase commit",
  needs: ["finish"],
  parts: [{
    title: "Retries and locks",
    idea: "A key makes a retry safe. A fencing token lets the storage refuse a lock's old holder.",
    lessons: [{
      slug: "unknown-outcome",
      tasks: ["exercise/judge-payments", "exercise/retry-once"],
    }, {
      slug: "leader-reads",
      heading: "the-leader-that-wakes-up",
      tasks: ["exercise/fenced-lock"],
    }],
  }, {
    title: "Shards and transactions",
    idea:
      "A shard never has two owners. To commit across shards, each one first promises that it can.",
    lessons: [
      { slug: "sharding", tasks: ["exercise/sharded-store"] },
      { slug: "two-phase-commit", tasks: ["exercise/two-phase-commit"] },
      { slug: "truetime" },
      { slug: "reading-the-past" },
    ],
  }],
};

const CONSENSUS_TRACK: TrackPlan = {
  id: "consensus",
  title: "Consensus and its limits",
  goal: "Paxos, and generals who agree although one of them lies",
  needs: ["finish", "section/raft-commit-rule"],
  parts: [{
    title: "Nodes that crash",
    idea:
      "Consensus can always be safe, but it can't promise to finish while the network misbehaves.",
    lessons: [{ slug: "paxos", tasks: ["exercise/paxos"] }, { slug: "flp" }],
  }, {
    title: "Nodes that lie",
    idea: "If nodes may lie and messages may be late, more than two thirds must be honest.",
    lessons: [
      {
        slug: "byzantine-generals",
        tasks: ["break/a-server-that-lies", "exercise/byzantine-generals"],
      },
      { slug: "pbft" },
      { slug: "bitcoin-fork" },
    ],
  }],
};

/** The tracks after the core. */
export const TRACKS: readonly TrackPlan[] = [
  RAFT_TRACK,
  LEADERLESS_TRACK,
  ONE_COPY_TRACK,
  TRANSACTIONS_TRACK,
  CONSENSUS_TRACK,
];

/** Sections to look things up in. They belong to no track. */
export const REFERENCE_SLUGS: readonly string[] = [
  "raft-reference",
  "checklist",
  "economics",
  "paradoxes",
  "summary",
];
