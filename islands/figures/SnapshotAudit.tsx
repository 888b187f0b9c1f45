import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import {
  AUDIT_LINKS,
  AUDITED_BANK,
  type AuditMessage,
  readAuditor,
  readBank,
  readReplica,
  REPLICAS,
  TOTAL,
} from "./snapshot_audit/audit.ts";
import { VersionTable } from "./snapshot_audit/VersionTable.tsx";

export const about: FigureDescription = {
  title: "An audit while money moves",
  inWords:
    "A bank keeps moving money between Ana and Ben, who always have €100 together. Berlin has a replica of Ana's account, and Madrid has one of Ben's. Both keep old versions with their timestamps. An audit reads the newest version of each. The reader slows down a link, and the audit adds up balances from different moments, which gives a wrong total. Then the audit asks both replicas for the same timestamp. A replica that is ahead answers with an older version, and one that is behind waits until it has caught up. The total is always €100.",
};

const SCENE_SETUP: SceneSetup = {
  ...AUDITED_BANK,
  places: [{ x: 180, y: 36 }, { x: 42, y: 120 }, { x: 318, y: 120 }, { x: 180, y: 204 }],
  pace: 36,
  goals: [
    {
      text: "Slow down a link, so that the audit gets a wrong total.",
      isReached: ({ world }) => readAuditor(world).hasSeenWrongTotal,
    },
    {
      text: "Wrong! Read at one timestamp, and make a read arrive late.",
      isReached: ({ world }) => readAuditor(world).seenKinds.has("older"),
    },
    {
      text: "An old version answered it. Now make a read wait for a write.",
      isReached: ({ world }) => readAuditor(world).seenKinds.has("waited"),
    },
    { text: "Early or late, reads at one timestamp add up to €100." },
  ],
  describe: describeScene,
};

function describeScene({ world }: Simulation): string {
  for (const id of REPLICAS) {
    const { waitingRead, safeTime } = readReplica(world, id);
    if (waitingRead === undefined) continue;
    return `${id} has all writes up to time ${safeTime}, so the read at time ${waitingRead} must wait.`;
  }
  const { lastAudit } = readAuditor(world);
  if (lastAudit === undefined) return "The first audit is under way.";
  const { timestamp, answers, total } = lastAudit;
  if (timestamp === undefined) {
    const [ana, ben] = answers;
    return total === TOTAL
      ? `The audit read the newest balances. Both were from the same moment, so it got €${total}.`
      : `The audit added Ana's balance at time ${ana.timestamp} to Ben's at time ${ben.timestamp}, and got €${total}.`;
  }
  const result = `The audit at time ${timestamp} got €${total}.`;
  const waited = REPLICAS.find((_, index) => answers[index].kind === "waited");
  if (waited !== undefined) return `${result} ${waited} answered once it had caught up.`;
  const older = REPLICAS.find((_, index) => answers[index].kind === "older");
  return older === undefined
    ? `${result} For both replicas, that was the newest version.`
    : `${result} ${older} had moved on, and answered with an old version.`;
}

/** Figure: reads at one timestamp see a consistent state, without locks. */
export default function SnapshotAudit() {
  const scene = useScene(SCENE_SETUP);
  const { world, goalIndex } = scene.simulation;
  const { usesTimestamp } = readAuditor(world);
  const time = `time ${readBank(world).timestamp}`;
  return (
    <SceneFrame id="figure-snapshot-audit" about={about} scene={scene} height={312}>
      <Links scene={scene} pairs={AUDIT_LINKS} canSlow />
      <NodeDisk scene={scene} node={0} state={time} note={time} action={null} />
      {REPLICAS.map((id) => <Replica key={id} scene={scene} node={world.indexOf(id)} />)}
      <NodeDisk
        scene={scene}
        node={3}
        state={usesTimestamp ? "reads at one timestamp" : "reads the newest versions"}
        note={usesTimestamp ? "snapshot" : "newest"}
        isSquare
        action={null}
      />
      {goalIndex > 0 && !usesTimestamp && (
        <Pill
          at={{ x: 180, y: 120 }}
          text="Read at one timestamp"
          label="Read at one timestamp from now on"
          width={148}
          tone="accent"
          isFilled
          onPress={() => scene.act({ kind: "command", node: 3, body: null })}
        />
      )}
      <VersionTable world={world} y={250} />
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

function Replica({ scene, node }: { scene: Scene; node: number }) {
  const { world } = scene.simulation;
  const { safeTime, waitingRead } = readReplica(world, world.nodes[node]);
  const isWaiting = waitingRead !== undefined;
  const note = isWaiting ? "waits" : `up to ${safeTime}`;
  return (
    <NodeDisk
      scene={scene}
      node={node}
      state={note}
      note={note}
      tone={isWaiting ? "warn" : "ink"}
      isFilled={isWaiting}
      action={null}
    />
  );
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as AuditMessage;
  switch (message.type) {
    case "write":
      return { name: `write at ${message.version.timestamp}`, tone: "ink" };
    case "read": {
      const { timestamp } = message;
      return { name: timestamp === undefined ? "read" : `read at ${timestamp}`, tone: "accent" };
    }
    case "answer":
      return { name: `€${message.answer.balance}`, tone: "good" };
  }
}
