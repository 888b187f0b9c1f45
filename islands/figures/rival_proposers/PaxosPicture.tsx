import type { ComponentChildren } from "preact";
import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook, Tone } from "@/lib/scene/looks.ts";
import { createTextBox } from "../kit/scene/place_labels.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { NodeDisk } from "../kit/scene/NodeDisk.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import {
  ACCEPTORS,
  BUYERS,
  listChosenValues,
  type PaxosMessage,
  type ProposerCommand,
  PROPOSERS,
  readAcceptor,
  readProposer,
} from "./lamp_paxos.ts";

const PAIRS = PROPOSERS.flatMap((_, proposer) =>
  ACCEPTORS.map((_, acceptor) => [proposer, PROPOSERS.length + acceptor] as const)
);

/** Distances from the middle of a node down to the baselines of its texts. */
const TEXT_Y = { wish: -40, ballot: 46, promise: -34 };

/** Two proposers, three acceptors, their messages, and the chosen value. */
export function PaxosPicture({ scene, isGuided = false, children }: {
  scene: Scene;
  /** True if the reader can only click the node that the current goal names. */
  isGuided?: boolean;
  /** Further controls. */
  children?: ComponentChildren;
}) {
  const { simulation: { world, goal }, places } = scene;
  const chosenValues = listChosenValues(world);
  const isFixed = (id: string) => isGuided && goal.nodeToClick?.(world) !== world.indexOf(id);
  const texts = places.flatMap(({ x, y }, node) =>
    (node < PROPOSERS.length ? [TEXT_Y.wish, TEXT_Y.ballot] : [TEXT_Y.promise])
      .map((textY) => createTextBox({ x, y: y + textY }, "promised 10".length))
  );
  return (
    <>
      <Links scene={scene} pairs={PAIRS} canCut={!isGuided} />
      {PROPOSERS.map((id) => <Proposer key={id} scene={scene} id={id} isFixed={isFixed(id)} />)}
      {ACCEPTORS.map((id) => <Acceptor key={id} scene={scene} id={id} isFixed={isFixed(id)} />)}
      <text
        x={children === undefined ? 180 : 84}
        y={306}
        class={`text-[13px] ${chosenValues.length > 1 ? "scene-bad" : ""}`}
      >
        Chosen: {chosenValues.join(" and ") || "nobody yet"}
      </text>
      {children}
      <Messages scene={scene} look={styleMessage} obstacles={texts} />
    </>
  );
}

interface NodeProps {
  readonly scene: Scene;
  readonly id: string;
  /** True if the node is not a button. */
  readonly isFixed: boolean;
}

function Proposer({ scene, id, isFixed }: NodeProps) {
  const { simulation: { world }, act, places } = scene;
  const { phase, ballot, ownValue } = readProposer(world, id);
  const node = world.indexOf(id);
  const isIdle = phase === "idle";
  const verb = isIdle ? "Propose" : "Stop";
  const body: ProposerCommand = isIdle ? "propose" : "stop";
  const { x, y } = places[node];
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={`wants ${ownValue}, ${isIdle ? "idle" : `in ballot ${ballot}`}`}
        note={!isFixed ? verb : isIdle ? "idle" : phase}
        tone={findTone(ownValue)}
        isFilled={!isIdle}
        isSquare
        action={isFixed
          ? null
          : { verb, label: verb, onPress: () => act({ kind: "command", node, body }) }}
      />
      <g class="text-[11px]" aria-hidden="true">
        <text x={x} y={y + TEXT_Y.wish}>wants {ownValue}</text>
        {!isIdle && <text x={x} y={y + TEXT_Y.ballot} class="scene-aside">ballot {ballot}</text>}
      </g>
    </>
  );
}

/** An acceptor, in the color of the value that it has accepted last. */
function Acceptor({ scene, id, isFixed }: NodeProps) {
  const { simulation: { world }, places } = scene;
  const { promised, history } = readAcceptor(world, id);
  const accepted = history.at(-1);
  const node = world.indexOf(id);
  const promise = promised === 0 ? "no promise" : `promised ${promised}`;
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={`${promise}, accepted ${
          accepted === undefined ? "nothing" : `${accepted.value} in ballot ${accepted.ballot}`
        }`}
        note={accepted?.value ?? "empty"}
        secondNote={accepted && `in ${accepted.ballot}`}
        tone={accepted === undefined ? "ink" : findTone(accepted.value)}
        isFilled={accepted !== undefined}
        action={isFixed ? null : undefined}
      />
      <text
        x={places[node].x}
        y={places[node].y + TEXT_Y.promise}
        class="text-[11px]"
        aria-hidden="true"
      >
        {promise}
      </text>
    </>
  );
}

function findTone(value: string): Tone {
  return value === BUYERS[0] ? "accent" : "warn";
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as PaxosMessage;
  switch (message.type) {
    case "prepare":
      return { name: `prepare ${message.ballot}`, tone: "ink" };
    case "promise":
      return message.accepted === null
        ? { name: "promise", tone: "muted" }
        : { name: `promise: ${message.accepted.value}`, tone: findTone(message.accepted.value) };
    case "accept":
      return { name: `accept ${message.value}`, tone: findTone(message.value) };
    case "accepted":
      return { name: "accepted", tone: "good" };
    case "reject":
      return { name: "rejected", tone: "bad" };
  }
}
