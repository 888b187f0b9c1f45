/** One learner's way through the site, in the engines of Firefox and Safari. */
import assert from "node:assert/strict";
import { COPY_TIME_KEY } from "@/islands/offline/cache_course.ts";
import { COURSE_MARKER } from "@/islands/offline/protocol.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { openFirefox } from "./open_firefox.ts";
import { openWebKit } from "./open_webkit.ts";
import { Tab } from "./tab.ts";
import { poll } from "./wait.ts";

const SLUG = "vector-clock";
const SOLUTION = removeTopComments(await Deno.readTextFile(`solutions/${SLUG}/solution.ts`));
const WRONG = await readMutant(SLUG, "strictly_less_everywhere");
const SECTION = "/chapter/vector-clocks";
const RESULT = '[role="tabpanel"][aria-label="Result"]';
const WINDOW_HEIGHT = 900;

const STEPS: Readonly<Record<string, (tab: Tab, site: TestSite) => Promise<void>>> = {
  "the contents lead to a section": readSection,
  "a section's contents can be read at every width": measureContents,
  "a figure plays, and its labels cannot be selected": playFigure,
  "Run names the line of an exception, an endless loop and a recursion": runFailingLines,
  "a program sorts as on the server, and reads no stack": runSort,
  "a wrong submission has a run that can be shared": shareFailingRun,
  "a long run has a short link": shareLongRun,
  "the right program passes Run and Submit": passExercise,
  "a program in Python fails with its line, and the right one passes": runPython,
  "Raft's election is solved stage by stage": solveStages,
  "the course can be read without the site": readOffline,
};

for (const [name, open] of Object.entries({ Firefox: openFirefox, WebKit: openWebKit })) {
  Deno.test(`a learner reads, plays, runs, submits and shares in ${name}`, async (t) => {
    await using cleanup = new AsyncDisposableStack();
    const home = await Deno.makeTempDir({ prefix: "browser-" });
    cleanup.defer(() => Deno.remove(home, { recursive: true }));
    const site = await startSite(`${home}/site`);
    // The last step has already ended the site, unless it failed.
    cleanup.defer(() => site.kill().catch(() => {}));
    const proxy = cleanup.use(startRefusingProxy());
    const browser = await open(home, proxy.addr.port);
    cleanup.defer(() => browser.close());
    await browser.resize(1280, WINDOW_HEIGHT);

    for (const [step, run] of Object.entries(STEPS)) {
      await t.step(step, () => run(new Tab(browser), site));
    }
  });
}

/** Starts the proxy to which the browsers send all requests that are not for this machine. */
function startRefusingProxy(): Deno.HttpServer<Deno.NetAddr> {
  const options = { hostname: "127.0.0.1", port: 0, onListen() {} };
  return Deno.serve(options, () => new Response(null, { status: 403 }));
}

async function readSection(tab: Tab, { url }: TestSite): Promise<void> {
  await tab.browser.goto(`${url}/chapter`);
  // The last step needs the offline copy, so let it start with the next page.
  await tab.call((key: string) => localStorage.setItem(key, "1"), COPY_TIME_KEY);
  await tab.click("main ol a", /Vector clocks/);
  await tab.read("h1", /^Vector clocks$/);
  assert.match(await tab.read("main"), /happened before/);
}

async function measureContents(tab: Tab, { url }: TestSite): Promise<void> {
  await tab.browser.goto(url + SECTION);
  await tab.call(() => document.querySelectorAll("details").forEach((each) => each.open = true));
  const problems: string[] = [];
  for (const width of [1024, 1100, 1180, 1280]) {
    await tab.browser.resize(width, WINDOW_HEIGHT);
    const { widths, overflow } = await tab.call(async () => {
      // Until its next layout, WebKit's `checkVisibility` answers for the old width.
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const { scrollWidth, clientWidth } = document.documentElement;
      const widths = [...document.querySelectorAll('nav[aria-label$="this part"]')]
        .filter((each) => each.checkVisibility()).map((each) => each.clientWidth);
      return { widths, overflow: scrollWidth - clientWidth };
    });
    if (widths.length !== 1 || widths[0] < 170) problems.push(`${width}: contents of ${widths}`);
    if (overflow > 0) problems.push(`${width}: too wide by ${overflow}`);
  }
  assert.deepEqual(problems, []);
}

