import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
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
  title: "The guests who come back",
  inWords:
    "Ana and her mother each have the wedding's guest list on their phone, and the phones keep telling each other about changes. When the reader removes Bob on one phone, he also disappears from the other. Then the reader cuts the link, and removes a different guest on each phone. When the link is mended, there are two versions, and neither author had seen the other's. Both are kept as siblings. Merging them keeps everybody who is on either version. So both guests are back, although both were removed.",
};

const PHONES = ["Ana", "Mom"];
const GUESTS = ["Bob", "Eva", "Leo", "Tim"];

/** Number of changes by each phone that a version includes: a version vector. */
type VersionVector = Readonly<Record<NodeId, number>>;

/** A version of the guest list. */
interface GuestListVersion {
  readonly guests: readonly string[];
  readonly clock: VersionVector;
  /** True if this version was merged from siblings. */
  readonly isMerged: boolean;
}

const SYNC_INTERVAL_MS = 80;
/** Time for which siblings are shown before they are merged. */
const MERGE_DELAY_MS = 110;

/**
 * A phone with a copy of the guest list. A newer version replaces the ones that its author had
 * seen. Concurrent versions are kept as siblings, and merged: a guest on any of them is invited.
 */
class PhoneNode implements Node {
  versions: readonly GuestListVersion[] = [{ guests: GUESTS, clock: {}, isMerged: false }];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }

  /** Adds the guest in the command, or removes them if they are on the list. */
  onCommand({ body }: Command): void {
    const guest = body as string;
    const { guests, clock } = mergeVersions(this.versions);
    const { id } = this.context;
    this.versions = [{
      guests: GUESTS.filter((each) => guests.includes(each) !== (each === guest)),
      clock: { ...clock, [id]: (clock[id] ?? 0) + 1 },
      isMerged: false,
    }];
    this.sync();
  }

  onTimer(name: string): void {
    if (name === "sync") this.sync();
    else if (this.versions.length > 1) this.versions = [mergeVersions(this.versions)];
  }

  onMessage(_from: NodeId, versions: readonly GuestListVersion[]): void {
    const newVersions = versions.filter(({ clock }) =>
      !this.versions.some((own) => includesChanges(own.clock, clock))
    );
    const concurrentVersions = this.versions.filter(({ clock }) =>
      !newVersions.some((each) => includesChanges(each.clock, clock))
    );
    if (newVersions.length > 0) this.versions = [...concurrentVersions, ...newVersions];
    if (newVersions.length > 0 && this.versions.length > 1) {
      this.context.setTimer("merge", MERGE_DELAY_MS);
    }
  }

  private sync(): void {
    for (const peer of this.context.peers) this.context.send(peer, this.versions);
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }
}

/** True if the author of the first version had seen the second. */
function includesChanges(one: VersionVector, other: VersionVector): boolean {
  return Object.entries(other).every(([phone, count]) => count <= (one[phone] ?? 0));
}

/** Returns a list with all guests of all versions. */
function mergeVersions(versions: readonly GuestListVersion[]): GuestListVersion {
  const clock: Record<NodeId, number> = {};
  for (const [phone, count] of versions.flatMap((version) => Object.entries(version.clock))) {
    clock[phone] = Math.max(clock[phone] ?? 0, count);
  }
  const isInvited = (guest: string) => versions.some(({ guests }) => guests.includes(guest));
  return { guests: GUESTS.filter(isInvited), clock, isMerged: true };
}

function findPhone(world: World, node: number): PhoneNode {
  return findProgram<PhoneNode>(world, PHONES[node])!;
}

const SCENE_SETUP: SceneSetup = {
  nodes: PHONES,
  spawn: (context) => new PhoneNode(context),
  seed: 1,
  faults: { delayMs: [22, 22] },
  places: [{ x: 66, y: 94 }, { x: 294, y: 94 }],
  goals: [
    {
      text: "Take Bob off the guest list.",
      isReached: ({ world }) =>
        PHONES.every((_, node) => !listInvitedGuests(world, node).includes("Bob")),
    },
    {
      text: "Now cut the link, and take a different guest off each list.",
      isReached: ({ world }) => world.isCut(0, 1) && haveListsDiverged(world),
    },
    {
      text: "Mend the link. Who will come to the wedding?",
      isReached: ({ world }) => PHONES.every((_, node) => isMerged(findPhone(world, node))),
    },
    { text: "They are back! The merge cannot tell removed from added." },
  ],
  describe: describeScene,
};

