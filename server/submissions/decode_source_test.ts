import assert from "node:assert/strict";
import { SOURCE_BYTES_MAX } from "@/lib/program_size.ts";
import { decodeSource } from "./decode_source.ts";

const REJECTED: readonly [name: string, source: Uint8Array | string, code: string][] = [
  ["nothing", "", "empty"],
  ["nothing but space", " \n\t", "empty"],
  ["one byte too many", "x".repeat(SOURCE_BYTES_MAX + 1), "too-large"],
  ["too many bytes in few characters", "🙂".repeat(SOURCE_BYTES_MAX / 4) + "x", "too-large"],
  ["Latin-1", new Uint8Array([0x2f, 0x2f, 0xe9]), "not-utf-8"],
  ["half a character", "\ud83d", "not-utf-8"],
  ["a zero character", "const x = 1;\0", "not-utf-8"],
];

for (const [name, source, code] of REJECTED) {
  Deno.test(`decodeSource() rejects ${name}`, () => {
    assert.throws(() => decodeSource(source), { name: "RequestError", code });
  });
}

Deno.test("decodeSource() applies the same limit to bytes and to text", () => {
  const text = "x".repeat(SOURCE_BYTES_MAX);

  assert.equal(decodeSource(text), text);
  assert.equal(decodeSource(new TextEncoder().encode(text)), text);
});
