import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import {
  LEASE_MS,
  LOCK_ID,
  type LockMessage,
  LockNode,
  STORAGE_ID,
  StorageNode,
  WORKERS,
} from "./fencing/lock.ts";
import {
  findLock,
  findStorage,
  LOCK_SCENE_HEIGHT,
  LOCK_SCENE_SETUP,
  LockAndStorage,
} from "./fencing/LockAndStorage.tsx";
import { NODE_RADIUS, NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { ProgressArc } from "./kit/scene/TimerArc.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A lease and a slow clock",
  inWords:
    "A and B take turns writing to the same storage. Only the one that holds the lease may write. Each lease has a larger number than the one before, and its holder stops when its own clock says that the lease is over. The reader slows down a holder's clock. The lease ends and goes to the other one, but by the slow clock it is still running, so both write at the same time. When the storage checks the numbers, it refuses the writes with the older number.",
};

/** Time between two writes. */
const WRITE_INTERVAL_MS = 34;
/**
 * Part of the lease that its holder does not use, since the lease began before the holder received
 * it.
 */
const LEASE_MARGIN_MS = 30;
/** Time for which a holder uses its lease, by its own clock. */
const HOLDER_LEASE_MS = LEASE_MS - LEASE_MARGIN_MS;

/** A worker that asks for the lease, and writes until its own clock says that the lease is over. */
class LeaseHolderNode implements Node {
  /** Fencing token of the lease that this worker believes it holds, if any. */
  token: number | undefined;
  /** Time at which the worker stops writing, by its own clock. */
  writesUntilMs = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("ask", 1 + WORKERS.indexOf(this.context.id));
  }

  onTimer(): void {
    const { now, send, setTimer } = this.context;
    if (this.token !== undefined && now() < this.writesUntilMs) {
      send(STORAGE_ID, { type: "write", token: this.token });
      setTimer("write", WRITE_INTERVAL_MS);
    } else {
      this.token = undefined;
      send(LOCK_ID, { type: "lock" });
    }
  }

  onMessage(_from: NodeId, message: LockMessage): void {
    if (message.type !== "locked") return;
    this.token = message.token;
    this.writesUntilMs = this.context.now() + HOLDER_LEASE_MS;
    this.context.setTimer("write", WRITE_INTERVAL_MS);
  }
}

function spawn(context: Context): Node {
  if (context.id === LOCK_ID) return new LockNode(context);
  return context.id === STORAGE_ID ? new StorageNode(context) : new LeaseHolderNode(context);
}

const SLOW_CLOCK_RATE = 0.4;

const SCENE_SETUP: SceneSetup = {
  ...LOCK_SCENE_SETUP,
  spawn,
  startMs: 60,
  goals: [
    {
      text: "Get A and B to write at the same time. Slow down a clock.",
      isReached: ({ world }) => findStorage(world).writes.at(-1)?.isLate === true,
    },
    {
      text: "Two holders of one lease! Let the storage check the numbers.",
      isReached: ({ world }) => findStorage(world).refused !== undefined,
    },
    { text: "There are still two holders, but once the newer one writes, the older one can't." },
  ],
  describe: ({ world }) => describeScene(world),
};

const findLeaseHolder = (world: World, id: string) => findProgram<LeaseHolderNode>(world, id)!;
const hasSlowClock = (world: World, id: string) => world.states[world.indexOf(id)].clockRate < 1;

function describeScene(world: World): string {
  const { holder, token } = findLock(world);
  const { refused, largestToken } = findStorage(world);
  if (refused !== undefined) {
    return `${refused.worker} writes with number ${refused.token}. The storage has seen ${largestToken}.`;
  }
  const lateHolder = WORKERS.find((id) =>
    id !== holder && findLeaseHolder(world, id).token !== undefined
  );
  if (lateHolder !== undefined && holder !== undefined && hasSlowClock(world, lateHolder)) {
    return `${holder} has the lease now, but by ${lateHolder}'s slow clock, ${lateHolder} still has it.`;
  }
  const slowWorker = WORKERS.find((id) => hasSlowClock(world, id));
  if (slowWorker !== undefined) {
    return `${slowWorker}'s clock is slow, so ${slowWorker} will not notice when its lease ends.`;
  }
  return holder === undefined
    ? "The lease is free."
    : `${holder} has the lease, number ${token}. It stops when its clock says so.`;
}

/** Figure: two workers use the same lease at the same time if the clock of one of them is slow. */
export default function SlowClock() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-slow-clock" about={about} scene={scene} height={LOCK_SCENE_HEIGHT}>
      <LockAndStorage scene={scene}>
        {WORKERS.map((id, index) => <LeaseHolder key={id} scene={scene} node={index + 1} />)}
      </LockAndStorage>
    </SceneFrame>
  );
}

/**
 * A worker, with the time that is left of its lease by its own clock. The reader can slow this
 * clock down.
 */
function LeaseHolder({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world, nowMs }, act } = scene;
  const id = world.nodes[node];
  const { token, writesUntilMs } = findLeaseHolder(world, id);
  const { clockOffsetMs, clockRate } = world.states[node];
  const workerClockMs = clockOffsetMs + clockRate * nowMs;
  const [verb, label] = hasSlowClock(world, id)
    ? ["Fix it", "Set its clock right"]
    : ["Slow it", "Slow down its clock"];
  return (
    <NodeDisk
      scene={scene}
      node={node}
      state={`${token === undefined ? "waits" : `writes with ${token}`}${
        hasSlowClock(world, id) ? ", slow clock" : ""
      }`}
      note={verb}
      tone={token === undefined ? "ink" : "accent"}
      isFilled={token !== undefined}
      action={{
        verb,
        label,
        onPress: () =>
          act({ kind: "rate", node, rate: hasSlowClock(world, id) ? 1 : SLOW_CLOCK_RATE }),
      }}
    >
      {token !== undefined && (
        <ProgressArc share={Math.max(0, (writesUntilMs - workerClockMs) / HOLDER_LEASE_MS)} />
      )}
      <g
        transform={`translate(0 ${-NODE_RADIUS - 24})`}
        class={hasSlowClock(world, id) ? "stroke-warn" : "stroke-muted"}
        stroke-width={2}
        stroke-linecap="round"
      >
        <circle r={11} class="fill-panel" />
        <path d="M0 0V-7" transform={`rotate(${Math.round(workerClockMs * 3)})`} />
      </g>
    </NodeDisk>
  );
}
