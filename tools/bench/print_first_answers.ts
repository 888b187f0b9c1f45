/** Prints how long Run takes to answer, in Chromium and with `--watch`, as JSON. */
import { basename } from "node:path";
import type { Page } from "playwright-core";
import { chooseLastStage } from "@/tests/e2e/choose_last_stage.ts";
import { pasteProgram } from "@/tests/e2e/edit_program.ts";
import { openBrowser } from "@/tests/e2e/open_browser.ts";
import { visit } from "@/tests/e2e/visit.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { measureMs, median } from "./benchmark.ts";

export interface AnswerTimes {
  readonly name: string;
  readonly rightMs: number;
  readonly wrongMs: number;
}

const SLUG = "raft-election";
const ROUNDS = 5;
const PROGRAMS = [
  readPrograms("TypeScript", "solution.ts", "this.votedFor === null || this.votedFor === from"),
  readPrograms("Python", "python/solution.py", "self.voted_for in (None, sender)"),
];

type Programs = ReturnType<typeof readPrograms>;

/** Returns the solution, and a wrong program in which a condition always holds. */
function readPrograms(title: string, file: string, condition: string) {
  const right = Deno.readTextFileSync(`solutions/${SLUG}/${file}`);
  if (!right.includes(condition)) throw new Error(`${file} does not contain ${condition}`);
  const wrong = right.replace(condition, "1 > 0");
  return { title, language: title.toLowerCase(), file, right, wrong };
}

async function compare(
  place: string,
  { language, right, wrong }: Programs,
  timeAnswer: (source: string) => Promise<number>,
): Promise<AnswerTimes> {
  const [rightTimes, wrongTimes]: number[][] = [[], []];
  while (rightTimes.length < ROUNDS) {
    rightTimes.push(await timeAnswer(right));
    wrongTimes.push(await timeAnswer(wrong));
  }
  return { name: `${place}-${language}`, rightMs: median(rightTimes), wrongMs: median(wrongTimes) };
}

async function compareInBrowser(page: Page, programs: Programs): Promise<AnswerTimes> {
  await page.getByRole("button", { name: programs.title, exact: true }).click();
  await page.getByLabel(`Your program, in ${programs.title}`).and(page.locator(".cm-content"))
    .waitFor();
  return await compare("browser", programs, async (source) => {
    await pasteProgram(page, source);
    await page.getByRole("tab", { name: "Task" }).click();
    await chooseLastStage(page);
    const ms = await page.getByRole("button", { name: "Run", exact: true }).evaluate(timeClick);
    await page.locator(".results[data-status=ran]").waitFor();
    return ms;
  });
}

function timeClick(button: HTMLElement): Promise<number> {
  return new Promise((resolve) => {
    const startMs = performance.now();
    new MutationObserver(() => button.textContent === "Run" && resolve(performance.now() - startMs))
      .observe(button, { subtree: true, childList: true, characterData: true });
    button.click();
  });
}

async function compareInWatch(programs: Programs): Promise<AnswerTimes> {
  const folder = await Deno.makeTempDir();
  const path = `${folder}/${basename(programs.file).replace("solution", "program")}`;
  const watcher = new Deno.Command(Deno.execPath(), {
    args: ["task", "exercise", SLUG, folder, "--language", programs.language, "--watch"],
    stdout: "piped",
  }).spawn();
  const output = watcher.stdout.pipeThrough(new TextDecoderStream()).values();
  let text = "";
  const readUntil = async (pattern: RegExp): Promise<void> => {
    while (!pattern.test(text)) {
      const { done, value } = await output.next();
      if (done) throw new Error(`The watcher ended after: ${text}`);
      text += value;
    }
  };
  try {
    await readUntil(/schedules,/);
    return await compare("watch", programs, async (source) => {
      text = "";
      await Deno.writeTextFile(path, source);
      const ms = await measureMs(() => readUntil(/\d\d:\d\d:\d\d/));
      await readUntil(/schedules,/);
      return ms;
    });
  } finally {
    await watcher[Symbol.asyncDispose]();
    await Deno.remove(folder, { recursive: true });
  }
}

const times: AnswerTimes[] = [];
const site = await startSite();
const chromium = await openBrowser();
try {
  const { page } = await visit(chromium.browser);
  await page.goto(`${site.url}/exercises/${SLUG}`);
  for (const programs of PROGRAMS) times.push(await compareInBrowser(page, programs));
} finally {
  await chromium.close();
  await site.stop();
}
for (const programs of PROGRAMS) times.push(await compareInWatch(programs));
console.log(JSON.stringify(times));
