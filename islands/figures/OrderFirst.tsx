import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import {
  CUSTOMERS,
  DIRECT_LINKS,
  isSplit,
  LAMP_AND_BULB,
  listResults,
  LOG_LINKS,
  type Purchase,
  readCustomer,
  readSales,
  SHARDS,
} from "./order_first.ts";

export const about: FigureDescription = {
  title: "Order first, then execute",
  inWords:
    "One shard has a lamp, and another has its bulb. Ana and Ben each want both, and Ana asks a little earlier. Each shard serves the request that reaches it first. The reader slows down one of Ana's links, and one customer gets the lamp while the other gets the bulb. Then all requests go through a log, which numbers them. A slow link can still change who comes first, but both shards follow the numbers, so one customer always gets both.",
};

const HEIGHT = 290;

const SCENE_SETUP: SceneSetup = {
  ...LAMP_AND_BULB,
  startMs: 305,
  pace: 55,
  places: [
    { x: 36, y: 66 },
    { x: 36, y: 224 },
    { x: 175, y: 145 },
    { x: 314, y: 66 },
    { x: 314, y: 224 },
  ],
  goals: [
    {
      text: "Give one customer the lamp, and the other the bulb.",
      isReached: ({ world }) => listResults(world).some(isSplit),
    },
    {
      text: "Neither has light! Order first, and then help Ben win.",
      isReached: ({ world }) =>
        listResults(world).some(({ usedLog, lampBuyer }) => usedLog && lampBuyer === "Ben"),
    },
    { text: "Either customer can win, but both shards follow the same order." },
  ],
  describe: describeScene,
};

function describeScene({ world }: Simulation): string {
  const { wantsLog } = readCustomer(world);
  const result = listResults(world).at(-1);
  if (result === undefined) return "Ana and Ben both want the lamp and its bulb.";
  const { lampBuyer, bulbBuyer, usedLog } = result;
  if (wantsLog && !usedLog) return "In the next sale, the log numbers the requests first.";
  if (isSplit(result)) {
    return `The shards disagreed about who came first: ${lampBuyer} got the lamp, and ${bulbBuyer} got the bulb.`;
  }
  return usedLog
    ? `${lampBuyer} came first in the log, and got both the lamp and the bulb.`
    : `${lampBuyer} reached both shards first, and got both the lamp and the bulb.`;
}

/** Figure: shards that execute transactions in the order of one log agree without a vote. */
export default function OrderFirst() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex }, act } = scene;
  const { wantsLog, usesLog } = readCustomer(world);
  const switchToLog = () =>
    CUSTOMERS.forEach((_, node) => act({ kind: "command", node, body: null }));
  return (
    <SceneFrame id="figure-order-first" about={about} scene={scene} height={HEIGHT}>
      <Links scene={scene} pairs={usesLog ? LOG_LINKS : DIRECT_LINKS} canSlow />
      {CUSTOMERS.map((id, node) => (
        <NodeDisk key={id} scene={scene} node={node} state="customer" isSquare action={null} />
      ))}
      {usesLog && <NodeDisk scene={scene} node={2} state="numbers the requests" action={null} />}
      {SHARDS.map((id) => <Shard key={id} scene={scene} node={world.indexOf(id)} />)}
      {goalIndex > 0 && !wantsLog && (
        <Pill
          at={{ x: 120, y: 22 }}
          text="Order first"
          label="Order first, through a log"
          width={92}
          tone="accent"
          isFilled
          onPress={switchToLog}
        />
      )}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

/** A shard, and on its outer side the buyers of its last sales. */
function Shard({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, places } = scene;
  const id = world.nodes[node];
  const results = listResults(world);
  const entries = readSales(world, id).map(({ customer }, sale) => ({
    text: customer,
    isCommitted: sale < results.length,
    isWrong: sale < results.length && isSplit(results[sale]),
  }));
  const { x } = places[node];
  const y = places[node].y + (places[node].y < HEIGHT / 2 ? -45 : 45);
  return (
    <>
      <NodeDisk scene={scene} node={node} state="shard" note="shard" action={null} />
      <text x={x - 72} y={y + 4} class="scene-aside text-[11px]" aria-hidden="true">sold to</text>
      <Log
        scene={scene}
        name={id}
        entries={entries}
        at={{ x: x - 4, y }}
        size={3}
        label={`${id} sold to: ${entries.slice(-3).map(({ text }) => text).join(", ")}`}
      />
    </>
  );
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { customer, position } = payload as Purchase;
  return {
    name: position === undefined ? customer : `${position}. ${customer}`,
    tone: customer === CUSTOMERS[0] ? "accent" : "warn",
  };
}
