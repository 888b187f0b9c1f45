/** An exercise in stages: in its workspace, and on the map. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { listExercises } from "@/server/exercises/exercises.ts";
import { readWalkthrough, writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { assertAccessible } from "../visit.ts";
import { countInView, LAPTOP } from "./assert_in_view.ts";

const site = await openChapter();

function test(name: string, path: string, body: (page: Page) => Promise<void>): void {
  Deno.test(name, () => site.on(path, body, { viewport: { width: 1280, height: 900 } }));
}

async function run(scope: Locator, program: string, headline: string): Promise<void> {
  await scope.locator(".cm-content").focus();
  await scope.page().keyboard.press("Control+a");
  await scope.page().keyboard.insertText(program);
  await scope.getByRole("button", { name: "Run", exact: true }).click();
  await scope.getByText(headline).waitFor();
}

/** Lists the visible buttons that are filled with the accent color. */
function listMainButtons(scope: Locator): Promise<string[]> {
  return scope.locator("a:visible, button:visible").evaluateAll((buttons) => {
    const accent = getComputedStyle(document.body).getPropertyValue("--accent").trim();
    const color = `rgb(${accent.replaceAll(" ", ", ")})`;
    return buttons.filter((button) => getComputedStyle(button).backgroundColor === color)
      .map((button) => button.textContent!);
  });
}

function listShownStages(scope: Locator): Promise<string[]> {
  return scope.getByRole("heading", { name: /^Stage \d/ }).allInnerTexts();
}

test(
  "a learner goes from stage to stage, and breaks an earlier one",
  "/exercises/raft-election",
  async (page) => {
    const workspace = page.locator(".workspace");
    assert.deepEqual(await listShownStages(workspace), ["Stage 1: Terms"]);

    await run(workspace, writeUpToStage(1), "Stage 1 of 5, Terms: passed");
    await page.getByRole("group", { name: /Story of the run/ }).waitFor();
    assert.equal(await page.getByRole("img", { name: "Failed" }).count(), 0);
    await page.getByRole("button", { name: "Go on to stage 2: Votes" }).press("Enter");
    await page.getByRole("radio", { name: "Stage 2, Votes: not yet" }).and(page.locator(":focus"))
      .waitFor();
    assert.deepEqual(await listShownStages(workspace), ["Stage 2: Votes"]);
    await assertAccessible(page);

    await run(workspace, writeUpToStage(1), "Stage 2 of 5, Votes: not yet");
    await page.evaluate(() => {
      const { postMessage } = Worker.prototype;
      globalThis.runCount = 0;
      Worker.prototype.postMessage = function (request) {
        if (request.kind === "run") globalThis.runCount++;
        postMessage.call(this, request);
      };
    });
    await run(workspace, writeUpToStage(0), "Stage 1 of 5, Terms: passed before, but fails now");
    await page.getByRole("tab", { name: "Task" }).click();
    assert.deepEqual(await listShownStages(workspace), ["Stage 1: Terms"]);
    await run(workspace, writeUpToStage(3), "Stage 3 of 5, Disk: passed");
    assert.equal(await page.evaluate(() => globalThis.runCount), 2);

    await page.reload();
    await page.getByRole("radio", { name: "Stage 3, Disk: passed", checked: true }).waitFor();
    await page.getByRole("tab", { name: "Result" }).click();
    await page.getByRole("button", { name: "Go on to stage 4" }).waitFor();
    await page.goto(`${site.url}/progress`);
    await page.getByText("3 of 5 stages passed. Next: Timers").waitFor({ state: "attached" });
  },
);

test("the one main button is the one that leads on", "/exercises/raft-election", async (page) => {
  const workspace = page.locator(".workspace");
  await run(workspace, writeUpToStage(1), "Terms: passed");
  await page.getByRole("button", { name: "Go on to stage 2" }).waitFor();
  await page.mouse.move(0, 0);
  assert.deepEqual(await listMainButtons(workspace), ["Go on to stage 2: Votes"]);
  await page.getByRole("tab", { name: "Task" }).click();
  assert.deepEqual(await listMainButtons(workspace), ["Run"]);

  await run(workspace, writeUpToStage(5), "All 5 stages passed");
  await page.getByRole("button", { name: "Leader crashes", pressed: true }).waitFor();
  assert.deepEqual(await listMainButtons(workspace), ["Submit"]);
  await page.reload();
  await page.getByRole("radio", { name: /^Stage 5.*: passed/ }).waitFor();
  assert.deepEqual(await listMainButtons(workspace), ["Submit"]);
});

