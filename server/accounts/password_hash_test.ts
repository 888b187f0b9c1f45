import assert from "node:assert/strict";
import { checkPassword } from "./password_hash.ts";

Deno.test("checkPassword() accepts only the right password, in any Unicode normalization", async () => {
  const { hash } = await checkPassword("Zoë's horse battery".normalize("NFD"), [], "salt");
  const countMatches = async (text: string) =>
    (await checkPassword(text, [hash], "")).matches.length;

  assert.match(hash, /^scrypt\$32768\$8\$3\$c2FsdA==\$[\w+/]{43}=$/);
  assert.equal(await countMatches("Zoë's horse battery".normalize("NFC")), 1);
  for (const wrong of ["", "zoë's horse battery", "Zoë's horse battery ", hash]) {
    assert.equal(await countMatches(wrong), 0, wrong);
  }
});

Deno.test("checkPassword() does not block the main thread, and handles many concurrent calls", async () => {
  let turns = 0;
  const timer = setInterval(() => turns++, 1);

  const results = await Promise.all(Array.from({ length: 4 }, () => checkPassword("a", [], "b")));

  clearInterval(timer);
  assert.equal(new Set(results.map(({ hash }) => hash)).size, 1);
  assert.ok(turns > 0, "the main thread had no turn");
});
