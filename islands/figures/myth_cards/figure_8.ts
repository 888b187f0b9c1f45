import type { Context } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { decodeMoves } from "@/lib/scene/moves.ts";
import { runMoves } from "@/lib/scene/run_moves.ts";

/**
 * First part of figure 8 of the Raft paper, as text for `decodeMoves`. n1 leads term 2 and copies
 * an entry to n2. n5 leads term 3 and has an entry of its own. Then n1 leads term 4, and copies its
 * old entry to n3.
 */
const COPY_ENTRY_MOVES =
  "t1.l14-1.l15-1.l13-1.l12-1.t1.d15-2.d12-2.d21-1.d13-2.d31-1.l14-2.l51-1.l15-3." +
  "l13-3.l14-3.l12-3.m1.d12-4.l15-4.l13-4.l14-4.l21-2.x1.t5.d53-1.d35-1.d54-1.d45-1.l52-1." +
  "l52-2.l51-3.l51-2.l53-2.l54-2.m5.l51-4.l54-3.l52-3.l53-3.x5.r1.t1.l14-5.l12-5.l15-5.l13-5." +
  "t1.d12-6.d21-3.d13-6.d31-2.t1.d12-7.d12-8.d21-4.d21-5.d13-7.d13-8.d31-3.d31-4.t1.d12-9.d21-6." +
  "d13-9.d31-5.t1.d12-10.d21-7.d13-10.d31-6";

/**
 * Second part of figure 8: n1 crashes. n5 is elected for term 5, and replaces the logs of the
 * others.
 */
const REPLACE_ENTRY_MOVES =
  "l15-6.l15-8.l14-8.l14-6.l14-7.l15-7.l15-9.l14-9.l14-10.l15-10.x1.r5.t5.l53-4.l51-5." +
  "l52-4.l54-4.t5.d52-5.d25-1.d53-5.d35-2.l54-5.l51-6.l51-7.l52-6.l54-6.l53-6.t5.d52-7.d25-2." +
  "d53-7.d35-3.d54-7.d45-2.t5.d52-8.d25-3.d53-8.d35-4.d54-8.d45-3.t5.d52-9.d25-4.d53-9.d35-5." +
  "d54-9.d45-4";

/**
 * Runs figure 8 of the Raft paper. Returns the cluster after n1 has copied its old entry to a
 * majority, and the cluster at the end.
 */
export function runFigure8(): { readonly worldWithCopy: World; readonly finalWorld: World } {
  const setup = {
    nodes: ["n1", "n2", "n3", "n4", "n5"],
    spawn: (context: Context) => new RaftNode(context) as never,
    seed: 7,
    commandBody: (count: number) => `x${count}`,
  };
  const runEncodedMoves = (moves: string) => runMoves(setup, decodeMoves(moves)!).world;
  return {
    worldWithCopy: runEncodedMoves(COPY_ENTRY_MOVES),
    finalWorld: runEncodedMoves(`${COPY_ENTRY_MOVES}.${REPLACE_ENTRY_MOVES}`),
  };
}
