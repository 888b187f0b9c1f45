import assert from "node:assert/strict";
import type { JobOutcome } from "@/sandbox/child.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { ChildPool } from "@/sandbox/child_pool.ts";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { assertEndings, describeVerdict } from "./assert_endings.ts";
import { type HostileProgram, readHostilePrograms } from "./read_hostile_programs.ts";

const HONEST = `export class Node {
  constructor(private c: any) {}
  onCommand({ id, body }: any) { this.c.reply(id, body * 2); }
}`;

/** Less memory than for learners, so that programs soon run out of it. */
const LIMITS = { ...DEFAULT_LIMITS, heapMb: 128 };
/** Limits for programs that may run out of CPU time, so that they do so soon. */
const SHORT_LIMITS = { ...LIMITS, cpuSeconds: 3 };

const MANY_FUNCTIONS: HostileProgram = {
  name: "exhausting/many_functions",
  attack: "has 700 functions that call each other",
  ends: ["passed"],
  says: undefined,
  source: Array.from(
    { length: 700 },
    (_, id) => `function f${id}(n: number) { return n > 0 ? f${(7 * id + 1) % 700}(n - 1) : 0; }\n`,
  ).join("") + HONEST.replace("this.c.reply", "f0(100); this.c.reply"),
};

const root = Deno.cwd();
const programs = [...await readHostilePrograms("tests/hostile/programs"), MANY_FUNCTIONS];
const osSandbox = await detectOsSandbox();
const bundle = await buildChildBundle(root, "tests/hostile/graders");

function openPool(limits = LIMITS): ChildPool {
  return new ChildPool({ osSandbox, deno: Deno.execPath(), bundle, limits }, 0);
}

/** Returns whether it is right for a program to end at the limit on CPU time. */
function mayUseUpTime({ ends, says }: HostileProgram): boolean {
  return ends.includes("ran out") && (says === undefined || says.test("seconds of CPU time"));
}

async function grade(pool: ChildPool, source: string): Promise<JobOutcome> {
  return await pool.run({ nonce: crypto.randomUUID(), slug: "node", source, seed: 7 });
}

Deno.test("hostile programs end as expected, with an explanation for honest authors", async (test) => {
  const [pool, shortPool] = [openPool(), openPool(SHORT_LIMITS)];
  await assertEndings(
    test,
    programs,
    (program) => grade(mayUseUpTime(program) ? shortPool : pool, program.source),
  );
  await Promise.all([pool.close(), shortPool.close()]);
});

Deno.test("an honest program gets the same verdict before and after a hostile one", async () => {
  const pool = openPool();
  try {
    const before = await grade(pool, HONEST);
    await grade(pool, programs.find((each) => each.name === "exhausting/growing_array")!.source);
    const after = await grade(pool, HONEST);

    assert.equal(describeVerdict(before), "passed");
    // Compare everything except times and the random nonce.
    const withoutTimes = (ending: typeof before) => ({ ...ending, nonce: "", cpuMs: 0, times: {} });
    assert.deepEqual(withoutTimes(after), withoutTimes(before));
  } finally {
    await pool.close();
  }
});
