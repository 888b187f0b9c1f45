import { SvgLogCell } from "@/components/log/SvgLogCell.tsx";
import type { PendingEvent } from "@/engine/world/world.ts";
import type { LogEntry, MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log, LogSlot } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import { Follower, Leader, LOG_SIZE, type Message, type Replica } from "./late_snapshot/counter.ts";

export const about: FigureDescription = {
  title: "A log that shrinks, and a late snapshot",
  inWords:
    "Three nodes replicate a counter, and n3 is cut off. The log of the leader, n1, fills up. A snapshot replaces its applied entries with their sum, which makes room for more. When the reader mends the link, n3 needs entries that are gone, so n1 sends the snapshot, followed by the later entries. Then a late copy of that snapshot arrives. n3 checks it, finds that it is further along, and changes nothing. Without that check, its counter goes back to the old value, and it loses entries that it had confirmed.",
};

const NODES = ["n1", "n2", "n3"];
const [N1, N2, N3] = [0, 1, 2];
/** All logs share these columns, so that entries with the same index line up. */
const COLUMNS = { left: 78, width: 28, count: 2 * LOG_SIZE };
const SNAPSHOT_LEFT = 26;

const findN1 = ({ world }: Simulation): Leader => findProgram<Leader>(world, "n1")!;
const findN3 = ({ world }: Simulation): Follower => findProgram<Follower>(world, "n3")!;

const SCENE_SETUP: SceneSetup = {
  nodes: NODES,
  spawn: (context) => context.id === "n1" ? new Leader(context) : new Follower(context),
  seed: 1,
  faults: { delayMs: [26, 26] },
  startMs: 175,
  opening: [{ atMs: 115, action: { kind: "cut", from: N1, to: N3 } }],
  places: [{ x: 150, y: 38 }, { x: 34, y: 38 }, { x: 326, y: 38 }],
  goals: [
    {
      text: "n1's log only grows. Click n1 to take a snapshot.",
      isReached: (simulation) => findN1(simulation).snapshot.index > 0,
      nodeToClick: () => N1,
    },
    {
      text: "Get n3 to catch up on entries that n1 has deleted.",
      isReached: (simulation) => {
        const { firstReceived, applied } = findN3(simulation);
        return firstReceived !== undefined && applied.index > firstReceived.index;
      },
    },
    {
      text: "A copy of that snapshot was delayed. Let it reach n3 now.",
      isReached: (simulation) => findN3(simulation).hasIgnoredCopy,
    },
    {
      text: "No harm done. Switch off n3's check, and try again.",
      isReached: (simulation) => findN3(simulation).hasLostEntries,
    },
    { text: "Without the check, a late snapshot erases confirmed entries." },
  ],
  describe: describeScene,
};

/** Index of the goal that brings each control into the picture. */
const FIRST_GOAL = { lateCopy: 2, check: 3 };

function describeScene(simulation: Simulation): string {
  const [n1, n3] = [findN1(simulation), findN3(simulation)];
  const isCut = simulation.world.isCut(N1, N3);
  if (n3.hasLostEntries) {
    return `n3 is back at entry ${n3.lastIndex}, with x = ${n3.applied.x}. ` +
      `But it has confirmed everything up to entry ${n3.highestConfirmedIndex}!`;
  }
  if (!n3.checksSnapshots) {
    return "n3 now installs any snapshot, however old, and discards its log.";
  }
  if (n3.hasIgnoredCopy) {
    return `The copy ended at entry ${n3.firstReceived!.index}, which n3 had already applied. ` +
      "n3 confirmed it, and changed nothing.";
  }
  if (n3.lastIndex < n1.snapshot.index) {
    return `n1's snapshot has replaced entries 1 to ${n1.snapshot.index}, but n3 needs entry ` +
      `${n3.lastIndex + 1}. ${isCut ? "Mend the link." : "So n1 sends the snapshot."}`;
  }
  if (n3.firstReceived !== undefined) {
    return `n3 got a snapshot up to entry ${n3.firstReceived.index}. ` +
      (isCut ? "Mend the link, so that it can go on." : "n1 continues from there.");
  }
  if (n1.snapshot.index > 0) {
    return "n3 has all that n1 has deleted. " +
      (isCut ? "Take more snapshots while it is cut off." : "Cut it off, so that it falls behind.");
  }
  if (n1.log.length === LOG_SIZE) return "n1's log is full, so it can't accept another command.";
  return "Each entry adds a number to x. Solid entries are committed and applied.";
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as Message;
  if (message.kind === "snapshot") return { name: "snapshot", tone: "warn" };
  const hasEntries = message.kind === "entries" && message.entries.length > 0;
  return hasEntries ? { name: "entries", tone: "accent" } : { tone: "muted" };
}

