import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { roundCoordinate } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A short cut and a long repair",
  inWords:
    "A database in the East takes all writes, and one in the West copies them a moment later. The reader cuts the link. After a while, West takes over, while East still takes writes as well. When the reader mends the link, each side has writes that the other lacks. No new writes are possible until people have checked all of them, one by one. That takes much longer than the cut.",
};

const DATABASE_SITES = ["East", "West"];

const WRITE_INTERVAL_MS = 30;
/** Time without a message from East after which West takes over. */
const TAKEOVER_MS = 75;
/** Time that people need to check one write. */
const CHECK_MS = 3 * WRITE_INTERVAL_MS;

interface DatabaseWrite {
  readonly name: string;
  /** True if the other side has this write, too. */
  readonly isShared: boolean;
}

interface Message {
  /**
   * `copy` has new writes, `copied` confirms them, and `merge` has one that people have checked.
   * `checked` says that no unchecked writes are left.
   */
  readonly type: "copy" | "copied" | "merge" | "checked";
  readonly names: readonly string[];
}

/**
 * A database that confirms each write first and copies it afterwards. If both sides have taken
 * writes, they stop until people have checked all writes that only one side has.
 */
class DatabaseNode implements Node {
  mode!: "primary" | "replica" | "repair";
  writes: readonly DatabaseWrite[] = [];
  /** Start and end of the last repair. The end is missing while the repair lasts. */
  repair: { readonly startMs: number; readonly endMs?: number } | undefined;
  private writeCount = 0;
  private areOwnWritesChecked = false;
  private areOtherWritesChecked = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.resetMode();
  }

  onTimer(name: string): void {
    if (name === "check") return this.checkNextWrite();
    this.mode = "primary";
    const write = { name: `${this.context.id[0]}${++this.writeCount}`, isShared: false };
    this.writes = [...this.writes, write];
    this.sendWrites("copy", this.listUnsharedNames());
    this.context.setTimer("write", WRITE_INTERVAL_MS);
  }

  onMessage(_from: NodeId, { type, names }: Message): void {
    if (type === "merge") this.addSharedWrites(names);
    else if (type === "checked") {
      this.areOtherWritesChecked = true;
      this.endRepair();
    } else if (type === "copied") this.markAsShared(names);
    else if (this.mode === "replica") {
      this.addSharedWrites(names);
      this.sendWrites("copied", names);
      this.context.setTimer("takeover", TAKEOVER_MS);
    } else if (this.mode === "primary") this.startRepair();
  }

  private resetMode(): void {
    const isPrimary = this.context.id === DATABASE_SITES[0];
    this.mode = isPrimary ? "primary" : "replica";
    this.context.setTimer(
      isPrimary ? "write" : "takeover",
      isPrimary ? WRITE_INTERVAL_MS : TAKEOVER_MS,
    );
  }

  private startRepair(): void {
    this.mode = "repair";
    this.repair = { startMs: this.context.now() };
    this.areOwnWritesChecked = false;
    this.context.clearTimer("write");
    this.context.setTimer("check", CHECK_MS);
    // Send a message, so that the other side notices the repair as well.
    this.sendWrites("copy", []);
  }

  private checkNextWrite(): void {
    const [next] = this.listUnsharedNames();
    if (next === undefined) {
      this.areOwnWritesChecked = true;
      this.sendWrites("checked", []);
      return this.endRepair();
    }
    this.markAsShared([next]);
    this.sendWrites("merge", [next]);
    this.context.setTimer("check", CHECK_MS);
  }

  private endRepair(): void {
    if (!this.areOwnWritesChecked || !this.areOtherWritesChecked) return;
    this.areOtherWritesChecked = false;
    this.repair = { ...this.repair!, endMs: this.context.now() };
    this.resetMode();
  }

  private listUnsharedNames(): string[] {
    return this.writes.filter(({ isShared }) => !isShared).map(({ name }) => name);
  }

  private addSharedWrites(names: readonly string[]): void {
    const knownNames = this.writes.map(({ name }) => name);
    const newNames = names.filter((name) => !knownNames.includes(name));
    this.writes = [...this.writes, ...newNames.map((name) => ({ name, isShared: true }))];
  }

  private markAsShared(names: readonly string[]): void {
    this.writes = this.writes.map((write) =>
      names.includes(write.name) ? { ...write, isShared: true } : write
    );
  }

  private sendWrites(type: Message["type"], names: readonly string[]): void {
    this.context.send(this.context.peers[0], { type, names: [...names] });
  }
}

const findDatabase = (world: World, id: NodeId) => findProgram<DatabaseNode>(world, id)!;

/** Virtual milliseconds that pass in a second of the reader's time. */
const PACE = 60;

const SCENE_SETUP: SceneSetup = {
  nodes: DATABASE_SITES,
  spawn: (context) => new DatabaseNode(context),
  seed: 1,
  faults: { delayMs: [22, 22] },
  startMs: 90,
  pace: PACE,
  places: [{ x: 90, y: 44 }, { x: 270, y: 44 }],
  goals: [
    {
      text: "Cut the link until West takes over. Then mend it.",
      isReached: ({ world }) => readDatabaseMode(world, "West") === "repair",
    },
    {
      text: "Each side has writes that the other lacks. Watch the repair.",
      isReached: ({ world }) => findDatabase(world, "West").repair!.endMs !== undefined,
    },
    { text: "The cut was short, but the repair was not." },
  ],
  describe: describeScene,
};

