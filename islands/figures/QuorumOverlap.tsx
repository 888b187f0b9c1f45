import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NODE_RADIUS, NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Can a read miss the write?",
  inWords:
    "A client keeps x on five copies. It changes x from 1 to 2 on three of them, which the reader chooses. Then it reads from three copies. The reader tries to choose three that still have the old value, but there are only two: each choice has a copy with the new value, and the client takes the newest answer. If the client asks only two copies, the reader can choose the two old ones, and the read misses the write.",
};

const CLIENT_ID = "client";
const COPY_IDS = ["n1", "n2", "n3", "n4", "n5"];
/** Number of copies that a write waits for. */
const WRITE_QUORUM = 3;
export const [OLD_VALUE, NEW_VALUE] = [1, 2];

type CopyMessage =
  | { readonly type: "write" | "value"; readonly x: number }
  | { readonly type: "stored" | "read" };

/** A node that stores a copy of the number x. */
class CopyNode implements Node {
  x = OLD_VALUE;

  constructor(private readonly context: Context) {}

  onMessage(from: NodeId, message: CopyMessage): void {
    if (message.type === "write") {
      this.x = message.x;
      this.context.send(from, { type: "stored" });
    } else this.context.send(from, { type: "value", x: this.x });
  }
}

/** A read from several copies. The newest answer is the result. */
interface QuorumRead {
  /** Number of copies to ask. */
  readonly size: number;
  readonly asked: readonly NodeId[];
  readonly answers: Readonly<Record<NodeId, number>>;
}

const FIRST_WRITE_MS = 15;

/**
 * A client that writes to three copies, and then reads: the first time from three copies, later
 * from two. The body of each command is the next copy to write to or to ask.
 */
class ClientNode implements Node {
  sentTo: readonly NodeId[] = [];
  storedBy: readonly NodeId[] = [];
  read: QuorumRead | undefined;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("first", FIRST_WRITE_MS);
  }

  /** Writes to the first copy without a click of the reader, to show how a write works. */
  onTimer(): void {
    this.write("n3");
  }

  onCommand({ body }: Command): void {
    const copy = body as NodeId;
    if (this.sentTo.length < WRITE_QUORUM) this.write(copy);
    else if (this.storedBy.length === WRITE_QUORUM) this.ask(copy);
  }

  onMessage(from: NodeId, message: CopyMessage): void {
    if (message.type === "stored") this.storedBy = [...this.storedBy, from];
    else if (message.type === "value" && this.read !== undefined) {
      this.read = { ...this.read, answers: { ...this.read.answers, [from]: message.x } };
    }
  }

  private write(copy: NodeId): void {
    if (this.sentTo.includes(copy)) return;
    this.sentTo = [...this.sentTo, copy];
    this.context.send(copy, { type: "write", x: NEW_VALUE });
  }

  private ask(copy: NodeId): void {
    if (this.read === undefined) this.read = { size: WRITE_QUORUM, asked: [], answers: {} };
    else if (findNewestAnswer(this.read) !== undefined) {
      this.read = { size: WRITE_QUORUM - 1, asked: [], answers: {} };
    }
    const { size, asked } = this.read;
    if (asked.length === size || asked.includes(copy)) return;
    this.read = { ...this.read, asked: [...asked, copy] };
    this.context.send(copy, { type: "read" });
  }
}

function spawn(context: Context): Node {
  return context.id === CLIENT_ID ? new ClientNode(context) : new CopyNode(context);
}

/**
 * Returns the newest of the answers; undefined until all copies that the read asks have answered.
 */
function findNewestAnswer({ size, answers }: QuorumRead): number | undefined {
  const values = Object.values(answers);
  return values.length === size ? Math.max(...values) : undefined;
}

function findClient(world: World): ClientNode {
  return findProgram<ClientNode>(world, CLIENT_ID)!;
}

/** Returns the value that a copy has stored. */
function readCopyValue(world: World, copy: NodeId): number {
  return findProgram<CopyNode>(world, copy)!.x;
}

/** Returns the result of the last read if it asked only two copies and has all their answers. */
function readResultOfTwoCopies(world: World): number | undefined {
  const { read } = findClient(world);
  return read !== undefined && read.size < WRITE_QUORUM ? findNewestAnswer(read) : undefined;
}

