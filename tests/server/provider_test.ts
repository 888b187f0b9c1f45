/** Signing in with an OpenID Connect provider, on a real site with the permissions of its task. */
import assert from "node:assert/strict";
import { createSignInProvider } from "@/server/accounts/provider.ts";
import { createBrowserClient } from "./create_browser_client.ts";
import { startProvider } from "./start_provider.ts";
import { startSite } from "./start_site.ts";

const provider = await startProvider();
const site = await startSite(undefined, {
  GRADERS: "0",
  MEMBERS_ONLY: "1",
  OIDC_ISSUER: provider.issuer,
  OIDC_CLIENT_ID: provider.clientId,
  OIDC_CLIENT_SECRET: provider.clientSecret,
  OIDC_NAME: "the university",
});

type Visit = ReturnType<typeof createBrowserClient>;

async function follow(visit: Visit, url: string): Promise<string> {
  const response = await visit(url);
  await response.body?.cancel();
  return new URL(response.headers.get("location") ?? assert.fail(`${response.status} ${url}`), url)
    .href;
}

/**
 * Follows the redirects to the provider and back, and returns the last URL without requesting it.
 */
async function signInAtProvider(visit: Visit, from = ""): Promise<string> {
  return await follow(visit, await follow(visit, `${site.url}/account/provider${from}`));
}

async function nameOf(visit: Visit): Promise<string | undefined> {
  const response = await visit(`${site.url}/account`);
  return (await response.text()).match(/<h1[^>]*>(?:<bdi[^>]*>)?([^<]*)/)?.[1];
}

Deno.test("a learner from the provider gets an account, and finds it again later", async () => {
  const [first, second] = [createBrowserClient(site.url), createBrowserClient(site.url)];

  const page = await (await first(`${site.url}/account/sign-in`)).text();
  assert.match(page, /Sign in with the university/);
  const to = await follow(first, await signInAtProvider(first, "?from=/exercises"));
  assert.equal(to, `${site.url}/exercises`);
  assert.equal(await nameOf(first), "Grace Hopper");
  const body = new URLSearchParams({ name: "laptop" });
  const stored = await first(`${site.url}/account/tokens`, { method: "POST", body });
  assert.match(await stored.text(), /Copy it now/, "a closed site admits them");
  provider.person = { sub: "1", name: "Another name" };
  await follow(second, await signInAtProvider(second));
  assert.equal(await nameOf(second), "Grace Hopper");
  provider.person = { sub: "2", name: "Ada" };
  const third = createBrowserClient(site.url);
  await follow(third, await signInAtProvider(third));
  assert.equal(await nameOf(third), "Ada");
});

Deno.test("only an address that the provider has verified counts", async () => {
  const client = createSignInProvider({ ...provider, name: "", hosts: [] });
  const addresses = [];
  for (const email_verified of [true, false, undefined]) {
    provider.person = { sub: "3", name: "Ada", email: "ada@uni.example", email_verified };
    const { url, checks } = await client.beginSignIn(`${site.url}/back`);
    const answer = new URL(await follow(createBrowserClient(site.url), url));
    addresses.push((await client.finishSignIn(answer, checks)).verifiedEmail);
  }

  assert.deepEqual(addresses, ["ada@uni.example", undefined, undefined]);
});

Deno.test("a forged response of the provider signs nobody in", async () => {
  for (const forgedPart of ["nonce", "signature", "audience", "issuer"] as const) {
    const visit = createBrowserClient(site.url);
    provider.forgedPart = forgedPart;
    const response = await visit(await signInAtProvider(visit));
    const html = await response.text();
    provider.forgedPart = "nothing";

    assert.equal(response.status, 400, forgedPart);
    assert.match(html, /did not work/);
    assert.equal((await visit(`${site.url}/account`)).status, 303, forgedPart);
  }
  assert.match(site.printed(), /"event":"provider"/);
});

