/**
 * Visits the site at a URL with a new Chromium: the page for joining, a section, an
 * exercise, Python, and Run. Prints the paths that reach the server, as JSON.
 */
import { openBrowser } from "@/tests/e2e/open_browser.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";

const [siteUrl, slug] = Deno.args;
const paths: string[] = [];
// The browser's driver would also list what the cache answers, and miss some requests of workers.
const recorder = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen() {} }, (request) => {
  const { pathname, search } = new URL(request.url);
  paths.push(pathname + search);
  return fetch(siteUrl + pathname + search, request);
});
const chromium = await openBrowser();
const page = await chromium.browser.newPage({ viewport: { width: 1280, height: 800 } });
page.setDefaultTimeout(PATIENCE_MS);
for (const path of ["/account/sign-up", "/chapter/truth-is-negotiated", `/exercises/${slug}`]) {
  await page.goto(`http://127.0.0.1:${recorder.addr.port}${path}`, { waitUntil: "networkidle" });
}
await page.getByRole("button", { name: "Python", exact: true }).click();
await page.locator('.cm-content[aria-label="Your program, in Python"]').waitFor();
await page.getByRole("button", { name: "Run", exact: true }).click();
await page.getByText(/public checks (?:failed|passed)/).first().waitFor();
// The type checker for Python loads last.
await waitUntil("it is requested", () => paths.some((path) => path.includes("basedpyright")));
await chromium.close();
await recorder.shutdown();
console.log(JSON.stringify(paths));
