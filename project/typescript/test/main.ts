/** `npm test` plays many runs, and reports the first broken rule with the shortest run it finds. */
import "../host/refuse_old_node.ts";
import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import { attempt, type Run } from "./attempt.ts";
import { findFailure } from "./find_failure.ts";
import { format, tell } from "./story.ts";

const SHRINKING_EVENTS_MAX = 300_000;
/** Matches `let`, a static field, or a constant that isn't a plain value. */
const MODULE_STATE = /^(export )?(let |var |const .*= (new |[[{]|\w+\()).*|\bstatic [^(\n]*=.*/gm;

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

const warning = warnOfModuleState();
process.chdir("test"); // A node that bypasses `system` must not reach the real data/.

const { SEED = "", SEEDS = "300" } = process.env;
if (!/^(\d+(\.\d+)?)? [1-9]\d*$/.test(`${SEED} ${SEEDS}`)) {
  console.error("SEED must name a run, such as 7.12. SEEDS must be a count, such as 5000.");
  process.exit(1);
}
const found = SEED ? attempt(SEED) : findFailure(Number(SEEDS));
const run = SEED || found === undefined ? found : shrink(found);
if (SEED) console.log(`${run!.events.map(format).join("\n")}\n`);
if (run?.failure === undefined) console.log(`No rule was broken. Runs: ${SEED ? 1 : SEEDS}.`);
else {
  console.log(`${tell(run.failure, run.events)}\n${warning}`);
  console.log(`Repeat this run: SEED=${run.name} npm test`);
  process.exitCode = 1;
}
