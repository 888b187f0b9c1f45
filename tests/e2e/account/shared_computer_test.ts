/** Two learners on one computer: work in an open page stays with the learner who opened it. */
import assert from "node:assert/strict";
import type { BrowserContext, Page } from "playwright-core";
import { appendText } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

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

async function signIn(page: Page, name: string): Promise<void> {
  await page.goto(`${site.url}/account/sign-in`);
  await page.getByLabel("E-mail address").fill(addressOf(name));
  await page.getByLabel("Password").fill(PASSWORD);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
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

function waitUntilSaved(page: Page): Promise<unknown> {
  return page.waitForResponse((response) =>
    response.url().endsWith("/draft") && response.request().method() === "PUT" && response.ok()
  );
}

Deno.test("a learner's open page sends nothing to the next account", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    await signUp(other, "Ada");
    const page = await openExercise(other.context());
    await page.getByRole("tab", { name: "Hints" }).click();
    await signOut(other);
    await page.getByText("You are signed out.").waitFor();
    await signUp(other, "Grace");

    await page.getByText("Another account is signed in.").waitFor();
    await type(page, "typed by Ada");
    await page.getByRole("button", { name: "Show the first hint" }).click();
    await page.getByText(/^This page belongs to an account that is no longer signed in/).waitFor();
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByText("Not submitted yet").waitFor();
    await assertPartAccessible(page, "body");

    assert.deepEqual(await readWork(other), { draft: "", attempts: [] });
    await other.goto(`${site.url}/exercises/${SLUG}`);
    await other.locator(".cm-content").first().waitFor();
    await other.getByRole("tab", { name: "Hints" }).click();
    await other.getByText("0 of 3 shown").waitFor();
    await other.locator(".cm-content").first().waitFor();
    assert.doesNotMatch(await programIn(other), /typed by Ada/);

    // After Ada has signed in again, her page continues and submits her program.
    await signOut(other);
    await signIn(other, "Ada");
    await page.getByText(/^Not yet: \d+ of \d+ hidden checks/).waitFor();
    await page.getByText("Another account is signed in.").waitFor({ state: "detached" });
    const { attempts: [submitted] } = await readWork(other);
    assert.match(submitted, /typed by Ada/);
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

    const saved = waitUntilSaved(page);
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
    await page.goto(`${site.url}/account/tokens`);
    await signOut(other);
    await signUp(other, "Dorothy");

    const name = page.getByLabel("Name of the new token");
    await name.fill("laptop");
    await page.getByRole("button", { name: "Create token" }).click();
    await page.getByText(/^Nothing was sent/).waitFor();
    assert.equal(await name.inputValue(), "laptop");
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
    const saved = waitUntilSaved(page);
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

Deno.test("anonymous work continues in the account that the learner signs in to", async () => {
  const { page: other, close } = await visit(site.browser, WITHOUT_MOTION);
  try {
    await signUp(other, "Hedy");
    await signOut(other);
    const page = await openExercise(other.context());
    const first = waitUntilSaved(page);
    await type(page, "before the sign-in");
    await first;
    await signIn(other, "Hedy");

    const savedAgain = waitUntilSaved(page);
    await type(page, "after the sign-in");
    await savedAgain;

    assert.match((await readWork(other)).draft, /before the sign-in\n\/\/ after the sign-in/);
  } finally {
    await close();
  }
});
