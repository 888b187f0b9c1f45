import type { Command, Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { ListCard } from "./kit/scene/ListCard.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Is there milk?",
  inWords:
    "Ana and Ben share a shopping list. Every item has a tag, such as A1 for Ana's first addition. When the reader takes the milk off one list, its tag is removed, and the milk also disappears from the other phone. Then the reader cuts the link, and adds milk on both phones: Ana's has the tag A3, and Ben's has B2. The reader takes the milk off one list again, and mends the link. That removes only the tag which this phone had seen. The other tag is still there, so there is milk on both lists.",
};

const PHONES = ["Ana", "Ben"];
const ITEMS = ["milk", "eggs", "tea"];

/** An observed-remove set (Shapiro and others, 2011). Each addition has a tag of its own. */
interface TaggedSet {
  /** The item of every tag that was ever added. */
  readonly added: Readonly<Record<string, string>>;
  readonly removed: readonly string[];
}

const SYNC_INTERVAL_MS = 80;

/** A phone with a copy of the shopping list. */
class PhoneNode implements Node {
  set: TaggedSet = { added: { A1: "milk", B1: "eggs", A2: "tea" }, removed: [] };
  /** Items that were removed on this phone, unless they have been added again on it. */
  unwanted: readonly string[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }

  /** Removes an item, or adds it if it is not on the list. The reader does this with a click. */
  onCommand({ body }: Command): void {
    const item = body as string;
    const { added, removed } = this.set;
    const visibleTags = listVisibleTags(this.set, item);
    this.unwanted = this.unwanted.filter((each) => each !== item);
    if (visibleTags.length > 0) {
      this.set = { added, removed: [...removed, ...visibleTags] };
      this.unwanted = [...this.unwanted, item];
    } else this.set = { added: { ...added, [this.nextTag()]: item }, removed };
    this.sync();
  }

  onTimer(): void {
    this.sync();
  }

  onMessage(_from: NodeId, { added, removed }: TaggedSet): void {
    this.set = {
      added: { ...this.set.added, ...added },
      removed: [...new Set([...this.set.removed, ...removed])],
    };
  }

  /** Returns a new tag: this phone's initial and the next number. */
  private nextTag(): string {
    const initial = this.context.id[0];
    const ownTags = Object.keys(this.set.added).filter((tag) => tag.startsWith(initial));
    return `${initial}${ownTags.length + 1}`;
  }

  private sync(): void {
    for (const peer of this.context.peers) this.context.send(peer, this.set as unknown as Data);
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }
}

/** Returns the tags of an item that have not been removed. The item is in the set if it has any. */
function listVisibleTags({ added, removed }: TaggedSet, item: string): string[] {
  return Object.keys(added).filter((tag) => added[tag] === item && !removed.includes(tag)).sort();
}

function listPhones(world: World): PhoneNode[] {
  return PHONES.map((id) => findProgram<PhoneNode>(world, id)!);
}

const SCENE_SETUP: SceneSetup = {
  nodes: PHONES,
  spawn: (context) => new PhoneNode(context),
  seed: 1,
  faults: { delayMs: [22, 22] },
  places: [{ x: 66, y: 80 }, { x: 294, y: 80 }],
  goals: [
    {
      text: "Take the milk off one list.",
      isReached: ({ world }) => listMilkTags(world).every((tags) => tags.length === 0),
    },
    {
      text: "Now cut the link, and add milk on both phones.",
      isReached: ({ world }) => world.isCut(0, 1) && doMilkTagsDiffer(world),
    },
    {
      text: "Take it off one list again, and mend the link. Is there milk?",
      isReached: ({ world }) => isMilkBack(world),
      isStuck: ({ world }) =>
        !world.isCut(0, 1) && listMilkTags(world).every((tags) => tags.length === 0),
    },
    { text: "There is milk! Only the tag that this phone had seen is gone." },
  ],
  describe: describeScene,
};

/** Returns the tags of the milk on each phone. */
const listMilkTags = (world: World) =>
  listPhones(world).map(({ set }) => listVisibleTags(set, "milk"));

/** True if both phones have milk, but with different tags. */
function doMilkTagsDiffer(world: World): boolean {
  const [ana, ben] = listMilkTags(world);
  return ana.length > 0 && ben.length > 0 && ana.join() !== ben.join();
}

/** True if both phones have milk, although it was removed on one of them. */
function isMilkBack(world: World): boolean {
  const [ana, ben] = listMilkTags(world);
  return ana.length > 0 && ana.join() === ben.join() &&
    listPhones(world).some(({ unwanted }) => unwanted.includes("milk"));
}

function describeScene({ world, goalIndex }: Simulation): string {
  const [ana, ben] = listMilkTags(world);
  const isCut = world.isCut(0, 1);
  if (goalIndex === 1 && ana.length > 0 && ana.join() === ben.join()) {
    return isCut
      ? "Both lists have the same milk. Take it off both, and then add it again."
      : "Both lists have the same milk. Take it off, and cut the link before you add it.";
  }
  if (isMilkBack(world)) return `Both lists have milk, with the tag ${ana.join(" and ")}.`;
  if (isCut && doMilkTagsDiffer(world)) {
    return `Ana's milk has the tag ${ana.join(" and ")}, and Ben's has ${ben.join(" and ")}.`;
  }
  if (ana.join() !== ben.join()) {
    if (!isCut) return "The change is on its way to the other phone.";
    const name = PHONES[ana.length > 0 ? 0 : 1];
    return `Only ${name}'s list has milk. The other phone does not know its tag.`;
  }
  if (isCut) return "The phones cannot reach each other. Each has its own list.";
  return ana.length === 0
    ? "The milk's tag is gone from both phones. No old list can bring it back."
    : "Ana and Ben share a shopping list. Every item has a tag.";
}

/**
 * Returns how to draw a message. Its label is the first change that the receiver does not know yet.
 */
function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const { added, removed } = payload as unknown as TaggedSet;
  const { set } = listPhones(world)[node];
  const removedTag = removed.find((tag) => !set.removed.includes(tag));
  const addedTag = Object.keys(added).find((tag) => !(tag in set.added) && !removed.includes(tag));
  if (removedTag !== undefined) return { name: `no ${removedTag}`, tone: "accent" };
  return addedTag === undefined ? { tone: "muted" } : { name: `add ${addedTag}`, tone: "accent" };
}

/** Figure: an observed-remove set keeps what was added at the same time as a removal. */
export default function ShoppingList() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-shopping-list" about={about} scene={scene} height={142}>
      <Links scene={scene} canCut />
      <Messages scene={scene} look={styleMessage} />
      {PHONES.map((name, node) => <Phone key={name} scene={scene} node={node} />)}
    </SceneFrame>
  );
}

function Phone({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, places, act } = scene;
  const { set } = listPhones(world)[node];
  const rows = ITEMS.map((item) => {
    const tags = listVisibleTags(set, item);
    const isListed = tags.length > 0;
    return {
      text: item,
      look: isListed ? "on" : "off",
      tags,
      label: isListed
        ? `${item} ${tags.join(" ")}, on ${PHONES[node]}'s list. Remove`
        : `${item}, not on ${PHONES[node]}'s list. Add`,
      onPress: () => act({ kind: "command", node, body: item }),
    } as const;
  });
  return <ListCard title={`${PHONES[node]}'s list`} at={places[node]} rows={rows} />;
}