async function playFigure(tab: Tab, { url }: TestSite): Promise<void> {
  const figure = "#figure-split-vote";
  await tab.browser.goto(`${url}/chapter/raft-states`);
  await tab.read(figure);
  await tab.read(`${figure}[data-live="true"]`);
  await tab.read(`${figure} .scene-task`, /A tie/);
  await tab.click(`${figure} [aria-label$="Make them random"] .disk`);
  await tab.read(`${figure} .scene-task`, /The first to ask/);
  const userSelect = await tab.call((figure) => {
    const label = document.querySelector(`${figure} svg text`)!;
    return getComputedStyle(label.closest("svg")!).getPropertyValue("-webkit-user-select");
  }, figure);
  assert.equal(userSelect, "none");
}

async function openExercise(tab: Tab, url: string): Promise<void> {
  await tab.browser.goto(`${url}/exercises/${SLUG}`);
  await tab.read(".cm-content", /export/);
}

/** Replaces the program in the editor, and presses Run. */
async function runProgram(tab: Tab, program: string, comment = "//"): Promise<void> {
  const mark = `${comment} ${crypto.randomUUID()}`;
  await tab.writeClipboard(`${program}\n${mark}`);
  await tab.click(".workspace .cm-scroller");
  await tab.pressControlAnd("a");
  await tab.pressControlAnd("v");
  await tab.read(".cm-line", new RegExp(mark));
  await tab.click(".workspace button", /^Run\b/);
}

/** Runs the solution with a statement in `increment`, and returns the line of that statement. */
async function runStatement(tab: Tab, statement: string): Promise<number> {
  const lines = SOLUTION.split("\n");
  const index = lines.findIndex((line) => line.startsWith("export function increment")) + 1;
  await runProgram(tab, lines.toSpliced(index, 0, statement).join("\n"));
  return index + 1;
}

async function runFailingLines(tab: Tab, { url }: TestSite): Promise<void> {
  await openExercise(tab, url);
  const failures: readonly [statement: string, message: string][] = [
    ["(create() as any).a.b;", "TypeError: .*undefined.* \\(line LINE\\)"],
    ["(Object.freeze([1]) as any).push(2);", "change a copy of it instead \\(line LINE\\)"],
    ["for (;;) {}", "ran out of fuel in line LINE:"],
    ["const down = (): number => down(); down();", "levels deep in line LINE:"],
  ];
  for (const [statement, message] of failures) {
    const line = await runStatement(tab, statement);
    await tab.read(RESULT, new RegExp(message.replace("LINE", `${line}`)));
  }
}

async function runSort(tab: Tab, { url }: TestSite): Promise<void> {
  await openExercise(tab, url);
  await runStatement(
    tab,
    `const list = [3, 1, 2, 5, 4], wrong: any = (a: number, b: number) => a > b;
    const ties = ["b1", "a1", "b2", "a2"].sort((a, b) => a[0] > b[0] ? 1 : -1);
    const lists = [[...list].sort(wrong), list.toSorted(wrong), Int8Array.from(list).sort(wrong)];
    let stacks = "" + new Error().stack + new TypeError().stack;
    try { (null as any).a; } catch (error: any) { stacks += error.stack; }
    throw new Error("<" + lists.join(" ") + " " + ties + " " + stacks.slice(0, 20) + ">");`,
  );
  const [message] = (await tab.read(RESULT, /Error: <[^]*>/)).match(/(?<=Error: <)[^>]*/)!;
  assert.equal(message, "3,1,2,5,4 3,1,2,5,4 1,2,3,4,5 a2,a1,b2,b1 ");
}

