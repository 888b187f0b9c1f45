import type { Context } from "@/engine/types.ts";
import { type RaftLogEntry, RaftNode } from "./raft_node.ts";
import { UnsafeCommitNode } from "./unsafe_commit_node.ts";

/** A Raft program of the lab: the course's own, or one with a bug. */
export interface LabProgram {
  readonly title: string;
  /** Description of the program's bug, for the reader. Empty for the program without bugs. */
  readonly about: string;
  readonly Program: new (context: Context) => RaftNode;
  /** A run in which the bug breaks one of Raft's properties. */
  readonly example?: {
    /** Describes the bug's effect in this run. */
    readonly about: string;
    readonly servers: number;
    readonly startMs: number;
    /** Actions of the run, in the format of `encodeActions`. */
    readonly opening: string;
  };
}

class VotesTwice extends RaftNode {
  protected override mayVoteFor(): boolean {
    return true;
  }
}

class HalfIsEnough extends RaftNode {
  protected override quorum(): number {
    return Math.ceil((this.context.peers.length + 1) / 2);
  }
}

class ForgetsItsVote extends RaftNode {
  constructor(context: Context) {
    super(context);
    this.votedFor = null;
  }
}

class IgnoresLogs extends RaftNode {
  protected override isUpToDate(): boolean {
    return true;
  }
}

class DropsUncommitted extends RaftNode {
  protected override becomeLeader(): void {
    this.log.length = this.commitIndex;
    super.becomeLeader();
  }
}

class SkipsTheCheck extends RaftNode {
  protected override hasEntry(): boolean {
    return true;
  }

  protected override append(prevLogIndex: number, entries: readonly RaftLogEntry[]): void {
    if (entries.length > 0) this.log = [...this.log.slice(0, prevLogIndex), ...entries];
  }

  protected override committedIndex(leaderCommit: number): number {
    return Math.min(leaderCommit, this.log.length);
  }
}

class KeepsConflicts extends RaftNode {
  protected override append(prevLogIndex: number, entries: readonly RaftLogEntry[]): void {
    super.append(this.log.length, entries.slice(this.log.length - prevLogIndex));
  }
}

class AppliesEarly extends RaftNode {
  protected override committedIndex(_leaderCommit: number, matchIndex: number): number {
    return matchIndex;
  }
}

class WaitsEquallyLong extends RaftNode {
  protected override electionTimeoutMs(): number {
    return 200;
  }
}

class RareHeartbeats extends RaftNode {
  protected override heartbeatIntervalMs(): number {
    return 400;
  }
}

/**
 * The programs that everybody can run in the lab. The Raft exercises have mutants with the same
 * bugs. The lab cannot use these mutants, since their source would reveal the solution.
 */
export const LAB_PROGRAMS = {
  "raft": {
    title: "Raft without bugs",
    about: "",
    Program: RaftNode,
  },
  "votes-twice": {
    title: "Votes more than once",
    about: "Each server votes for every candidate that asks.",
    Program: VotesTwice,
    example: {
      about: "Here, all servers ask at once, and all of them win.",
      servers: 5,
      startMs: 8,
      opening: "5t1.5t2.5t3.5t4.5t5",
    },
  },
  "half-is-enough": {
    title: "Half is a majority",
    about: "Half of the votes are enough to lead.",
    Program: HalfIsEnough,
    example: {
      about: "Here, the network splits into two halves.",
      servers: 4,
      startMs: 190,
      opening: "5t1.200c13.200c14.200c23.200c24.250t2.250t3",
    },
  },
  "forgets-vote": {
    title: "Forgets its vote",
    about: "After a crash, a server votes again in the same term.",
    Program: ForgetsItsVote,
    example: {
      about: "Here, n1 votes for both others.",
      servers: 3,
      startMs: 195,
      opening: "5t1.200t3.217t2.228x1.229r1",
    },
  },
  "ignores-logs": {
    title: "Votes for any log",
    about: "Servers vote without comparing logs.",
    Program: IgnoresLogs,
    example: {
      about: "Here, n2 misses A, and still wins an election.",
      servers: 5,
      startMs: 195,
      opening: "5t1.200c12.205m1.270t2",
    },
  },
  "counts-old-entries": {
    title: "Counts old entries",
    about: "A leader commits an entry of an earlier term as soon as most logs have it.",
    Program: UnsafeCommitNode,
    example: {
      about: "Here, n1 commits B, and n5 replaces it. This is figure 8 of the Raft paper.",
      servers: 5,
      startMs: 385,
      opening: "5t1.80m1.200c13.200c14.200c15.201m1.230x1.240t5.300c25.300c35.300c45.301m5.302x5." +
        "303r5.304t5.305t5.306x5.330h13.330h14.330h25.330h35.330h45.331r1.332t1.333t1.500r5",
    },
  },
  "drops-uncommitted": {
    title: "Drops uncommitted entries",
    about: "A new leader deletes all entries after its commit index.",
    Program: DropsUncommitted,
    example: {
      about: "Here, n2 deletes A.",
      servers: 3,
      startMs: 195,
      opening: "5t1.200m1.248x1.250t2",
    },
  },
  "skips-check": {
    title: "Skips the log check",
    about: "A follower accepts entries even if it lacks the ones before them.",
    Program: SkipsTheCheck,
    example: {
      about: "Here, n3 misses A, and puts B in its place.",
      servers: 3,
      startMs: 195,
      opening: "5t1.200c13.205m1.290h13.300t2.360m2",
    },
  },
  "keeps-conflicts": {
    title: "Keeps its own entries",
    about: "A follower keeps an entry that differs from the leader's.",
    Program: KeepsConflicts,
    example: {
      about: "Here, n1 was cut off, and applies its own B.",
      servers: 5,
      startMs: 420,
      opening: "5t1.80m1.235c12.235c13.235c14.235c15.240m1.245m1.250t2.300m2.305m2.310m2." +
        "450h12.450h13.450h14.450h15",
    },
  },
  "applies-early": {
    title: "Applies too early",
    about: "A follower applies an entry as soon as it has it.",
    Program: AppliesEarly,
    example: {
      about: "Here, n2 applies A, which only two servers have.",
      servers: 5,
      startMs: 190,
      opening: "5t1.200c13.200c14.200c15.200c23.200c24.200c25.210m1.240t3.300m3",
    },
  },
  "same-timeouts": {
    title: "Equal timeouts",
    about: "All servers wait equally long. No property breaks, but nobody is ever elected.",
    Program: WaitsEquallyLong,
  },
  "rare-heartbeats": {
    title: "Rare heartbeats",
    about:
      "A leader sends a heartbeat only every 400 ms. No property breaks, but no leader stays for long.",
    Program: RareHeartbeats,
  },
} as const satisfies Readonly<Record<string, LabProgram>>;

export type ProgramName = keyof typeof LAB_PROGRAMS;

export function isProgramName(name: string): name is ProgramName {
  return Object.hasOwn(LAB_PROGRAMS, name);
}
