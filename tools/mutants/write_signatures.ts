import { ROOT } from "@/files/root.ts";
import { listScripts } from "@/sandbox/compute_signature.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { type ExerciseFamilies, readFamilies } from "@/server/submissions/mistakes/families.ts";
import { matchFamily, rankMutants } from "@/server/submissions/mistakes/match_family.ts";
import { readMutants } from "@/server/submissions/mistakes/read_mutants.ts";
import {
  formatSignatures,
  locateSignatures,
  type Signatures,
} from "@/server/submissions/mistakes/signature_file.ts";
import { startWorkerPool } from "../check/worker_pool.ts";
import type { SignatureWork } from "./signature_worker.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

/**
 * Stores the signatures of an exercise's mutants and starter. Returns a report on the members of
 * families that get no name.
 */
export async function writeSignatures(slug: string): Promise<string> {
  const catalog = await readFamilies(slug);
  if (catalog === undefined) {
    throw new ProgramError(`solutions/${slug}/families.ts is missing: see docs/mutants.md`);
  }
  const signatures = await computeSignatures(slug, await readKnownPrograms(slug, catalog));
  await Deno.writeTextFile(locateSignatures(slug), await formatSignatures(slug, signatures));
  const unnamed = listUnnamedMembers({ ...catalog, signatures });
  return [`Wrote ${locateSignatures(slug)}`, ...unnamed].join("\n");
}

/** Returns the programs that have a signature, by name. The starter keeps unfinished work unnamed. */
export async function readKnownPrograms(
  slug: string,
  { inherits }: ExerciseFamilies,
): Promise<Map<string, string>> {
  const starter = await Deno.readTextFile(`${ROOT}/exercises/${slug}/starter.ts`);
  return new Map([["(starter)", starter], ...await readMutants(ROOT, slug, inherits)]);
}

/** Runs some programs, given by name, through an exercise's scripts or probes. */
export async function computeSignatures(
  slug: string,
  programs: ReadonlyMap<string, string>,
): Promise<Signatures> {
  const suite = await loadHiddenSuite(slug);
  const jobs = Array.from(programs, ([path, source]) => ({ path, slug, source }));
  const pool = startWorkerPool<SignatureWork, ScriptFailure[]>(
    new URL("./signature_worker.ts", import.meta.url),
  );
  const failures = await pool.run(jobs).finally(pool.close);
  return {
    scripts: (suite.probes ?? listScripts(suite)).map(({ name }) => name),
    areProbes: suite.probes !== undefined,
    byMutant: new Map(jobs.map(({ path }, index) => [path, failures[index]])),
  };
}

function listUnnamedMembers(catalog: ExerciseFamilies): string[] {
  return catalog.families.flatMap(({ id, mutants }) =>
    // Inherited mutants are reported in their own exercise.
    mutants.filter((mutant) => !mutant.includes("/")).flatMap((mutant) => {
      const failures = catalog.signatures.byMutant.get(mutant) ?? [];
      if (matchFamily(catalog, failures)?.family === id) return [];
      const rival = rankMutants(catalog, failures).find(({ family }) => family !== id);
      const nearest = rival?.similarity
        ? `, nearest rival: ${rival.mutant} (${rival.similarity.toFixed(2)})`
        : "";
      return [`${id}: ${mutant} gets no name. Failures: ${failures.length}${nearest}`];
    })
  );
}
