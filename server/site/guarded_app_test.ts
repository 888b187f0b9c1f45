import assert from "node:assert/strict";
import { GuardedApp, sentMethodOf } from "./guarded_app.ts";

/** Answers with the request as the router and the middlewares see it. */
const handler = new GuardedApp()
  .use(async ({ req, url }) =>
    Response.json([req.method, sentMethodOf(req), url.pathname + url.search, await req.text()])
  )
  .handler();

async function send(method: string, path: string, body?: string): Promise<string[]> {
  return await (await handler(new Request(`http://localhost${path}`, { method, body }))).json();
}

Deno.test("GuardedApp responds with 400 if the Host header is not a valid address", async () => {
  const request = new Request("http://localhost/a");
  Object.defineProperty(request, "url", { value: "http://a b<>/a" });

  assert.equal((await handler(request)).status, 400);
});

Deno.test("GuardedApp escapes only the parts of a path that cannot be decoded", async () => {
  const seen = await send("POST", "/a%20b/%E0/%?q=%", "text");

  assert.deepEqual(seen, ["POST", "POST", "/a%20b/%25E0/%25?q=%", "text"]);
});

Deno.test("GuardedApp routes an unknown method as PATCH, and remembers it", async () => {
  assert.deepEqual(await send("PROPFIND", "/a"), ["PATCH", "PROPFIND", "/a", ""]);
});
