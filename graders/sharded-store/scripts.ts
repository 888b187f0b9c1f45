// hidden: truthlab-hidden-7f3a
import { OUTAGE_MS_MAX, type Plan, scriptedPlan } from "@/engine/mod.ts";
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
} from "@/exercises/sharded-store/cluster.ts";
import type { Move } from "@/exercises/sharded-store/controller.ts";
import { CONFIGS_MAX, SHARDS_MAX, WORLD } from "@/exercises/sharded-store/world.ts";

const SELL = createAdd("a", 1);
const LINGER = `linger ${OUTAGE_MS_MAX - 3_000}ms\n`;
const READ_AT_N3 = AWAIT_SHARDS + demand("n3", createGet("b"));

export const repeat = (length: number, write: (index: number) => string): string =>
  Array.from({ length }, (_, index) => write(index)).join("");

/** Gives shard 0 to n3, back to n2, and so on. */
export const alternate = (index: number) => ({ 0: index % 2 === 0 ? "n3" : "n2" });

/**
 * Like `alternate`, but the last configuration also gives shard 1 to n2. Otherwise a group that is
 * far behind could happen to hold all that it should.
 */
const alternateToEnd = (index: number): Move["to"] =>
  index === CONFIGS_MAX - 1 ? { 0: "n2", 1: "n2" } : alternate(index);

/** Follows a long wait after which n3 has shard 0. The groups must be as quick as before it. */
const MORE_MOVES = `partition n2 | n3\n${
  repeat(CONFIGS_MAX - 1, (index) => publish(alternateToEnd(index + 1)))
}run 600ms\n${AWAIT_SHARDS}${demand("n2", createAdd("d", 2), createGet("e", 1))}`;

export const MANY_SHARDS = createCluster(["n2", "n3"], Array(SHARDS_MAX).fill("n2"));
export const EVERY_SHARD = [...MANY_SHARDS.firstConfig.owners.keys()];
export const giveAllTo = (group: string) => ({ ...EVERY_SHARD.map(() => group) });

