import type { Plan } from "@/engine/mod.ts";
import { cluster, dropInFlight, elect, electIfAllowed, replicate } from "@/engine/raft/mod.ts";
import { planEachCrash } from "@/exercises/raft-election/plan_each_crash.ts";

/** Unlike `exchange`, this fires no timer of n1 once its entry is on the way: that could sync. */
const CONFIRMATION_SCRIPT = "await n1 > n2\nawait n1 > n2\ndeliver n1>n2 all ?\nawait n2 > n1";

/** Script lines for each moment of the crash. n1 loses power during the last line. */
const CRASHES: Readonly<Record<string, readonly string[]>> = {
  "as it answers": ["deliver n2>n1"],
  // A batch that is still due would otherwise count as n1's reaction to the reply.
  "as it answers after its next batch": ["await n1\ndeliver n2>n1"],
  "at its next timer": ["deliver n2>n1 all", "timeout n1"],
  // A leader that syncs and sends in batches may send the next one as soon as a reply arrives.
  "as it answers a second client": [
    'deliver n1>n3 all ?\ncommand n1 "b"\ndeliver n2>n1 all',
    "deliver n1>n2 all\nawait n2 > n1",
    "deliver n2>n1",
  ],
  // A leader that reads its messages in batches may read the second answer with the first.
  "as it reads two answers": [
    "deliver n1>n3 all ?\nawait n3",
    'await n1\ndeliver n2>n1 all\ncommand n1 "b"\nurge n1 > n2 ?',
    "deliver n1>n2 all ?\nawait n2 > n1\ndeliver n2>n1",
  ],
};

/**
 * Creates plans for leaders that count their own copy, and save or sync it only afterward. n3 misses
 * the last entry, and n1 loses power.
 *
 * @param past lines before n1's election.
 */
export function planLateSaves(leader: string, past = ""): Plan[] {
  return Object.entries(CRASHES).map(([moment, lines]) =>
    planEachCrash(`${leader} crashes ${moment}`, cluster(3), (count) => [
      `${past}${elect("n1", "n2", "n3")}command n1 "a"`,
      CONFIRMATION_SCRIPT,
      `${lines.join("\n")}, crash after ${count}\nrestart n1`,
      dropInFlight("n1", "n2 n3") + dropInFlight("n2", "n1"),
      electIfAllowed("n3", "n1") + replicate("n3", "n1", "z"),
      "await n3",
    ])
  );
}

export const LATE_SAVE_PLANS: readonly Plan[] = planLateSaves("a leader");
