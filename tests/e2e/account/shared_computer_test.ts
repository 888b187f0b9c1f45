/** Two learners on one computer: work in an open page stays with the learner who opened it. */
import assert from "node:assert/strict";
import type { BrowserContext, Page } from "playwright-core";
import { appendText } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";
import { waitForSavedDraft } from "../wait_for_draft.ts";

const SLUG = "vector-clock";
const PASSWORD = "a few plain words";
/** Signing out leads to the front page, whose figure would play. */
const WITHOUT_MOTION = { reducedMotion: "reduce" } as const;

const site = await openSharedSite();

function addressOf(name: string): string {
  return `${name.toLowerCase().replaceAll(" ", ".")}@example.org`;
}

async function signUp(page: Page, name: string): Promise<void> {
  const form = { name, email: addressOf(name), password: PASSWORD };
  await page.request.post(`${site.url}/account/sign-up`, { form, maxRedirects: 0 });
  await page.goto(`${site.url}/account`);
  await page.getByRole("heading", { level: 1, name }).waitFor();
}

/** @param answer the button to click when the site asks about a guest's work. */
async function signIn(page: Page, name: string, answer?: RegExp): Promise<void> {
  await page.goto(`${site.url}/account/sign-in`);
  await page.getByLabel("E-mail address").fill(addressOf(name));
  await page.getByLabel("Password").fill(PASSWORD);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  if (answer !== undefined) {
    await page.getByText("and left 1 submission and 1 draft.").waitFor();
    await assertAccessible(page);
    await page.getByRole("button", { name: answer }).click();
  }
  await page.getByRole("heading", { level: 1, name }).waitFor();
}

async function signOut(page: Page): Promise<void> {
  if (page.url() !== `${site.url}/account`) await page.goto(`${site.url}/account`);
  await page.getByRole("button", { name: "Sign out", exact: true }).click();
  await page.waitForURL(`${site.url}/`);
}

async function openExercise(context: BrowserContext): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${site.url}/exercises/${SLUG}`);
  await page.locator(".cm-content").first().waitFor();
  return page;
}

function type(page: Page, text: string): Promise<void> {
  return appendText(page, `\n// ${text}`);
}

function programIn(page: Page): Promise<string> {
  return page.locator("textarea[name=source]").inputValue();
}

/** Returns the draft and the attempts of the current learner from the server. */
async function readWork(page: Page): Promise<{ draft: string; attempts: readonly string[] }> {
  return await page.evaluate(async (slug) => {
    const read = async (path: string) => await (await fetch(path)).json();
    const attempts = await read(`/api/exercises/${slug}/attempts`) as { id: string }[];
    const programs = attempts.map(({ id }) => read(`/api/submissions/${id}`));
    return {
      draft: (await read(`/api/exercises/${slug}/draft`)).source,
      attempts: (await Promise.all(programs)).map(({ source }) => source),
    };
  }, SLUG);
}

Deno.test("a sign-out hides a learner's open page, which submits only once they are back", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    await signUp(other, "Ada");
    const page = await openExercise(other.context());
    await Promise.all([waitForSavedDraft(page, "typed by Ada"), type(page, "typed by Ada")]);
    await signOut(other);
    await page.getByText("You are signed out.").waitFor();
    assert.doesNotMatch(await page.content(), /typed by Ada/);
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /typed by Ada/);
    await signUp(other, "Grace");

    await page.getByText("Another account is signed in.").waitFor();
    await page.keyboard.press("Control+Shift+Enter");
    await assertAccessible(page, "[role=status]");
    assert.deepEqual(await readWork(other), { draft: "", attempts: [] });
    const next = await openExercise(other.context());
    assert.doesNotMatch(await programIn(next), /typed by Ada/);
    await next.close();

    await signOut(other);
    await signIn(other, "Ada");
    await page.getByText("Your draft is saved.", { exact: true }).waitFor();
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByText(/^Not yet: \d+ of \d+ hidden checks/).waitFor();
    const { attempts } = await readWork(other);
    assert.deepEqual(attempts.map((source) => source.includes("typed by Ada")), [true]);
  } finally {
    await close();
  }
});

