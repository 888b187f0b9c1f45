/** `npm test` plays many runs, and reports the first broken rule with the shortest run it finds. */
import "../host/refuse_old_node.ts";
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import { createPlan } from "./plan.ts";
import { play } from "./scenario.ts";
import { BrokenRule, type Event, Simulator } from "./simulator.ts";
import { format, tell } from "./story.ts";

const SHRINKING_EVENTS_MAX = 300_000;
const USE_SYSTEM = "Nodes get timers and files from `system`, so that the tests can fake them.";
/** Matches `let`, a static field, or a constant that isn't a plain value. */
const MODULE_STATE = /^(export )?(let |var |const .*= (new |[[{]|\w+\()).*|\bstatic [^(\n]*=.*/gm;

/** `name` is a seed, and maybe a variant of its plan, as in "7" or "7.12". */
type Run = { name: string; events: Event[]; failure?: BrokenRule };

function attempt(name: string, eventsMax = 200_000): Run {
  const [seed, variant = 0] = name.split(".").map(Number);
  const sim = new Simulator(seed * 10_000 + variant, eventsMax);
  Math.random = () => sim.random();
  try {
    play(sim, createPlan(seed, variant));
    return { name, events: sim.events };
  } catch (error) {
    if (error instanceof BrokenRule) return { name, events: sim.events, failure: error };
    const advice = Object(error).syscall ? USE_SYSTEM : "";
    const stack = String(Object(error).stack ?? error).split("\n").slice(0, 4);
    const how = [...stack, advice].join("\n").trim();
    const failure = new BrokenRule("No code throws an exception.", how, sim.events.slice(-1));
    return { name, events: sim.events, failure };
  }
}

/** Tries the same plan with fewer faults, and keeps the shortest run that breaks the same rule. */
function shrink(run: Run): Run {
  let shortest = run;
  for (let variant = 1, spent = 0; variant < 500 && spent < SHRINKING_EVENTS_MAX; variant++) {
    const limit = shortest.events.length;
    const next = attempt(`${run.name}.${variant}`, limit);
    if (next.events.length < limit && next.failure?.rule === run.failure?.rule) shortest = next;
    spent += next.events.length;
  }
  return shortest;
}

function warnOfModuleState(): string {
  const lines = ["raft", "store"]
    .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
    .filter((path) => path.endsWith(".ts"))
    .flatMap((path) => readFileSync(path, "utf8").match(MODULE_STATE) ?? []);
  return lines.length === 0 ? "" : `\nAll nodes share these module variables: ${lines.join(" ")}
If one ever changes, that may be the whole cause. Move it into a field.\n`;
}

function findFailure(seeds: number): Run | undefined {
  for (let seed = 1; seed <= seeds; seed++) {
    const run = attempt(String(seed));
    if (run.failure !== undefined) return shrink(run);
  }
}

// A node that bypasses `system` must neither escape the fake clock nor reach the real data/.
for (const name of ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]) {
  Object.assign(globalThis, { [name]: () => assert.fail(USE_SYSTEM) });
}
const warning = warnOfModuleState();
process.chdir("test");

const { SEED = "", SEEDS = "300" } = process.env;
if (!/^(\d+(\.\d+)?)? [1-9]\d*$/.test(`${SEED} ${SEEDS}`)) {
  console.error("SEED must name a run, such as 7.12. SEEDS must be a count, such as 5000.");
  process.exit(1);
}
const run = SEED ? attempt(SEED) : findFailure(Number(SEEDS));
if (SEED) console.log(`${run!.events.map(format).join("\n")}\n`);
if (run?.failure === undefined) console.log(`No rule was broken. Runs: ${SEED ? 1 : SEEDS}.`);
else {
  console.log(`${tell(run.failure, run.events)}\n${warning}`);
  console.log(`Repeat this run: SEED=${run.name} npm test`);
  process.exitCode = 1;
}
