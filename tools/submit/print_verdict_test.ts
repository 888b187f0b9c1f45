import assert from "node:assert/strict";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { awaitAndPrintVerdict } from "./print_verdict.ts";

Deno.test("an early failure and its verdict share the 60 lines, and tell one run", async () => {
  const steps = Array.from({ length: 70 }, (_, index) => index + 1);
  const events = steps.map((step) => createTestEvent(step, { payload: "tick" }));
  const checks = ["a", "b"].map((name) => ({
    name,
    promise: "It holds.",
    verdict: "failed",
    message: "It broke.",
    counterexample: createTestCounterexample(events, { namedSteps: steps }),
  }));
  const verdict = {
    verdict: "failed",
    score: 0,
    checks,
    warnings: steps.map((line) => ({ line, text: "This has no effect." })),
    hashes: {},
    seeds: [1],
    stats: { schedules: 1, events: 70, milliseconds: 1 },
  };
  const stream = Object.entries({ failure: checks[0], verdict: { verdict } })
    .map(([name, data]) => `event: ${name}\ndata: ${JSON.stringify(data)}\n\n`).join("");
  const response = new Response(stream, { headers: { "content-type": "text/event-stream" } });
  const site = {
    server: "https://truthlab.example",
    token: "",
    fetch: (url: unknown) =>
      Promise.resolve(
        String(url).endsWith("/plays")
          ? Response.json({ kind: "debugged", reply: null })
          : response,
      ),
  };
  const lines: string[] = [];
  const { log } = console;
  console.log = (text) => lines.push(...text.split("\n"));
  try {
    await awaitAndPrintVerdict(
      site,
      { id: "s1", url: "" },
      { title: "X", hasColor: false, columns: 80 },
    );
  } finally {
    console.log = log;
  }

  assert.ok(lines.length <= 60, `${lines.length} lines`);
  assert.match(lines.join("\n"), /^✗ a: [^▸]*▸[^▸]*X: failed[^▸]*✗ b: [^▸]*$/);
});
