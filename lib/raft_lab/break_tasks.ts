import type { Context, NodeId } from "@/engine/types.ts";
import type { Tool } from "./presets.ts";
import { LAB_PROGRAMS, type LabProgram } from "./programs.ts";
import { type RaftLogEntry, RaftNode } from "./raft_node.ts";

/** A Raft with a mistake that the learner has to expose, without reading it. */
export interface BreakTask extends Pick<LabProgram, "title" | "Program"> {
  /**
   * The task in a sentence: which failure the learner has to cause. Does not reveal the mistake in
   * the program.
   */
  readonly about: string;
  readonly servers: number;
  /** Hints that come before the mistake is named, from gentle to specific. */
  readonly hints?: readonly string[];
  /** True if the program reads the clock, so that a changed clock can expose the mistake. */
  readonly readsClock?: boolean;
  /**
   * Effect of every click on a server. If set, the task shows no other tools or settings, so its
   * hints and its solution may use only this tool and the links.
   */
  readonly onlyTool?: Tool;
}

class ForgetsItsTerm extends RaftNode {
  constructor(context: Context) {
    super(context);
    this.term = 0;
    this.votedFor = null;
  }
}

class ForgetsItsLog extends RaftNode {
  constructor(context: Context) {
    super(context);
    this.log = [];
  }
}

class ComparesOnlyLengths extends RaftNode {
  protected override isUpToDate({ lastLogIndex }: { lastLogIndex: number }): boolean {
    return lastLogIndex >= this.log.length;
  }
}

class ComparesOnlyTerms extends RaftNode {
  protected override isUpToDate({ lastLogTerm }: { lastLogTerm: number }): boolean {
    return lastLogTerm >= this.termAt(this.log.length);
  }
}

class CountsOldReplies extends RaftNode {
  protected override isCurrent(): boolean {
    return true;
  }
}

class CutsItsLog extends RaftNode {
  protected override append(prevLogIndex: number, entries: readonly RaftLogEntry[]): void {
    this.log.length = prevLogIndex;
    super.append(prevLogIndex, entries);
  }
}

class ChecksOnlyIndex extends RaftNode {
  protected override hasEntry(index: number): boolean {
    return index <= this.log.length;
  }
}

class CommitsWhenElected extends RaftNode {
  protected override becomeLeader(): void {
    super.becomeLeader();
    this.commit(this.log.length);
  }
}

/** n3 votes for every candidate, and the others follow the rules. */
class OnlyN3VotesTwice extends RaftNode {
  protected override mayVoteFor(candidate: NodeId): boolean {
    return this.context.id === "n3" || super.mayVoteFor(candidate);
  }
}

/** Duration of a term on the server's clock. The program below derives its terms from the time. */
const TERM_DURATION_MS = 10;

class NumbersTermsByClock extends RaftNode {
  override onTimer(name: string): void {
    if (name === "election") {
      const clockTerm = Math.floor(this.context.now() / TERM_DURATION_MS) + 1;
      // Starting the election adds 1.
      this.term = Math.max(this.term, clockTerm) - 1;
    }
    super.onTimer(name);
  }
}

