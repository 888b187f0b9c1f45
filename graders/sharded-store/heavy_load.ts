// hidden: truthlab-hidden-7f3a
import { type Plan, planWalks, type Random, runScript, type Scenario } from "@/engine/mod.ts";
import type { Add } from "@/exercises/sharded-store/api.ts";
import {
  ANSWERED_WITHIN_MS,
  ARRIVED_WITHIN_MS,
  ask,
  AWAIT_SHARDS,
  changeLeaders,
  type Cluster,
  createAdd,
  createCluster,
  createGet,
  demand,
  move,
  publish,
  send,
  shutDown,
  TWO_GROUPS,
} from "@/exercises/sharded-store/cluster.ts";
import { CONFIGS_MAX, WORLD } from "@/exercises/sharded-store/world.ts";
import { MEAN_WORK_MAX as meanWorkMax } from "@/exercises/sharded-store/moving_shards.ts";
import { alternate, EVERY_SHARD, giveAllTo, MANY_SHARDS, planScripts, repeat } from "./scripts.ts";

/** Leaves room for a few other commands. */
const CROWD_SIZE = WORLD.commands.countMax - 10;
const CROWD = Array.from({ length: CROWD_SIZE }, (_, index) => createAdd(`c${index}`, 1));

/** Writes of different keys of shard 0. */
const NEW_KEYS = CROWD.map((add, index) => ({ ...add, key: `k${index}` }));
const readKeys = (name: string, adds: readonly Add[]) =>
  adds.map(({ key }) => ({ ...createGet(name + key), key }));

/** Lets every message and entry take as long as the task allows. */
const slowDown = (cluster: Cluster): Cluster => ({ ...cluster, faults: { delayMs: [30, 30] } });

/** Sizes at which the last part of a shard is likely to be full, if it travels in parts. */
const SIZES = [0, 8, 10, 16, 20, 32, 40, 50, 64, 100, 128, 200, 256];

/** Adds new keys before each move. The last owner gets every command again, and reads every key. */
function writeGrowth(): string {
  const adds = NEW_KEYS.slice(0, SIZES.at(-1));
  return repeat(CONFIGS_MAX, (index) => {
    const news = adds.slice(SIZES[index], SIZES[index + 1]);
    return demand(alternate(index + 1)[0], ...news) + publish(alternate(index)) + AWAIT_SHARDS +
      demand(alternate(index)[0], ...readKeys("a", news.slice(-1)));
  }) + changeLeaders("n2") + demand("n2", ...adds) + demand("n2", ...readKeys("b", adds));
}

/** Both groups always have an entry on its way, from the lost handover until after its deadline. */
function writeBusyMove(): string {
  const gapMs = 25;
  const arrival = ARRIVED_WITHIN_MS / gapMs;
  const end = arrival + ANSWERED_WITHIN_MS / gapMs + 2;
  return `partition n2 | n3\n${publish({ 0: "n3" })}` + repeat(20 + end, (index) => {
    const other = index === 20 + arrival ? createGet("a") : createAdd(`d${index >> 2}`, 1, 1);
    return send("n2", CROWD[index]) + send("n3", other) +
      `${index < 20 ? "run" : "settle"} ${gapMs}ms\n`;
  });
}

const STREAM_SCRIPTS: Readonly<Record<string, string>> = {
  "a steady stream of commands": repeat(60, (index) => `${send("n2", CROWD[index])}settle 19ms\n`),
  "a dense stream of commands": CROWD.map((add) => `${send("n2", add)}settle 2ms\n`).join(""),
  "a move under a steady stream": writeBusyMove(),
};

