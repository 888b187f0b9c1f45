import assert from "node:assert/strict";
import { ReplayCache } from "./replay_cache.ts";

Deno.test("ReplayCache drops the least recently used answer when it is full", async () => {
  const cache = new ReplayCache(50_000);
  const answer = { kind: "played", text: "x".repeat(10_000) };

  for (const key of "abac") await cache.get(key, () => Promise.resolve(answer));

  assert.deepEqual([..."abc"].filter((key) => cache.has(key)), ["a", "c"]);
});

Deno.test("ReplayCache keeps no failure", async () => {
  const cache = new ReplayCache();

  await assert.rejects(cache.get("a", () => Promise.reject(new Error("Busy"))));
  await cache.get("a", () => Promise.resolve({ kind: "ran out" }));

  assert.ok(!cache.has("a"));
});
