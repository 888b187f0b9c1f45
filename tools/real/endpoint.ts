import { Buffer } from "node:buffer";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { deserialize, serialize } from "node:v8";
import { encodeFrame, readFrameLength, splitFrames } from "./frames.ts";
import { CLIENT, LOOPBACK, NODES, type Packet, type Ports } from "./protocol.ts";
import { decrypt, deriveKey, encrypt } from "./secret.ts";

/** Maximum length of a frame. Read as a length, the first bytes of an HTTP request are larger. */
const FRAME_BYTES_MAX = 64 * 2 ** 20;
/** Maximum number of bytes that wait for a slow receiver. Further packets are lost. */
const BACKLOG_BYTES_MAX = 2 ** 20;

/**
 * One process's end of the network. Like the simulator's network, it may lose packets. They travel
 * in V8's format, since JSON has no Map, Set, bigint or undefined.
 */
export class Endpoint {
  readonly #server: Server;
  readonly #incoming = new Set<Socket>();
  readonly #outgoing = new Map<number, Socket>();
  readonly #keys: Readonly<Record<string, Buffer>>;
  #ports: Ports = {};

  constructor(
    { name, secret }: { readonly name: string; readonly secret: string },
    receive: (packet: Packet) => void,
  ) {
    this.#keys = Object.fromEntries([...NODES, CLIENT].map((to) => [to, deriveKey(secret, to)]));
    this.#server = createServer((socket) => {
      this.#incoming.add(socket);
      socket.on("error", () => {}).on("close", () => this.#incoming.delete(socket));
      readPackets(socket, this.#keys[name], receive);
    });
  }

  /** Listens on a free port, and returns it. */
  listen(): Promise<number> {
    return listenOnLoopback(this.#server, 0);
  }

  setPorts(ports: Ports): void {
    this.#ports = ports;
  }

  send(to: string, packets: readonly Packet[]): void {
    const port = this.#ports[to];
    if (port === undefined) return;
    const socket = this.#outgoing.get(port) ?? this.#connect(port);
    if (socket.writableLength >= BACKLOG_BYTES_MAX) return;
    socket.write(encodeFrame(encrypt(serialize(packets), this.#keys[to])));
  }

  async close(): Promise<void> {
    this.#ports = {};
    for (const socket of [...this.#incoming, ...this.#outgoing.values()]) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #connect(port: number): Socket {
    const socket = connect(port, LOOPBACK).setNoDelay().resume();
    socket.on("error", () => {}).on("close", () => this.#outgoing.delete(port));
    this.#outgoing.set(port, socket);
    return socket;
  }
}

/** Starts a server, and returns its port. Port 0 asks for any free one. */
export async function listenOnLoopback(server: Server, port: number): Promise<number> {
  await once(server.listen(port, LOOPBACK), "listening");
  return (server.address() as AddressInfo).port;
}

/** Passes on a connection's packets. Closes the connection if it sends anything else. */
function readPackets(socket: Socket, key: Buffer, receive: (packet: Packet) => void): void {
  let unread: Buffer = Buffer.alloc(0);
  socket.on("data", (chunk: Buffer) => {
    const { bodies, rest } = splitFrames(Buffer.concat([unread, chunk]));
    unread = rest;
    for (const body of bodies) {
      const content = decrypt(body, key);
      if (content === undefined) return void socket.destroy();
      for (const packet of deserialize(content)) receive(packet);
    }
    if (readFrameLength(rest) > FRAME_BYTES_MAX) socket.destroy();
  });
}
