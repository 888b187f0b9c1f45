import assert from "node:assert/strict";
import { SIGNING_KEY_FILE } from "@/server/data_files.ts";
import { createSigner, openSigner } from "./signer.ts";

async function inFolder(body: (folder: string) => Promise<void>): Promise<void> {
  const folder = await Deno.makeTempDir();
  try {
    await body(folder);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

Deno.test("openSigner() creates the key once, in a file that only the owner can read", () =>
  inFolder(async (folder) => {
    const signed = await (await openSigner(folder)).sign("text");

    const reopened = await openSigner(folder);

    assert.equal(await reopened.verify(signed), "text");
    const { mode } = await Deno.stat(`${folder}/${SIGNING_KEY_FILE}`);
    assert.equal(mode! & 0o777, 0o600);
  }));

Deno.test("openSigner() returns the same key to all processes that start at once", () =>
  inFolder(async (folder) => {
    const signers = await Promise.all(Array.from({ length: 8 }, () => openSigner(folder)));

    const signed = await Promise.all(signers.map((signer) => signer.sign("text")));

    assert.equal(new Set(signed).size, 1);
    assert.equal((await Array.fromAsync(Deno.readDir(folder))).length, 1);
  }));

Deno.test("openSigner() rejects a key of the wrong length", () =>
  inFolder(async (folder) => {
    await Deno.writeTextFile(`${folder}/${SIGNING_KEY_FILE}`, "short");

    await assert.rejects(openSigner(folder), /expected 32 bytes, got 5/);
  }));

Deno.test("Signer.verify() rejects all texts that it has not signed", () =>
  inFolder(async (folder) => {
    const signer = await openSigner(folder);
    const signed = await signer.sign("learner:a");
    const mac = signed.slice("learner:a.".length);

    for (
      const forged of [
        `learner:b.${mac}`,
        "learner:a.",
        "learner:a",
        "",
        ".",
        `learner:a.${mac.slice(1)}`,
        "learner:a.%%%",
        `learner:a.${"A".repeat(43)}`,
      ]
    ) {
      assert.equal(await signer.verify(forged), undefined, forged);
    }
  }));

Deno.test("Signer.digest() depends on the text and the key, and is not a signature", () =>
  inFolder(async (folder) => {
    const [signer, reopened] = [await openSigner(folder), await openSigner(folder)];
    const otherSigner = await createSigner(new Uint8Array(32));

    assert.equal(signer.digest("192.0.2.1"), reopened.digest("192.0.2.1"));
    assert.notEqual(signer.digest("192.0.2.1"), otherSigner.digest("192.0.2.1"));
    assert.equal(await signer.verify(`learner:a.${signer.digest("learner:a")}`), undefined);
  }));

Deno.test("openSigner() agrees on one key in a folder without hard links", () =>
  inFolder(async (folder) => {
    const { link } = Deno;
    Deno.link = () => Promise.reject(new Deno.errors.NotSupported());
    const signers = await Promise.all([folder, folder, folder].map(openSigner))
      .finally(() => Deno.link = link);

    assert.equal(new Set(await Promise.all(signers.map((each) => each.sign("text")))).size, 1);
    assert.deepEqual([...Deno.readDirSync(folder)].map(({ name }) => name), [SIGNING_KEY_FILE]);
  }));
