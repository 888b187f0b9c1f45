/** Guessing one account's password, through a proxy that passes on the visitor's own header. */
import assert from "node:assert/strict";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const ADA = { name: "Ada", email: "ada@example.org", password: "a few plain words" };
const HOME = "192.0.2.1";

async function send(
  site: FakeSite,
  path: string,
  { address, cookie = "", ...fields }: Record<string, string>,
): Promise<{ status: number; cookie: string }> {
  const response = await site.post(path, {
    headers: { cookie, "x-forwarded-for": address },
    body: new URLSearchParams({ ...ADA, ...fields }),
  });
  await response.body?.cancel();
  // This cookie is the only one that outlasts a sign-out.
  const kept = response.headers.getSetCookie().find((text) => text.startsWith("familiar="));
  return { status: response.status, cookie: kept?.split(";")[0] ?? "" };
}

/** Returns how many of 250 guesses the site checks. */
async function countGuesses(site: FakeSite, toAddress: (count: number) => string, cookie = "") {
  let checked = 0;
  for (let count = 0; count < 250; count++) {
    const guess = { address: toAddress(count), cookie, password: "a wrong password" };
    if ((await send(site, "/account/sign-in", guess)).status !== 429) checked++;
  }
  return checked;
}

Deno.test("made-up addresses get 50 guesses, and the owner still signs in where she did before", () =>
  withFakeSite(async (site) => {
    const { cookie } = await send(site, "/account/sign-up", { address: HOME });
    const signIn = async (place: Record<string, string>) =>
      (await send(site, "/account/sign-in", place)).status;

    assert.equal(
      await countGuesses(site, (count) => `198.51.100.${count}`),
      49,
      "her sign-up was one",
    );

    assert.equal(await signIn({ address: "203.0.113.1" }), 429, "the limit hides a right guess");
    assert.equal(await signIn({ address: HOME }), 303);
    assert.equal(await signIn({ address: "203.0.113.1", cookie }), 303);
  }));

Deno.test("guesses from the owner's own address stop neither her browser nor other people", () =>
  withFakeSite(async (site) => {
    const { cookie } = await send(site, "/account/sign-up", { address: HOME });

    assert.equal(await countGuesses(site, () => HOME), 4, "her sign-up was one");

    assert.equal((await send(site, "/account/sign-in", { address: HOME, cookie })).status, 303);
    const ben = { address: HOME, email: "ben@example.org" };
    assert.equal((await send(site, "/account/sign-up", ben)).status, 303);
  }));

Deno.test("sign-ups are guesses too, and an own account under her address allows no more", () =>
  withFakeSite(async (site) => {
    await send(site, "/account/sign-up", { address: HOME });
    const answers = [];
    for (let count = 0; count < 50; count++) {
      const guess = { address: `198.51.100.${count}`, password: `wrong guess ${count}` };
      answers.push(await send(site, "/account/sign-up", guess));
    }

    assert.deepEqual(answers.map(({ status }) => status), [...Array(49).fill(303), 429]);
    const mel = { address: "198.51.100.0", cookie: answers[0].cookie };
    assert.equal((await send(site, "/account/sign-in", mel)).status, 429);
    assert.equal((await send(site, "/account/sign-in", { address: HOME })).status, 303);
  }));

Deno.test("wrong reset links from the owner's address do not stop her passkey or her own link", () =>
  withFakeSite(async (site) => {
    const { cookie } = await send(site, "/account/sign-up", { address: HOME });
    for (let count = 0; count < 200; count++) {
      await send(site, "/account/reset", { address: HOME, code: "none" });
    }

    for (const [sent, isLimited] of [["", true], [cookie, false]] as const) {
      const headers = { cookie: sent, "x-forwarded-for": HOME, "content-type": "application/json" };
      const passkey = await site.post("/api/passkeys/enter", { headers, body: "{}" });
      await passkey.body?.cancel();
      const reset = await send(site, "/account/reset", { address: HOME, cookie: sent, code: "a" });
      assert.deepEqual([passkey.status === 429, reset.status === 429], [isLimited, isLimited]);
    }
  }));
