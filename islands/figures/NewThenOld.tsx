import type { NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NODE_RADIUS, NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import {
  COPIES,
  type Copy,
  type FinishedRead,
  MAJORITY,
  NEW_VALUE,
  READER,
  type Reader,
  type ReaderCommand,
  type RegisterMessage,
  spawn,
  WRITER,
} from "./new_then_old/register.ts";

export const about: FigureDescription = {
  title: "A read that goes back in time",
  inWords:
    "Three copies hold x=1. Ana writes x=2, but reaches only n1 before she crashes. Ben reads from n1 and n2, and gets x=2. Then he reads from n2 and n3, and gets x=1, although he asked a majority both times. With write-back, his first read stores x=2 on both copies before it returns. Now every majority includes a copy with x=2, so no later read returns x=1.",
};

const NODES = [WRITER, ...COPIES, READER];
const [WRITER_NODE, READER_NODE] = [NODES.indexOf(WRITER), NODES.indexOf(READER)];
const SHOWN_READS_MAX = 3;

const SETUP: SceneSetup = {
  nodes: NODES,
  spawn,
  seed: 3,
  faults: { delayMs: [26, 30] },
  places: [
    { x: 36, y: 108 },
    { x: 146, y: 40 },
    { x: 146, y: 108 },
    { x: 146, y: 176 },
    { x: 296, y: 108 },
  ],
  opening: [
    { atMs: 0, action: { kind: "cut", from: WRITER_NODE, to: 2 } },
    { atMs: 0, action: { kind: "cut", from: WRITER_NODE, to: 3 } },
    { atMs: 10, action: { kind: "command", node: WRITER_NODE, body: null } },
    { atMs: 75, action: { kind: "crash", node: WRITER_NODE } },
  ],
  goals: [
    {
      text: "Make Ben read x=2, and then x=1. Tap two copies for each read.",
      isReached: ({ world }) => findReader(world).reads.some(goesBack),
    },
    {
      text: "New, then old! Turn on write-back, and repeat both reads.",
      isReached({ world }) {
        const { writesBack, reads } = findReader(world);
        return writesBack &&
          reads.some((read) =>
            read.isAfterNewValue && !read.asked.includes(COPIES[0]) && !goesBack(read)
          );
      },
    },
    { text: "No way back: a read leaves its value on a majority." },
  ],
  describe: ({ world }) => describeScene(world),
};

/** Figure: majorities alone let reads go back in time, and a write-back prevents it. */
export default function NewThenOld() {
  const scene = useScene(SETUP);
  const { world, goalIndex } = scene.simulation;
  const { writesBack, reads, asked } = findReader(world);
  const rule = `Write-back: ${writesBack ? "on" : "off"}`;
  const state = asked.length > 0 ? "reading" : "idle";
  const client = { scene, isSquare: true, action: null };
  return (
    <SceneFrame id="figure-new-then-old" about={about} scene={scene} height={216}>
      <Links scene={scene} pairs={[[0, 1], [0, 2], [0, 3], [1, 4], [2, 4], [3, 4]]} />
      <NodeDisk {...client} node={WRITER_NODE} state="writing" note="writing" />
      {COPIES.map((copy) => <CopyDisk key={copy} scene={scene} copy={copy} />)}
      <NodeDisk {...client} node={READER_NODE} state={state} note={state} />
      {/* An earlier write-back would make the first goal impossible. */}
      {goalIndex > 0 && (
        <Pill
          at={{ x: 296, y: 40 }}
          width={112}
          text={rule}
          label={`${rule}. Turn it ${writesBack ? "off" : "on"}`}
          tone="accent"
          isFilled={writesBack}
          onPress={() => tellReader(scene, { type: "switch" })}
        />
      )}
      {reads.slice(-SHOWN_READS_MAX).map((read, line) => (
        <text
          key={line}
          x={290}
          y={164 + 18 * line}
          class={`text-[12px] ${goesBack(read) ? "scene-bad" : ""}`}
        >
          {`${read.asked.join(", ")}: x=${read.x}${goesBack(read) ? ", older!" : ""}`}
        </text>
      ))}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

function CopyDisk({ scene, copy }: { scene: Scene; copy: NodeId }) {
  const { world } = scene.simulation;
  const { x } = findProgram<Copy>(world, copy)!;
  const reader = findReader(world);
  const isAsked = reader.asked.includes(copy);
  const onPress = () => tellReader(scene, { type: "ask", copy });
  return (
    <NodeDisk
      scene={scene}
      node={NODES.indexOf(copy)}
      state={`x=${x}${isAsked ? ", asked" : ""}`}
      note={`x=${x}`}
      tone="accent"
      isFilled={x === NEW_VALUE}
      action={reader.canAsk(copy) ? { verb: "Read", label: "Read from it", onPress } : null}
    >
      {isAsked && <circle r={NODE_RADIUS + 4} class="fill-none stroke-warn" stroke-width={3} />}
    </NodeDisk>
  );
}

function describeScene(world: World): string {
  const { phase, asked, newest, reads, writesBack } = findReader(world);
  if (phase === "store") return `Before the read returns, Ben stores x=${newest} on both copies.`;
  if (asked.length === MAJORITY) return `Ben asks ${asked.join(" and ")}.`;
  if (asked.length > 0) return `Ben asks ${asked[0]}. He needs one more copy for a majority.`;
  const read = reads.at(-1);
  if (read !== undefined) {
    const result = `Ben reads x=${read.x} from ${read.asked.join(" and ")}`;
    if (goesBack(read)) return `${result}, after reading x=2. A single copy would never do that.`;
    if (read.x !== NEW_VALUE) return `${result}. Ana's write hasn't reached them.`;
    return `${result}: the newest value among their answers.`;
  }
  if (world.isRunning(WRITER_NODE)) {
    return "Ana sends x=2 to all three copies, but can reach only n1.";
  }
  const holders = COPIES.filter((copy) => findProgram<Copy>(world, copy)!.x === NEW_VALUE);
  const news = writesBack ? "Ben starts over, with write-back." : "Ana crashed during her write.";
  return `${news} So far, x=2 has reached ${holders.join(", ")}.`;
}

function goesBack({ x, isAfterNewValue }: FinishedRead): boolean {
  return isAfterNewValue && x !== NEW_VALUE;
}

function findReader(world: World): Reader {
  return findProgram<Reader>(world, READER)!;
}

function tellReader({ act }: Scene, body: ReaderCommand): void {
  act({ kind: "command", node: READER_NODE, body });
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as RegisterMessage;
  if (message.type === "store") return { name: `store ${message.x}`, tone: "accent" };
  if (message.type === "value") return { name: `x=${message.x}`, tone: "ink" };
  return message.type === "query" ? { name: "x?", tone: "warn" } : { name: "OK", tone: "good" };
}
