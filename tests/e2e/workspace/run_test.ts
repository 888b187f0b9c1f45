/** The Run button: progress, stopping, and programs that never end. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { WORKER_SILENCE_MS_MAX } from "@/islands/run/run_client.ts";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";
const SOLUTION = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);

/** A regular expression uses no fuel, so only ending the worker stops it. */
const ENDLESS_PATTERN = `const busy = /^(([a-z])+.)+[A-Z]([a-z])+\\1$/.test("a".repeat(50));\n`;
/** A program that catches the exception that should stop it. */
const STUBBORN_LOOP = "for (;;) { try { for (;;); } catch { continue; } }";

const site = await openSharedSite();

function test(name: string, body: (page: Page) => Promise<void>): void {
  Deno.test(name, async () => {
    const { page, errors, close } = await visit(site.browser);
    try {
      await page.goto(`${site.url}/exercises/${SLUG}`);
      await page.locator(".cm-content").waitFor();
      await body(page);
      assert.deepEqual(errors, []);
    } finally {
      await close();
    }
  });
}

function run(page: Page): Promise<void> {
  return page.getByRole("button", { name: "Run", exact: true }).click();
}

function stop(page: Page): Promise<void> {
  return page.getByRole("button", { name: "Stop", exact: true }).click();
}

/** Drops the results that pass this many stages, as if their further seeds took a long time. */
function dropPassedStages(passedCount: number): void {
  const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!;
  Object.defineProperty(MessageEvent.prototype, "data", {
    get() {
      const data = get!.call(this);
      return data?.stages?.passedCount === passedCount ? { ...data, id: -1 } : data;
    },
  });
}

/** Replaces a timeout of the page: the time after which it stops a worker that does not respond. */
function setPatience([silenceMs, patienceMs]: readonly [silenceMs: number, patienceMs: number]) {
  const { setTimeout } = globalThis;
  const patientSetTimeout = (body: TimerHandler, delayMs?: number, ...rest: unknown[]) =>
    setTimeout(body, delayMs === silenceMs ? patienceMs : delayMs, ...rest);
  Object.assign(globalThis, { setTimeout: patientSetTimeout });
}

function result(page: Page) {
  return page.getByRole("tabpanel", { name: "Result" });
}

/** Returns the program with a statement at the start of a function, and the statement's line. */
function insertStatement(statement: string, name = "increment"): { program: string; line: number } {
  const program = SOLUTION.replace(
    new RegExp(`(export function ${name}\\([^{]*\\{)`),
    (head) => `${head}\n  ${statement}`,
  );
  assert.notEqual(program, SOLUTION);
  const line = program.split("\n").findIndex((text) => text.trim() === statement.trim()) + 1;
  return { program, line };
}

test("Run tests the public checks, and tries and counts other schedules", async (page) => {
  await pasteProgram(page, SOLUTION);
  await run(page);
  await page.getByText("Submit the program to run the hidden checks.").waitFor();
  const counts = page.getByText(/runs with [\d,]+ events tried/);
  await counts.waitFor({ state: "attached" });
  assert.ok(await counts.isHidden());
  await page.getByText("All checks").click();
  await counts.waitFor();
});

test("Run answers before it has tried all seeds, and records a stage only after them", async (page) => {
  await page.goto(`${site.url}/exercises/raft-election`);
  await page.locator(".cm-content").waitFor();
  await pasteProgram(page, writeUpToStage(2));
  await page.evaluate(dropPassedStages, 2);

  await run(page);
  await result(page).getByRole("status").getByText("No failures so far").waitFor();
  await page.getByRole("radio", { name: "Stage 1, Terms: not yet", includeHidden: true })
    .waitFor({ state: "attached" });
  await pasteProgram(page, writeUpToStage(1));
  await run(page);

  await page.getByText("Stage 1 of 5, Terms: passed").waitFor();
});

test("an endless loop runs out of fuel anywhere in the program", async (page) => {
  await pasteProgram(page, `${SOLUTION}\n${STUBBORN_LOOP}\n`);
  await run(page);
  await page.getByText("The program ran out of time or memory").waitFor();
  await page.getByText(/^The file cannot be loaded/).waitFor();
  const loopLine = SOLUTION.split("\n").length + 1;
  await result(page).getByRole("button", { name: `Go to line ${loopLine}`, exact: true }).waitFor();

  const { program, line } = insertStatement(STUBBORN_LOOP);
  await pasteProgram(page, program);
  await run(page);
  await page.getByText(/^\d of \d public checks ran out of time or memory/).waitFor();
  await result(page).getByText("Ran out").first().waitFor();
  await result(page).getByRole("button", { name: `Go to line ${line}`, exact: true }).waitFor();
  await assertPartAccessible(page, "#result");
});

test("an exception while the nodes start is shown with its line", async (page) => {
  const { program, line } = insertStatement('throw new Error("no clock");', "create");
  await pasteProgram(page, program);
  await run(page);

  const message =
    `n1 could not start: the program threw at step 0, before anything else happened: ` +
    `Error: no clock (line ${line}).`;
  await result(page).getByText(message).first().waitFor();
  const start = page.getByRole("region", { name: "The run", exact: true });
  await start.getByText("n1 fails here").waitFor();
  await page.locator(".cm-ran", { hasText: 'throw new Error("no clock");' }).waitFor();
  await assertPartAccessible(page, "#result");
  await result(page).getByRole("button", { name: `Go to line ${line}`, exact: true }).click();
  await page.locator(".cm-activeLine", { hasText: "no clock" }).waitFor();
});

test("a submission that cannot be loaded leads to its line", async (page) => {
  await pasteProgram(page, 'const a = 1;\nthrow new Error("see line 1");\n');
  await page.getByRole("button", { name: "Submit", exact: true }).click();

  await page.getByText("The program cannot be graded").waitFor();
  await result(page).getByRole("button", { name: "Go to line 2", exact: true }).click();
  await page.locator(".cm-activeLine", { hasText: "see line 1" }).waitFor();
});

test("an endless regular expression does not freeze the page, and can be stopped", async (page) => {
  await page.evaluate(setPatience, [WORKER_SILENCE_MS_MAX, 2 ** 31 - 1] as const);
  for (
    const program of [`${SOLUTION}\n${ENDLESS_PATTERN}`, insertStatement(ENDLESS_PATTERN).program]
  ) {
    await pasteProgram(page, program);
    await run(page);
    await page.getByText("Running the public checks").waitFor();
    // The page still reacts during a run.
    await page.getByRole("button", { name: "Compare" }).click();
    await page.getByRole("region", { name: "Compared with" }).waitFor();
    await page.getByRole("button", { name: "Close" }).click();
    await stop(page);
    await page.getByText("The run was stopped.").waitFor();
  }

  await run(page);
  await page.getByText("Running the public checks").waitFor();
  await page.reload();
  await page.locator(".cm-line", { hasText: "const busy" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Run", exact: true }).count(), 1);
  assert.equal(await result(page).locator("li").count(), 0);
});

test("an endless regular expression is stopped after a timeout, and does not pass", async (page) => {
  await page.evaluate(setPatience, [WORKER_SILENCE_MS_MAX, 2_000] as const);
  await pasteProgram(page, insertStatement(ENDLESS_PATTERN).program);
  await run(page);

  await page.getByText("The program ran out").waitFor();
  await page.getByText(/did not respond for 5 minutes and was stopped/).waitFor();
});
