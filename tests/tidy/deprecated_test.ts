import assert from "node:assert/strict";
import { listProject, listSources, readSource } from "@/tools/sources/list_sources.ts";

Deno.test("the project imports no deprecated path or name", async () => {
  const released: Record<string, string> = JSON.parse(await readSource("deno.json")).scopes["./"];
  const files = new Set(await listProject());
  const complaints: string[] = [];

  for (const path of await listSources()) {
    for (const [, names, from] of (await readSource(path)).matchAll(/\{([^{}]*)\} from "(.+?)"/g)) {
      const isMoved = from in released && !files.has(from.slice(2));
      if (isMoved || from.includes("/deprecated/")) complaints.push(`${path} imports ${from}`);
      if (!released[from]?.includes("/deprecated/")) continue;
      for (const [, oldName] of (await readSource(released[from])).matchAll(/ as (\w+)/g)) {
        const isImported = new RegExp(`(?<!as )\\b${oldName}\\b`).test(names);
        if (isImported) complaints.push(`${path} imports ${oldName}`);
      }
    }
  }

  assert.deepEqual(complaints, []);
});