test(
  "a stage opens with the program's own run, and offers a stuck learner one rung after another",
  "/exercises/quorum-register",
  async (page) => {
    const workspace = page.locator(".workspace");
    const program = writeUpToStage(3, "quorum-register", await readWalkthrough("quorum-register"));
    const offer = page.locator("p", { hasText: "This one is tricky" }).getByRole("button");
    const openSteps = page.locator('[data-steps="4"][open]:visible');
    const hint = page.getByRole("region", { name: "Hint 1" });
    const opening = page.locator(".stage-note", { hasText: "older value" });
    await run(workspace, program, ": passed");
    await page.locator(".known-as", { hasText: "lost write" }).waitFor();

    await page.getByRole("button", { name: "Go on to stage 4" }).click();
    assert.equal(await page.locator(".task-summary:visible").count(), 0);
    await opening.getByRole("button", { name: "Watch the run" }).click();
    await page.getByText("your next challenge").waitFor();
    await page.getByRole("group", { name: /Story of the run/ }).waitFor();

    for (const [tries, offerCount] of [0, 0, 0, 1].entries()) {
      await run(workspace, program + "//".repeat(tries), ": not yet");
      assert.equal(await offer.count(), offerCount);
    }
    const follow = async (label: string, focused: string) => {
      await page.getByRole("tab", { name: "Result" }).click();
      await offer.getByText(label).press("Enter");
      await page.locator(":focus", { hasText: focused }).waitFor();
    };
    await follow("the first hint", "Show the first hint");
    await page.keyboard.press("Enter");
    await hint.getByText("Open them to see it").waitFor();
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    await follow("the idea", "Show me one way");
    assert.equal(await openSteps.count(), 0);
    await follow("the steps", "Show me the steps");
    await assertAccessible(page);
    await follow("the next hint", "If you follow our steps");
    await page.keyboard.press("Enter");
    await hint.getByText("second round").waitFor();
    await offer.waitFor({ state: "detached" });
    assert.deepEqual(requests.filter((url) => !url.includes("draft")), []);

    // Browsers from before the idea had a fold of its own store only the steps.
    await page.evaluate(() => localStorage.removeItem("truthlab:ideas:quorum-register"));
    await page.reload();
    await openSteps.waitFor();
    await opening.waitFor();
    assert.equal(await page.locator('[data-recipe][open]:not([data-recipe="4"])').count(), 0);
  },
);

test(
  "an opening shows its fault above the goal, and says when the program has changed",
  "/exercises/sharded-store",
  async (page) => {
    const rows = page.getByRole("group", { name: "How the run gets there" }).getByRole("listitem");
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.getByText("what your program does so far").waitFor();
    assert.equal(await rows.count(), 0);

    const program = writeUpToStage(2, "sharded-store", await readWalkthrough("sharded-store"));
    await run(page.locator(".workspace"), program, ": passed");
    await page.getByRole("button", { name: "Go on to stage 3" }).click();

    await rows.getByText("crashes. It restarts, and has lost").waitFor();
    const goal = await page.locator("p:visible", { hasText: /^Goal:/ }).boundingBox();
    assert.ok(goal.y + goal.height <= 650, JSON.stringify(goal));
    await assertAccessible(page);
    await page.locator(".cm-content").press("Space");
    await page.getByText("what your program did before you changed it").waitFor();
    await page.keyboard.press("Backspace");
    await page.getByText("what your program does so far").waitFor();
  },
);

test(
  "no stage is locked, and the whole task is one click away",
  "/exercises/raft-election",
  async (page) => {
    const workspace = page.locator(".workspace");
    await page.locator(".cm-content").waitFor();

    await page.getByRole("radio", { name: "Whole task" }).check();
    assert.equal((await listShownStages(workspace)).length, 5);
    await run(workspace, writeUpToStage(1), "Stage 1 of 5, Terms: passed");

    await page.getByRole("tab", { name: "Task" }).click();
    await page.getByRole("radio", { name: /^Stage 4/ }).check();
    assert.deepEqual(await listShownStages(workspace), ["Stage 4: Timers"]);
    await run(workspace, writeUpToStage(2), "Stage 3 of 5, Disk: not yet");
  },
);

