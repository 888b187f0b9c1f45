/** Reads and writes the marks and numbers that an account keeps of the browser's storage, as one flat list of values. */
import { KEY_SEPARATOR, type ProgressValues } from "@/lib/synced_progress.ts";
import { type Bets, loadBets, saveBets } from "../bets/bets.ts";
import { changeProgress, loadProgress, NO_PROGRESS } from "../chapter/progress.ts";
import {
  loadRecallProgress,
  NO_RECALL_PROGRESS,
  saveRecallProgress,
} from "../figures/recall_cards/schedule.ts";
import type { LearnerStorage } from "../owner/storage_keys.ts";
import {
  type AllStageProgress,
  readAllStages,
  writeAllStages,
} from "../workspace/stored_stages.ts";

type Tree = Record<string, unknown>;

/** Something that the browser stores as a whole. */
interface StoredRecord {
  /** Number of levels of the tree. Each value below them is merged on its own. */
  readonly depth: number;
  read(storage: LearnerStorage): object;
  write(tree: Tree, storage: LearnerStorage): void;
}

/** The names are part of the keys that accounts have stored, so they must not change. */
const RECORDS: Readonly<Record<string, StoredRecord>> = {
  reading: {
    depth: 2,
    read(storage) {
      // The times of visits are no progress, and stay in the browser.
      const { visits: _, doneStops, ...others } = loadProgress(storage);
      return { ...others, doneStops: Object.fromEntries(doneStops.map((id) => [id, true])) };
    },
    write(tree, storage) {
      const doneStops = Object.keys(tree.doneStops ?? {});
      changeProgress(({ visits }) => ({ ...NO_PROGRESS, ...tree, doneStops, visits }), storage);
    },
  },
  bets: { depth: 2, read: loadBets, write: (tree, storage) => saveBets(tree as Bets, storage) },
  stages: {
    depth: 3,
    read: readAllStages,
    write: (tree, storage) => writeAllStages(tree as AllStageProgress, storage),
  },
  recall: {
    depth: 2,
    read: loadRecallProgress,
    write: (tree, storage) => saveRecallProgress({ ...NO_RECALL_PROGRESS, ...tree }, storage),
  },
};

/** The values of an empty storage. */
const DEFAULT_VALUES: ProgressValues = { "recall|asked": "0" };

export function readValues(storage: LearnerStorage): ProgressValues {
  const entries = Object.entries(RECORDS)
    .flatMap(([name, { read, depth }]) => flatten(name, read(storage), depth));
  return Object.fromEntries(entries);
}

/** Replaces all values, as far as the storage has room. Leaves unchanged records alone. */
export function writeValues(storage: LearnerStorage, values: ProgressValues): void {
  const [stored, wanted] = [readValues(storage), { ...DEFAULT_VALUES, ...values }];
  const changedKeys = Object.keys({ ...stored, ...wanted })
    .filter((key) => stored[key] !== wanted[key]);
  const trees = unflatten(wanted);
  for (const [name, { write }] of Object.entries(RECORDS)) {
    if (!changedKeys.some((key) => key.startsWith(name + KEY_SEPARATOR))) continue;
    try {
      write(trees[name] as Tree ?? {}, storage);
    } catch {
      // The storage is full. Callers read back what it has taken.
    }
  }
}

function flatten(key: string, value: unknown, depth: number): [key: string, json: string][] {
  if (value === undefined || value === null) return [];
  if (depth === 0 || typeof value !== "object") return [[key, JSON.stringify(value)]];
  return Object.entries(value)
    .flatMap(([name, part]) => flatten(key + KEY_SEPARATOR + name, part, depth - 1));
}

/** The trees have no prototype, so no key can change one. */
function unflatten(values: ProgressValues): Tree {
  const root: Tree = Object.create(null);
  for (const [key, json] of Object.entries(values)) {
    const names = key.split(KEY_SEPARATOR);
    let tree = root;
    for (const name of names.slice(0, -1)) {
      if (!isTree(tree[name])) tree[name] = Object.create(null);
      tree = tree[name] as Tree;
    }
    tree[names.at(-1)!] = JSON.parse(json);
  }
  return root;
}

function isTree(value: unknown): boolean {
  return Object.getPrototypeOf(value ?? {}) === null;
}
