import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { CHECKS, EXPORTS } from "./checks.ts";
import {
  ask,
  changeLeaders,
  createGet,
  publish,
  send,
  THREE_GROUPS,
  TWO_GROUPS,
} from "./cluster.ts";
import { planMoves } from "./moving_shards.ts";
import { SELL, STAGE_PLANS } from "./stage_plans.ts";
import { planStall, STALLS } from "./stalled_moves.ts";
import { WORLD } from "./world.ts";

/** The names of the random plans differ from the hidden ones, and so do their seeds. */
const PLANS = [
  ...STAGE_PLANS,
  planMoves("random moves between two groups", TWO_GROUPS, "audit", 5),
  planMoves("random moves among three groups", THREE_GROUPS, "audit", 5),
  planMoves("random moves, and a recovery", THREE_GROUPS, "recoverFromTrouble", 5),
  planMoves("a move is repeated after a crash", TWO_GROUPS, "repeatAfterRestart", 8),
  planMoves("a move is interrupted for minutes", TWO_GROUPS, "stallMove", 3),
  planStall("more moves after a long outage", "moveAfterOutage"),
  planStall("a move recovers under load", "recoverUnderLoad", STALLS[0]),
  planStall("a group is shut down during a move", "shutDownSender", STALLS[1]),
];

/** The public checks: every one watches the same runs. */
export const suite: Suite = {
  slug: "sharded-store",
  exports: EXPORTS,
  world: WORLD,
  checks: Object.values(CHECKS).map((check) => ({ ...check, plans: PLANS })),
  demos: [
    {
      about: "n2 adds 1, and then its shard moves to n3. The client retries there. n3 has never " +
        "seen the command, but knows that it is done.",
      plan: scriptedPlan(
        "A retry follows its shard",
        TWO_GROUPS,
        ask("n2", SELL) + `${publish({ 0: "n3" })}run 300ms\n` + ask("n3", SELL) +
          ask("n3", createGet("b")),
      ),
    },
    {
      about: "n2 and n3 swap shards while they are cut off from each other, and n2 gets a new " +
        "leader. It finds the unfinished move in its log, and completes it.",
      plan: scriptedPlan(
        "A new leader finishes a move",
        TWO_GROUPS,
        `${ask("n2", SELL)}partition n2 | n3\n${publish({ 0: "n3", 1: "n2" })}run 90ms\n` +
          `${changeLeaders("n2")}heal\nrun 300ms\n${ask("n3", createGet("b"))}`,
      ),
    },
    {
      about: "A shard moves from n2 to n3, and both get new leaders. Their logs tell them where " +
        "the shard is, so only n3 answers.",
      plan: scriptedPlan(
        "New leaders remember a move",
        TWO_GROUPS,
        `${ask("n2", SELL)}${publish({ 0: "n3" })}run 300ms\n${changeLeaders("n2", "n3")}` +
          send("n2", createGet("b")) + ask("n3", createGet("b")),
      ),
    },
    {
      about: "The controller gives a shard to n3, and at once to n4. The shard catches up, and " +
        "n4 answers with the value that n2 had.",
      plan: scriptedPlan(
        "Two moves in a row",
        THREE_GROUPS,
        `${ask("n2", SELL)}${publish({ 0: "n3" })}${publish({ 0: "n4" })}run 500ms\n` +
          ask("n4", createGet("b")),
      ),
    },
    {
      about: "Nothing from n3 reaches n2, so n2 keeps sending a shard that n3 already has. The " +
        "duplicates don't undo the write at n3.",
      plan: scriptedPlan(
        "Duplicate handovers",
        TWO_GROUPS,
        `cut n3 > n2\n${publish({ 0: "n3" })}run 150ms\n` + ask("n3", SELL) +
          ask("n3", createGet("b")),
      ),
    },
  ],
};
