import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { NodeDisk } from "../kit/scene/NodeDisk.tsx";
import { TimerArc } from "../kit/scene/TimerArc.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import {
  COORDINATOR,
  isTotalWrong,
  PATIENCE_MS,
  readCoordinatorDisk,
  readParticipant,
  sumBalances,
  type TransferMessage,
} from "./transfers.ts";

/** Places of the coordinator and the two participants. */
export const ACCOUNTS_PLACES = [{ x: 180, y: 58 }, { x: 52, y: 196 }, { x: 308, y: 196 }];
export const ACCOUNTS_HEIGHT = 262;

/** A coordinator with its disk, and two participants with their accounts. */
export function Accounts({ scene, canAsk = false }: {
  scene: Scene;
  /** True if the participants have a link to each other. */
  canAsk?: boolean;
}) {
  const { world } = scene.simulation;
  const { transfer, outcome = "undecided" } = readCoordinatorDisk(world);
  const total = sumBalances(world);
  return (
    <>
      <text x={180} y={19} class="scene-aside text-[12px]">
        {COORDINATOR}'s disk: transfer {transfer}, {outcome}
      </text>
      {canAsk && <Links scene={scene} pairs={[[1, 2]]} />}
      <Links scene={scene} pairs={[[0, 1], [0, 2]]} canCut />
      <NodeDisk scene={scene} node={0} state="coordinator" note="Crash" tone="accent" isFilled />
      <Participant scene={scene} node={1} holder="Ana" />
      <Participant scene={scene} node={2} holder="Ben" />
      <text
        x={180}
        y={250}
        class={`text-[13px] ${isTotalWrong(world) ? "scene-bad" : "scene-aside"}`}
      >
        Total: {total === undefined ? "locked" : `€${total}`}
      </text>
      <Messages scene={scene} look={styleMessage} />
    </>
  );
}

function Participant({ scene, node, holder }: { scene: Scene; node: number; holder: string }) {
  const { simulation: { world }, places } = scene;
  const { state, transfer, balance, source } = readParticipant(world, world.nodes[node]);
  const isCurrent = state === "locked" || transfer === readCoordinatorDisk(world).transfer;
  const note = !isCurrent ? "free" : state !== "locked" && source === "timeout" ? "gave up" : state;
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={note}
        note={note}
        tone={note === "locked" ? "warn" : note === "commit" ? "good" : "ink"}
        isFilled={note === "locked"}
        action={null}
      >
        <TimerArc scene={scene} node={node} name="patience" maxMs={PATIENCE_MS} />
      </NodeDisk>
      <text x={places[node].x} y={250} class="text-[13px]">{holder}: €{balance}</text>
    </>
  );
}

const MESSAGE_LOOKS: Readonly<Record<TransferMessage["type"], MessageLook>> = {
  prepare: { name: "prepare", tone: "accent" },
  yes: { name: "yes", tone: "warn" },
  commit: { name: "commit", tone: "good" },
  abort: { name: "abort", tone: "ink" },
  done: { tone: "muted" },
  ask: { name: "outcome?", tone: "ink" },
  unsure: { name: "no idea", tone: "warn" },
};

function styleMessage({ payload }: PendingEvent): MessageLook {
  return MESSAGE_LOOKS[(payload as TransferMessage).type];
}