const listInvitedGuests = (world: World, node: number) => findPhone(world, node).versions[0].guests;

const isMerged = ({ versions }: PhoneNode) => versions.length === 1 && versions[0].isMerged;

/** True if each of the two lists lacks a guest who is on the other one. */
function haveListsDiverged(world: World): boolean {
  const [ana, mom] = PHONES.map((_, node) => listInvitedGuests(world, node));
  return ana.some((guest) => !mom.includes(guest)) && mom.some((guest) => !ana.includes(guest));
}

function describeScene({ world, goalIndex }: Simulation): string {
  const phones = PHONES.map((_, node) => findPhone(world, node));
  if (phones.some(({ versions }) => versions.length > 1)) {
    return "Two versions, and neither author had seen the other. Both are kept: siblings.";
  }
  if (phones.every(isMerged)) {
    return "Merged: everybody who was on either version is invited.";
  }
  const [ana, mom] = PHONES.map((_, node) => listInvitedGuests(world, node));
  const areListsEqual = ana.join() === mom.join();
  if (world.isCut(0, 1)) {
    if (goalIndex === 0) {
      return "The phones cannot reach each other. Mend the link, so that both lists change.";
    }
    if (goalIndex === 1 && !areListsEqual) {
      const unchangedPhone = PHONES[ana.every((guest) => mom.includes(guest)) ? 1 : 0];
      return `The lists differ. Now take another guest off ${unchangedPhone}'s list.`;
    }
    return areListsEqual
      ? "The phones cannot reach each other. Each has its own list."
      : "The lists differ, and neither phone knows what changed on the other.";
  }
  if (haveListsDiverged(world)) return "Each phone sends its list to the other one.";
  if (!areListsEqual) return "The change is on its way to the other phone.";
  return ana.length === GUESTS.length
    ? "Ana and her mother plan a wedding. Their phones keep the list the same."
    : "Both phones have the new version. It has replaced the old one.";
}

function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const [{ guests }] = payload as unknown as GuestListVersion[];
  const knownGuests = listInvitedGuests(world, node);
  const removedGuest = knownGuests.find((guest) => !guests.includes(guest));
  return removedGuest === undefined
    ? { tone: "muted" }
    : { name: `no ${removedGuest}`, tone: "accent" };
}

/**
 * Figure: concurrent versions of a list are kept as siblings, and merging them brings removed
 * guests back.
 */
export default function GuestList() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-guest-list" about={about} scene={scene} height={170}>
      <Links scene={scene} canCut />
      <Messages scene={scene} look={styleMessage} />
      {PHONES.map((name, node) => <GuestCard key={name} scene={scene} node={node} />)}
    </SceneFrame>
  );
}

/** A phone with its guest list. A click on a guest removes or invites them. */
function GuestCard({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, places, act } = scene;
  const { versions } = findPhone(world, node);
  const rows = GUESTS.map((guest) => {
    const count = versions.filter(({ guests }) => guests.includes(guest)).length;
    const look = count === versions.length ? "on" : count === 0 ? "off" : "doubtful";
    const action = count > 0 ? "Remove" : "Invite";
    return {
      text: look === "doubtful" ? `${guest}?` : guest,
      look,
      label: `${guest}, ${INVITATION_TEXTS[look]}, on ${PHONES[node]}'s phone. ${action}`,
      onPress: () => act({ kind: "command", node, body: guest }),
    } as const;
  });
  return <ListCard title={`${PHONES[node]}'s phone`} at={places[node]} rows={rows} />;
}

const INVITATION_TEXTS = {
  on: "invited",
  off: "not invited",
  doubtful: "on one of two versions",
} as const;
