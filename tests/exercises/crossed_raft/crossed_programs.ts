import { applyEdits, type Edit } from "@/server/exercises/apply_edits.ts";
import { MISTAKES } from "./mistakes.ts";

/**
 * The choices are:
 *
 * - ticker: one timer counts down to every deadline.
 * - pre-vote: a node raises its term only once a majority would vote for it.
 * - check-quorum: a leader without a majority steps down, and its followers ignore candidates.
 * - pipelining: `nextIndex` moves on when entries are sent.
 * - batches: commands wait a moment for others, and a message has at most four entries.
 * - no-op: a new leader appends an entry without a command.
 * - fast backup: a refusal lets the leader skip a whole term.
 * - later sync: a node writes at once, and syncs a moment later. Its replies wait for that.
 *
 * These use a permission of the tasks to its limit:
 *
 * - late applier: a follower applies entries 50 ms after it learns that they are committed.
 * - slow disk: a save or a sync takes 50 ms, and replies wait for it.
 * - late replies: a node reads its messages 50 ms late.
 * - slow timers: the longest heartbeat interval and timeouts, a fixed one at the start, and a new
 *   one in each term.
 * - loyalty: a node ignores candidates for a whole timeout after its start or a heartbeat.
 * - silent refusals: a node sends no reply to a refused candidate or to an old leader.
 * - forwarding: a follower passes commands on to its leader.
 * - bodies: an entry holds only the body of its command.
 * - saved commit: a node saves its commit index, and applies up to there when it restarts.
 *
 * For any two choices, some design has both, some neither, and some only the one or the other.
 */
export const DESIGNS: readonly (readonly string[])[] = [
  [],
  ["ticker", "pre-vote", "check-quorum", "pipelining", "no-op", "fast backup"]
    .concat("late replies", "loyalty", "silent refusals", "forwarding", "bodies"),
  ["ticker", "pre-vote", "check-quorum", "batches", "later sync"]
    .concat("slow disk", "late replies", "slow timers", "forwarding", "bodies", "saved commit"),
  ["ticker", "pipelining", "no-op", "batches", "later sync"]
    .concat("late applier", "late replies", "silent refusals", "saved commit"),
  ["pre-vote", "pipelining", "fast backup", "batches"]
    .concat("late applier", "slow disk", "slow timers", "bodies", "saved commit"),
  ["check-quorum", "no-op", "fast backup", "later sync"]
    .concat("late applier", "slow disk", "slow timers", "loyalty", "silent refusals")
    .concat("forwarding", "bodies"),
  ["ticker", "check-quorum", "pipelining", "no-op", "fast backup", "later sync"]
    .concat("late applier", "slow disk", "loyalty", "saved commit"),
  ["pre-vote", "batches"]
    .concat("late replies", "slow timers", "loyalty", "silent refusals", "forwarding"),
];

export interface CrossedProgram {
  /** Names the exercise, the design and the mistake. */
  readonly path: string;
  readonly slug: string;
  readonly source: string;
  /** True if the program has no mistake, or one that its design makes harmless. */
  readonly isRight: boolean;
  /** The stage that must catch the mistake. */
  readonly stage?: number;
}

const SOURCE = Deno.readTextFileSync(new URL("raft_node.ts", import.meta.url));

/** Lists a design's right program for each exercise, and the same program with each mistake. */
export function listCrossedPrograms(design: readonly string[]): CrossedProgram[] {
  return Object.entries(MISTAKES).flatMap(([slug, mistakes]) => {
    const write = (name: string, edits: readonly Edit[]) => {
      const path = `${slug} with ${design.join(", ") || "no extras"}: ${name}`;
      const choices: Edit = ["string[] = []", `string[] = ${JSON.stringify(design)}`];
      return { path, slug, source: applyEdits(SOURCE, [choices, ...edits], path) };
    };
    const mistaken = Object.entries(mistakes).map(([name, { edits, whyHarmless, stage }]) => {
      const reason = whyHarmless?.((choice) => design.includes(choice));
      return reason
        ? { ...write(`${name}. ${reason}`, edits), isRight: true }
        : { ...write(name, edits), isRight: false, stage };
    });
    return [{ ...write("no mistake", []), isRight: true }, ...mistaken];
  });
}
