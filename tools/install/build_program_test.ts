import assert from "node:assert/strict";
import { dirname } from "node:path";

const FILES = {
  "home/package.json": "{}",
  "home/exercises/raft-kv/raft.ts": "our Raft",
  "home/graders/raft-kv/grader.ts": "",
  "home/solutions/raft-kv/solution.ts": "",
  "home/tools/real/node/raft.ts": "",
  "own/exercises/raft-kv/api.ts": "their types",
  "own/exercises/shared.ts": "their helper",
};

Deno.test("a host's raft-kv replaces ours, but real processes keep our Raft", async () => {
  const folder = await Deno.makeTempDir();
  try {
    for (const [path, text] of Object.entries(FILES)) {
      await Deno.mkdir(dirname(`${folder}/${path}`), { recursive: true });
      await Deno.writeTextFile(`${folder}/${path}`, text);
    }
    const script = `import { withSource } from "${import.meta.resolve("./build_program.mjs")}";
      withSource({ home: "${folder}/home", own: "${folder}/own" }, console.log);`;

    const { stdout } = await new Deno.Command(Deno.execPath(), {
      args: ["eval", "--no-config", script],
      env: { XDG_CACHE_HOME: folder },
    }).output();

    const source = new TextDecoder().decode(stdout).trim();
    const exerciseFiles = await Array.fromAsync(Deno.readDir(`${source}/exercises/raft-kv`));
    assert.deepEqual(exerciseFiles.map(({ name }) => name).sort(), ["api.ts", "replaces_built_in"]);
    assert.equal(await Deno.readTextFile(`${source}/tools/real/node/raft.ts`), "our Raft");
    assert.equal(await Deno.readTextFile(`${source}/exercises/shared.ts`), "their helper");
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});
