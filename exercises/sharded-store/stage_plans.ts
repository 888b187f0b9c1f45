import { type Plan, scriptedPlan } from "@/engine/mod.ts";
import {
  ask,
  AWAIT_SHARDS,
  changeLeaders,
  type Cluster,
  complete,
  createAdd,
  createCluster,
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

export const SELL = createAdd("a", 1);

/** All three shards begin at n2. */
const ONE_OWNER = createCluster(["n2", "n3", "n4"], ["n2", "n2", "n2"]);

const FIRST_WRITE = complete("n2", SELL);
const FIRST_MOVE = FIRST_WRITE + move({ 0: "n3" });
const READ_AT_N3 = AWAIT_SHARDS + demand("n3", createGet("z"));
/** Heals the link to n3, and leaves only n2's next attempt on it. */
const NEXT_ATTEMPT = "drop n2>n3 all?\nheal\nurge n2 > n3?";
/** Commits n2's entries, except for its very first. */
const COMMIT_LATER_ENTRIES = Array.from({ length: 20 }, (_, at) => `deliver n2>n2#${at + 2}?\n`)
  .join("");

const MANY_WRITES = Array.from({ length: 110 }, (_, at) => createAdd(`c${at + 1}`, 1));

const SHARD_PLANS = [
  plan("clients ask the wrong group", TWO_GROUPS, [
    FIRST_WRITE + ask("n3", createGet("b"), createAdd("c", 2)),
  ]),
  plan("no shard moves", TWO_GROUPS, [
    FIRST_WRITE + ask("n3", createPut("b", 5, 1), createGet("c")),
    demand("n2", SELL, createGet("d")),
  ]),
  plan("a group begins with several shards", ONE_OWNER, [
    ask("n2", createPut("a", 5, 2)) + ask("n2", createAdd("b", 2, 2)),
    ask("n2", createPut("a", 5, 2)),
    demand("n2", createGet("c"), createGet("d", 1), createGet("e", 2)),
  ]),
  plan(
    "commands keep coming",
    TWO_GROUPS,
    MANY_WRITES.map((add) => `${send("n2", add)}settle 10ms`),
  ),
  plan("a read before its shard has arrived", TWO_GROUPS, [
    `${FIRST_WRITE}${publish({ 0: "n3" })}deliver n1>n3\nexchange n3`,
    `${send("n3", createGet("b"))}exchange n3`,
    AWAIT_SHARDS + demand("n3", createGet("c", 1)),
  ]),
];

const HANDOVER_PLANS = [
  plan("a shard moves", TWO_GROUPS, [
    FIRST_MOVE + ask("n3", createGet("b")) + AWAIT_SHARDS +
    demand("n3", createGet("c", 1), createAdd("d", 2)),
    ask("n2", createGet("e")),
  ]),
  plan("a retry at the new owner", TWO_GROUPS, [
    complete("n3", createAdd("b", 2, 1)) + FIRST_MOVE,
    `${send("n3", SELL, createAdd("b", 2, 1))}run 30ms`,
    ask("n3", createGet("c"), createGet("d", 1)),
  ]),
  plan("a retry after many other writes", TWO_GROUPS, [
    FIRST_WRITE + ask("n2", ...MANY_WRITES.slice(0, 20)) + move({ 0: "n3" }),
    ask("n3", SELL) + ask("n3", createGet("b")),
  ]),
  plan("two shards leave, and one stays", ONE_OWNER, [
    `${publish({ 1: "n3", 2: "n4" })}settle 7ms`,
    send("n2", createGet("d")) + AWAIT_SHARDS,
    send("n2", createGet("a")) + send("n3", createGet("b", 1)) + demand("n4", createGet("c", 2)),
  ]),
  plan("a client asks a third group", THREE_GROUPS, [FIRST_MOVE + ask("n4", createGet("b"))]),
  plan("a command arrives as its shard leaves", TWO_GROUPS, [
    `${publish({ 0: "n3" })}${send("n2", SELL)}deliver n1>n2`,
    `deliver n2>n2#2?\n# @expect n2 send {"to": "n3"}\nrun 600ms`,
    ask("n3", createGet("b")),
  ]),
  plan("a shard moves away and back", TWO_GROUPS, [
    `${FIRST_MOVE}${send("n3", createPut("b", 7))}run 30ms`,
    `${publish({ 0: "n2" })}deliver n1>n2\nexchange n2`,
    send("n2", createGet("c")) + AWAIT_SHARDS + demand("n2", SELL, createGet("d")),
  ]),
];

const LEADER_PLANS = [
  plan("new leaders after a move", TWO_GROUPS, [
    `${FIRST_MOVE}${send("n3", createAdd("b", 2))}run 30ms`,
    changeLeaders("n2", "n3") + send("n2", createGet("c")) + ask("n3", createGet("d")),
  ]),
  plan("a crash before a configuration is committed", TWO_GROUPS, [
    `${publish({ 0: "n3" })}deliver n1>n2\ncrash n2\nrun 50ms`,
    `${ask("n3", SELL)}restart n2`,
    ask("n2", createGet("b")),
  ]),
  plan("a write is committed before the handover", TWO_GROUPS, [
    `${publish({ 0: "n3" })}exchange n1 n3\nexchange n1 n2\ndeliver n2>n3?`,
    `${send("n3", SELL)}deliver n3>n3#3?\nrun 30ms`,
    changeLeaders("n3") + ask("n3", createGet("b")),
  ]),
  plan("the old owner is shut down", TWO_GROUPS, [
    FIRST_MOVE + READ_AT_N3,
    shutDown("n2") + changeLeaders("n3") + demand("n3", createGet("b")),
  ]),
];

const RETRY_PLANS = [
  plan("a handover is lost", TWO_GROUPS, ["cut n2 > n3", FIRST_MOVE, READ_AT_N3]),
  plan("two groups swap shards, and lose messages", TWO_GROUPS, [
    `${FIRST_WRITE}partition n2 | n3`,
    move({ 0: "n3", 1: "n2" }) + changeLeaders("n2") + AWAIT_SHARDS,
    send("n2", createGet("b", 1)) + demand("n3", createGet("c")),
  ]),
  plan("two handovers wait for 30 seconds", ONE_OWNER, [
    `${FIRST_WRITE}cut n2 > n3 n4`,
    `${move({ 0: "n3" })}cut n1 > n3\n${publish({ 1: "n4" })}linger 30000ms`,
    "heal n2 > n3\nrun 300ms",
    READ_AT_N3 + demand("n4", createGet("b", 1)),
  ]),
  plan("the entry of a handover is lost", TWO_GROUPS, [
    `cut n2 > n3\n${FIRST_MOVE}${NEXT_ATTEMPT}`,
    "deliver n2>n3 all?\ndrop n3>n3 all?",
    READ_AT_N3,
  ]),
  plan("a write after the handover", TWO_GROUPS, [
    `${FIRST_WRITE}${publish({ 0: "n3" })}settle 600ms`,
    demand("n3", createAdd("b", 2)) + ask("n3", createGet("c")),
  ]),
  plan("one of two handovers is lost", ONE_OWNER, [
    `${FIRST_WRITE}cut n2 > n3\n${move({ 0: "n3", 1: "n3" })}${NEXT_ATTEMPT}`,
    "drop n2>n3?",
    READ_AT_N3 + demand("n3", createGet("b", 1)),
  ]),
  plan("a receipt for an earlier move arrives", THREE_GROUPS, [
    // A new owner that asks for its shard gets that request through: overlapping moves come later.
    `cut n2 > n3\n${FIRST_MOVE}urge n3 > n2?\ndeliver n3>n2 all?`,
    "heal\ncut n3 > n2\nrun 600ms\ncut n2 > n3",
    move({ 0: "n4" }) + move({ 0: "n2" }),
    `cut n2 > n4\n${move({ 0: "n4" })}heal n2 > n3\nheal n3 > n2\nrun 300ms`,
    AWAIT_SHARDS + demand("n4", createGet("b")),
  ]),
  plan("a read at the old owner before the receipt", TWO_GROUPS, [
    `cut n3 > n2\n${FIRST_MOVE}${complete("n3", createAdd("b", 2))}${ask("n2", createGet("c"))}`,
  ]),
  plan("a move is stuck", TWO_GROUPS, [
    shutDown("n2") + move({ 0: "n3" }) + changeLeaders("n3") + demand("n3", createAdd("a", 1, 1)),
  ]),
  plan("a receipt never comes", ONE_OWNER, [
    shutDown("n3") + move({ 1: "n3" }) + demand("n2", SELL),
  ]),
];

const CONFIG_PLANS = [
  plan("the entry of a configuration is lost", TWO_GROUPS, [
    `${publish({ 0: "n3" })}deliver n1>n2\nawait n2\ndrop n2>n2 all?`,
    "timeout n2?\ndrop n2>n2 all?",
    READ_AT_N3,
  ]),
  plan("a crash just after an announcement", TWO_GROUPS, [
    `${publish({ 0: "n3" })}deliver n1>n2\ndeliver n2>n1\ndrop n2>n2 all?`,
    changeLeaders("n2") + READ_AT_N3,
  ]),
  plan("configurations come faster than shards", THREE_GROUPS, [
    `${FIRST_WRITE}pause n2\n${move({ 0: "n3" })}${move({ 0: "n4" })}resume n2`,
    AWAIT_SHARDS + demand("n4", createGet("b")),
  ]),
  plan("a group misses a configuration", THREE_GROUPS, [
    `crash n3\n${FIRST_MOVE}${move({ 0: "n4" })}cut n2 > n3\nrestart n3\nrun 600ms`,
    AWAIT_SHARDS + demand("n4", createGet("c")),
  ]),
  plan("an old configuration is committed late", TWO_GROUPS, [
    `${publish({})}${publish({ 1: "n2" })}deliver n1>n2 all\nexchange n1 n3`,
    `timeout n2?\n${COMMIT_LATER_ENTRIES}timeout n3?\nexchange n3\n`.repeat(5),
    `deliver n3>n2 all?\n${COMMIT_LATER_ENTRIES}deliver n2>n3 all?\nexchange n3`,
    AWAIT_SHARDS + demand("n2", createGet("a", 1)),
  ]),
];

const LATE_PLANS = [
  plan("a handover arrives before its configuration", TWO_GROUPS, [
    `${FIRST_WRITE}cut n1 > n3\n${move({ 0: "n3" })}${READ_AT_N3}`,
  ]),
  plan("a handover arrives two configurations early", TWO_GROUPS, [
    `${FIRST_WRITE}pause n3\n${publish({})}${move({ 0: "n3" })}resume n3`,
    "deliver n2>n3 all?\nexchange n3",
    `${send("n3", createAdd("b", 2))}exchange n3`,
    // n3 first hears only of configuration 1, in which the shard still belongs to n2.
    "deliver n1>n3\ncut n1 > n3\nrun 150ms",
    READ_AT_N3,
  ]),
  plan("a handover arrives twice", TWO_GROUPS, [
    `cut n3 > n2\n${FIRST_MOVE}${complete("n3", createAdd("b", 2))}run 300ms`,
    ask("n3", createGet("c")),
  ]),
  plan("an old handover arrives as its shard leaves", THREE_GROUPS, [
    `cut n3 > n2\n${FIRST_MOVE}urge n2 > n3?`,
    `${publish({ 0: "n4" })}deliver n1>n3\ntimeout n3?\ndeliver n2>n3 all?\nrun 600ms`,
    complete("n4", createAdd("b", 2)) + ask("n3", createGet("c")),
  ]),
  plan("a second move overlaps the first", THREE_GROUPS, [
    `cut n3 > n2 n4\n${FIRST_MOVE}${complete("n3", createAdd("b", 2))}`,
    move({ 0: "n4" }) + ask("n4", createGet("c")),
  ]),
  plan("an old handover arrives after its shard has left", THREE_GROUPS, [
    `cut n3 > n2\n${FIRST_MOVE}${move({ 0: "n4" })}`,
    complete("n4", createAdd("b", 2)) + ask("n3", createGet("c")),
    `cut n4 > n3\n${move({ 0: "n3" })}${ask("n3", createGet("d"))}`,
  ]),
];

/** Short scripts that each test one instruction. The README says which stage they belong to. */
export const STAGE_PLANS = [
  ...SHARD_PLANS,
  ...HANDOVER_PLANS,
  ...LEADER_PLANS,
  ...RETRY_PLANS,
  ...CONFIG_PLANS,
  ...LATE_PLANS,
];

/** Creates a script in which all messages take equally long, so none overtakes another by chance. */
function plan(name: string, cluster: Cluster, lines: readonly string[]): Plan {
  return scriptedPlan(name, { ...cluster, faults: { delayMs: [5, 5] } }, lines.join("\n"));
}
