/** Takes the README's pictures: the failure in Figure 8 of the Raft paper, and the sample class. */
import { startSite } from "@/tests/server/start_site.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { findTestProgram, TEST_PROGRAMS } from "@/tools/test/test_programs.ts";
import { chooseLastStage } from "./choose_last_stage.ts";
import { pasteProgram } from "./edit_program.ts";
import { openBrowser } from "./open_browser.ts";
import { visit } from "./visit.ts";

const PROGRAM = (await readExerciseFolders(["raft-replication"])).flatMap(listTestPrograms)
  .find(({ path }) => path.endsWith(" commits_earlier_terms")).source;

const chromium = await findTestProgram(TEST_PROGRAMS.chromium);
if ("advice" in chromium) throw new Error(chromium.advice);
Deno.env.set("CHROMIUM", chromium.path);

await using running = new AsyncDisposableStack();
const site = running.adopt(await startSite(), async (site) => void await site.stop());
const { browser, close } = await openBrowser(["--hide-scrollbars", "--font-render-hinting=none"]);
running.defer(close);

const { page } = await visit(browser, {
  viewport: { width: 1366, height: 650 },
  deviceScaleFactor: 1.25,
  checksTypes: true,
});
await page.goto(`${site.url}/exercises/raft-replication`);
await pasteProgram(page, PROGRAM);
await chooseLastStage(page);
await page.getByRole("button", { name: "Run", exact: true }).click();
await page.locator(".board-entry", { hasText: "was old" }).click();
await page.locator(".why-chain").waitFor();
await page.getByText("No type errors.").waitFor();
await page.locator(".failure-hint").click();
await page.screenshot({ path: "docs/failed-check.png" });

await page.request.post(`${site.url}/teach/open`, { form: { token: site.token } });
await page.setViewportSize({ width: 1320, height: 790 });
await page.goto(`${site.url}/teach`);
await page.getByRole("button", { name: "Open a sample class" }).click({ timeout: 120_000 });
await page.getByText("Most common mistakes").waitFor();
await page.mouse.move(0, 0);
await page.screenshot({ path: "docs/sample-class.png" });
