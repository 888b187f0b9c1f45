/** Exercises that continue the learner's program. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { growRaft } from "@/tests/exercises/grown_raft/grow_raft.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { appendText } from "../edit_program.ts";
import { passExercise } from "../pass_exercise.ts";
import { assertAccessible } from "../visit.ts";

const site = await openChapter();

function test(name: string, slug: string, body: (page: Page) => Promise<void>): void {
  Deno.test(
    name,
    () => site.on(`/exercises/${slug}`, body, { viewport: { width: 1366, height: 650 } }),
  );
}

const readProgram = (page: Page) => page.locator("textarea[name=source]").inputValue();
const press = (page: Page, name: string) =>
  page.getByRole("button", { name, exact: true }).press("Enter");

test(
  "a learner who skips a part chooses, and a later pass replaces no draft unasked",
  "pncounter",
  async (page) => {
    const starter = await Deno.readTextFile("exercises/pncounter/starter.ts");
    await page.getByText("it shows the answer").waitFor();
    assert.equal(await readProgram(page), "");
    await assertAccessible(page);
    await press(page, "Start from ours");
    await page.getByText("Your draft is saved.").waitFor();

    await passExercise(page, "gcounter");
    await page.reload();
    await press(page, "Continue with your program");
    await press(page, "Run");
    await page.getByText("Not yet: this part asks for more").waitFor();
    await press(page, "Undo the reset");
    assert.equal(await readProgram(page), starter);
    await press(page, "Keep this draft");
    await page.getByRole("group", { name: "How to begin" }).waitFor({ state: "detached" });
  },
);

test("only the language of the pass is carried", "pncounter", async (page) => {
  const source = await Deno.readTextFile("solutions/gcounter/python/solution.py");
  await passExercise(page, "gcounter", { source, language: "python" });
  await page.reload();
  await page.getByText("which you passed in Python").waitFor();

  await press(page, "Python");

  await page.getByText("This is your program from").waitFor();
  assert.equal(await readProgram(page), source);
});

test(
  "a pass leads to the next part, which knows what the program can do",
  "raft-replication",
  async (page) => {
    const source = `\n${growRaft("typescript", "raft-replication")}`;
    await passExercise(page, "raft-replication", {
      source: source.replaceAll("\n", "\r\n"),
      language: "typescript",
    });
    await page.reload();
    await page.locator(".cm-content").waitFor();
    await page.getByRole("tab", { name: "Result" }).click();
    await page.getByText("This is your last submission").waitFor();
    await page.locator(".pass-note").getByRole("link", { name: "Raft: crash and restart" }).click();

    await page.getByText("already passes stages 1 and 2").waitFor();
    await appendText(page, "// more");
    await page.reload();
    await press(page, "Compare");
    await page.getByText("differs from your pass of the previous part in one place").waitFor();
    await press(page, "Reset");
    assert.equal(await readProgram(page), source);
  },
);
