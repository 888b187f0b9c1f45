import type { World } from "@/engine/world/world.ts";
import type { SceneAction } from "@/lib/scene/simulation.ts";
import { BRANCHES, type BranchRecord, readBranch } from "./bank.ts";

/** The latest audit, collected from the records of the branches. */
export interface Audit {
  /** 0 before the first audit. */
  readonly number: number;
  readonly usesMarkers: boolean;
  /** In the order of `BRANCHES`. Undefined for a branch that has not recorded yet. */
  readonly records: readonly (BranchRecord | undefined)[];
  readonly isComplete: boolean;
  readonly inBranches: number;
  readonly onLinks: number;
  readonly total: number;
}

export function readAudit(world: World): Audit {
  const latest = BRANCHES.map((id) => readBranch(world, id).record);
  const number = Math.max(...latest.map((record) => record?.audit ?? 0));
  const records = latest.map((record) => record?.audit === number ? record : undefined);
  const present = records.filter((record) => record !== undefined);
  const inBranches = sum(present.map(({ balance }) => balance));
  const onLinks = sum(present.flatMap(({ channels }) => [...channels.values()]));
  return {
    number,
    usesMarkers: present.some(({ usesMarkers }) => usesMarkers),
    records,
    isComplete: records.every((record) => record?.awaited.size === 0),
    inBranches,
    onLinks,
    total: inBranches + onLinks,
  };
}

/** Returns the action that asks a branch for its balance. After a complete audit, it begins another. */
export function askBranch({ number, isComplete }: Audit, node: number): SceneAction {
  const audit = number === 0 || isComplete ? number + 1 : number;
  return { kind: "command", node, body: { audit, usesMarkers: false } };
}

/** Returns the action that makes a branch begin an audit with markers. */
export function sendMarkers({ number }: Audit, node: number): SceneAction {
  return { kind: "command", node, body: { audit: number + 1, usesMarkers: true } };
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