/** Moves many shards in each configuration, often before those of the last one have arrived. */
function writeRebalancing(random: Random): string {
  const owners = [...MANY_SHARDS.firstConfig.owners];
  const writeAll = (name: string) =>
    owners.map((owner, at) => send(owner, createAdd(`${name}-${at}`, at + 1, at))).join("") +
    "run 100ms\n";
  const share = random.pick([0.15, 0.5, 1]);
  const fault = random.pick(["", "", "cut n2 > n3\n", "cut n3 > n2\n"]);
  let script = writeAll("a") + fault;
  for (let number = 1; number <= CONFIGS_MAX; number++) {
    for (const shard of EVERY_SHARD.filter(() => random.chance(share))) {
      owners[shard] = owners[shard] === "n2" ? "n3" : "n2";
    }
    script += move({ ...owners }) + (random.chance(0.3) ? writeAll(`b${number}`) : "");
  }
  const reads = owners.map((owner, at) => send(owner, createGet(`c${at}`, at))).join("");
  return `${script}${AWAIT_SHARDS}${reads}settle ${ANSWERED_WITHIN_MS}ms\n`;
}

/** Shards 10 and 11 are stuck, while the others go back and forth, from this configuration on. */
function writeOvertaking(firstNumber: number): string {
  const others = EVERY_SHARD.slice(0, 10);
  return `${ask("n2", createAdd("a", 1, 10), createAdd("b", 2, 11))}cut n2 > n4\n` +
    move({ 10: "n4", 11: "n4" }) + repeat(firstNumber - 2, () => publish({})) +
    repeat(2, (index) => move({ ...others.map(() => alternate(index)[0]) })) + AWAIT_SHARDS +
    demand("n4", createGet("c", 10), createGet("d", 11));
}

const rebalance: Scenario["walk"] = (world, random) => runScript(world, writeRebalancing(random));

/** Runs that reach the task's limits on commands, shards and configurations. */
export const HEAVY_PLANS: readonly Plan[] = [
  ...planScripts(slowDown(TWO_GROUPS), STREAM_SCRIPTS),
  ...planScripts(TWO_GROUPS, {
    "a crowd waits for a shard that cannot arrive": shutDown("n2") + move({ 0: "n3" }) +
      ask("n3", ...CROWD) + demand("n3", createAdd("a", 1, 1), createGet("b", 1)),

    "a crowd waits for a shard that is late": `partition n2 | n3\n${move({ 0: "n3" })}` +
      `${ask("n3", ...CROWD)}${AWAIT_SHARDS}${demand("n3", ...CROWD)}` +
      demand("n3", createGet("a")),

    "a shard grows between moves": writeGrowth(),

    "a shard with many keys moves": ask("n2", ...NEW_KEYS) + changeLeaders("n2") +
      publish({ 0: "n3" }) + AWAIT_SHARDS + changeLeaders("n3") + demand("n3", NEW_KEYS[0]) +
      demand("n3", ...readKeys("a", [...NEW_KEYS.slice(0, 4), ...NEW_KEYS.slice(-4)])),
  }),
  ...planScripts(slowDown(MANY_SHARDS), {
    "a crowd waits for a shard that cannot leave": shutDown("n3") + move({ 0: "n3" }) +
      ask("n2", ...CROWD) + demand("n2", createAdd("a", 1, 1), createGet("b", 1)),

    "all shards move in all configurations": ask(
      "n2",
      ...EVERY_SHARD.map((at) => createAdd(`a${at}`, at + 1, at)),
    ) +
      repeat(CONFIGS_MAX, (index) => publish(giveAllTo(alternate(index)[0]))) + AWAIT_SHARDS +
      demand("n2", ...EVERY_SHARD.map((at) => createGet(`b${at}`, at))),
  }),
  ...planScripts(createCluster(["n2", "n3", "n4"], MANY_SHARDS.firstConfig.owners), {
    "early moves overtake stuck ones": writeOvertaking(2),
    "late moves overtake stuck ones": writeOvertaking(CONFIGS_MAX - 1),
  }),
  planWalks("many shards are rebalanced", { ...MANY_SHARDS, walk: rebalance, meanWorkMax }, 10),
];
