import assert from "node:assert/strict";
import { describeRoute } from "./route_methods.ts";

const respond = () => new Response();

Deno.test("describeRoute() lists the methods of a page and of handlers under either name", () => {
  const list = (module: object) => describeRoute("routes/a.tsx", module).methods.join();

  assert.equal(list({ default: () => null }), "GET,HEAD,OPTIONS");
  assert.equal(list({ handler: { POST: respond } }), "POST,OPTIONS");
  assert.equal(list({ handlers: { POST: respond } }), "POST,OPTIONS");
  assert.ok(describeRoute("routes/a.ts", { handlers: respond }).takesAnyMethod);
});