const readDatabaseMode = (world: World, id: string) => findDatabase(world, id).mode;

/** Returns the duration of the link's last cut. */
function computeLastCutMs({ actions, nowMs }: Simulation): number {
  const pastActions = actions.filter(({ atMs }) => atMs <= nowMs);
  const lastCut = pastActions.findLast(({ action }) => action.kind === "cut");
  if (lastCut === undefined) return 0;
  const lastHeal = pastActions.findLast(({ action }) => action.kind === "heal");
  return (lastHeal !== undefined && lastHeal.atMs >= lastCut.atMs ? lastHeal.atMs : nowMs) -
    lastCut.atMs;
}

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const { mode, repair } = findDatabase(world, "West");
  if (mode === "repair") {
    return "Both sides refuse new writes until people have checked the writes that only one side has.";
  }
  if (mode === "primary") return "East and West both take writes now, and cannot copy them.";
  if (world.isCut(0, 1)) return "West hears nothing from East. It will soon take over.";
  const cutMs = computeLastCutMs(simulation);
  if (repair === undefined) {
    return cutMs > 0
      ? "West heard from East again in time, and did not take over. Cut the link for longer."
      : "East takes all writes, and West copies them a moment later.";
  }
  const repairMs = repair.endMs! - repair.startMs;
  return `The link was cut for ${formatSeconds(cutMs)}. The repair took ${
    formatSeconds(repairMs)
  }.`;
}

/** Formats a duration in seconds of the reader's time. */
function formatSeconds(durationMs: number): string {
  return `${(durationMs / PACE).toFixed(0)} s`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { type, names } = payload as { readonly type: string; readonly names: readonly string[] };
  if (type === "copy") return { name: names.at(-1), tone: "accent" };
  return type === "merge" ? { name: names[0], tone: "good" } : { tone: "muted" };
}

/** Figure: a short network cut leads to a long repair if both sides take writes. */
export default function LongRepair() {
  const scene = useScene(SCENE_SETUP);
  const { simulation, places } = scene;
  const { world } = simulation;
  return (
    <SceneFrame id="figure-long-repair" about={about} scene={scene} height={196}>
      <Links scene={scene} canCut={readDatabaseMode(world, "West") !== "repair"} />
      {DATABASE_SITES.map((id, node) => {
        const { mode, writes } = findDatabase(world, id);
        const unsharedWriteCount = writes.filter(({ isShared }) => !isShared).length;
        return (
          <g key={id}>
            <NodeDisk
              scene={scene}
              node={node}
              state={mode === "repair" ? "takes no writes" : mode}
              note={mode === "repair" ? "stopped" : mode}
              tone={mode === "primary" ? "accent" : mode === "repair" ? "bad" : "ink"}
              isFilled={mode === "primary"}
              action={null}
            />
            <Log
              scene={scene}
              name={id}
              entries={writes.map(({ name, isShared }) => ({
                text: name,
                isCommitted: isShared,
                isWrong: !isShared && readDatabaseMode(world, "West") !== "replica",
              }))}
              at={{ x: places[node].x, y: 96 }}
              size={5}
              label={`${id}: ${unsharedWriteCount} writes only here`}
            />
            <text class="scene-aside text-[11px]" x={places[node].x} y={124} aria-hidden="true">
              {unsharedWriteCount} only in {id}
            </text>
          </g>
        );
      })}
      <DurationBars simulation={simulation} />
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

const PIXELS_PER_MS_MAX = 0.3;
const BAR_LENGTH_MAX = 232;

/** The duration of the cut and that of the repair, as bars on the same scale. */
function DurationBars({ simulation }: Pick<Scene, "simulation">) {
  const { world, nowMs } = simulation;
  const { repair } = findDatabase(world, "West");
  const cutMs = computeLastCutMs(simulation);
  const repairMs = repair === undefined ? 0 : (repair.endMs ?? nowMs) - repair.startMs;
  const pixelsPerMs = Math.min(PIXELS_PER_MS_MAX, BAR_LENGTH_MAX / Math.max(1, cutMs, repairMs));
  return (
    <g aria-hidden="true">
      {([["cut", cutMs], ["repair", repairMs]] as const).map(([name, ms], row) => (
        <g key={name} transform={`translate(0 ${144 + 26 * row})`}>
          <text x={32} y={13} class="text-[12px]">{name}</text>
          <rect x={62} width={BAR_LENGTH_MAX} height={18} rx={4} class="fill-sunken" />
          <rect
            x={62}
            width={roundCoordinate(ms * pixelsPerMs)}
            height={18}
            rx={4}
            class={row === 0 ? "fill-warn" : "fill-bad"}
          />
          <text x={318} y={13} class="text-[12px]">{formatSeconds(ms)}</text>
        </g>
      ))}
    </g>
  );
}