/** Figure: a snapshot shortens a log, helps a follower catch up, and may arrive late. */
export default function LateSnapshot() {
  const scene = useScene(SCENE_SETUP);
  const { goalIndex } = scene.simulation;
  const { firstReceived, checksSnapshots } = findN3(scene.simulation);
  return (
    <SceneFrame id="figure-late-snapshot" about={about} scene={scene} height={232}>
      <Links scene={scene} pairs={[[N1, N2]]} />
      <Links scene={scene} pairs={[[N1, N3]]} canCut />
      {NODES.map((id, node) => <Server key={id} scene={scene} node={node} />)}
      <Messages scene={scene} look={styleMessage} />
      {goalIndex >= FIRST_GOAL.lateCopy && (
        <Pill
          at={{ x: 212, y: 88 }}
          width={130}
          tone="warn"
          text={`late snapshot 1–${firstReceived!.index}`}
          label={`Late snapshot 1–${firstReceived!.index}. Let it reach n3`}
          onPress={() => scene.act({ kind: "command", node: N3, body: "copy" })}
        />
      )}
      {goalIndex >= FIRST_GOAL.check && (
        <Pill
          at={{ x: 319, y: 88 }}
          width={72}
          isFilled={checksSnapshots}
          text={`check: ${checksSnapshots ? "on" : "off"}`}
          label={`Switch ${checksSnapshots ? "off" : "on"} n3's check`}
          onPress={() => scene.act({ kind: "command", node: N3, body: "switch" })}
        />
      )}
      {NODES.map((id, row) => <Storage key={id} scene={scene} id={id} y={132 + row * 42} />)}
    </SceneFrame>
  );
}

function Server({ scene, node }: { scene: Scene; node: number }) {
  const note = `x = ${findProgram<Replica>(scene.simulation.world, NODES[node])!.applied.x}`;
  const props = { scene, node, note, state: note };
  if (node !== N1) return <NodeDisk {...props} action={null} />;
  const onPress = () => scene.act({ kind: "command", node, body: "snapshot" });
  const action = { verb: "Snapshot", label: "Take a snapshot", onPress };
  return <NodeDisk {...props} tone="accent" isFilled action={action} />;
}

/** A node's snapshot, which covers the columns that it has replaced, and the rest of its log. */
function Storage({ scene, id, y }: { scene: Scene; id: string; y: number }) {
  const replica = findProgram<Replica>(scene.simulation.world, id)!;
  const { index, x } = replica.snapshot;
  const cells = listCells(replica);
  // The columns scroll along with the leader's log, and may leave a follower's entries behind.
  const lastShown = Math.max(COLUMNS.count, findN1(scene.simulation).snapshot.index + LOG_SIZE);
  const scrolled = lastShown - COLUMNS.count;
  const skipped = Math.max(index, scrolled);
  const size = Math.max(0, Math.min(lastShown, index + Math.max(LOG_SIZE, cells.length)) - skipped);
  const logLeft = COLUMNS.left + (skipped - scrolled) * COLUMNS.width;
  const box = { x: (SNAPSHOT_LEFT + logLeft) / 2, width: logLeft - SNAPSHOT_LEFT - 3 };
  const hasHiddenEntries = index < scrolled && replica.log.length > 0;
  const title = (index === 0 ? "no snapshot" : `snapshot 1–${index}`) +
    (hasHiddenEntries ? `, log up to entry ${replica.lastIndex}` : "");
  return (
    <g transform={`translate(0 ${y})`}>
      <g class="scene-log" role="img" aria-label={`${id}: ${title}`}>
        <text x={12} y={4} class="text-[13px]">{id}</text>
        <text x={4} y={-15} class="scene-aside text-[11px] ![text-anchor:start]">{title}</text>
        <LogSlot {...box} />
        {index > 0 && <SvgLogCell {...box} label={`x = ${x}`} isSolid />}
      </g>
      <Log
        key={index}
        scene={scene}
        name={id}
        label={`Log of ${id}: ${cells.map(({ text }) => text).join(", ") || "empty"}`}
        // `Log` numbers its cells by position, so the deleted entries need placeholders.
        entries={[...Array<LogEntry>(index).fill({ text: "", isCommitted: true }), ...cells]}
        skipped={skipped}
        at={{ x: logLeft + size * COLUMNS.width / 2, y: 0 }}
        size={size}
        cellWidth={COLUMNS.width}
        hasIndices={!hasHiddenEntries}
      />
    </g>
  );
}

/** Returns the entries in a node's log, followed by those that it has confirmed and then lost. */
function listCells(replica: Replica): LogEntry[] {
  const { log, applied, lastIndex } = replica;
  const lostCount = replica instanceof Follower ? replica.highestConfirmedIndex - lastIndex : 0;
  return [
    ...log.map(({ index, amount }) => ({
      text: `+${amount}`,
      isCommitted: index <= applied.index,
    })),
    ...Array.from(
      { length: lostCount },
      () => ({ text: "lost", isCommitted: false, isWrong: true }),
    ),
  ];
}
