import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { FigureDescription } from "@/lib/section.ts";
import {
  type AuctionMessage,
  BIDDER,
  createClientCommand,
  NODES,
  readClient,
  READER,
  readServer,
  readService,
  SERVERS,
  VIEW_SERVICE,
} from "./deposed_primary/auction.ts";
import { AUCTION_SCENE } from "./deposed_primary/auction_scene.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A primary that doesn't know it has been replaced",
  inWords:
    "Berlin is the primary of an auction, Madrid is its backup, and both ping a view service. The reader cuts the link between Berlin and the view service, which promotes Madrid. Ben raises his bid there. Berlin still believes that it is the primary, and tells Ana the old bid. Once reads are checked with the backup, Madrid refuses Berlin's request, and Ana gets the right bid from Madrid. When the link is mended, Berlin becomes the backup and receives a full copy of Madrid's state.",
};

/** Figure: a primary must ask its backup even for reads. */
export default function DeposedPrimary() {
  const scene = useScene(AUCTION_SCENE);
  const { checksReads } = readClient(scene.simulation.world, READER);
  const rule = `Reads ask backup: ${checksReads ? "on" : "off"}`;
  return (
    <SceneFrame id="figure-deposed-primary" about={about} scene={scene} height={352}>
      <Links scene={scene} pairs={[[1, 3], [2, 3], [1, 4], [2, 4]]} />
      <Links scene={scene} pairs={[[0, 1], [0, 2], [1, 2]]} canCut />
      <ViewService scene={scene} />
      {SERVERS.map((id) => <Server key={id} scene={scene} id={id} />)}
      <Client scene={scene} id={READER} verb="Read" />
      <Client scene={scene} id={BIDDER} verb="Bid" />
      <Pill
        at={{ x: 180, y: 300 }}
        width={152}
        text={rule}
        label={`${rule}. Turn it ${checksReads ? "off" : "on"}`}
        tone="accent"
        isFilled={checksReads}
        onPress={() =>
          scene.act({ kind: "command", node: NODES.indexOf(READER), body: { type: "switch" } })}
      />
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

function ViewService({ scene }: { scene: Scene }) {
  const { view, isAcknowledged } = readService(scene.simulation.world);
  const node = NODES.indexOf(VIEW_SERVICE);
  const roles = [`primary: ${view.primary}`, `backup: ${view.backup ?? "none"}`];
  const status = view.backup === null ? "" : isAcknowledged ? "acknowledged" : "not acknowledged";
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={[`view ${view.number}`, ...roles, status].join(", ")}
        note={`view ${view.number}`}
      />
      <g class="text-[11px]" aria-hidden="true">
        {roles.map((role, line) => <text key={line} x={96} y={30 + 15 * line}>{role}</text>)}
        <text x={266} y={38} class={isAcknowledged ? "scene-aside" : "scene-toned tone-warn"}>
          {status}
        </text>
      </g>
    </>
  );
}

/** A server, with the role that it believes it has. */
function Server({ scene, id }: { scene: Scene; id: string }) {
  const { view, bid } = readServer(scene.simulation.world, id);
  const node = NODES.indexOf(id);
  const role = view.primary === id ? "primary" : view.backup === id ? "backup" : "idle";
  const { x, y } = scene.places[node];
  const outerX = x + Math.sign(x - 180) * 12;
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={`${role} in view ${view.number}, highest bid €${bid}`}
        note={role}
        tone={role === "primary" ? "accent" : "ink"}
        isFilled={role === "primary"}
      />
      <g class="text-[11px]" aria-hidden="true">
        <text x={outerX} y={y - 51} class="scene-aside">in view {view.number}</text>
        <text x={outerX} y={y - 36}>bid: €{bid}</text>
      </g>
    </>
  );
}

function Client({ scene, id, verb }: { scene: Scene; id: string; verb: string }) {
  const { simulation: { world }, act, places } = scene;
  const { request, answer } = readClient(world, id);
  const node = NODES.indexOf(id);
  const isFree = request === undefined;
  const onPress = () => act({ kind: "command", node, body: createClientCommand(world, id) });
  const result = `€${answer?.bid} ${
    id === BIDDER ? "confirmed" : answer?.isStale ? "is stale" : `from ${answer?.server}`
  }`;
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={isFree ? "client" : "waiting"}
        note={isFree ? verb : "waiting"}
        tone={isFree ? "accent" : "warn"}
        isFilled={isFree}
        isSquare
        action={isFree ? { verb, label: verb, onPress } : null}
      />
      {answer !== undefined && (
        <text
          x={places[node].x}
          y={places[node].y + 42}
          class={`text-[12px] ${answer.isStale ? "scene-bad" : ""}`}
        >
          {result}
        </text>
      )}
    </>
  );
}

/** Returns the look of a message. A view has a label only if it is news to its receiver. */
function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const message = payload as AuctionMessage;
  switch (message.type) {
    case "ping": {
      const { view, isAcknowledged } = readService(world);
      const isAwaited = view.backup !== null && !isAcknowledged &&
        message.viewNumber === view.number;
      return isAwaited ? { name: `ack view ${view.number}`, tone: "good" } : { tone: "muted" };
    }
    case "view":
      return message.view.number > readServer(world, world.nodes[node]).view.number
        ? { name: `view ${message.view.number}`, tone: "warn" }
        : { tone: "muted" };
    case "bid":
      return { name: `bid €${message.bid}`, tone: "ink" };
    case "read":
      return { name: "read", tone: "ink" };
    case "forward":
      return { name: `${message.request.type} OK?`, tone: "accent" };
    case "copy":
      return { name: "full copy", tone: "accent" };
    case "ok":
    case "copied":
      return { name: "OK", tone: "good" };
    case "veto":
      return { name: "old view!", tone: "bad" };
    case "refusal":
      return { name: "refused", tone: "bad" };
    case "answer":
      return { name: `€${message.bid}`, tone: "ink" };
  }
}