Deno.test("a page whose session has ended says so, and saves once its learner signs in again", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    await signUp(other, "Barbara");
    const page = await openExercise(other.context());
    await other.context().clearCookies();

    await type(page, "typed without a session");
    await page.getByText("You are signed out.").waitFor();
    assert.equal((await readWork(other)).draft, "");

    const saved = waitForSavedDraft(page, "typed without a session");
    await signIn(other, "Barbara");
    await saved;
    assert.match((await readWork(other)).draft, /typed without a session/);
  } finally {
    await close();
  }
});

Deno.test("a form of one account's page keeps its text, and does nothing in another account", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    await signUp(other, "Katherine");
    const page = await other.context().newPage();
    // The page must not find out by itself that the session has ended.
    await page.route("**/api/progress?*", (route) => route.abort());
    await page.goto(`${site.url}/account/tokens`);
    await page.getByLabel("Name of the new token").fill("laptop");
    await other.context().clearCookies();

    await page.getByRole("button", { name: "Create token" }).click();
    await page.getByText(/^Nothing was sent/).waitFor();
    await signUp(other, "Dorothy");
    await other.goto(`${site.url}/account/tokens`);
    await other.getByText("None yet.").waitFor();

    await signOut(other);
    await signIn(other, "Katherine");
    await page.getByText(/^Nothing was sent/).waitFor({ state: "detached" });
    await page.getByRole("button", { name: "Create token" }).click();
    await page.getByRole("listitem").filter({ hasText: "laptop" }).waitFor();
    await page.getByLabel("The new token", { exact: true }).waitFor();
    await assertAccessible(page);
  } finally {
    await close();
  }
});

Deno.test("the Back button does not show a learner's page to the next one", async () => {
  const { page, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    await signUp(page, "Evelyn");
    await page.goto(`${site.url}/exercises/${SLUG}`);
    const saved = waitForSavedDraft(page, "typed by Evelyn");
    await type(page, "typed by Evelyn");
    await saved;
    await signOut(page);

    for (const _ of ["the account", "the exercise"]) await page.goBack();

    await page.waitForURL(`${site.url}/exercises/${SLUG}`);
    await page.getByRole("link", { name: "Sign in" }).first().waitFor();
    await page.locator(".cm-content").first().waitFor();
    assert.doesNotMatch(await programIn(page), /typed by Evelyn/);
  } finally {
    await close();
  }
});

Deno.test("text that a learner wrote offline waits for that learner", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  const context = other.context();
  try {
    await signUp(other, "Margaret");
    const page = await openExercise(context);
    await context.setOffline(true);
    await type(page, "typed on the train");
    await page.getByText(/will be sent when the server can be reached/).waitFor();
    await page.close();
    await context.setOffline(false);

    await signOut(other);
    await signUp(other, "Radia");
    const next = await openExercise(context);
    assert.doesNotMatch(await programIn(next), /typed on the train/);
    await next.close();
    assert.equal((await readWork(other)).draft, "");

    await signOut(other);
    await signIn(other, "Margaret");
    const reopenedPage = await openExercise(context);
    await reopenedPage.getByText("Your draft is saved.", { exact: true }).waitFor();
    assert.match((await readWork(other)).draft, /typed on the train/);
  } finally {
    await close();
  }
});

Deno.test("a guest's work joins only the account whose owner says that it is theirs", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    for (const name of ["Hedy", "Ben"]) {
      await signUp(other, name);
      await signOut(other);
    }
    const page = await openExercise(other.context());
    await Promise.all([waitForSavedDraft(page, "before the"), type(page, "before the sign-in")]);
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByText(/^Not yet: \d+ of \d+ hidden checks/).waitFor();

    await signIn(other, "Ben", /^No/);
    await page.getByText("Somebody has signed in.").waitFor();
    assert.deepEqual(await readWork(other), { draft: "", attempts: [] });
    assert.equal(await other.getByText("Was that you?").count(), 0);
    await signOut(other);

    await signIn(other, "Hedy", /^Yes/);
    await Promise.all([waitForSavedDraft(page, "after the"), type(page, "after the sign-in")]);

    const { draft, attempts } = await readWork(other);
    assert.match(draft, /before the sign-in\n\/\/ after the sign-in/);
    assert.equal(attempts.length, 1);
    await other.goto(`${site.url}/account/guest-work`);
    await other.getByText("This browser has no guest work to add.").waitFor();
  } finally {
    await close();
  }
});
