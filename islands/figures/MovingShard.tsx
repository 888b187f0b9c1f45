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
import { TimerArc } from "./kit/scene/TimerArc.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import {
  findOtherGroup,
  findServingGroup,
  GROUPS,
  isMoving,
  listDoubleCharges,
  readController,
  readCustomer,
  readGroup,
  RETRY_DELAY_MS,
  SHARD_GROUPS,
  type ShardMessage,
} from "./moving_shard/shard_groups.ts";

export const about: FigureDescription = {
  title: "A shard moves while a client retries",
  inWords:
    "Berlin and Madrid are two groups. Berlin serves the shard with Ana's bill, and keeps a record of the payments that are done. The reader loses a receipt, and moves the shard to Madrid before Ana retries. Berlin answers her retry with “wrong group”, so she sends it to Madrid. Madrid has the bill but not the record, and charges her a second time. When the record moves with the shard, Madrid recognizes the retry and only repeats the receipt.",
};

const SCENE_SETUP: SceneSetup = {
  ...SHARD_GROUPS,
  startMs: 190,
  places: [{ x: 180, y: 56 }, { x: 58, y: 164 }, { x: 302, y: 164 }, { x: 180, y: 262 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Make Ana pay twice for one coffee.",
      isReached: ({ world }) => listDoubleCharges(world).length > 0,
    },
    {
      text: "She paid twice! Move the record too, and try your trick again.",
      isReached: ({ world }) => GROUPS.some((id) => readGroup(world, id).hasUsedMovedRecord),
    },
    { text: "The new owner recognized the retry, and didn't charge again." },
  ],
  describe: describeScene,
};

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const { number, owner } = readController(world).configuration;
  const { coffee, isWaiting } = readCustomer(world);
  const group = findServingGroup(world);
  if (group === undefined) return `The shard is on its way to ${owner}. Nobody serves it now.`;
  if (group !== owner) return `Configuration ${number} gives the shard to ${owner}.`;
  const { shard, repeatedCoffee } = readGroup(world, group);
  if (listDoubleCharges(world).includes(coffee)) {
    return `${group} had no record of coffee ${coffee}, so it's on Ana's bill twice.`;
  }
  const messages = simulation.messages().map(({ payload }) => (payload as ShardMessage).type);
  if (messages.includes("wrong group")) {
    return `${findOtherGroup(group)} doesn't have the shard, so Ana will try ${group}.`;
  }
  if (isWaiting && messages.length === 0) {
    return shard!.bill.at(-1)?.group === group
      ? "The receipt is lost, and Ana will retry. What if the shard moves first?"
      : `Ana is about to retry coffee ${coffee}, and the shard is now in ${group}.`;
  }
  if (repeatedCoffee === coffee) {
    return `${group} found coffee ${coffee} in the record, and only repeated the receipt.`;
  }
  return messages.includes("receipt")
    ? `${group} has put coffee ${coffee} on the bill. Click the receipt to lose it.`
    : readController(world).movesRecord
    ? `${group} serves the shard. From now on, the record of done payments moves with it.`
    : `${group} serves the shard with Ana's bill, and records each payment as done.`;
}

/** Figure: a shard must move together with its record of done commands. */
export default function MovingShard() {
  const scene = useScene(SCENE_SETUP);
  const { world, goalIndex } = scene.simulation;
  const { coffee, isWaiting } = readCustomer(world);
  return (
    <SceneFrame id="figure-moving-shard" about={about} scene={scene} height={302}>
      <Links scene={scene} pairs={[[0, 1], [0, 2], [1, 2], [1, 3], [2, 3]]} />
      <Controller scene={scene} />
      {GROUPS.map((id) => <Group key={id} scene={scene} node={world.indexOf(id)} />)}
      <NodeDisk
        scene={scene}
        node={3}
        state={`${isWaiting ? "pays" : "has paid"} for coffee ${coffee}`}
        note={`#${coffee}`}
        isSquare
        action={null}
      >
        <TimerArc scene={scene} node={3} name="retry" maxMs={RETRY_DELAY_MS} />
      </NodeDisk>
      {goalIndex > 0 && !readController(world).movesRecord && (
        <Pill
          at={{ x: 180, y: 130 }}
          text="Move the record too"
          label="Move the record too, from now on"
          width={126}
          tone="accent"
          isFilled
          onPress={() => scene.act({ kind: "command", node: 0, body: "move the record too" })}
        />
      )}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

/** The controller with its newest configuration. A click moves the shard to the other group. */
function Controller({ scene }: { scene: Scene }) {
  const { simulation: { world }, act } = scene;
  const { number, owner } = readController(world).configuration;
  const canMove = !isMoving(world);
  const move = {
    verb: "Move",
    label: `Move the shard to ${findOtherGroup(owner)}`,
    onPress: () => act({ kind: "command", node: 0, body: "move" }),
  };
  return (
    <>
      <text x={180} y={18} class="scene-aside text-[12px]" aria-hidden="true">
        Configuration {number}: {owner} owns the shard
      </text>
      <NodeDisk
        scene={scene}
        node={0}
        state={`configuration ${number}`}
        note={canMove ? move.verb : "moving"}
        tone="accent"
        isFilled={canMove}
        action={canMove ? move : null}
      />
    </>
  );
}

/** A group, and below it the shard if it has it: the bill, and the record of done commands. */
function Group({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, places } = scene;
  const id = world.nodes[node];
  const { shard } = readGroup(world, id);
  const isOvercharged = listDoubleCharges(world).includes(readCustomer(world).coffee);
  const state = shard === undefined ? "no shard" : "serves";
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={state}
        note={state}
        tone={shard === undefined ? "muted" : "ink"}
        action={null}
      />
      {shard !== undefined && (
        <g class="scene-list" transform={`translate(${places[node].x} 226)`}>
          <rect
            class={`card ${isOvercharged ? "odd" : ""}`}
            x={-49}
            width={98}
            height={70}
            rx={9}
          />
          <text y={19} class={`text-[12px] ${isOvercharged ? "scene-bad" : ""}`}>
            Bill: {shard.bill.length} {shard.bill.length === 1 ? "coffee" : "coffees"}
          </text>
          <text y={36} class="scene-aside text-[11px]" aria-hidden="true">record</text>
          <Log
            scene={scene}
            name={id}
            entries={shard.done.map((coffee) => ({ text: `#${coffee}`, isCommitted: true }))}
            at={{ x: 0, y: 52 }}
            size={3}
            label={`Record of ${id}: ${shard.done.slice(-3).join(", ") || "empty"}`}
          />
        </g>
      )}
    </>
  );
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as ShardMessage;
  switch (message.type) {
    case "pay":
      return { name: `pay #${message.coffee}`, tone: "ink" };
    case "receipt":
      return { name: "receipt", tone: "good", canLose: true };
    case "wrong group":
      return { name: "wrong group", tone: "warn" };
    case "configuration":
      return { name: `config ${message.configuration.number}`, tone: "accent" };
    case "shard":
      return { name: message.shard.done.length > 0 ? "bill + record" : "bill", tone: "accent" };
  }
}
