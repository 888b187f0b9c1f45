import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import process from "node:process";
import { TOKEN_PREFIX } from "@/server/accounts/new_token.ts";
import { readToken } from "./read_token.ts";

Deno.test("a token file works on Windows, as PowerShell writes it", async () => {
  const token = TOKEN_PREFIX + "a".repeat(40);
  const home = await Deno.makeTempDir();
  const path = `${home}/.config/truthlab/token`;
  await Deno.mkdir(`${home}/.config/truthlab`, { recursive: true });
  const platform = Object.getOwnPropertyDescriptor(process, "platform")!;
  Object.defineProperty(process, "platform", { value: "win32" });
  try {
    for (const encoding of ["utf8", "utf16le"] as const) {
      await Deno.writeFile(path, Buffer.from(`\ufeff${token}\r\n`, encoding), { mode: 0o666 });

      assert.equal(await readToken({ env: new Map([["USERPROFILE", home]]) }), token);
    }
  } finally {
    Object.defineProperty(process, "platform", platform);
  }
});
