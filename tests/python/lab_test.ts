import assert from "node:assert/strict";
import { runCluster } from "@/islands/run/serve_cluster.ts";
import { openRuntime } from "@/islands/run/runtime.ts";
import { locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { createPythonGuest } from "./load_python.ts";

for (const slug of ["raft-election", "raft-replication", "raft-persistence"]) {
  Deno.test(`Python's solution of ${slug} elects a leader in the lab`, async () => {
    const paths = locateFiles(slug, PYTHON);
    const [source, api] = await Promise.all(
      [paths.solution, paths.api].map((path) => Deno.readTextFile(path)),
    );
    const runtime = openRuntime(PYTHON, () => createPythonGuest, { api, image: new Uint8Array() });
    const run = { servers: 3, seed: 1, actions: [], untilMs: 1_000 };

    const outcome = runCluster(runtime, { kind: "cluster", id: 1, source, run });

    assert.ok(outcome.kind === "cluster");
    assert.deepEqual(outcome.calls.flatMap(({ threw }) => threw ?? []), []);
    assert.ok(outcome.calls.some(({ state }) => state.role === "leader"));
  });
}