const SCENE_SETUP: SceneSetup = {
  nodes: [CLIENT_ID, ...COPY_IDS],
  spawn,
  seed: 3,
  faults: { delayMs: [18, 24] },
  places: [
    { x: 180, y: 40 },
    { x: 38, y: 186 },
    { x: 108, y: 212 },
    { x: 180, y: 220 },
    { x: 252, y: 212 },
    { x: 322, y: 186 },
  ],
  goals: [
    {
      text: "Write x=2 to any three copies. n3 is the first; tap two more.",
      isReached: ({ world }) => findClient(world).storedBy.length === WRITE_QUORUM,
      nodeToClick: (world) =>
        world.nodes.findIndex((id) => id !== CLIENT_ID && !findClient(world).sentTo.includes(id)),
    },
    {
      text: "Now read from three copies, and try to miss the new value.",
      isReached: ({ world }) => {
        const { read } = findClient(world);
        return read !== undefined && findNewestAnswer(read) !== undefined;
      },
    },
    {
      text: "No way: only two copies are old. Try a read that asks just two.",
      isReached: ({ world }) => readResultOfTwoCopies(world) === OLD_VALUE,
    },
    { text: "Missed! A group of two and a group of three may have no copy in common." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const { storedBy, read } = findClient(world);
  if (storedBy.length < WRITE_QUORUM) {
    return `${storedBy.length} of ${WRITE_QUORUM} copies have confirmed the write.`;
  }
  if (read === undefined) return "Three copies have stored x=2, so the write is confirmed.";
  const { size, answers } = read;
  const result = findNewestAnswer(read);
  if (result === undefined) {
    return `The read has ${Object.keys(answers).length} of ${size} answers.`;
  }
  if (result === OLD_VALUE) return "Both copies say x=1. The client gets an old value.";
  const copiesWithNewValue = Object.keys(answers).filter((copy) => answers[copy] === NEW_VALUE);
  return size < WRITE_QUORUM
    ? `${
      copiesWithNewValue.join(" and ")
    } had the new value. Read again, from two copies that say x=1.`
    : `The client takes the newest answer: x=2, from ${copiesWithNewValue.join(" and ")}.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as CopyMessage;
  switch (message.type) {
    case "write":
      return { name: `x=${message.x}`, tone: "accent" };
    case "value":
      return { name: `x=${message.x}`, tone: message.x === NEW_VALUE ? "good" : "bad" };
    case "read":
      return { name: "x?", tone: "warn" };
    default:
      return { name: "stored", tone: "accent" };
  }
}

/** Color of the ring around a copy that was asked, by its answer. */
const RING_CLASS_BY_VALUE: Readonly<Record<number, string>> = {
  [OLD_VALUE]: "stroke-bad",
  [NEW_VALUE]: "stroke-good",
};

/**
 * Figure: why a read from three copies always finds the last write, and a read from two can miss
 * it.
 */
export default function QuorumOverlap() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world }, act } = scene;
  const { sentTo, storedBy, read } = findClient(world);
  const isWriting = storedBy.length < WRITE_QUORUM;
  const result = read && findNewestAnswer(read);
  return (
    <SceneFrame id="figure-quorum-overlap" about={about} scene={scene} height={262}>
      <Links scene={scene} pairs={COPY_IDS.map((_, index) => [0, index + 1])} />
      <NodeDisk
        scene={scene}
        node={0}
        state={result === undefined ? "at work" : `has read x=${result}`}
        note={result === undefined ? "" : `x=${result}`}
        tone={result === undefined ? "ink" : result === NEW_VALUE ? "good" : "bad"}
        isSquare
        action={null}
      />
      {COPY_IDS.map((copy, index) => {
        const x = readCopyValue(world, copy);
        const isAsked = read?.asked.includes(copy) ?? false;
        const canPress = isWriting ? !sentTo.includes(copy) : result !== undefined || !isAsked;
        return (
          <NodeDisk
            key={copy}
            scene={scene}
            node={index + 1}
            state={`x=${x}${isAsked ? ", asked" : ""}`}
            note={`x=${x}`}
            tone="accent"
            isFilled={x === NEW_VALUE}
            action={canPress
              ? {
                verb: isWriting ? "Write" : "Read",
                label: isWriting ? "Write to it" : "Read from it",
                onPress: () => act({ kind: "command", node: 0, body: copy }),
              }
              : null}
          >
            {isAsked && (
              <circle
                r={NODE_RADIUS + 6}
                class={`fill-none ${RING_CLASS_BY_VALUE[read!.answers[copy]] ?? "stroke-warn"}`}
                stroke-width={4}
              />
            )}
          </NodeDisk>
        );
      })}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}
