import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { type LockMessage, spawn, WORK_MS, type WorkerNode, WORKERS } from "./fencing/lock.ts";
import {
  findLock,
  findStorage,
  LOCK_SCENE_HEIGHT,
  LOCK_SCENE_SETUP,
  LockAndStorage,
} from "./fencing/LockAndStorage.tsx";
import { NODE_RADIUS, NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { TimerArc } from "./kit/scene/TimerArc.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "The worker that wakes up",
  inWords:
    "Two workers, A and B, write to the same storage. Only the one that has the lock may write, and each lock has a larger number than the one before. The lock expires if its holder is silent for too long. The reader pauses a worker in the middle of its work. Its lock expires, and the other worker takes the next lock and writes. Then the reader wakes the first worker. For it no time has passed: it finishes its work and overwrites the newer result. When the storage checks the numbers, it refuses the late write, because it has already seen a larger number.",
};

const SCENE_SETUP: SceneSetup = {
  ...LOCK_SCENE_SETUP,
  spawn,
  startMs: 40,
  isAboutTiming: true,
  goals: [
    {
      text: "Pause the lock's holder. Wake it after the other worker writes.",
      isReached: ({ world }) => findStorage(world).writes.at(-1)?.isLate === true,
    },
    {
      text: "Old work overwrote new work! Turn on the check, and try again.",
      isReached: ({ world }) => findStorage(world).refused !== undefined,
    },
    { text: "Refused. The storage had already seen a larger number." },
  ],
  describe: describeScene,
};

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const { writes, refused } = findStorage(world);
  const { holder, token } = findLock(world);
  if (refused !== undefined) {
    return `${refused.worker} comes with number ${refused.token}. The storage has seen ${
      findStorage(world).largestToken
    }.`;
  }
  const pausedWorkers = WORKERS.filter((id) => world.states[world.indexOf(id)].isPaused);
  if (pausedWorkers.length > 1) return "Both workers sleep, so nobody writes. Wake one of them.";
  if (pausedWorkers.length > 0) return describePausedWorker(simulation, pausedWorkers[0]);
  const lastWrite = writes.at(-1);
  if (lastWrite?.isLate) {
    return `${lastWrite.worker} slept, woke up, and finished its old work, number ${lastWrite.token}.`;
  }
  const lateWorker = WORKERS.find((id) => (readFencingToken(simulation, id) ?? Infinity) < token);
  if (lateWorker !== undefined) {
    const oldToken = readFencingToken(simulation, lateWorker);
    return `${lateWorker} finishes its old work, number ${oldToken}. The newest lock has number ${token}.`;
  }
  const workerResumedEarly = findWorkerResumedEarly(simulation);
  if (workerResumedEarly !== undefined) {
    const otherWorker = WORKERS.find((id) => id !== workerResumedEarly);
    return `No harm done. Pause ${workerResumedEarly} before it writes, and wait until ${otherWorker} has written.`;
  }
  return holder === undefined
    ? "The lock is free. Only the worker that has it may write."
    : `${holder} has the lock, number ${token}. Only ${holder} may write.`;
}

function describePausedWorker(simulation: Simulation, pausedWorker: string): string {
  const { world } = simulation;
  const token = readFencingToken(simulation, pausedWorker);
  const { holder } = findLock(world);
  if (token === undefined) {
    return `${pausedWorker} sleeps, but has no write left to do. Wake it, and pause it while it works.`;
  }
  if (findStorage(world).largestToken > token) {
    return `The other worker has written newer work. Now wake ${pausedWorker}.`;
  }
  return holder === pausedWorker
    ? `${pausedWorker} sleeps in the middle of its work. Its lock runs out.`
    : `The lock of ${pausedWorker} has expired. The other worker takes it.`;
}

/**
 * Returns the fencing token of a worker's lock: while it works, and while a message with the token
 * is on its way to or from it. Undefined at other times.
 */
function readFencingToken(simulation: Simulation, worker: string): number | undefined {
  const { world } = simulation;
  const node = world.indexOf(worker);
  const tokens = simulation.messages()
    .filter((message) => message.node === node || message.from === node)
    .map(({ payload }) => payload as LockMessage)
    .flatMap((message) => "token" in message ? [message.token] : []);
  return findProgram<WorkerNode>(world, worker)!.token ?? tokens[0];
}

/** Time for which the figure explains why waking a worker did no harm. */
const RESUME_HINT_MS = 250;

/** Returns the worker that the reader has just woken, if the task is to make it write too late. */
function findWorkerResumedEarly(simulation: Simulation): string | undefined {
  const { world, actions, goalIndex, isDone } = simulation;
  const lastAction = actions.findLast(({ atMs }) => atMs <= world.nowMs);
  if (lastAction?.action.kind !== "resume" || world.nowMs > lastAction.atMs + RESUME_HINT_MS) {
    return undefined;
  }
  const isLateWriteWanted = goalIndex === 0 || (findStorage(world).checksTokens && !isDone);
  return isLateWriteWanted ? world.nodes[lastAction.action.node] : undefined;
}

/** Figure: a lock does not keep a paused worker from writing too late, but a fencing token does. */
export default function LateWrite() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-late-write" about={about} scene={scene} height={LOCK_SCENE_HEIGHT}>
      <LockAndStorage scene={scene}>
        {WORKERS.map((id, index) => <Worker key={id} scene={scene} node={index + 1} />)}
      </LockAndStorage>
    </SceneFrame>
  );
}

/** A worker, which the reader can pause. */
function Worker({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, act } = scene;
  const { isPaused } = world.states[node];
  const { token } = findProgram<WorkerNode>(world, world.nodes[node])!;
  const verb = isPaused ? "Wake" : "Pause";
  const { x, y } = scene.places[node];
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={`${isPaused ? "paused" : "awake"}${
          token === undefined ? "" : `, works with ${token}`
        }`}
        note={verb}
        tone={isPaused ? "muted" : token === undefined ? "ink" : "accent"}
        isFilled={token !== undefined && !isPaused}
        action={{ verb, onPress: () => act({ kind: isPaused ? "resume" : "pause", node }) }}
      >
        <TimerArc scene={scene} node={node} name="work" maxMs={WORK_MS} />
      </NodeDisk>
      {isPaused && (
        <text class="scene-aside text-[15px]" x={x} y={y - NODE_RADIUS - 10} aria-hidden="true">
          z z z
        </text>
      )}
    </>
  );
}