test("a stage chosen before the script runs stays chosen", "/healthz", async (page) => {
  const mayLoad = Promise.withResolvers<void>();
  await page.route(/Workspace-/, (route) => mayLoad.promise.then(() => route.continue()));
  await page.goto(`${site.url}/exercises/raft-election`, { waitUntil: "commit" });
  await page.getByRole("radio", { name: /^Stage 3/ }).check();

  mayLoad.resolve();
  await page.locator(".cm-content").waitFor();

  assert.deepEqual(await listShownStages(page.locator(".workspace")), ["Stage 3: Disk"]);
});

test("a stage has its own hints, which stay open", "/exercises/raft-election", async (page) => {
  const openHints = async () => {
    await page.locator(".cm-content").waitFor();
    await page.getByRole("radio", { name: /^Stage 3/ }).check();
    await page.getByRole("tab", { name: "Hints" }).click();
  };
  await openHints();
  assert.equal(
    await page.getByRole("heading", { name: /^Hints/ }).innerText(),
    "Hints for stage 3",
  );
  await page.getByRole("button", { name: "Show the first hint" }).click();
  await page.getByRole("region", { name: "Hint 1" }).waitFor();
  await page.reload();
  await openHints();
  await page.getByRole("region", { name: "Hint 1" }).waitFor();
});

test(
  "a pass ticks the stages of its own language only",
  "/exercises/raft-election",
  async (page) => {
    const maySubmit = Promise.withResolvers<void>();
    await page.route("**/api/submissions", async (route) => {
      await maySubmit.promise;
      await route.continue();
    });
    const chooseLanguage = (name: string) =>
      page.getByRole("button", { name, exact: true }).click();
    const firstStage = page.getByRole("radio", { name: /^Stage 1/ });
    await page.locator(".cm-content").focus();
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(writeUpToStage(5));
    await page.getByRole("button", { name: "Submit", exact: true }).click();
    await chooseLanguage("Python");
    await page.locator('.cm-content[aria-label="Your program, in Python"]').waitFor();

    maySubmit.resolve();
    await page.getByRole("tab", { name: "Attempts" }).click();
    await page.getByRole("tabpanel", { name: "Attempts" }).getByText("Passed").waitFor();
    await page.getByRole("tab", { name: "Task" }).click();

    assert.equal(await firstStage.getAttribute("aria-label"), "Stage 1, Terms: not yet");
    await chooseLanguage("TypeScript");
    await page.getByRole("radio", { name: "Stage 1, Terms: passed" }).waitFor();
  },
);

for (const { slug, continues } of await listExercises(Deno.cwd())) {
  if (!Deno.readTextFileSync(`exercises/${slug}/README.md`).includes("## Stage 1")) continue;
  Deno.test(`${slug}: a small laptop shows the first stage's goal without scrolling`, () =>
    site.on(`/exercises/${slug}`, async (page) => {
      for (const language of ["TypeScript", "Python"]) {
        await page.getByRole("button", { name: language, exact: true }).click();
        if (continues) await page.getByRole("button", { name: "Start from ours" }).click();
        // The run that opens the stage stands above the goal.
        await page.waitForFunction(
          (name) => {
            const [latest] = JSON.parse(localStorage.getItem("truthlab:latest-work") ?? "[]");
            return latest?.id.includes(name) && latest.work.tried;
          },
          language.toLowerCase(),
        );
        await page.evaluate(async () => void await document.fonts.ready);
        const blocks = page.locator("#task .stage-note + .prose > *:visible");
        const index = (await blocks.allInnerTexts()).findIndex((text) => text.startsWith("Goal:"));
        // A goal is a paragraph or the list after it. Without that label, it comes first.
        const isList = index >= 0 && await blocks.nth(index).innerText() === "Goal:";
        const goal = blocks.nth(Math.max(0, index) + Number(isList));
        assert.equal(await goal.evaluate((block) => "goal" in block.dataset), index >= 0);
        assert.equal(await countInView(goal), 1, language);
      }
    }, LAPTOP));
}
