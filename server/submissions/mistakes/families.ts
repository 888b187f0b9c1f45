import type { Families, InheritedMutants } from "@/engine/exercise_files.ts";
import { listFiles, sha256 } from "@/files/hash_files.ts";
import { importFile } from "@/files/import_file.ts";
import { ROOT } from "@/files/root.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { locateSignatures, parseSignatures, type Signatures } from "./signature_file.ts";

/** A mistake that has a name. */
export interface MistakeFamily {
  readonly id: string;
  /** Completes "Your program fails like one that …", in every language. */
  readonly does: string;
  readonly mutants: readonly string[];
}

export interface ExerciseFamilies {
  /** Changes with the families' members and signatures. Names from another version are outdated. */
  readonly version: string;
  readonly families: readonly MistakeFamily[];
  readonly inherits: InheritedMutants;
  readonly signatures: Signatures;
}

interface FamiliesFile {
  readonly default: Families;
  readonly inherits?: InheritedMutants;
}

const cache = new Map<string, Promise<ExerciseFamilies | undefined>>();

/**
 * Returns an exercise's families, or undefined if it has none or does not exist. The files are read
 * only once.
 */
export async function readFamilies(
  slug: string,
  root: string = ROOT,
): Promise<ExerciseFamilies | undefined> {
  const key = `${root}/solutions/${slug}`;
  if (!cache.has(key)) {
    // Check the slug against the list before using it in a path.
    if (!(await listExerciseSlugs(root)).includes(slug)) return undefined;
    cache.set(key, loadFamilies(slug, root));
  }
  return await cache.get(key);
}

async function loadFamilies(slug: string, root: string): Promise<ExerciseFamilies | undefined> {
  const paths = await listFiles(root, [`solutions/${slug}`]);
  if (!paths.includes(`solutions/${slug}/families.ts`)) return undefined;
  const importFamilies = (owner: string) =>
    importFile(`${root}/solutions/${owner}/families.ts`) as Promise<FamiliesFile>;
  const { inherits = {} } = await importFamilies(slug);
  const byId = new Map<string, MistakeFamily>();
  for (const owner of [slug, ...Object.keys(inherits)]) {
    for (const [id, family] of Object.entries((await importFamilies(owner)).default)) {
      const added = owner === slug ? family.mutants : family.mutants
        .filter((name) => inherits[owner].includes(name)).map((name) => `${owner}/${name}`);
      const { does, mutants } = byId.get(id) ?? { ...family, mutants: [] };
      if (added.length > 0) byId.set(id, { id, does, mutants: [...mutants, ...added] });
    }
  }
  const families = [...byId.values()];
  const path = locateSignatures(slug);
  const text = paths.includes(path) ? await Deno.readTextFile(`${root}/${path}`) : "";
  const members = families.map(({ id, mutants }) => [id, mutants]);
  const version = await sha256(JSON.stringify(members) + text);
  return { version, families, inherits, signatures: parseSignatures(text) };
}
