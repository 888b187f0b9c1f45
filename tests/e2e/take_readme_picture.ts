/** Takes the README's picture: the workspace after Run, with a node that does not save its vote. */
import { applyEdits } from "@/lib/apply_edits.ts";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { findTestProgram, TEST_PROGRAMS } from "@/tools/test/test_programs.ts";
import { chooseLastStage } from "./choose_last_stage.ts";
import { pasteProgram } from "./edit_program.ts";
import { openBrowser } from "./open_browser.ts";
import { visit } from "./visit.ts";

/** The starter up to stage 3, without its comments and without one save. */
const PROGRAM = applyEdits(writeUpToStage(3), [["from;\n        this.save();", "from;"]])
  .replace(/^( *)\/\/ .*\n */gm, "$1").replace(/\s*\/\/ .*/g, "");

const chromium = await findTestProgram(TEST_PROGRAMS.chromium);
if ("advice" in chromium) throw new Error(chromium.advice);
Deno.env.set("CHROMIUM", chromium.path);

await using running = new AsyncDisposableStack();
const site = running.adopt(await startSite(), async (site) => void await site.stop());
const { browser, close } = await openBrowser(["--hide-scrollbars"]);
running.defer(close);

const { page } = await visit(browser, { viewport: { width: 1440, height: 1020 } });
await page.goto(`${site.url}/exercises/raft-election`);
await pasteProgram(page, PROGRAM);
await chooseLastStage(page);
await page.getByRole("button", { name: "Run", exact: true }).click();
await page.locator(".cm-ran", { hasText: "const isFree" }).click();
await page.locator(".values-line .note-value", { hasText: "null" }).first().click();
await page.locator(".why-chain").waitFor();
await page.locator(".failure-headline button", { hasText: "step 6" }).click();
await page.locator(".cm-ran", { hasText: "const isFree" }).click();
await page.locator(".failure-rule").click();
await page.screenshot({ path: "docs/failed-check.png" });
