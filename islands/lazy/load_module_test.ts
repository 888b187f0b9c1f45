import assert from "node:assert/strict";
import { getDownloadProblem } from "./download.ts";
import { loadModule } from "./load_module.ts";

Deno.test("loadModule() tries again after a failure of the network", async () => {
  let failureCount = 0;
  const module = await loadModule(() =>
    failureCount++ < 2 ? Promise.reject(new TypeError("Failed to fetch")) : import("./download.ts")
  );

  assert.equal(module.getDownloadProblem(), undefined);
});

Deno.test("loadModule() reports a module that throws as an error, not as an outage", async () => {
  await assert.rejects(loadModule(() => import("data:text/javascript,null.x")), /null/);

  assert.equal(getDownloadProblem(), "broken");
});
