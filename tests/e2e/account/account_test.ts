/** All sign-in methods, in a browser. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { startProvider } from "@/tests/server/start_provider.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const PASSWORD = "a few plain words";

const browser = await openSharedBrowser();
const provider = await startProvider();
const site = await startSite(undefined, {
  GRADERS: "0",
  OIDC_ISSUER: provider.issuer,
  OIDC_CLIENT_ID: provider.clientId,
  OIDC_CLIENT_SECRET: provider.clientSecret,
  OIDC_NAME: "the university",
});

const account = (page: Page, name: string) =>
  page.getByRole("heading", { level: 1, name, exact: true }).waitFor();

Deno.test("you can create an account with a passkey, and sign in with it", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    const session = await page.context().newCDPSession(page);
    await session.send("WebAuthn.enable");
    await session.send("WebAuthn.addVirtualAuthenticator", {
      options: {
        protocol: "ctap2",
        transport: "internal",
        hasResidentKey: true,
        hasUserVerification: true,
        isUserVerified: true,
        automaticPresenceSimulation: true,
      },
    });
    // Browsers do not support passkeys at an IP address, so the start message has another URL.
    const [, url] = site.printed().match(/For passkeys, open (\S+)\//)!;
    await page.goto(`${site.url}/account/sign-up`);
    await page.getByRole("link", { name: "this page at localhost" }).click();
    await page.waitForURL(`${url}/account/sign-up`);
    await page.getByLabel("Your name").fill("Grace");
    await page.getByRole("button", { name: "Use a passkey instead" }).click();
    await account(page, "Grace");
    await page.getByText("Passkey from Chromium").waitFor();
    await assertAccessible(page);
    await page.getByRole("button", { name: "Sign out", exact: true }).click();
    await page.goto(`${url}/account/sign-in?from=/exercises`);
    const enter = page.getByRole("button", { name: "Sign in with a passkey" });
    await enter.waitFor();
    await assertAccessible(page);
    const sent = page.waitForRequest(/\/api\/passkeys\/enter$/);
    await enter.click();
    const answer = (await sent).postDataJSON();
    await page.getByRole("heading", { level: 1, name: "Exercises" }).waitFor();
    assert.equal(await replay(page, answer), 422, "an answer is good for its question alone");
    await page.goto(`${url}/account`);
    await account(page, "Grace");
    await page.getByRole("button", { name: /^Remove/ }).click();
    await page.getByText("it is your only way to sign in").waitFor();
    // The browser logs responses with an error status.
    assert.deepEqual(errors.filter((text) => !/status of (409|422)/.test(text)), []);
  } finally {
    await close();
  }
});

/** Sends an old passkey response to a new challenge, and returns the status. */
async function replay(page: Page, answer: unknown): Promise<number> {
  return await page.evaluate(async (answer) => {
    const post = (path: string, body: unknown) =>
      fetch(path, {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(body),
      });
    await post("/api/passkeys/options", { purpose: "enter" });
    return (await post("/api/passkeys/enter", answer)).status;
  }, answer);
}

Deno.test("a learner who forgot the password gets back in with a reset link, once", async () => {
  const [ada, owner] = [await visit(browser), await visit(browser)];
  try {
    await ada.page.goto(`${site.url}/account/sign-up`);
    await ada.page.getByLabel("Your name").fill("Ada Byron");
    await ada.page.getByLabel("E-mail address").fill("byron@example.org");
    await ada.page.getByLabel("Password").fill("forgotten words");
    await ada.page.getByRole("button", { name: "Create account" }).click();
    await account(ada.page, "Ada Byron");

    await openAsOwner(owner.page, site);
    await owner.page.getByRole("link", { name: "People and roles" }).click();
    await owner.page.getByRole("link", { name: "Ada Byron" }).waitFor();
    await assertAccessible(owner.page);
    await owner.page.getByRole("link", { name: "Ada Byron" }).click();
    await owner.page.getByRole("button", { name: "Create reset link" }).click();
    const link = (await owner.page.getByText("/account/reset#").textContent())!.trim();
    await assertAccessible(owner.page);

    await ada.page.goto(link);
    // The page moves the code from the URL to the field.
    await ada.page.waitForFunction(
      (code) => document.querySelector<HTMLInputElement>("[name=code]")?.value === code,
      link.split("#")[1],
    );
    await ada.page.waitForURL(`${site.url}/account/reset`);
    await assertPartAccessible(ada.page, "main");
    await ada.page.getByRole("button", { name: "Continue" }).click();
    await ada.page.getByRole("heading", { name: "Reset the password of Ada Byron" }).waitFor();
    await assertAccessible(ada.page);
    await ada.page.getByLabel("New password").fill(PASSWORD);
    await ada.page.getByRole("button", { name: "Save and sign in" }).click();
    await account(ada.page, "Ada Byron");
    await ada.page.goto(`${site.url}/account/password`);
    await assertAccessible(ada.page);
    assert.deepEqual([...ada.errors, ...owner.errors], []);
  } finally {
    await ada.close();
    await owner.close();
  }
});

Deno.test("signing in with the university creates an account", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await page.goto(`${site.url}/account/sign-up`);
    await assertAccessible(page);
    await page.getByRole("link", { name: "Sign in with the university" }).click();
    await account(page, "Grace Hopper");
    await page.getByText("With the university").waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
  await provider.stop();
});
