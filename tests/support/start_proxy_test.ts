import assert from "node:assert/strict";
import { startProxy } from "./start_proxy.ts";
import { waitUntil } from "./wait_until.ts";

Deno.test("the proxy refuses, holds or cuts matching requests, and passes the others", async () => {
  const arrivals: string[] = [];
  const options = { hostname: "127.0.0.1", port: 0, onListen() {} };
  await using site = Deno.serve(options, async (request) => {
    arrivals.push(await request.text());
    return new Response("stored");
  });
  using proxy = await startProxy({ url: `http://127.0.0.1:${site.addr.port}` });
  const post = async (path: string) =>
    await (await fetch(proxy.url + path, { method: "POST", body: path })).text();

  proxy.setMode("refuse");
  await assert.rejects(post("/refused"));
  proxy.setMode("cut answer");
  await assert.rejects(post("/cut"));
  proxy.setMode("hang", /^POST \/held/);
  const held = assert.rejects(post("/held"));
  await waitUntil("the request hangs", () => proxy.requests.includes("POST /held"));
  assert.equal(await post("/passed"), "stored");
  proxy.cut();
  await held;

  assert.deepEqual(arrivals, ["/cut", "/passed"]);
});
