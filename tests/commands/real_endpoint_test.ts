import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { once as waitFor } from "node:events";
import { connect, createServer } from "node:net";
import { serialize } from "node:v8";
import { Endpoint, listenOnLoopback } from "@/tools/real/endpoint.ts";
import { encodeFrame } from "@/tools/real/frames.ts";
import { LOOPBACK, type Packet } from "@/tools/real/protocol.ts";
import { createSecret } from "@/tools/real/secret.ts";

const PACKET: Packet = { kind: "raft", from: "n1", message: "my vote" };

const once = (emitter, event) => waitFor(emitter, event, { signal: AbortSignal.timeout(180_000) });

/** Returns the bytes that a stranger gets who listens on the port of a killed node. */
async function intercept(secret: string, to: string): Promise<Buffer> {
  const stranger = createServer();
  const sender = new Endpoint({ name: "n1", secret }, () => {});
  sender.setPorts({ [to]: await listenOnLoopback(stranger, 0) });
  sender.send(to, [PACKET]);
  const [socket] = await once(stranger, "connection");
  const [bytes] = await once(socket, "data");
  await Promise.all([sender.close(), once(stranger.close(), "close")]);
  return bytes;
}

Deno.test("a stranger can neither read a packet, nor forge one, nor pass it to another node", async () => {
  const secret = createSecret();
  const received: Packet[] = [];
  const n2 = new Endpoint({ name: "n2", secret }, (packet) => received.push(packet));
  const port = await n2.listen();
  const deliver = (bytes: Buffer) => once(connect(port, LOOPBACK).end(bytes).resume(), "close");
  const genuine = await intercept(secret, "n2");

  await deliver(encodeFrame(serialize([PACKET])));
  await deliver(encodeFrame(Buffer.of()));
  await deliver(await intercept(createSecret(), "n2"));
  await deliver(await intercept(secret, "n3"));
  await deliver(genuine);

  await n2.close();
  assert.deepEqual(received, [PACKET]);
  assert.ok(!genuine.includes("my vote") && !genuine.includes(secret));
});
