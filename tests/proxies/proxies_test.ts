/** A site with default settings and no bubblewrap, behind the real nginx and Caddy. */
import assert from "node:assert/strict";
import { createBrowserClient } from "@/tests/server/create_browser_client.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { type ProxyOptions, startCaddy, startNginx } from "./start_proxies.ts";

const OWNER = { email: "ada@example.org", password: "a few plain words" };
const BARE_NGINX = "server { listen 443; location / { proxy_pass http://127.0.0.1:8000; } }";
const [nginx, caddy] = ["NGINX", "CADDY"].map((name) => Deno.env.get(name)!);

/** Caddy's default set-up is the manual's. */
const PROXIES = {
  "the manual's Caddy": { start: startCaddy, program: caddy },
  "the manual's nginx": { start: startNginx, program: nginx },
  "nginx with only proxy_pass": { start: startNginx, program: nginx, config: BARE_NGINX },
};

async function createCertificates(): Promise<string> {
  const folder = await Deno.makeTempDir();
  const args = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost " +
    "-addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE " +
    "-keyout key.pem -out cert.pem";
  const command = new Deno.Command(Deno.env.get("OPENSSL")!, {
    args: args.split(" "),
    cwd: folder,
  });
  assert.ok((await command.output()).success);
  return folder;
}

/** Opens a browser on a loopback address of its own, whose requests come from the site's pages. */
function openBrowser(url: string, certificates: string, localAddress: string) {
  const caCerts = [Deno.readTextFileSync(`${certificates}/cert.pem`)];
  const client = Deno.createHttpClient({ caCerts, localAddress });
  const send = createBrowserClient(url);
  const request = async (path: string, form?: Record<string, string>, more = {}) => {
    const headers = { "sec-fetch-site": "same-origin", referer: `${url}/`, ...more };
    const post = { method: "POST", body: new URLSearchParams(form) };
    const init = form ? { ...post, headers: { ...headers, origin: url } } : { headers };
    const response = await send(url + path, { ...init, client } as RequestInit);
    return { status: response.status, headers: response.headers, text: await response.text() };
  };
  return { request, [Symbol.dispose]: () => client.close() };
}

for (const [name, { start, ...options }] of Object.entries(PROXIES)) {
  Deno.test(`behind ${name}, cookies, links, limits and the sandbox are right`, async () => {
    await using cleanup = new AsyncDisposableStack();
    const certificates = await createCertificates();
    cleanup.defer(() => Deno.remove(certificates, { recursive: true }));
    const site = await startSite(undefined, { PATH: "/nowhere" });
    cleanup.defer(async () => assert.equal(await site.stop(), 0));
    const proxyOptions: ProxyOptions = { ...options, certificates, siteUrl: site.url };
    const { url } = cleanup.use(await start(proxyOptions));
    const owner = cleanup.use(openBrowser(url, certificates, "127.0.0.2")).request;
    const stranger = cleanup.use(openBrowser(url, certificates, "127.0.0.3")).request;

    const answers = [
      await owner("/teach/open", { token: site.token }),
      await owner("/account/password", OWNER),
    ];
    const created = await owner("/teach/cohorts/new", {
      name: "A",
      timeZone: "UTC",
      preset: "all",
    });
    const overview = await owner(created.headers.get("location")!.replace(/\/people$/, ""));
    // A typed address has no referrer.
    const typed = await owner("/teach", undefined, { "sec-fetch-site": "none" });
    const teach = await owner("/teach");
    answers.push(await owner("/account/sign-out", {}));

    const cookies = answers.flatMap(({ headers }) => headers.getSetCookie());
    assert.ok(cookies.some((cookie) => cookie.startsWith("__Host-session=")));
    assert.deepEqual(cookies.filter((cookie) => !cookie.includes("; Secure")), []);
    assert.ok(overview.text.includes(`${url}/account/sign-up?code=`));
    assert.equal(typed.status, 200);
    assert.match(teach.text, /kept, but not graded.*apt-get install bubblewrap/);
    assert.equal(teach.text.includes("Your proxy does not"), "config" in options);

    const statuses = [];
    for (let count = 0; count < 6; count++) {
      const guess = { ...OWNER, password: "a wrong password" };
      statuses.push((await stranger("/account/sign-in", guess)).status);
    }
    // If all visitors share an address, the owner's new password has counted as one of five guesses.
    const fifth = "config" in options ? statuses[4] : 422;
    assert.deepEqual(statuses, [422, 422, 422, 422, fifth, 429]);
    assert.equal((await owner("/account/sign-in", OWNER)).status, 303);
    // A new browser has an address of its own, or else the further attempts of the account's last one.
    const laptop = cleanup.use(openBrowser(url, certificates, "127.0.0.4")).request;
    assert.equal((await laptop("/account/sign-in", OWNER)).status, 303);
  });
}