const TWO_GROUP_SCRIPTS: Readonly<Record<string, string>> = {
  "a shard moves": complete("n2", SELL) + move({ 0: "n3" }) + ask("n3", createGet("b")) +
    AWAIT_SHARDS +
    demand("n3", createGet("c")),

  "retries at both owners": complete("n2", SELL) + complete("n3", createAdd("b", 1, 1)) +
    move({ 0: "n3" }) +
    ask("n3", SELL, createAdd("b", 1, 1)) + ask("n3", createGet("c"), createGet("d", 1)) +
    ask("n2", createGet("e")) + ask("n3", createGet("c")) + AWAIT_SHARDS +
    demand("n3", SELL, createGet("c")),

  "a put is retried after its shard returns": complete("n2", createPut("a", 5)) +
    move({ 0: "n3" }) +
    complete("n3", createPut("b", 7)) + move({ 0: "n2" }) + ask("n2", createGet("c")) +
    complete("n2", createPut("d", 9)) + complete("n2", createPut("b", 7)) +
    ask("n2", createGet("e")),

  "a shard returns with a zero": complete("n2", createPut("a", 5)) + move({ 0: "n3" }) +
    complete("n3", createPut("b", 0)) + move({ 0: "n2" }) + ask("n2", createGet("c")),

  "the entry of a command is lost": `${send("n2", SELL)}drop n2>n2 all?\n${demand("n2", SELL)}`,

  "a handover arrives before its configuration": `${complete("n2", SELL)}cut n1 > n3\n` +
    `${move({ 0: "n3" })}# @expect n3 deliver {"from": "n3"}\n${READ_AT_N3}`,

  "the entry of a handover is lost": `${complete("n2", SELL)}pause n3
    ${move({ 0: "n3" })}resume n3
    deliver n1>n3 all
    exchange n3
    deliver n2>n3 all?
    # @expect n3 send {"message": {"type": "log:install"}}
    drop n3>n3 all?
    ${READ_AT_N3}`,

  "both groups get new leaders after a move": complete("n2", SELL) + move({ 0: "n3" }) +
    changeLeaders("n2", "n3") + READ_AT_N3,

  "two groups swap empty shards": publish({ 0: "n3", 1: "n2" }) + AWAIT_SHARDS +
    send("n2", createGet("a", 1)) + demand("n3", createGet("b")),

  "the entries of a configuration are lost": `${publish({ 0: "n3" })}deliver n1>n2\n` +
    `deliver n1>n3\ndrop n2>n2 all?\ndrop n3>n3 all?\n${AWAIT_SHARDS}${demand("n3", SELL)}`,

  "only the old leaders hear of a configuration": `${publish({ 0: "n3" })}` +
    ["n2", "n3"].map((group) =>
      `deliver n1>${group}\ndeliver ${group}>n1\ndrop ${group}>${group} all?\n`
    ).join("") + changeLeaders("n2", "n3") + AWAIT_SHARDS + demand("n3", SELL),

  "a configuration that moves nothing": publish({}) + move({ 0: "n3" }) + AWAIT_SHARDS +
    demand("n3", SELL),

  "a shard leaves for a group that is shut down": shutDown("n3") + move({ 0: "n3" }) +
    ask("n2", createGet("a")) + changeLeaders("n2") + ask("n2", createGet("b")),

  "a shard waits for a group that is shut down": shutDown("n2") + move({ 0: "n3" }) +
    demand("n3", createAdd("a", 1, 1)) + move({}) + changeLeaders("n3") +
    demand("n3", createGet("b", 1)),

  "the old owner is shut down": complete("n2", SELL) + publish({ 0: "n3" }) + AWAIT_SHARDS +
    shutDown("n2") + demand("n3", createGet("b")) + changeLeaders("n3") +
    demand("n3", SELL, createGet("c")),

  "a shard goes back and forth": repeat(
    CONFIGS_MAX,
    (index) => move(alternate(index)) + ask(alternate(index)[0], createAdd(`a${index}`, 1)),
  ) + complete("n2", createAdd("a0", 1)) + ask("n2", createGet("b")) + AWAIT_SHARDS +
    demand("n2", createGet("c")),

  ...Object.fromEntries(["n2", "n3"].flatMap((group) => [
    [
      `${group} misses all configurations`,
      `${complete("n2", SELL)}crash ${group}\n` +
      repeat(CONFIGS_MAX, (index) => `${publish(alternateToEnd(index))}run 250ms\n`) +
      AWAIT_SHARDS +
      demand("n2", createGet("b"), createGet("c", 1)),
    ],
    [
      `${group} is down for minutes during a move`,
      `${complete("n2", SELL)}cut n2 > n3\n${move({ 0: "n3" })}crash ${group}\n${LINGER}` +
      send(group === "n2" ? "n3" : "n2", createGet("b")) + AWAIT_SHARDS +
      demand("n3", createGet("c")) + MORE_MOVES,
    ],
  ])),

  "a shard is due back from a group that is down": `${complete("n2", SELL)}cut n3 > n2\n` +
    `${move({ 0: "n3" })}${complete("n3", createAdd("b", 2))}crash n3\n${
      move({ 0: "n2" })
    }${LINGER}` +
    ask("n2", createGet("c")) + AWAIT_SHARDS + demand("n2", createGet("d")),

  "a retry comes minutes after the move": complete("n2", SELL) + move({ 0: "n3" }) + LINGER +
    complete("n3", SELL) + ask("n3", createGet("b")) + MORE_MOVES,
};

/**
 * Shard 0 reaches n3, but n2 never learns that, and may keep its copy. n3's first messages get
 * through, since it may have to ask for the shard.
 */
const UNCONFIRMED_MOVE = `${complete("n2", SELL)}pause n2\n${move({ 0: "n3" })}resume n2
  deliver n1>n2 all
  exchange n2
  deliver n3>n2 all?
  cut n3 > n2
  run 600ms
  ${complete("n3", createAdd("b", 2))}`;

/** The routes by which shard 0 returns to n2, without any news of the first move. */
const WAYS_BACK: Readonly<Record<string, string>> = {
  "from n3": `cut n2 > n3\nrun 100ms\nheal n3 > n2\n${move({ 0: "n2" })}`,
  "through n4": move({ 0: "n4" }) + complete("n4", createAdd("c", 4)) + move({ 0: "n2" }),
};

/** n2 must prefer the shard that returns to its old copy, and send the right one when it leaves. */
function writeReturn(wayBack: string): string {
  const audit = (group: string, name: string) =>
    complete(group, createGet(`${name}1`)) + complete(group, createAdd("b", 2)) +
    complete(group, createAdd(`${name}2`, 8)) + complete(group, createGet(`${name}3`));
  return `${wayBack}${audit("n2", "d")}cut n2 > n3\nheal n3 > n2\n${move({ 0: "n3" })}` +
    `heal\nrun 600ms\n${audit("n3", "e")}`;
}

