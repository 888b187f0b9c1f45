import type { ComponentChildren } from "preact";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Log } from "../kit/scene/Log.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { NodeDisk } from "../kit/scene/NodeDisk.tsx";
import { Pill } from "../kit/scene/Pill.tsx";
import { TimerArc } from "../kit/scene/TimerArc.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import {
  LEASE_MS,
  LOCK_ID,
  type LockMessage,
  type LockNode,
  STORAGE_ID,
  type StorageNode,
  WORKERS,
} from "./lock.ts";

/**
 * Setup of a scene with a lock service, two workers and storage. `spawn` is missing, since the
 * workers' program differs between figures.
 */
export const LOCK_SCENE_SETUP = {
  nodes: [LOCK_ID, ...WORKERS, STORAGE_ID],
  seed: 1,
  faults: { delayMs: [16, 18] as const },
  commandBody: () => "check",
  places: [{ x: 180, y: 44 }, { x: 62, y: 130 }, { x: 298, y: 130 }, { x: 180, y: 204 }],
};
export const LOCK_SCENE_HEIGHT = 276;

export const findLock = (world: World) => findProgram<LockNode>(world, LOCK_ID)!;
export const findStorage = (world: World) => findProgram<StorageNode>(world, STORAGE_ID)!;

/**
 * The lock service above the workers, and the storage with its last writes below them. After the
 * first task, there is a button that makes the storage check the fencing tokens.
 */
export function LockAndStorage({ scene, children }: {
  scene: Scene;
  /** The workers. */
  children: ComponentChildren;
}) {
  const { simulation: { world, goalIndex }, act } = scene;
  const { holder } = findLock(world);
  const { writes, checksTokens } = findStorage(world);
  return (
    <>
      <Links scene={scene} pairs={[[0, 1], [0, 2], [1, 3], [2, 3]]} />
      <NodeDisk
        scene={scene}
        node={0}
        state={holder === undefined ? "free" : `held by ${holder}`}
        note={holder ?? "free"}
        action={null}
      >
        <TimerArc scene={scene} node={0} name="lease" maxMs={LEASE_MS} />
      </NodeDisk>
      {children}
      <NodeDisk
        scene={scene}
        node={3}
        state={checksTokens ? "checks the numbers" : "stores every write"}
        note={checksTokens ? "checks" : ""}
        tone={checksTokens ? "good" : "ink"}
        action={null}
      />
      {goalIndex > 0 && !checksTokens && (
        <Pill
          at={{ x: 180, y: 128 }}
          text="Check lock numbers"
          label="Check lock numbers in the storage"
          width={132}
          tone="accent"
          isFilled
          onPress={() => act({ kind: "command", node: 3 })}
        />
      )}
      <Log
        scene={scene}
        name={STORAGE_ID}
        entries={writes.map(({ worker, token, isLate }) => ({
          text: `${worker}${token}`,
          isCommitted: true,
          isWrong: isLate,
        }))}
        at={{ x: 180, y: 254 }}
        label={`Writes: ${
          writes.slice(-4).map(({ worker, token, isLate }) =>
            `${worker} ${token}${isLate ? ", too late" : ""}`
          ).join("; ")
        }`}
      />
      <Messages scene={scene} look={styleMessage} />
    </>
  );
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as LockMessage;
  switch (message.type) {
    case "locked":
      return { name: `lock ${message.token}`, tone: "accent" };
    case "write":
      return { name: `write ${message.token}`, tone: "ink" };
    case "refused":
      return { name: "refused", tone: "bad" };
    default:
      return { tone: "muted" };
  }
}
