import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook, Tone } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { AUTHORS, CONVERSATION, Network, Phone, type Post } from "./hold_back/chat.ts";
import { createSvgButtonProps } from "./kit/scene/button_props.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "The hold-back queue",
  inWords:
    "Ana asks “Lunch?” and Ben answers “Yes!” Then Ana writes “Where?” while Ben writes “I'll pay”. Each post says how many posts by Ana and by Ben its author had seen. The reader chooses the order in which they reach Cem. If “Where?” and “Yes!” arrive first, his phone holds them back in a queue. When “Lunch?” arrives, the phone delivers it, then “Yes!”, and then “Where?” It drops a post that arrives a second time.",
};

const [ANA, BEN, NETWORK, CEM] = [0, 1, 2, 3];
const HELD_COUNT_WANTED = 2;
const CARD = { width: 80, height: 36, spacing: 85, firstX: 52.5 };

const findCem = ({ world }: Simulation): Phone => findProgram<Phone>(world, "Cem")!;

const SCENE_SETUP: SceneSetup = {
  nodes: [...AUTHORS, "network", "Cem"],
  spawn: (context) => context.id === "network" ? new Network() : new Phone(context),
  seed: 1,
  startMs: 72,
  pace: 15,
  faults: { delayMs: [30, 30] },
  places: [{ x: 32, y: 27 }, { x: 328, y: 27 }, { x: 180, y: 66 }, { x: 180, y: 180 }],
  goals: [
    {
      text: "Click posts to let them reach Cem. Get two held back at once.",
      isReached: (simulation) => findCem(simulation).queue.size >= HELD_COUNT_WANTED,
      isStuck: isTooLateToHold,
    },
    {
      text: "What are they waiting for? Empty the queue.",
      isReached: (simulation) => findCem(simulation).queue.size === 0,
    },
    {
      text: "Can you make Cem read a post twice?",
      isReached: (simulation) => findCem(simulation).lastArrival!.isDuplicate,
    },
    { text: "No. Cem reads each post once, and only after its causes." },
  ],
  describe: describeScene,
};

/** True if too few posts are left: one has to be missing for the others to wait. */
function isTooLateToHold(simulation: Simulation): boolean {
  const leftCount = CONVERSATION.length - findCem(simulation).chat.length;
  return simulation.goalIndex === 0 && leftCount <= HELD_COUNT_WANTED;
}

function describeScene(simulation: Simulation): string {
  const advice = isTooLateToHold(simulation) ? " Start again, and try another order." : "";
  return describeArrival(findCem(simulation)) + advice;
}

function describeArrival(cem: Phone): string {
  if (cem.lastArrival === undefined) {
    return "Ana and Ben are chatting. Nothing has reached Cem yet.";
  }
  const { post, isDuplicate, shown } = cem.lastArrival;
  if (isDuplicate) return `Cem's phone already has ${quote(post)} and drops the duplicate.`;
  if (shown.length === 0) {
    const authors = cem.listAwaitedAuthors(post).join(" and by ");
    return `${quote(post)} has to wait: its author had seen more posts by ${authors} than Cem has.`;
  }
  const freed = shown.slice(1).map(quote).join(" and then ");
  if (freed !== "") return `${quote(post)} is delivered, which frees ${freed} from the queue.`;
  return `${quote(post)} is delivered right away, since no cause is missing.`;
}

const quote = ({ text }: Post): string => `“${text}”`;
const formatCounts = ({ Ana, Ben }: Post["after"]): string => `A${Ana}, B${Ben}`;

function styleMessage({ payload, node }: PendingEvent): MessageLook {
  return { name: node === NETWORK ? undefined : (payload as Post).text, tone: "accent" };
}

/** Figure: a phone holds a post back until it has delivered the post's causes. */
export default function HoldBack() {
  const scene = useScene(SCENE_SETUP);
  const { world } = scene.simulation;
  const cem = findCem(scene.simulation);
  return (
    <SceneFrame id="figure-hold-back" about={about} scene={scene} height={244}>
      <Links scene={scene} pairs={[[ANA, BEN], [ANA, NETWORK], [BEN, NETWORK]]} />
      {AUTHORS.map((name, node) => {
        const seen = formatCounts(findProgram<Phone>(world, name)!.seen);
        const texts = { state: `has seen ${seen}`, note: seen };
        return <NodeDisk key={name} scene={scene} node={node} {...texts} action={null} isSquare />;
      })}
      <Messages scene={scene} look={styleMessage} />
      <g class="scene-list">
        <rect class="fill-sunken" x={6} y={56} width={348} height={60} rx={12} />
        <rect class="card" x={6} y={123} width={348} height={118} rx={12} />
      </g>
      <Row title="On the way to Cem" y={92}>
        {findProgram<Network>(world, "network")!.posts.map((post) => ({
          post,
          tone: cem.hasReceived(post) ? "muted" : "accent",
          note: cem.hasReceived(post) ? "send again" : undefined,
          onPress: () => scene.act({ kind: "command", node: CEM, body: post }),
        }))}
      </Row>
      <Row title="Held back on Cem's phone" y={161}>
        {[...cem.queue.values()].map((post) => ({ post, tone: "warn" }))}
      </Row>
      <Row title={`Delivered to Cem: ${formatCounts(cem.seen)}`} y={217}>
        {cem.chat.map((post) => ({ post, tone: "good" }))}
      </Row>
    </SceneFrame>
  );
}

interface Card {
  readonly post: Post;
  readonly tone: Tone;
  /** Default: what the post's author had seen. */
  readonly note?: string;
  readonly onPress?: () => void;
}

function Row({ title, y, children }: { title: string; y: number; children: readonly Card[] }) {
  const { width, height, spacing, firstX } = CARD;
  return (
    <g role="group" aria-label={title} transform={`translate(0 ${y})`}>
      <text x={180} y={-23} class="text-[11px]" aria-hidden="true">{title}</text>
      {CONVERSATION.map((_, slot) => (
        <g key={slot} class="scene-log" transform={`translate(${firstX + slot * spacing} 0)`}>
          <rect class="slot" x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
          {slot < children.length && <PostCard {...children[slot]} />}
        </g>
      ))}
    </g>
  );
}

function PostCard({ post, tone, note = `after ${formatCounts(post.after)}`, onPress }: Card) {
  const { width, height } = CARD;
  const text = `${post.author}: ${post.text}`;
  const attributes = onPress === undefined
    ? { role: "img", "aria-label": `${text}, ${note}` } as const
    : createSvgButtonProps(`${text}, ${note}. Let it reach Cem`, onPress);
  const look = `${onPress ? "" : "scene-fixed"} ${tone === "accent" ? "scene-filled" : ""}`;
  return (
    <g {...attributes} class={`scene-pill tone-${tone} ${look}`}>
      <rect class="disk" x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
      <text y={-3}>{text}</text> <text y={12} class="scene-note">{note}</text>
    </g>
  );
}