const THREE_GROUP_SCRIPTS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.entries(WAYS_BACK).flatMap(([way, lines]) => [
      [`a shard returns ${way} to its old copy`, UNCONFIRMED_MOVE + writeReturn(lines)],
      [
        `a shard returns ${way} to a new leader`,
        UNCONFIRMED_MOVE + writeReturn(changeLeaders("n2") + lines),
      ],
    ]),
  ),

  "three shards move in a ring": publish({ 0: "n3", 1: "n4", 2: "n2" }) + AWAIT_SHARDS +
    send("n2", createGet("a", 2)) + send("n3", createGet("b")) + demand("n4", createGet("c", 1)),

  "a retry two owners later": complete("n2", SELL) + move({ 0: "n3" }) + move({ 0: "n4" }) +
    complete("n4", SELL) + ask("n4", createGet("b")),

  "a shard passes through a group that is down": `${complete("n2", SELL)}crash n3\n` +
    move({ 0: "n3" }) + move({ 0: "n4" }) + ask("n4", createGet("b")) + AWAIT_SHARDS +
    demand("n4", createGet("c")),

  "a shard is due to leave a group that is down": `${complete("n2", SELL)}cut n3 > n2\n` +
    `${move({ 0: "n3" })}${complete("n3", createAdd("b", 2))}crash n3\n${
      move({ 0: "n4" })
    }${LINGER}` +
    ask("n4", createGet("c")) + ask("n2", createGet("d")) + AWAIT_SHARDS +
    demand("n4", createGet("e")),

  "shards come from two groups": complete("n2", SELL) + complete("n3", createAdd("b", 1, 1)) +
    `crash n3\n${move({ 0: "n4", 1: "n4" })}${ask("n4", createGet("c", 1))}restart n3\n` +
    `run 900ms\n${ask("n4", SELL, createAdd("b", 1, 1))}` +
    ask("n4", createGet("d"), createGet("e", 1)),
};

const MANY_SHARD_SCRIPTS: Readonly<Record<string, string>> = {
  "one of many shards cannot leave": shutDown("n3") + move({ 1: "n3" }) +
    demand("n2", createAdd("a", 1), createGet("b", 10)),

  ...Object.fromEntries([["n2", "n3"], ["n3", "n2"]].map(([stays, stops]) => [
    `configurations pile up while ${stops} is shut down`,
    publish({ 0: "n3" }) + READ_AT_N3 +
    shutDown(stops) +
    repeat(CONFIGS_MAX - 1, (index) => `${publish({ [index % 10 + 2]: "n3" })}run 250ms\n`) +
    LINGER + demand(stays, createAdd("a", 1, stays === "n2" ? 1 : 0)),
  ])),

  "one of two handovers is lost":
    `${complete("n2", createAdd("c", 1))}${publish({ 0: "n3", 1: "n3" })}deliver n1>n2\n` +
    `deliver n1>n3\nexchange n2\nexchange n3\ndrop n2>n3?\ndeliver all\n` +
    `# @expect n3 send {"to": "n2", "message": {"shard": 1}}\n${AWAIT_SHARDS}` +
    demand("n3", createGet("a"), createGet("b", 1)),

  "many shards move at once": ask("n2", ...EVERY_SHARD.map((at) => createAdd(`a${at}`, 1, at))) +
    publish(giveAllTo("n3")) + AWAIT_SHARDS +
    demand("n3", ...EVERY_SHARD.map((shard) => createGet(`b${shard}`, shard))),

  // Both handovers could be called "111": shard 11 in configuration 1, and shard 1 in 11.
  "two handovers with the same digits": ask("n2", createAdd("c", 1, 1), createAdd("d", 2, 11)) +
    `partition n2 | n3\n${move({ 11: "n3" })}${repeat(9, () => publish({}))}` + move({ 1: "n3" }) +
    AWAIT_SHARDS +
    demand("n3", createGet("a", 1), createGet("b", 11)),
};

export function planScripts(cluster: Cluster, scripts: Record<string, string>): Plan[] {
  return Object.entries(scripts).map(([name, script]) => scriptedPlan(name, cluster, script));
}

export const SCRIPTED_PLANS: readonly Plan[] = [
  ...planScripts(TWO_GROUPS, TWO_GROUP_SCRIPTS),
  ...planScripts(THREE_GROUPS, THREE_GROUP_SCRIPTS),
  ...planScripts(MANY_SHARDS, MANY_SHARD_SCRIPTS),
];

/** Runs in which the first command is retried after many others and a move, shortest first. */
export const LONG_PLANS: readonly Plan[] = [20, 130, WORLD.commands.countMax - 2].map((count) =>
  scriptedPlan(
    `a retry after ${count} commands`,
    TWO_GROUPS,
    complete("n2", SELL) +
      // The longest run leaves room for the first command, the move and the read.
      repeat(
        Math.min(count, WORLD.commands.countMax - 3),
        (index) => `${send("n2", createAdd(`c${index}`, 1))}run 10ms\n`,
      ) +
      `run 150ms\n${move({ 0: "n3" })}${complete("n3", SELL)}${ask("n3", createGet("b"))}`,
  )
);
