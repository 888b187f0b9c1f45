import type { World } from "@/engine/world/world.ts";
import { roundCoordinate } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { CARD_TOP_Y, ClockCard } from "./count_and_merge/ClockCard.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import { FriendButtons, friendX } from "./who_knew/FriendButtons.tsx";
import {
  createFriendsSetup,
  findLastEvent,
  type FriendEvent,
  FRIENDS,
  listEvents,
  write,
} from "./who_knew/friends.ts";

export const about: FigureDescription = {
  title: "How a vector clock counts",
  inWords:
    "Ana, Ben and Cem each keep three counts, one for each of them. The reader lets them have ideas and write to each other. Every event adds one to the friend's own count. A message carries the sender's three counts. The receiver takes the larger number of each pair, and then adds one to their own count. So Cem learns of Ana's event from Ben, although Ana never wrote to Cem. If Cem hears of the same event again, the count for Ana stays the same.",
};

const [ANA, BEN, CEM] = FRIENDS.keys();
/** Maximum number of events, so that every count fits into its cell. */
const EVENTS_MAX = 90;

const hasCemEvent = (world: World, matches: (event: FriendEvent) => boolean) =>
  listEvents(world).some((event) => event.friend === CEM && matches(event));
const knowsOfAna = (event: FriendEvent | undefined) => (event?.clock[ANA] ?? 0) > 0;

const SCENE_SETUP: SceneSetup = {
  ...createFriendsSetup(),
  pace: 32,
  opening: [{ atMs: 12, action: write(ANA, FRIENDS[BEN]) }],
  goals: [
    {
      text: "Let Cem have an idea, and watch which count changes.",
      isReached: ({ world }) => hasCemEvent(world, ({ sending }) => sending === undefined),
    },
    {
      text: "Now get Ana's count to Cem, by way of Ben.",
      isReached: ({ world }) =>
        hasCemEvent(world, ({ sending }) => sending?.friend === BEN && knowsOfAna(sending)),
    },
    {
      text: "Let Ben tell Cem again. Does Cem count Ana's event twice?",
      isReached: ({ world }) =>
        hasCemEvent(world, ({ previous, sending }) => knowsOfAna(previous) && knowsOfAna(sending)),
    },
    { text: "Cem takes the larger count, not the sum, so no event is counted twice." },
  ],
  describe: ({ world }) => describeEvent(listEvents(world).at(-1)),
};

function describeEvent(event: FriendEvent | undefined): string {
  if (event === undefined) return "Nothing has happened yet, so all counts are 0.";
  const [name, counts] = [FRIENDS[event.friend], `[${event.clock.join(", ")}]`];
  return event.sending === undefined
    ? `${event.text} That adds 1 to ${name}'s own count: ${counts}.`
    : `${name} takes the larger of each pair, and adds 1 for reading: ${counts}.`;
}

/** Messages in flight, with the clocks that they carry, on arcs above the cards. */
function Letters({ scene: { simulation, prefersReducedMotion } }: { scene: Scene }) {
  const events = listEvents(simulation.world);
  return (
    <g class="friends-clock" aria-hidden="true">
      {simulation.messages().map(({ payload, from, node, atMs }) => {
        const sending = events.find(({ name }) => name === payload)!;
        const elapsed = (simulation.nowMs - sending.atMs) / (atMs - sending.atMs);
        const share = prefersReducedMotion ? 0.3 + 0.4 * elapsed : elapsed;
        const x = roundCoordinate(friendX(from) + (friendX(node) - friendX(from)) * share);
        const y = roundCoordinate(CARD_TOP_Y - 12 - 28 * Math.sin(Math.PI * share));
        return (
          <g key={sending.name} transform={`translate(${x} ${y})`}>
            <rect class="letter" x={-32} y={-12} width={64} height={24} rx={5} />
            {sending.clock.map((count, index) => (
              <text key={index} x={19 * (index - 1)} y={4.5} class="text-[13px]">{count}</text>
            ))}
          </g>
        );
      })}
    </g>
  );
}

/** Figure: a vector clock counts its own events, and merges by taking the larger of two counts. */
export default function CountAndMerge() {
  const scene = useScene(SCENE_SETUP);
  const events = listEvents(scene.simulation.world);
  const hasRoom = events.length + scene.simulation.messages().length < EVENTS_MAX;
  return (
    <SceneFrame
      id="figure-count-and-merge"
      about={about}
      scene={scene}
      height={302}
      notice={hasRoom ? undefined : `The figure stops at ${EVENTS_MAX} events. Start again.`}
    >
      {FRIENDS.map((name, friend) => (
        <g key={name}>
          <ClockCard friend={friend} event={findLastEvent(events, friend)} />
          <FriendButtons scene={scene} friend={friend} y={245} isEnabled={hasRoom} />
        </g>
      ))}
      <Letters scene={scene} />
    </SceneFrame>
  );
}