Deno.test("a response of the provider works once, with its state, in the browser that requested it", async () => {
  const [visit, other] = [createBrowserClient(site.url), createBrowserClient(site.url)];
  const back = await signInAtProvider(visit);

  const stolen = await other(back);
  assert.equal(stolen.status, 400);
  await stolen.body?.cancel();
  const forged = await visit(back.replace(/state=[^&]*/, "state=another"));
  assert.equal(forged.status, 400);
  await forged.body?.cancel();
  await follow(visit, await signInAtProvider(visit));
  const repeated = await visit(back);
  assert.equal(repeated.status, 400);
  await repeated.body?.cancel();
});

Deno.test("another site cannot connect an identity to the signed-in account", async () => {
  const [visit, other] = [createBrowserClient(site.url), createBrowserClient(site.url)];
  const oldCallback = await signInAtProvider(visit);
  provider.person = { sub: "3", name: "Barbara" };
  await follow(visit, await signInAtProvider(visit));

  // This sign-in began before there was an account here, or on another site.
  const rejected = await visit(oldCallback);
  const led = await visit(`${site.url}/account/provider`, {
    headers: { "sec-fetch-site": "cross-site" },
  });
  const crossSite = await other(`${site.url}/account/provider`, {
    headers: { "sec-fetch-site": "cross-site" },
  });

  assert.equal(rejected.status, 400);
  await rejected.body?.cancel();
  assert.equal(led.headers.get("location"), "/account");
  assert.match(crossSite.headers.get("location")!, new RegExp(`^${provider.issuer}`));
});

Deno.test("the provider may require the secret in the form, and send the name in the ID token", async () => {
  const secondProvider = await startProvider({ takesFormOnly: true, namesInToken: true });
  const { issuer, clientId, clientSecret } = secondProvider;
  const settings = { issuer, clientId, clientSecret, name: "", hosts: [] };
  const { beginSignIn, finishSignIn } = createSignInProvider(settings);
  const { url, checks } = await beginSignIn("http://127.0.0.1/back");
  const back = (await fetch(url, { redirect: "manual" })).headers.get("location")!;

  const { name } = await finishSignIn(new URL(back), checks);

  await secondProvider.stop();
  assert.equal(name, "Grace Hopper");
});

Deno.test("the provider recognizes only its own issuer, however the setting spells it", async () => {
  for (const ending of ["/", "/.well-known/openid-configuration"]) {
    const issuer = provider.issuer + ending;
    const { isIssuer } = createSignInProvider({ ...provider, issuer, name: "", hosts: [] });

    assert.equal(await isIssuer(provider.issuer), true);
    assert.equal(await isIssuer(`${provider.issuer}/another-realm`), false);
  }
});

/** Returns the network permission that the task computes. */
async function networkWith(env: Record<string, string>): Promise<string | undefined> {
  const { stdout } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "-R", "-E", "tools/permissions.ts", "start"],
    env: { PORT: "8000", HOST: "127.0.0.1", ...env },
    stdin: "null",
  }).output();
  return new TextDecoder().decode(stdout).match(/--allow-net=(\S+)/)?.[1];
}

Deno.test("the site may only connect to the hosts in its settings", async () => {
  const provider = {
    OIDC_ISSUER: "https://id.example.org/realm",
    OIDC_CLIENT_ID: "truthlab",
    OIDC_CLIENT_SECRET: "secret",
  };

  assert.equal(await networkWith({}), "127.0.0.1:8000");
  assert.equal(await networkWith(provider), "127.0.0.1:8000,id.example.org:443");
  assert.equal(
    await networkWith({ ...provider, OIDC_HOSTS: "keys.example.org" }),
    "127.0.0.1:8000,id.example.org:443,keys.example.org",
  );
  assert.equal(
    await networkWith({ LTI_HOSTS: "moodle.example.org, canvas.example.org:8443" }),
    "127.0.0.1:8000,moodle.example.org:443,canvas.example.org:8443",
  );
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
  await provider.stop();
});
