import { locateImage } from "@/languages/images.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { ChildPool } from "@/sandbox/child_pool.ts";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { assertEndings } from "./assert_endings.ts";
import { readHostilePrograms } from "./read_hostile_programs.ts";

/**
 * More CPU time than learners get. Some programs must run out of fuel or memory, and on a slow
 * machine they would reach the usual time limit first.
 */
const LIMITS = { ...DEFAULT_LIMITS, cpuSeconds: 120 };

const root = Deno.cwd();
// Built outside of the test: if the bundle is new, esbuild leaves a message port open.
const bundle = await buildChildBundle(root, "tests/hostile/graders");

Deno.test("hostile programs in Python end as expected", async (test) => {
  const programs = await readHostilePrograms("tests/hostile/python_programs");
  const job = {
    slug: "node",
    seed: 7,
    language: PYTHON.name,
    api: await Deno.readTextFile("tests/hostile/graders/node/api.py"),
    image: await Deno.readFile(await locateImage(root, PYTHON)),
  };
  const osSandbox = await detectOsSandbox();
  const pool = new ChildPool({ osSandbox, deno: Deno.execPath(), bundle, limits: LIMITS }, 0);

  await assertEndings(
    test,
    programs,
    ({ source }) => pool.run({ ...job, source, nonce: crypto.randomUUID() }),
  );

  await pool.close();
});
