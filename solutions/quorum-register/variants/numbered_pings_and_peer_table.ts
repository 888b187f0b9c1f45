// hidden: truthlab-hidden-7f3a
// Nodes only exchange pings with their copies, and commands wait on a table of the replies.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Copy {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

const EMPTY: Copy = { counter: 0, writer: "", value: null };
const RETRY_MS = 150;

function isNewer(a: Copy, b: Copy): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

interface Message {
  readonly type: "ping" | "pong";
  readonly beat: number;
  readonly copy: Copy;
}

/** The latest ping that a peer has answered, and the newest copy that it has shown. */
interface PeerState {
  beat: number;
  copy: Copy;
}

interface Operation {
  readonly command: Command;
  /** The first ping that was sent after the command arrived. */
  readonly firstBeat: number;
  /** The copy that a majority must reach before the command is answered. */
  target?: Copy;
}

export class QuorumRegister {
  private copy = EMPTY;
  private beat = 0;
  private readonly table = new Map<string, PeerState>();
  private readonly operations = new Set<Operation>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.operations.add({ command, firstBeat: this.beat + 1 });
    this.ping();
  }

  onMessage(from: string, { type, beat, copy }: Message): void {
    if (isNewer(copy, this.copy)) this.copy = copy;
    const peer = this.table.get(from) ?? { beat: 0, copy: EMPTY };
    this.table.set(from, peer);
    if (isNewer(copy, peer.copy)) peer.copy = copy;
    if (type === "pong") peer.beat = Math.max(peer.beat, beat);
    else this.context.send(from, { type: "pong", beat, copy: this.copy });
    this.advance();
  }

  onTimer(): void {
    if (this.operations.size > 0) this.ping();
  }

  private advance(): void {
    let hasNews = false;
    for (const operation of this.operations) {
      const { command, firstBeat } = operation;
      if (!this.hasMajority((peer) => peer.beat >= firstBeat)) continue;
      const isNewTarget = operation.target === undefined;
      const target = (operation.target ??= this.chooseTarget(command));
      if (this.hasMajority((peer) => !isNewer(target, peer.copy))) {
        this.operations.delete(operation);
        this.context.reply(command.id, target.value);
      } else if (isNewTarget) {
        hasNews = true;
      }
    }
    if (hasNews) this.ping();
  }

  private chooseTarget({ body }: Command): Copy {
    if (body.op === "write") {
      this.copy = { counter: this.copy.counter + 1, writer: this.context.id, value: body.value };
    }
    return this.copy;
  }

  /** Returns whether this node and the peers that pass the test are more than half. */
  private hasMajority(test: (peer: PeerState) => boolean): boolean {
    const count = 1 + [...this.table.values()].filter(test).length;
    return 2 * count > this.context.peers.length + 1;
  }

  private ping(): void {
    this.beat += 1;
    const message: Message = { type: "ping", beat: this.beat, copy: this.copy };
    for (const peer of this.context.peers) this.context.send(peer, message);
    this.context.setTimer("ping", RETRY_MS);
  }
}
