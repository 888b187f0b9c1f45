/** The project that a learner takes home: their Raft and their store, with a host from `project/`. */
import { strToU8, zipSync } from "fflate";
import { listFolder } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName, locateFiles } from "@/languages/languages.ts";
import { PROJECT_SLUGS, REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import type { Database } from "@/server/db/schema.ts";
import { whyNotShareable } from "./shares/why_not_shareable.ts";

/** Name of the ZIP file, and of the folder in it. */
export const PROJECT_NAME = "my-raft-store";

/** All exercises whose solutions a project gives away. */
const REVEALED_SLUGS = ["raft-election", "raft-replication", ...PROJECT_SLUGS];

export interface Project {
  readonly language: LanguageName;
  readonly raft: string;
  readonly store: string;
  /** False if a class of the learner forbids sharing one of the programs. */
  readonly mayPublish: boolean;
}

/**
 * Loads the latest passes of a Raft and a store in one language. Returns undefined without such a pair.
 *
 * @param language Default: that of the latest pass that is part of a pair.
 */
export async function loadProject(
  db: Database,
  learnerId: string,
  language?: LanguageName,
): Promise<Project | undefined> {
  const passes = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "in", PROJECT_SLUGS)
    .where("verdicts.verdict", "=", "passed")
    .orderBy("submissions.id", "desc")
    .select(["submissions.id", "submissions.slug", "submissions.language"])
    .execute();
  const rafts = passes.filter(({ slug }) => slug !== STORE_SLUG);
  const stores = passes.filter(({ slug }) => slug === STORE_SLUG);
  const hasPair = (name: LanguageName): boolean =>
    [rafts, stores].every((part) => part.some((pass) => pass.language === name));
  language ??= passes.map((pass) => pass.language).find(hasPair);
  const raft = rafts.find((pass) => pass.language === language);
  const store = stores.find((pass) => pass.language === language);
  if (raft === undefined || store === undefined) return undefined;
  const readSource = async (id: string): Promise<string> =>
    (await db.selectFrom("submissions").where("id", "=", id).select("source")
      .executeTakeFirstOrThrow()).source;
  const reasons = await Promise.all(
    REVEALED_SLUGS.map((slug) => whyNotShareable(db, { learnerId, slug })),
  );
  return {
    language: raft.language,
    raft: await readSource(raft.id),
    store: await readSource(store.id),
    mayPublish: reasons.every((reason) => reason === undefined),
  };
}

export function zipProject({ language: name, raft, store, mayPublish }: Project): Uint8Array {
  const language = getLanguage(name);
  const { extension } = language;
  const read = (path: string): string => Deno.readTextFileSync(`${ROOT}/${path}`);
  const template = readTemplate(`project/${name}`);
  const readme = template["README.md"]
    .replace(/<!-- (\w+\.md) -->\n/g, (_, file) => read(`project/${file}`));
  const files = {
    ...template,
    "README.md": `${readme}\n${describeOwnership(mayPublish)}`,
    ".gitignore": "data/\nnode_modules/\n__pycache__/\n",
    "cluster.json": read("project/cluster.json"),
    "host/LICENSE": read("LICENSE"),
    [`raft/raft${extension}`]: raft,
    // The last part's API includes those of the others.
    [`raft/api${extension}`]: read(locateFiles(REAL_RAFT_SLUGS.at(-1)!, language).api),
    [`store/store${extension}`]: store,
    [`store/api${extension}`]: read(locateFiles(STORE_SLUG, language).api),
  };
  return zipSync(Object.fromEntries(
    Object.entries(files).map(([path, text]) => [`${PROJECT_NAME}/${path}`, strToU8(text)]),
  ));
}

/** Returns the texts of a folder's files, host and tests, by path within it. */
function readTemplate(folder: string): Record<string, string> {
  const list = (prefix: string): string[] =>
    listFolder(`${ROOT}/${folder}/${prefix}`).flatMap(({ name, isDirectory }) => {
      if (!isDirectory) return [prefix + name];
      return /^(?:host|tests?)$/.test(prefix + name) ? list(`${name}/`) : [];
    });
  const paths = list("");
  return Object.fromEntries(
    paths.map((path) => [path, Deno.readTextFileSync(`${ROOT}/${folder}/${path}`)]),
  );
}

function describeOwnership(mayPublish: boolean): string {
  const advice = mayPublish
    ? "Extend it, put it in a repository, and show it to people."
    : "**Keep this project private.** It solves exercises for which your class doesn't allow\n" +
      "sharing right now. Ask your instructor before you show it to anyone.";
  return "## Whose code this is\n\n" +
    "Your two programs are yours. The other files come from Truthlab, under the\nMIT license in `host/LICENSE`.\n\n" +
    `${advice}\n`;
}