/** Copies the link to the run that is shown, opens it, and returns it. */
async function openCopiedLink(tab: Tab): Promise<string> {
  await tab.click(`${RESULT} button`, /^More\s*$/);
  await tab.click(`${RESULT} button`, /^Copy link$/);
  await tab.read(`${RESULT} [role="status"]`, /^Copied\./);
  const link = await tab.readClipboard();
  await tab.browser.goto(link);
  await tab.read("main", /fails here/);
  return link;
}

async function shareFailingRun(tab: Tab, { url }: TestSite): Promise<void> {
  const message = /happened before .* compare returned "concurrent"/;
  await openExercise(tab, url);
  await runProgram(tab, WRONG);
  await tab.read(RESULT, message);
  await tab.click("button", /^Submit\b/);
  await tab.read(`${RESULT} a`, /^Submission page/);
  await tab.read(RESULT, /Not yet: /);

  await openCopiedLink(tab);
  assert.match(await tab.read("main"), message);
}

async function shareLongRun(tab: Tab, { url }: TestSite): Promise<void> {
  await tab.browser.goto(`${url}/exercises/raft-persistence`);
  await tab.click(".workspace button", /^Start from ours/);
  await tab.read(".cm-content", /export/);
  await tab.click(".workspace button", /^Run\b/);

  assert.match(await openCopiedLink(tab), /\/t\/[\w-]{11}$/);
}

async function passExercise(tab: Tab, { url }: TestSite): Promise<void> {
  await openExercise(tab, url);
  await runProgram(tab, SOLUTION);
  await tab.read(RESULT, /All \d+ public checks passed/);
  await tab.click("button", /^Submit\b/);
  await tab.read(RESULT, /Passed: all/);
}

async function runPython(tab: Tab, { url }: TestSite): Promise<void> {
  const solution = await Deno.readTextFile(`solutions/${SLUG}/python/solution.py`);
  await openExercise(tab, url);
  await tab.click("header button", /^Python$/);
  await tab.read(".cm-content", /def increment/);
  await runProgram(tab, `\n{}["nobody"]\n${solution}`, "#");
  await tab.read(RESULT, /KeyError: 'nobody' \(line 2\)/);
  await runProgram(tab, solution, "#");
  await tab.read(RESULT, /All \d+ public checks passed/);
}

async function solveStages(tab: Tab, { url }: TestSite): Promise<void> {
  await tab.browser.goto(`${url}/chapter/raft-states#exercise-raft-election`);
  await tab.read(".workspace .cm-content");
  await tab.click(".workspace button", /^Work on stage 1/);
  await tab.read(".workspace h1");
  await tab.click(".workspace header button", /^TypeScript$/);
  await tab.read(".workspace .cm-content", /export class/);
  for (const stage of [1, 2, 3, 4]) {
    await runProgram(tab, writeUpToStage(stage));
    await tab.read(RESULT, new RegExp(`Stage ${stage} of 5, \\w+: passed`));
    await tab.read(`${RESULT} .story-head`);
    await tab.click(`${RESULT} button`, /^Go on to stage/);
    await tab.read(".task-text h2", new RegExp(`^Stage ${stage + 1}: `));
  }
  await runProgram(tab, writeUpToStage(5));
  await tab.read(RESULT, /All 5 stages passed/);
  await tab.click("button", /^Submit\b/);
  await tab.read(RESULT, /Passed: all/);
  await tab.click(".workspace button", /Back to the section/);
  await tab.read("button:focus", /Fill the window/);
}

async function readOffline(tab: Tab, site: TestSite): Promise<void> {
  await tab.browser.goto(site.url + SECTION);
  await poll(
    () => tab.call(async (url: string) => await caches.match(url) !== undefined, COURSE_MARKER),
    "the browser to cache the course",
  );
  await site.kill();

  await tab.browser.goto(`${site.url}/chapter/truetime`);
  await tab.read("h1", /TrueTime/);
  await tab.read("body", /The server is not answering\./);
}
