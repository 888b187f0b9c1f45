import assert from "node:assert/strict";
import { ENTRY_POINTS } from "@/files/entry_points.ts";
import { readSource } from "@/tools/sources/list_sources.ts";

Deno.test("entry points only list names, so that no hash has to cover them", async () => {
  const commentOrList = /\/\*[^]*?\*\/|\/\/.*|export (?:type )?\{(?:(?! as )[^}])*\} from ".+";/g;
  for (const path of ENTRY_POINTS) {
    assert.equal((await readSource(path)).replace(commentOrList, "").trim(), "", path);
  }
});
