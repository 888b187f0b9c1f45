import assert from "node:assert/strict";
import { listPermissions } from "../permissions.ts";

Deno.test("deno task new creates no section outside a checkout, and says why", async () => {
  const folder = await Deno.makeTempDir();
  try {
    const { code, stderr } = await new Deno.Command(Deno.execPath(), {
      args: ["run", "--no-prompt", ...await listPermissions("new")]
        .concat(`--config=${Deno.cwd()}/deno.json`, `${Deno.cwd()}/tools/new.ts`)
        .concat("section", "gossip"),
      cwd: folder,
      env: { NO_COLOR: "1" },
    }).output();

    assert.equal(code, 64);
    assert.match(new TextDecoder().decode(stderr), /create sections in a checkout/);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});
