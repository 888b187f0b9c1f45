/** Programs with control characters, invisible characters or too much data, in a browser. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { appendText, pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { visit } from "../visit.ts";

const SOLUTION = await Deno.readTextFile("solutions/gcounter/solution.ts");
const HOSTILE = "\u202a\u202e\u2068\x9b\x1bmark";
const CONTROL = /.{0,40}(?:[^\P{Cc}\t\r\n]|[\u202a-\u202e\u2066-\u2069]).{0,40}/u;

const site = await openSharedSite();

function writeCounter(stateCode: string): string {
  return `export class GCounter {
  total = 0;
  increment(amount: number) { this.total += amount; console.log("${HOSTILE}"); }
  value() { return this.total; } // ${HOSTILE}
  state() { ${stateCode} }
  merge() {}
}`;
}

function test(name: string, program: string, body: (page: Page) => Promise<void>): void {
  Deno.test(name, async () => {
    const { page, errors, close } = await visit(site.browser, { checksTypes: true });
    try {
      await page.goto(`${site.url}/exercises/gcounter`);
      await pasteProgram(page, program);
      await page.getByRole("button", { name: "Run", exact: true }).click();
      await body(page);
      assert.deepEqual(errors, []);
    } finally {
      await close();
    }
  });
}

async function assertHarmless(page: Page): Promise<void> {
  await page.getByText(/threw.*mark/).first().waitFor();
  const text = await page.locator("main").textContent();
  assert.equal(CONTROL.exec(text!)?.[0], undefined, page.url());
}

const THROWER = writeCounter(`if (this.total) throw new Error("${HOSTILE}"); return "${HOSTILE}";`);

test("a program's control characters reach no page", THROWER, async (page) => {
  await assertHarmless(page);
  const response = await page.request.post(`${site.url}/api/submissions`, {
    data: { slug: "gcounter", source: THROWER },
    headers: { origin: site.url },
  });
  const submissionUrl = `${site.url}/submissions/${(await response.json()).id}`;

  for (const url of [submissionUrl, `${submissionUrl}/no-exception`]) {
    await page.goto(url);
    await assertHarmless(page);
  }
});

const SPENDER = writeCounter("return Array(100_001).fill(0);");

test("a state that is too large runs out, without a hint", SPENDER, async (page) => {
  await page.getByText(/exceeded a limit.*more than 100000 parts/).first().waitFor();

  assert.equal(await page.locator(".failure-hint").count(), 0);
});

test("Run and the editor name a zero-width space", `\n\u200b${SOLUTION}`, async (page) => {
  await page.getByText(/^Line 2, column 1: .*U\+200B \(zero-width space\)/).first().waitFor();

  await appendText(page, "\n// Typing starts the type checker.");
  await page.getByRole("button", { name: "1 error" }).click();
  await page.getByRole("option", { name: /^Line 2: .*U\+200B/ }).waitFor();
});
