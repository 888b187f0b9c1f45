/** What `context.send` stood for: TCP. It still loses messages, whenever a connection breaks. */
import { Buffer } from "node:buffer";
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { decode } from "./bytes.ts";
import type { Packet } from "./machine.ts";
import { seal, unseal } from "./seal.ts";

/** The content of cluster.json: the address of each node, by its id. */
export type Cluster = Record<string, { host: string; httpPort: number; peerPort: number }>;

const HEADER_BYTES = 4;
/** Anything that claims to be longer is not from a node. It may be curl, at the wrong port. */
const PACKET_BYTES_MAX = 100_000_000;
/** A node that doesn't read its packets loses the next ones, so that they can't fill our memory. */
const BACKLOG_BYTES_MAX = 1_000_000;
const CONNECT_MS_MAX = 1_000;

/** One node's connections. TCP is just a stream of bytes, so each packet starts with its length. */
export class Network {
  readonly #sockets = new Map<string, Socket>();

  constructor(readonly id: string, readonly cluster: Cluster, private readonly secret: Buffer) {}

  /** Accepts connections, and calls `receive` with each packet. Garbage ends its connection. */
  async listen(receive: (packet: Packet) => void): Promise<void> {
    const { host, peerPort } = this.cluster[this.id];
    const server = createServer((socket) =>
      readPackets(socket, (bytes) => {
        const packet = unseal(bytes, this.secret, this.id);
        if (packet === undefined) socket.destroy();
        else receive(decode(packet) as Packet);
      })
    );
    await once(server.listen(peerPort, host), "listening");
  }

  /** Sends a packet, and doesn't say whether it arrives. Raft and the clients try again anyway. */
  send(to: string, packet: Buffer): void {
    let socket = this.#sockets.get(to);
    if (!socket?.writable) {
      const { host, peerPort } = this.cluster[to];
      socket = connect({ host, port: peerPort, noDelay: true });
      socket.on("error", () => {}); // That node is down. The next packet makes a new connection.
      this.#sockets.set(to, socket);
    }
    if (socket.writableLength > BACKLOG_BYTES_MAX) return;
    const sealed = seal(packet, this.secret, to);
    const header = Buffer.alloc(HEADER_BYTES);
    header.writeUInt32BE(sealed.length);
    socket.write(Buffer.concat([header, sealed]));
  }
}

export async function isListening({ host, peerPort }: Cluster[string]): Promise<boolean> {
  const socket = connect(peerPort, host);
  const signal = AbortSignal.timeout(CONNECT_MS_MAX);
  const isConnected = await once(socket, "connect", { signal }).then(() => true, () => false);
  socket.destroy();
  return isConnected;
}

/** Cuts a stream into packets. A chunk may hold several of them, or only a part of one. */
function readPackets(socket: Socket, receive: (packet: Buffer) => void): void {
  let unread = Buffer.alloc(0);
  socket.on("error", () => {}); // The sender has died. Half a packet is as good as none.
  socket.on("data", (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (!socket.destroyed && unread.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + unread.readUInt32BE();
      if (end > PACKET_BYTES_MAX) socket.destroy();
      if (end > unread.length) return;
      receive(unread.subarray(HEADER_BYTES, end));
      unread = unread.subarray(end);
    }
  });
}
