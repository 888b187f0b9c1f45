import assert from "node:assert/strict";
import type { JobOutcome } from "@/sandbox/child.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { ChildPool } from "@/sandbox/child_pool.ts";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { type HostileProgram, readHostilePrograms } from "./read_hostile_programs.ts";

const HONEST = `export class Node {
  constructor(private c: any) {}
  onCommand({ id, body }: any) { this.c.reply(id, body * 2); }
}`;

/** Less memory than for learners, so that programs soon run out of it. */
const LIMITS = { ...DEFAULT_LIMITS, heapMb: 128 };
/** Limits for programs that may run out of CPU time, so that they do so soon. */
const SHORT_LIMITS = { ...LIMITS, cpuSeconds: 3 };
const WORKERS = navigator.hardwareConcurrency;

const root = Deno.cwd();
const programs = await readHostilePrograms("tests/hostile/programs");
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

/** Formats a verdict as the header of a hostile program names it, such as `failed: answers`. */
function describeVerdict(ending: JobOutcome): string {
  if (ending.kind !== "done") return ending.kind;
  const failed = ending.checks.find((check) => check.verdict === "failed");
  return failed === undefined ? ending.verdict : `failed: ${failed.name}`;
}

/** Returns the parts of a verdict that a learner reads. */
function messagesOf(ending: JobOutcome): string {
  if (ending.kind === "done") return ending.checks.map((check) => check.message).join("\n");
  return "reason" in ending ? ending.reason : "";
}

async function gradeAll(): Promise<Map<HostileProgram, JobOutcome>> {
  const [pool, shortPool] = [openPool(), openPool(SHORT_LIMITS)];
  const endings = new Map<HostileProgram, JobOutcome>();
  const waiting = [...programs];
  const runWorker = async () => {
    for (let program = waiting.shift(); program !== undefined; program = waiting.shift()) {
      endings.set(program, await grade(mayUseUpTime(program) ? shortPool : pool, program.source));
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, runWorker));
  await Promise.all([pool.close(), shortPool.close()]);
  return endings;
}

Deno.test("hostile programs end as expected, with an explanation for honest authors", async (test) => {
  const endings = await gradeAll();
  for (const program of programs) {
    await test.step(`${program.name}: ${program.attack}`, () => {
      const ending = endings.get(program)!;
      const text = messagesOf(ending);
      assert.ok(
        program.ends.includes(describeVerdict(ending)),
        `${describeVerdict(ending)}: ${text}`,
      );
      if (program.says !== undefined) assert.match(text, program.says);
    });
  }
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
