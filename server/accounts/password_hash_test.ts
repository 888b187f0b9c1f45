import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { scryptSync } from "node:crypto";
import { hashPassword, verifyPassword } from "./password_hash.ts";

const PASSWORD = "correct horse battery";

Deno.test("verifyPassword() accepts only the right password, in any Unicode normalization", async () => {
  const hash = await hashPassword("Zoë's horse battery".normalize("NFD"));

  assert.deepEqual(await verifyPassword("Zoë's horse battery".normalize("NFC"), hash), {
    isCorrect: true,
    isStale: false,
  });
  for (const wrong of ["", "zoë's horse battery", "Zoë's horse battery ", hash]) {
    assert.equal((await verifyPassword(wrong, hash)).isCorrect, false, wrong);
  }
});

Deno.test("hashPassword() includes its parameters, and never returns the same hash twice", async () => {
  const [one, other] = await Promise.all([hashPassword(PASSWORD), hashPassword(PASSWORD)]);

  assert.match(one, /^scrypt\$32768\$8\$3\$[\w+/]{22}==\$[\w+/]{43}=$/);
  assert.notEqual(one, other);
});

Deno.test("verifyPassword() accepts a hash with other parameters, and reports that it is outdated", async () => {
  const salt = Buffer.from("0123456789abcdef");
  const key = scryptSync(PASSWORD, salt, 32, { N: 1024, r: 8, p: 1 });
  const hash = `scrypt$1024$8$1$${salt.toString("base64")}$${key.toString("base64")}`;

  assert.deepEqual(await verifyPassword(PASSWORD, hash), { isCorrect: true, isStale: true });
  assert.equal((await verifyPassword("another one", hash)).isCorrect, false);
});

Deno.test("verifyPassword() accepts no password if there is no hash", async () => {
  for (const password of ["", PASSWORD]) {
    assert.equal((await verifyPassword(password, undefined)).isCorrect, false);
  }
});

Deno.test("verifyPassword() does not block the main thread, and handles many concurrent calls", async () => {
  const hash = await hashPassword(PASSWORD);
  let turns = 0;
  const timer = setInterval(() => turns++, 1);

  const results = await Promise.all(
    Array.from({ length: 4 }, () => verifyPassword(PASSWORD, hash)),
  );

  clearInterval(timer);
  assert.ok(results.every(({ isCorrect }) => isCorrect));
  assert.ok(turns > 0, "the main thread had no turn");
});
