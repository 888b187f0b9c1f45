/** What the workspace shows after any series of edits, Runs, Submits and clicks. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { StageReporter } from "@/tools/exercise/stage_reporter.ts";
import type { Tab } from "./fake_browser.ts";
import { createBrowser, SOLUTION, STAGES, STARTER } from "./workspace_page.ts";

const CALM_MS = 3_000;
const PROGRAMS = [
  STARTER,
  SOLUTION,
  "passes,fails,fails",
  "passes,passes,fails",
  "passes,judges nothing,fails",
];

const EVENTS = {
  edit: (tab, pick) => type(tab, pick(PROGRAMS)),
  run: (tab, pick) => run(tab, pick(PROGRAMS)),
  runAgain: (tab) => tab.click("Run"),
  submit: (tab, pick) => submit(tab, pick(PROGRAMS)),
  chooseStage: (tab, pick) => send(pick(select(tab, ".stage-bar input")), "change"),
  followAdvice: (tab, pick) => send(pick(select(tab, ".results button, .stage-note button"))),
  reset: (tab) => tab.click("Reset"),
  switchLanguage: (tab, pick) => tab.click(pick(["TypeScript", "Python"])),
  openAttempt: (tab, pick) => send(pick(select(tab, "#attempts a"))),
  reload: () => {},
};

const series = fc.array(
  fc.record({ name: fc.constantFrom("run", "run", ...Object.keys(EVENTS)), dice: fc.nat(99) }),
  { maxLength: 14, size: "max" },
);

for (const stages of [STAGES, []]) {
  Deno.test(`a reload changes no tick, title or advice, with ${stages.length} stages`, () =>
    fc.assert(
      fc.asyncProperty(series, async (events) => {
        const browser = createBrowser(stages);
        let tab = await settle(await browser.open(false));
        for (const { name, dice } of [...events, { name: "reload", dice: 0 }]) {
          await EVENTS[name](tab, (items) => items[dice % items.length]);
          await settle(tab);
          if (name !== "reload") continue;
          const before = look(tab);
          tab.close();
          tab = await settle(await browser.open(false));
          assert.deepEqual(look(tab), before);
        }
      }),
      { numRuns: stages.length > 0 ? 30 : 8, seed: 1 },
    ));
}

Deno.test("the terminal has the page's headline after each Run", () =>
  fc.assert(
    fc.asyncProperty(fc.array(fc.nat(3), { maxLength: 6 }), async (counts) => {
      const tab = await settle(await createBrowser(STAGES).open(false));
      const reporter = new StageReporter(STAGES.map((stage) => ({ ...stage, text: "" })));
      for (const passedCount of [0, ...counts]) {
        await run(tab, STAGES.map((_, index) => index < passedCount ? "passes" : "fails").join());
        assert.equal(look(tab).title, reporter.report({ passedCount }, {}).headline);
      }
    }),
    { numRuns: 10, seed: 1 },
  ));

Deno.test("a click on an attempt shows that attempt, however slow the server is", async () => {
  const browser = createBrowser([]);
  const first = await settle(await browser.open(false));
  for (const source of [STARTER, SOLUTION]) await submit(first, source);
  const tab = await browser.open(false);
  tab.click("Attempts");
  browser.network = "late answers";
  await settle(tab);

  send(select(tab, "#attempts a").at(-1));
  await settle(tab);
  browser.loop.tasks.push(...browser.lateMessages);

  assert.match(look(await settle(tab)).title, /^Not yet/);
});

Deno.test("breaking the last stage shows its failure, whichever stage is open", async () => {
  const tab = await settle(await createBrowser(STAGES).open(false));
  await run(tab, SOLUTION);
  send(select(tab, ".stage-bar input")[0], "change");
  await run(await settle(tab), "passes,passes,fails");

  assert.match(look(tab).title, /^Stage 3 of 3.*: passed before, but fails now$/);
  await run(tab, STARTER);
  assert.match(look(tab).ticks.join(), /: broken,.*: not reached,.*: not reached/);
});

Deno.test("a Run in another tab replaces the result", async () => {
  const browser = createBrowser([]);
  const [first, second] = [await browser.open(false), await browser.open(false)];
  await run(await settle(first), SOLUTION);
  await run(second, STARTER);

  assert.deepEqual(look(await settle(first)), look(second));
});

Deno.test("a submission from elsewhere replaces an older Run", async () => {
  const browser = createBrowser(STAGES);
  const tab = await settle(await browser.open(false));
  await run(tab, "passes,fails,fails");
  tab.close();
  browser.submit({ source: SOLUTION, language: "typescript" });
  const { ticks } = look(await settle(await browser.open(false)));

  assert.equal(ticks.filter((tick) => tick.endsWith(": passed")).length, STAGES.length);
});

/** Runs a program. Asserts that only passes are green, and that an old stage's failure shows. */
async function run(tab: Tab, source: string): Promise<void> {
  const countTicks = () => look(tab).ticks.filter((tick) => tick.endsWith(": passed")).length;
  const ticksBefore = countTicks();
  type(tab, source);
  tab.click("Run");
  const { ticks, title, isGreen, result } = look(await settle(tab));
  if (ticks.length === 0) return assert.equal(isGreen, source.includes("fails") === false);
  const passedCount = `${source},end`.split(",").findIndex((outcome) => outcome !== "passes");
  if (!source.includes("judges")) assert.equal(countTicks(), passedCount);
  assert.equal(isGreen, title.endsWith("passed"), title);
  if (passedCount < ticksBefore) assert.match(result, /check-\d (failed|not run)/);
}

async function submit(tab: Tab, source: string): Promise<void> {
  type(tab, source);
  send(select(tab, "form#program")[0], "submit");
  await settle(tab);
}

function look(tab: Tab) {
  const inputs = select(tab, ".stage-bar input");
  const [results] = select(tab, ".results");
  return {
    ticks: inputs.map((input) => input.getAttribute("aria-label") ?? ""),
    stage: select(tab, ".stage-bar :checked")[0]?.value,
    note: select(tab, ".stage-note").map(({ textContent }) => textContent).join(""),
    title: results.querySelector("[role=status] p")?.textContent,
    isGreen: results.querySelector('[role=status] [aria-label="Passed"]') !== null,
    // Only a verdict that was looked up says which submission it belongs to.
    result: results.textContent.replace("This is your last submission.", ""),
  };
}

async function settle(tab: Tab): Promise<Tab> {
  await tab.browser.loop.wait(CALM_MS);
  return tab;
}

function type(tab: Tab, source: string): void {
  tab.type("code", source);
}

function select(tab: Tab, selector: string): Element[] {
  return [...tab.document.querySelectorAll(selector)];
}

function send(element: Element | undefined, name = "click"): void {
  element?.dispatchEvent(new element.ownerDocument.defaultView.Event(name));
}
