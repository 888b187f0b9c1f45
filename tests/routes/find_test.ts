/** "Find it": who may read which program, and judging answers. */
import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { createLearnerWithVerdict } from "../server/create_learner_with_verdict.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const PUZZLE = "/find/line-by-line/1";
const groups = await listMistakeGroups();
const [task] = groups.find(({ slug }) => slug === "line-by-line")!.tasks;
const wrongLine = task.lines[0] + 3;

async function answer(site: FakeSite, fields: Readonly<Record<string, string>>, cookie = "") {
  return await site.post(PUZZLE, { body: new URLSearchParams(fields), headers: { cookie } });
}

async function textOf(response: Response): Promise<string> {
  return (await response.text()).replaceAll("&quot;", '"').replace(/<!--.*?-->/g, "");
}

Deno.test("the page of a task does not contain the answer", () =>
  withFakeSite(async (site) => {
    const html = await textOf(await site.get(PUZZLE));

    assert.match(html, /Which line is wrong\?/);
    assert.ok(!html.includes(task.why) && !html.includes(task.mutant));
    assert.ok(!html.includes(`setTimer("retry"`), "it shows the missing line");
  }));

Deno.test("a task names its section and can be skipped, and its code has colors", () =>
  withFakeSite(async (site) => {
    const html = await textOf(await site.get("/find/one-order/4"));

    assert.match(html, /In the course: <a href="\/chapter\/vector-clocks"/);
    assert.match(
      html,
      /<a href="\/chapter\/vector-clocks#exercise-vector-clock"[^>]*>Skip for now/,
    );
    assert.match(html, /<span class="token-keyword">class</);
  }));

Deno.test("the list counts the tasks that are open, and sums up the others in one sentence", () =>
  withFakeSite(async (site) => {
    const count = (kind: string) =>
      groups.filter((group) => group.kind === kind).flatMap(({ tasks }) => tasks).length;
    site.grading.exercises = () => listExercises(ROOT);

    const html = await textOf(await site.get("/find"));

    assert.ok(html.includes(`You have found 0 of ${count("puzzle")} mistakes`));
    assert.ok(html.includes(`Another ${count("exercise")} mistakes`));
    assert.ok(!html.includes(FAKE_EXERCISE.title));
  }));

Deno.test("a wrong line gets a hint, and the right one the explanation, also on the next visit", () =>
  withFakeSite(async (site) => {
    const withoutLine = await textOf(await answer(site, { predicted: "once" }));
    assert.match(withoutLine, /Mark a line of the program first/);
    const wrongAnswer = await answer(site, { line: String(wrongLine), predicted: "once" });
    const cookie = wrongAnswer.headers.get("set-cookie")!.split(";")[0];
    const hint = await textOf(wrongAnswer);
    assert.match(hint, new RegExp(`Line ${wrongLine} is not the mistake. Hint: look at <code>`));
    assert.ok(!hint.includes(task.why));

    const rightAnswer = await answer(
      site,
      { line: String(task.lines[0]), predicted: "arrives" },
      cookie,
    );
    assert.equal(rightAnswer.status, 303);
    assert.equal(rightAnswer.headers.get("location"), `${PUZZLE}?predicted=arrives#answer`);
    const html = await textOf(await site.get(PUZZLE, { headers: { cookie } }));
    assert.ok(html.includes("You found the mistake") && html.includes(task.why));
    assert.match(html, /<a href="\/find\/line-by-line\/2"[^>]*>Another mistake/);
    assert.match(
      await textOf(await site.get("/find", { headers: { cookie } })),
      /You have found 1 /,
    );
    assert.match(await textOf(await site.get("/find")), /You have found 0 of/);
  }));

Deno.test("a line of the program in Python is judged by that program", () =>
  withFakeSite(async (site) => {
    const [line] = task.translations.python!.lines;
    assert.ok(!task.lines.includes(line));

    const hint = await textOf(await answer(site, { line: "1:python", predicted: "once" }));

    assert.match(hint, /Hint: look at <code>send_line</);
    assert.match(hint, /value="1:python" checked/);
    assert.equal((await answer(site, { line: String(line) })).status, 200);
    assert.equal((await answer(site, { line: `${line}:python` })).status, 303);
  }));

Deno.test("a learner who asks for the answer gets it, but has not found the mistake", () =>
  withFakeSite(async (site) => {
    const revealed = await answer(site, { reveal: "yes" });
    const cookie = revealed.headers.get("set-cookie")!.split(";")[0];
    await answer(site, { line: String(task.lines[0]) }, cookie);

    const html = await textOf(await site.get("/find", { headers: { cookie } }));

    assert.match(html, /You have found 0 of/);
    assert.match(html, /answer seen/);
  }));

Deno.test("after the last mistake in a program comes the next program", () =>
  withFakeSite(async (site) => {
    const path = "/find/line-by-line/4";
    const revealed = await site.post(path, { body: new URLSearchParams({ reveal: "yes" }) });
    const cookie = revealed.headers.get("set-cookie")!.split(";")[0];

    const html = await textOf(await site.get(path, { headers: { cookie } }));

    assert.match(html, /<a href="\/find\/one-order\/1"[^>]*>Another mistake/);
  }));

Deno.test("the solution of an exercise with a mistake opens together with the solution", () =>
  withFakeSite(async (site) => {
    const path = `/find/${FAKE_EXERCISE.slug}/1`;
    const statusFor = async (headers: Record<string, string>) =>
      (await site.get(path, { headers })).status;
    const failed = await createLearnerWithVerdict(site, {
      slug: FAKE_EXERCISE.slug,
      verdict: "failed",
    });
    const passed = await createLearnerWithVerdict(site, {
      slug: FAKE_EXERCISE.slug,
      verdict: "passed",
    });

    assert.deepEqual(
      [
        await statusFor({}),
        await statusFor({ cookie: failed }),
        await statusFor({ cookie: passed }),
      ],
      [403, 403, 200],
    );
    const body = new URLSearchParams({ reveal: "yes" });
    assert.equal((await site.post(path, { body, headers: { cookie: failed } })).status, 403);
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.get("set-cookie")!.split(";")[0];
    assert.equal(await statusFor({ cookie }), 200);
    for (const unknown of ["/find/nope/1", "/find/line-by-line/0", "/find/line-by-line/x"]) {
      assert.equal((await site.get(unknown)).status, 404);
    }
  }));
