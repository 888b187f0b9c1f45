import type { Counterexample } from "@/engine/types.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { SavedCounterexample } from "../run/protocol.ts";
import { nameDraft } from "@/lib/draft_name.ts";
import type { BrowserStorage } from "../owner/storage_keys.ts";

/** Maximum number of saved tests, since each one slows down Run. The oldest are removed first. */
export const SAVED_TESTS_MAX = 20;

/** Event that notifies the page of a change of the saved tests. */
export const SAVED_TESTS_EVENT = "truthlab:kept";

/** A counterexample saved as a test, with its original message. */
export interface SavedTest extends SavedCounterexample {
  readonly message: string;
}

/** Counterexamples of one exercise and language that the learner saved in this browser. */
export interface SavedTests {
  /** Returns the saved tests, oldest first. */
  read(): readonly SavedTest[];
  has(test: SavedCounterexample): boolean;
  /** Saves a test. Returns false if the browser could not store it. */
  add(test: SavedTest): boolean;
  remove(test: SavedCounterexample): void;
  /** Returns the seed of the last random schedule that failed. */
  readSeed(): number | undefined;
  writeSeed(seed: number): void;
}

export function createSavedTests(
  slug: string,
  storage: () => BrowserStorage,
  language?: LanguageName,
): SavedTests {
  const key = `truthlab:kept:${nameDraft(slug, language)}`;
  const seedKey = `truthlab:seed:${nameDraft(slug, language)}`;
  const readJson = (key: string): unknown => {
    try {
      return JSON.parse(storage().getItem(key) ?? "null");
    } catch {
      return null;
    }
  };
  const writeJson = (key: string, value: unknown): boolean => {
    try {
      storage().setItem(key, JSON.stringify(value));
      return true;
    } catch {
      return false;
    }
  };
  const read = () => {
    const storedTests = readJson(key);
    return Array.isArray(storedTests) ? storedTests as SavedTest[] : [];
  };
  const listOtherTests = (test: SavedCounterexample) =>
    read().filter((each) => !isSameTest(each, test));
  return {
    read,
    has: (test) => read().some((each) => isSameTest(each, test)),
    add: (test) => writeJson(key, [...listOtherTests(test), test].slice(-SAVED_TESTS_MAX)),
    remove: (test) => void writeJson(key, listOtherTests(test)),
    readSeed() {
      const seed = readJson(seedKey);
      return typeof seed === "number" ? seed : undefined;
    },
    writeSeed: (seed) => void writeJson(seedKey, seed),
  };
}

/**
 * Converts a counterexample to a saved test, with everything that is needed to repeat the failure.
 */
export function toSavedTest(
  { promise, message, counterexample }: {
    readonly promise: string;
    readonly message: string;
    readonly counterexample: Counterexample;
  },
  submission: string | undefined,
): SavedTest {
  const { check, plan, seed, schedule, trace } = counterexample;
  return { check, plan, seed, schedule, nodes: trace.nodes, promise, message, submission };
}

export function isSameTest(one: SavedCounterexample, other: SavedCounterexample): boolean {
  const key = ({ check, plan, seed, schedule }: SavedCounterexample) =>
    JSON.stringify([check, plan, seed, schedule]);
  return key(one) === key(other);
}
