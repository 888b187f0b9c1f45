import { existsSync } from "node:fs";
import { join } from "node:path";
import { findLanguageOfFile, type LanguageName } from "@/languages/languages.ts";
import { REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import { findExerciseFolder, isUntouchedCopy } from "../exercise/exercise_folder.ts";
import { createAmbiguityError, PROGRAM_FILES } from "../exercise/program_file.ts";
import { readProgram } from "../grade/read_program.ts";
import { UsageError } from "../terminal/usage_error.ts";

const [RAFT_SLUG] = REAL_RAFT_SLUGS;

export interface FoundProgram {
  readonly source: string;
  readonly language: LanguageName;
  /** Says whose program it is, and where it comes from. */
  readonly origin: string;
}

export interface FoundPrograms {
  readonly store: FoundProgram;
  /** Has no source if the store runs on the provided Raft. */
  readonly raft: FoundProgram | { readonly source?: undefined; readonly origin: string };
}

/** The learner's work on a site. Both methods return undefined if there is no such program. */
export interface SitePrograms {
  fetchLatest(slug: string): Promise<FoundProgram | undefined>;
  /** Returns the latest pass of any of these exercises. */
  fetchPassed(slugs: readonly string[]): Promise<FoundProgram | undefined>;
}

export interface Places {
  readonly cwd: string;
  /** Returns an exercise's starter, which does not count as the learner's program. */
  readonly readStarter: (slug: string, language: LanguageName) => Promise<string | undefined>;
  /** Undefined in a checkout. */
  readonly site?: SitePrograms;
}

/** The learner's choices: a file, "site", or for the Raft also "ours". */
export interface Choices {
  readonly store?: string;
  readonly raft?: string;
}

/**
 * Finds the programs to run: those that the learner chose, or else those in the exercises' folders,
 * or else those on the site. The learner does not have to sign in if the store is on this machine.
 *
 * @throws UsageError if there is no store, a chosen program is missing, or a folder has several.
 */
export async function findPrograms(choices: Choices, places: Places): Promise<FoundPrograms> {
  const localStore = await readLocalProgram(STORE_SLUG, choices.store, places);
  const store = localStore ?? await fetchStore(places);
  if (store === undefined) {
    throw new UsageError(
      `You have no store yet, and Raft needs one to answer clients: first solve the ` +
        `exercise ${STORE_SLUG}, or name a file with --store`,
    );
  }
  if (choices.raft === "ours") return { store, raft: { origin: "ours, as you asked" } };
  for (const slug of REAL_RAFT_SLUGS) {
    const raft = await readLocalProgram(slug, choices.raft, places);
    if (raft !== undefined) return { store, raft };
  }
  if (localStore !== undefined && choices.raft !== "site") {
    const advice = places.site === undefined ? "--raft FILE" : "--raft site";
    const origin = `ours, since your ${RAFT_SLUG} is not here (try ${advice})`;
    return { store, raft: { origin } };
  }
  const raft = await places.site?.fetchPassed(REAL_RAFT_SLUGS);
  if (raft === undefined && choices.raft === "site") {
    throw new UsageError(`You have not passed ${RAFT_SLUG} on the site: leave out --raft`);
  }
  return { store, raft: raft ?? { origin: `ours, since you have not passed ${RAFT_SLUG} yet` } };
}

async function fetchStore({ site, readStarter }: Places): Promise<FoundProgram | undefined> {
  const store = await site?.fetchLatest(STORE_SLUG);
  const isStarter = store && store.source === await readStarter(STORE_SLUG, store.language);
  return isStarter ? await site?.fetchPassed([STORE_SLUG]) : store;
}

async function readLocalProgram(
  slug: string,
  choice: string | undefined,
  { cwd, readStarter, site }: Places,
): Promise<FoundProgram | undefined> {
  if (choice === "site" && site !== undefined) return undefined;
  const read = async (path: string): Promise<FoundProgram> => ({
    source: await readProgram(path === choice ? path : join(cwd, path)),
    language: findLanguageOfFile(path).name,
    origin: `yours, from ${path}`,
  });
  if (choice !== undefined) return await read(choice);
  const folder = await findExerciseFolder(slug, cwd);
  const programs = new Map<string, FoundProgram>();
  for (const path of PROGRAM_FILES.map((name) => join(folder, name))) {
    if (!existsSync(join(cwd, path))) continue;
    const program = await read(path);
    const isStarter = program.source === await readStarter(slug, program.language);
    // An unchanged copy from the earlier part is no more a solution than the starter.
    if (!isStarter && !await isUntouchedCopy(join(cwd, path), program.source)) {
      programs.set(path, program);
    }
  }
  if (programs.size <= 1) return [...programs.values()][0];
  const option = slug === STORE_SLUG ? "--store" : "--raft";
  throw createAmbiguityError([...programs.keys()], `name one of them with ${option}`);
}
