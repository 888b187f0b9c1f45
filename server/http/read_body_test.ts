import assert from "node:assert/strict";
import { HttpError } from "fresh";
import { readBody, readForm, streamUploadedFile } from "./read_body.ts";

const post = (body: BodyInit, type = "text/plain") =>
  new Request("http://localhost/", { method: "POST", body, headers: { "content-type": type } });

Deno.test("readBody() stops reading an endless body at its limit", async () => {
  let wasCancelled = false;
  const endless = new ReadableStream<Uint8Array<ArrayBuffer>>({
    start: (controller) => controller.enqueue(new Uint8Array(3)),
    cancel: () => void (wasCancelled = true),
  });

  await assert.rejects(readBody(post(endless), 10, 1), (error) => {
    assert(error instanceof HttpError);
    assert.equal(error.status, 408);
    return true;
  });
  assert(wasCancelled);
});

Deno.test("readBody() does not blame the server if the client disconnects while sending", async () => {
  const cut = new ReadableStream<Uint8Array<ArrayBuffer>>({
    start: (controller) => controller.error(new Error("The connection is gone")),
  });

  await assert.rejects(readBody(post(cut)), { status: 400, message: /was incomplete/ });
});

Deno.test("readBody() reads bodies within the limit, and stops at the limit", async () => {
  assert.deepEqual(await readBody(post("abc"), 3), new TextEncoder().encode("abc"));
  assert.equal((await readBody(new Request("http://localhost/"))).length, 0);
  await assert.rejects(readBody(post("abcd"), 3), { status: 413 });
});

Deno.test("readForm() rejects forms with too many fields", async () => {
  const urlencoded = "application/x-www-form-urlencoded";
  const multipart = "multipart/form-data; boundary=x";
  const part = '--x\r\nContent-Disposition: form-data; name="a"\r\n\r\n1\r\n';
  const parts = (count: number) => `${part.repeat(count)}--x--\r\n`;

  assert.equal((await readForm(post("a&".repeat(10_000), urlencoded))).size, 1);
  assert.equal((await readForm(post(parts(10_000), multipart))).size, 1);
  const expectedError = { status: 400, message: /too many fields/ };
  await assert.rejects(readForm(post("a&".repeat(10_001), urlencoded)), expectedError);
  await assert.rejects(readForm(post("&".repeat(500_000), urlencoded)), expectedError);
  await assert.rejects(readForm(post(parts(10_001), multipart)), expectedError);
  const hidden = 'multipart/form-data; a="boundary=y"; boundary=x';
  await assert.rejects(readForm(post(parts(10_001), hidden)), { status: 400 });
});

Deno.test("readForm() takes a field for each of 5,000 people", async () => {
  const fields = Array.from({ length: 5_000 }, () => [`learner-${crypto.randomUUID()}`, "on"]);
  const body = new URLSearchParams(fields).toString();

  assert.equal((await readForm(post(body, "application/x-www-form-urlencoded"))).size, 5_000);
});

/** Encodes a form as the runtime does. */
async function encodeForm(fields: Record<string, string | Blob>) {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.set(name, value);
  const response = new Response(form);
  return { type: response.headers.get("content-type")!, bytes: await response.bytes() };
}

Deno.test("readForm() returns the bytes of a multipart form's fields and files", async () => {
  const file = Uint8Array.of(0xff, 0x0d, 0x0a, 0x2d, 0x2d, 0x0d);
  const { bytes, type } = await encodeForm({ empty: "", größe: "ä", file: new Blob([file]) });

  assert.deepEqual(
    [...await readForm(post(bytes, type))],
    [["empty", new Uint8Array()], ["größe", Uint8Array.of(0xc3, 0xa4)], ["file", file]],
  );
});

Deno.test("readForm() rejects an incomplete or invalid multipart form", async () => {
  const { bytes, type } = await encodeForm({ a: "1" });
  for (let length = 0; length < bytes.length - 2; length++) {
    await assert.rejects(readForm(post(bytes.slice(0, length), type)), { status: 400 });
  }
  const badName =
    `--x\r\nContent-Disposition: form-data; name=a; filename*=utf-8''%\r\n\r\n\r\n--x--`;
  await assert.rejects(readForm(post(badName, "multipart/form-data; boundary=x")), { status: 400 });
});

Deno.test("streamUploadedFile() yields the file, wherever the body is split", async () => {
  const file = new TextEncoder().encode("\r\n--\r-".repeat(500));
  const { bytes, type } = await encodeForm({ other: "x", archive: new Blob([file]) });
  for (let at = 1; at < bytes.length; at++) {
    const request = post(ReadableStream.from([bytes.slice(0, at), bytes.slice(at)]), type);

    const pieces = await Array.fromAsync(streamUploadedFile(request, "archive", file.length));

    assert.deepEqual(await new Blob(pieces).bytes(), file);
  }
  const tooLarge = streamUploadedFile(post(bytes, type), "archive", file.length - 1);
  await assert.rejects(Array.fromAsync(tooLarge), { status: 413 });
});

Deno.test("readForm() rejects a large percent-encoded form", async () => {
  const type = "application/x-www-form-urlencoded";
  const text = `a=${"%41".repeat(200_000)}`;

  await assert.rejects(readForm(post(text, type), 256 * 1024 * 1024), { status: 413 });
});
