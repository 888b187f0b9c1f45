import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { interpolatePlaces } from "@/lib/scene/places.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import {
  commandLiar,
  isMaxMuted,
  isSoldTwice,
  LAMP_SALE_SETUP,
  listSaleStates,
  MAX,
  readLiar,
  toggleMute,
} from "./lying_primary/lamp_sale.ts";
import { getOtherBuyer, type PbftMessage, type SaleState } from "./lying_primary/replicas.ts";

export const about: FigureDescription = {
  title: "PBFT with a lying primary",
  inWords:
    "You are the primary, and tell the backups Max, Eva and Tom who gets a lamp. They compare what they heard, and sell as soon as three of the four replicas agree. You tell Max and Eva that it is Ana, and Tom that it is Ben. Max and Eva sell to Ana, and Tom sells nothing. Then you mute Max. He still hears Eva, and sells to Ana. Eva and Tom time out, Tom becomes the primary, and both sell to Ben. With a third round, the commit round, Max waits until three replicas are prepared. That never happens for Ana, so all three sell to Ben.",
};

const BUYER_TONES = { Ana: "accent", Ben: "warn" } as const;
/** Index of the goal that asks for the commit round. */
const COMMIT_GOAL = 2;

/** Figure: a lying primary can split the backups, unless they have a commit round. */
export default function LyingPrimary() {
  const scene = useScene(LAMP_SALE_SETUP);
  const { simulation: { world, goalIndex }, places, act } = scene;
  const { proposals, sale: { hasCommitRound } } = readLiar(world);
  const states = listSaleStates(world);
  return (
    <SceneFrame id="figure-lying-primary" about={about} scene={scene} height={306}>
      <Links scene={scene} />
      <Messages scene={scene} look={styleMessage} />
      <NodeDisk scene={scene} node={0} state="the liar" note="liar" isSquare action={null} />
      {states.map((state, index) => (
        <Backup key={index} scene={scene} node={index + 1} state={state} />
      ))}
      <g font-size={11} aria-hidden="true">
        <text class="scene-aside" x={40} y={206}>{isMaxMuted(world) && "muted"}</text>
        <text class="scene-aside" x={318} y={206}>
          {states[2]?.view && states[2].accepted ? "new primary" : "next primary"}
        </text>
      </g>
      {Object.entries(proposals).map(([backup, buyer], index) => (
        <Pill
          key={backup}
          at={interpolatePlaces(places[0], places[index + 1], backup === "Eva" ? 0.36 : 0.5)}
          text={buyer}
          width={50}
          label={`You tell ${backup}: ${buyer}. Tell ${backup}: ${getOtherBuyer(buyer)}`}
          tone={BUYER_TONES[buyer]}
          onPress={() => act(commandLiar({ changeBuyerFor: backup }))}
        />
      ))}
      {goalIndex >= COMMIT_GOAL && (
        <Pill
          at={{ x: 284, y: 278 }}
          width={122}
          text={`Commit round: ${hasCommitRound ? "on" : "off"}`}
          label={`Commit round: ${hasCommitRound ? "on. Remove" : "off. Add"} it`}
          isFilled={hasCommitRound}
          onPress={() => act(commandLiar({ hasCommitRound: !hasCommitRound }))}
        />
      )}
    </SceneFrame>
  );
}

function Backup({ scene, node, state }: { scene: Scene; node: number; state?: SaleState }) {
  const { world } = scene.simulation;
  const buyer = state?.soldTo ?? state?.accepted;
  const note = describeStage(state);
  const mute = {
    verb: isMaxMuted(world) ? "Unmute" : "Mute",
    label: isMaxMuted(world) ? "Unmute Max" : "Mute Max",
    onPress: () => toggleMute(world).forEach((action) => scene.act(action)),
  };
  return (
    <NodeDisk
      scene={scene}
      node={node}
      state={`${note} ${buyer ?? ""}`.trim()}
      note={note}
      secondNote={buyer}
      tone={isSoldTwice(world) ? "bad" : buyer === undefined ? "ink" : BUYER_TONES[buyer]}
      isFilled={state?.soldTo !== undefined}
      action={node === MAX ? mute : null}
    />
  );
}

function describeStage(state: SaleState | undefined): string {
  if (state?.soldTo !== undefined) return "sold to";
  if (state?.accepted === undefined) return "waits";
  return state.isPrepared ? "prepared" : "heard";
}

function styleMessage({ payload, from, node }: PendingEvent): MessageLook {
  const { type, buyer } = payload as PbftMessage;
  // On the liar's links, the buttons would cover a name.
  const name = from === 0 || node === 0 ? undefined : type;
  return { name, tone: buyer === undefined ? "muted" : BUYER_TONES[buyer] };
}
