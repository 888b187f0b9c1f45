import assert from "node:assert/strict";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { runDenoTest } from "./run_deno_test.ts";

/** Runs a test file with the real Deno. Once the file calls `hang()`, the run counts as hung. */
async function runTestFile(source: string, jobs = "2") {
  const folder = await Deno.makeTempDir();
  const mark = `${folder}/hangs`;
  const hang = `function hang() { Deno.mkdirSync(${JSON.stringify(mark)}); for (;;); }`;
  await Deno.writeTextFile(`${folder}/one_test.ts`, `${source}\n${hang}`);
  const watchdog = new AbortController();
  let resultCount = 0;
  const running = runDenoTest(
    [
      "--no-config",
      "--parallel",
      "--allow-run",
      `--allow-write=${folder}`,
      `${folder}/one_test.ts`,
    ],
    { env: { DENO_JOBS: jobs }, signal: watchdog.signal, onResult: () => resultCount++ },
  );
  if (source.includes("hang()")) {
    await waitUntil("the file hangs", () => Deno.stat(mark).catch(() => false));
    watchdog.abort();
  }
  const result = await running;
  await Deno.remove(folder, { recursive: true });
  return { ...result, resultCount };
}

const PASSES = `Deno.test("it adds", () => console.log("chatter"));\n`;

Deno.test("runDenoTest() counts tests that pass, and has no details", async () => {
  assert.deepEqual(await runTestFile(PASSES + PASSES), {
    counts: { passed: 2, failed: 0, skipped: 0 },
    details: "",
    resultCount: 2,
  });
});

Deno.test("runDenoTest() describes only the tests that fail", async () => {
  const { counts, details } = await runTestFile(
    `${PASSES}Deno.test("it divides", () => { throw new Error("by zero"); });`,
  );

  assert.deepEqual(counts, { passed: 1, failed: 1, skipped: 0 });
  assert.match(details, /it divides => .*one_test\.ts:2.*Error: by zero/s);
  assert.doesNotMatch(details, /it adds/);
});

Deno.test("runDenoTest() fails a test that hangs, with its name, on one core and on two", async () => {
  for (const jobs of ["1", "2"]) {
    const source = `Deno.test("it adds", () => {});\nDeno.test("it ends", () => hang());`;

    const { counts, details } = await runTestFile(source, jobs);

    assert.equal(counts.failed, 1);
    assert.match(details, /^These tests hang.*\nit ends => .*one_test\.ts:2/);
  }
});

Deno.test("runDenoTest() fails a file that hangs while it loads", async () => {
  const { counts, details } = await runTestFile(`hang();\n${PASSES}`);

  assert.equal(counts.failed, 1);
  assert.match(details, /hangs outside its tests/);
});

Deno.test("runDenoTest() ends the processes that a test leaves behind", async () => {
  const path = await Deno.makeTempFile();
  const holdLock = `const file = Deno.openSync(${JSON.stringify(path)});
    file.lockSync(true);
    console.log("locked");
    setTimeout(() => file.close(), ${2 * PATIENCE_MS});`;

  const { counts } = await runTestFile(`Deno.test("it leaves a process", async () => {
    const args = ["eval", "--no-config", ${JSON.stringify(holdLock)}];
    const child = new Deno.Command(Deno.execPath(), { args, stdout: "piped" }).spawn();
    await child.stdout.getReader().read();
    child.unref();
  });`);

  assert.equal(counts.passed, 1);
  using file = await Deno.open(path);
  await waitUntil("the process has released its lock", () => file.tryLock(true));
});
