import assert from "node:assert/strict";
import { GuardedApp, sentLineOf } from "./guarded_app.ts";

/** Answers with the request as the router sees it, and with the line that the client sent. */
const handler = new GuardedApp()
  .use(async ({ req, url }) =>
    Response.json([req.method, url.href, await req.text(), sentLineOf({ req, url })])
  )
  .handler();

async function send(method: string, url: string, body?: string): Promise<unknown[]> {
  return await (await handler(new Request(url, { method, body }))).json();
}

Deno.test("GuardedApp responds with 400 if the Host header is not a valid address", async () => {
  const request = new Request("http://localhost/a");
  Object.defineProperty(request, "url", { value: "http://a b<>/a" });

  assert.equal((await handler(request)).status, 400);
});

Deno.test("GuardedApp escapes only the parts of a path that cannot be decoded", async () => {
  const seen = await send("POST", "http://localhost/a%20b/%E0/%?q=%", "text");

  assert.deepEqual(seen, ["POST", "http://localhost/a%20b/%25E0/%25?q=%", "text", {
    method: "POST",
    path: "/a%20b/%E0/%",
  }]);
});

Deno.test("GuardedApp routes an unknown method as PATCH, and remembers it", async () => {
  const seen = await send("PROPFIND", "http://localhost/a");

  assert.deepEqual(seen, ["PATCH", "http://localhost/a", "", { method: "PROPFIND", path: "/a" }]);
});

Deno.test("GuardedApp routes a request whose target is a URL without an origin", async () => {
  const [, url] = await send("GET", "other://localhost/%");

  assert.equal(url, "other://localhost/%25");
});
