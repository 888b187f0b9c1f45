import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { CHECKS, EXPORTS } from "./checks.ts";
import {
  ask,
  AWAIT_SHARDS,
  changeLeaders,
  complete,
  createAdd,
  createGet,
  createPut,
  demand,
  move,
  publish,
  send,
  shutDown,
  THREE_GROUPS,
  TWO_GROUPS,
} from "./cluster.ts";
import { WORLD } from "./world.ts";

const SELL = createAdd("a", 1);

const calmPlan = scriptedPlan(
  "no shard moves",
  TWO_GROUPS,
  complete("n2", SELL) + ask("n3", createPut("b", 5, 1), createGet("c")) +
    demand("n2", SELL, createGet("d")),
);

/** n3 hears that it owns shard 0 before n2 does, so the data cannot have arrived. */
const earlyReadPlan = scriptedPlan(
  "a read before its shard has arrived",
  TWO_GROUPS,
  `${complete("n2", SELL)}${publish({ 0: "n3" })}deliver n1>n3\nexchange n3\n` +
    `${send("n3", createGet("b"))}exchange n3\n`,
);

const movePlan = scriptedPlan(
  "a shard moves",
  TWO_GROUPS,
  complete("n2", SELL) + move({ 0: "n3" }) + ask("n3", createGet("b")) + AWAIT_SHARDS +
    demand("n3", SELL, createGet("c")),
);

const retryPlan = scriptedPlan(
  "a retry at the new owner",
  TWO_GROUPS,
  complete("n2", SELL) + move({ 0: "n3" }) + complete("n3", SELL) + ask("n3", createGet("b")),
);

/** n2 appends a command right after it hears of the move, and commits it after the handover. */
const lateEntryPlan = scriptedPlan(
  "a command arrives as its shard leaves",
  TWO_GROUPS,
  `${publish({ 0: "n3" })}deliver n1>n2\n${send("n2", SELL)}deliver n2>n2?\n` +
    `# @expect n2 send {"to": "n3"}\nrun 600ms\n` +
    ask("n3", createGet("b")) + ask("n2", createGet("c")),
);

const newLeadersPlan = scriptedPlan(
  "new leaders after a move",
  TWO_GROUPS,
  complete("n2", SELL) + move({ 0: "n3" }) + complete("n3", createAdd("b", 2)) +
    changeLeaders("n2", "n3") +
    ask("n2", createGet("c")) + ask("n3", createGet("d")) + AWAIT_SHARDS +
    demand("n3", createGet("e")),
);

const lostMessagesPlan = scriptedPlan(
  "two groups swap shards, and lose messages",
  TWO_GROUPS,
  `${complete("n2", SELL)}partition n2 | n3\n${move({ 0: "n3", 1: "n2" })}${changeLeaders("n2")}` +
    AWAIT_SHARDS + send("n2", createGet("b", 1)) + demand("n3", createGet("c")),
);

const missedConfigsPlan = scriptedPlan(
  "a group misses a configuration",
  THREE_GROUPS,
  `${complete("n2", SELL)}crash n3\n${move({ 0: "n3" })}${
    move({ 0: "n4" })
  }restart n3\nrun 900ms\n` +
    ask("n4", createGet("b")) + AWAIT_SHARDS + demand("n4", createGet("c")),
);

/** n3 hears that shard 0 goes on to n4 before the shard has left n2. */
const hastyConfigsPlan = scriptedPlan(
  "configurations come faster than shards",
  THREE_GROUPS,
  `${complete("n2", SELL)}pause n2\n${move({ 0: "n3" })}${move({ 0: "n4" })}resume n2\n` +
    AWAIT_SHARDS + demand("n4", createGet("b")),
);

const returnPlan = scriptedPlan(
  "a shard moves away and back",
  TWO_GROUPS,
  complete("n2", createPut("a", 5)) + move({ 0: "n3" }) + complete("n3", createPut("b", 7)) +
    publish({ 0: "n2" }) + `deliver n1>n2\nexchange n2\n${send("n2", createGet("c"))}run 600ms\n` +
    complete("n2", createPut("a", 5)) + ask("n2", createGet("d")),
);

/** The old owner hears nothing back, so it repeats the handover after the new owner has written. */
const lateHandoverPlan = scriptedPlan(
  "a handover arrives twice",
  TWO_GROUPS,
  `${complete("n2", SELL)}cut n3 > n2\n${move({ 0: "n3" })}${
    complete("n3", createAdd("b", 2))
  }run 300ms\n` +
    ask("n3", createGet("c")),
);

/** n2 keeps repeating its handover to n3, even after the shard has moved on and is due back. */
const oldHandoverPlan = scriptedPlan(
  "an old handover arrives after its shard has left",
  THREE_GROUPS,
  `${complete("n2", SELL)}cut n3 > n2\n${move({ 0: "n3" })}${move({ 0: "n4" })}` +
    complete("n4", createAdd("b", 2)) + ask("n3", createGet("c")) +
    `cut n4 > n3\n${move({ 0: "n3" })}${ask("n3", createGet("d"))}`,
);

const stuckMovePlan = scriptedPlan(
  "a move is stuck",
  TWO_GROUPS,
  shutDown("n2") + move({ 0: "n3" }) + changeLeaders("n3") + demand("n3", createAdd("a", 1, 1)),
);

const retiredOwnerPlan = scriptedPlan(
  "the old owner is shut down",
  TWO_GROUPS,
  complete("n2", SELL) + publish({ 0: "n3" }) + AWAIT_SHARDS + demand("n3", createGet("c")) +
    shutDown("n2") + changeLeaders("n3") +
    demand("n3", createGet("b")),
);

const PROGRESS_PLANS = [
  calmPlan,
  movePlan,
  newLeadersPlan,
  lostMessagesPlan,
  missedConfigsPlan,
  hastyConfigsPlan,
];

const SAFETY_PLANS = [
  calmPlan,
  earlyReadPlan,
  movePlan,
  retryPlan,
  lateEntryPlan,
  newLeadersPlan,
  missedConfigsPlan,
  returnPlan,
  lateHandoverPlan,
  oldHandoverPlan,
];

/** The public checks, in the order in which one writes the program. */
export const suite: Suite = {
  slug: "sharded-store",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    { ...CHECKS.answers, plans: PROGRESS_PLANS },
    { ...CHECKS.freshReads, plans: SAFETY_PLANS },
    { ...CHECKS.once, plans: SAFETY_PLANS },
    { ...CHECKS.onlyOwner, plans: SAFETY_PLANS },
    { ...CHECKS.keepsServing, plans: [stuckMovePlan, retiredOwnerPlan] },
    { ...CHECKS.oneCopy, plans: SAFETY_PLANS },
  ],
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
