import type { Plan } from "@/engine/mod.ts";
import { cluster, dropInFlight, elect, electIfAllowed, replicate } from "@/engine/raft/mod.ts";
import { planEachCrash } from "@/exercises/raft-election/plan_each_crash.ts";

/** Unlike `exchange`, this fires no timer of n1 once its entry is on the way: that could sync. */
const CONFIRMATION_SCRIPT = "await n1 > n2\nawait n1 > n2\ndeliver n1>n2 all ?\nawait n2 > n1";

/** Creates a plan in which n3 misses the last entry, and n1 loses power in the last of these lines. */
function planLateSave(name: string, lines: readonly string[]): Plan {
  return planEachCrash(name, cluster(3), (count) => [
    `${elect("n1", "n2", "n3")}command n1 "a"`,
    CONFIRMATION_SCRIPT,
    `${lines.join("\n")}, crash after ${count}\nrestart n1`,
    dropInFlight("n1", "n2 n3") + dropInFlight("n2", "n1"),
    electIfAllowed("n3", "n1") + replicate("n3", "n1", "z"),
  ]);
}

/** Plans for leaders that count their own copy, and save or sync it only afterward. */
export const LATE_SAVE_PLANS: readonly Plan[] = [
  planLateSave("a leader crashes as it answers", ["deliver n2>n1"]),
  planLateSave("a leader crashes at its next timer", ["deliver n2>n1 all", "timeout n1"]),
  // A leader that syncs and sends in batches may send the next one as soon as a reply arrives.
  planLateSave("a leader crashes as it answers a second client", [
    'deliver n1>n3 all ?\ncommand n1 "b"\ndeliver n2>n1 all',
    CONFIRMATION_SCRIPT,
    "deliver n2>n1",
  ]),
  // A leader that reads its messages in batches may read the second answer with the first.
  planLateSave("a leader crashes as it reads two answers", [
    'deliver n2>n1 all\ncommand n1 "b"\nurge n1 > n2 ?\ndeliver n1>n2 all ?\nawait n2 > n1',
    "deliver n2>n1",
  ]),
];
