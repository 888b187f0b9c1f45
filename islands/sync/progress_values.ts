/** Reads and writes all that an account keeps of the browser's storage, as one flat list of values. */
import { LANGUAGES } from "@/languages/languages.ts";
import { KEY_SEPARATOR, type ProgressValues } from "./synced_progress.ts";
import { WARM_UP_TITLES } from "@/lib/warm_ups.ts";
import { type Bets, loadBets, saveBets } from "../bets/bets.ts";
import { changeProgress, loadProgress, NO_PROGRESS } from "../chapter/progress.ts";
import {
  loadRecallProgress,
  NO_RECALL_PROGRESS,
  saveRecallProgress,
} from "../figures/recall_cards/schedule.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { createDrafts, type Drafts, nameStoredProgram } from "../workspace/drafts.ts";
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
  read(): object;
  write(tree: Tree): void;
}

/** The names are part of the keys that accounts have stored, so they must not change. */
const RECORDS: Readonly<Record<string, StoredRecord>> = {
  reading: {
    depth: 2,
    read() {
      // The times of visits are no progress, and stay in the browser.
      const { visits: _, doneStops, ...others } = loadProgress();
      return { ...others, doneStops: Object.fromEntries(doneStops.map((id) => [id, true])) };
    },
    write(tree) {
      const doneStops = Object.keys(tree.doneStops ?? {});
      changeProgress(({ visits }) => ({ ...NO_PROGRESS, ...tree, doneStops, visits }));
    },
  },
  bets: { depth: 2, read: loadBets, write: (tree) => saveBets(tree as Bets) },
  stages: {
    depth: 3,
    read: readAllStages,
    write: (tree) => writeAllStages(tree as AllStageProgress),
  },
  recall: {
    depth: 2,
    read: loadRecallProgress,
    write: (tree) => saveRecallProgress({ ...NO_RECALL_PROGRESS, ...tree }),
  },
  "warm-ups": {
    depth: 1,
    read: () => Object.fromEntries(listWarmUpDrafts().map(([name, { read }]) => [name, read()])),
    write(tree) {
      for (const [name, { write }] of listWarmUpDrafts()) {
        if (typeof tree[name] === "string") write(tree[name]);
      }
    },
  },
};

export function readValues(): ProgressValues {
  return Object.fromEntries(
    Object.entries(RECORDS).flatMap(([name, { read, depth }]) => flatten(name, read(), depth)),
  );
}

/** Replaces each record that has one of the changed keys. */
export function writeValues(values: ProgressValues, changedKeys: readonly string[]): void {
  const trees = unflatten(values);
  for (const [name, { write }] of Object.entries(RECORDS)) {
    const hasChanged = changedKeys.some((key) => key.startsWith(name + KEY_SEPARATOR));
    if (hasChanged) write(trees[name] as Tree ?? {});
  }
}

function listWarmUpDrafts(): [string, Drafts][] {
  return Object.keys(WARM_UP_TITLES).flatMap((warmUp) =>
    LANGUAGES.map(({ name }): [string, Drafts] => [
      nameStoredProgram(warmUp, name),
      createDrafts(`warm-up/${warmUp}`, getLearnerStorage, name),
    ])
  );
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