/** All tasks, by name. To add one, see docs/contributing/course.md. */
export const BREAK_TASKS = {
  "two-leaders-one-term": {
    title: "Two leaders in one term",
    about: "Get two servers elected as leaders of the same term.",
    hints: ["What do the voters do if two servers ask for votes at the same moment?"],
    servers: 5,
    Program: LAB_PROGRAMS["votes-twice"].Program,
  },
  "a-server-that-lies": {
    title: "A server that lies",
    about: "Two servers follow the rules, and n3 does not. Get two leaders of the same term.",
    hints: ["Let both honest servers ask for votes at the same moment. Who decides between them?"],
    servers: 3,
    Program: OnlyN3VotesTwice,
  },
  "two-leaders-of-four": {
    title: "Two leaders among four",
    about: "Get two leaders of the same term in a cluster of four servers.",
    hints: [
      "A leader should need three of the four votes. What if the network splits down the middle " +
      "before the first election?",
      "Start again. Cut four links, and keep only n1–n2 and n3–n4. Then let time run.",
    ],
    servers: 4,
    onlyTool: "fire",
    Program: LAB_PROGRAMS["half-is-enough"].Program,
  },
  "leader-deletes": {
    title: "A leader that deletes",
    about: "Elect a leader that deletes a committed write.",
    servers: 3,
    Program: LAB_PROGRAMS["drops-uncommitted"].Program,
  },
  "leader-without-write": {
    title: "A leader without a write",
    about: "Elect a leader that has missed a committed write.",
    servers: 5,
    Program: LAB_PROGRAMS["ignores-logs"].Program,
  },
  "gap-in-log": {
    title: "A gap in the log",
    about: "Let a server miss an entry, and then execute a wrong command.",
    servers: 3,
    Program: LAB_PROGRAMS["skips-check"].Program,
  },
  "vote-after-restart": {
    title: "A vote after a restart",
    about: "Restart a server at the right moment, and get two leaders of the same term.",
    hints: [
      "What if n1 and n2 can't hear each other from the start? Both will ask n3 for its vote. " +
      "What could make n3 say yes twice?",
      "Start again, and cut the link between n1 and n2. Let time run until n3 has voted for n1. " +
      "Then click n3 twice, to crash and restart it before n2 asks.",
    ],
    servers: 3,
    onlyTool: "crash",
    Program: LAB_PROGRAMS["forgets-vote"].Program,
  },
  "term-after-restart": {
    title: "An old term after a restart",
    about: "Let a restarted server help to elect a second leader of the same term.",
    servers: 3,
    Program: ForgetsItsTerm,
  },
  "write-lost-in-crash": {
    title: "A write lost in a crash",
    about: "Lose a committed write by restarting a single server.",
    servers: 3,
    Program: ForgetsItsLog,
  },
  "clocks-that-disagree": {
    title: "A server with a wrong clock",
    about: "Change the clock of a server, and get two leaders of the same term.",
    servers: 3,
    readsClock: true,
    Program: NumbersTermsByClock,
  },
  "late-replies": {
    title: "Late replies",
    about: "Use replies that arrive late to get two leaders of the same term.",
    servers: 5,
    Program: CountsOldReplies,
  },
  "executed-too-early": {
    title: "Executed too early",
    about: "Make a server execute a command that gets lost.",
    servers: 5,
    Program: LAB_PROGRAMS["applies-early"].Program,
  },
  "two-different-commands": {
    title: "Two different commands",
    about: "Make two servers execute different commands at the same index.",
    servers: 5,
    Program: LAB_PROGRAMS["keeps-conflicts"].Program,
  },
  "leader-with-short-log": {
    title: "A leader with a short log",
    about: "Elect a leader whose log ends before a committed write.",
    servers: 3,
    Program: ComparesOnlyTerms,
  },
  "leader-with-long-log": {
    title: "A leader with a long log",
    about: "Elect a leader that has many entries, but not the committed ones.",
    servers: 5,
    Program: ComparesOnlyLengths,
  },
  "hasty-leader": {
    title: "A hasty new leader",
    about: "Elect a leader that executes an entry that most servers do not have.",
    servers: 5,
    Program: CommitsWhenElected,
  },
  "entries-of-different-leaders": {
    title: "Entries of different leaders",
    about: "Let a server combine entries of two leaders in its log.",
    servers: 3,
    Program: ChecksOnlyIndex,
  },
  "messages-out-of-order": {
    title: "Messages out of order",
    about: "Lose a committed write because an old message arrives late.",
    servers: 3,
    Program: CutsItsLog,
  },
  "figure-8": {
    title: "Figure 8 of the Raft paper",
    about: "Replace a write after it has reached most servers.",
    servers: 5,
    Program: LAB_PROGRAMS["counts-old-entries"].Program,
  },
} as const satisfies Readonly<Record<string, BreakTask>>;

export type BreakTaskName = keyof typeof BREAK_TASKS;

export function isBreakTaskName(name: string): name is BreakTaskName {
  return Object.hasOwn(BREAK_TASKS, name);
}
