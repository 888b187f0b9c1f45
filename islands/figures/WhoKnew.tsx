import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { FriendsDiagram } from "./who_knew/FriendsDiagram.tsx";
import {
  createFriendsSetup,
  describeRelation,
  findChain,
  type FriendEvent,
  listEvents,
  listPicks,
  STORY,
} from "./who_knew/friends.ts";

export const about: FigureDescription = {
  title: "Who could have known?",
  inWords:
    "Ana, Ben and Cem each have a line, on which their events appear from left to right. Ana writes to Ben, later Ben writes to Cem, and Cem to Ana. Between these messages, each of them has an idea and tells nobody. The reader selects two events. If a chain of messages leads from one to the other, it lights up: Cem could have known of Ana's first event, through Ben. No chain connects Ana's idea with any event of Ben or Cem, so they could not have known of each other.",
};

const SCENE_SETUP: SceneSetup = {
  ...createFriendsSetup(),
  opening: STORY,
  startMs: 50,
  goals: [
    {
      text: "Select two events that could not have known of each other.",
      isReached: ({ world }) => areConcurrent(readPair(world)),
    },
    {
      text: "Right! Now select one of Ana's events, and one of Cem's that knew of it.",
      isReached: ({ world }) => {
        const chain = connect(readPair(world));
        return chain?.[0].friend === 0 && chain.at(-1)!.friend === 2;
      },
    },
    { text: "Ana never wrote to Cem, but a chain of messages is enough." },
  ],
  describe: ({ world }) => describeScene(world),
};

/** Returns the pair of events that the reader selected last. It may be incomplete. */
function readPair(world: World): FriendEvent[] {
  const picks = listPicks(world);
  return picks.slice(picks.length % 2 === 0 ? -2 : -1);
}

function connect([one, other]: readonly FriendEvent[]): FriendEvent[] | undefined {
  return other && (findChain(one, other) ?? findChain(other, one));
}

function areConcurrent(pair: readonly FriendEvent[]): boolean {
  return pair.length === 2 && connect(pair) === undefined;
}

function describeScene(world: World): string {
  const [one, other] = readPair(world);
  if (other !== undefined) return describeRelation(one, other);
  if (one !== undefined) return `${one.name}: ${one.text} Select a second event.`;
  return listEvents(world).at(-1)?.text ?? "Three friends write to each other.";
}

/** Figure: the messages between two events decide whether one happened before the other. */
export default function WhoKnew() {
  const scene = useScene(SCENE_SETUP);
  const pair = readPair(scene.simulation.world);
  const chain = connect(pair);
  return (
    <SceneFrame id="figure-who-knew" about={about} scene={scene} height={208}>
      <FriendsDiagram
        scene={scene}
        chains={chain === undefined ? [] : [chain]}
        look={(event) =>
          pair.includes(event)
            ? { tone: areConcurrent(pair) ? "good" : "accent", isFilled: true, label: "Selected." }
            : { tone: "ink", isFilled: false }}
      />
    </SceneFrame>
  );
}
