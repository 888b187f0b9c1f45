import type { Suite } from "@/engine/suite.ts";
import { ProgramError } from "@/lib/apply_edits.ts";
import { listScripts } from "@/sandbox/compute_signature.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { type ExerciseFamilies, readFamilies } from "@/server/submissions/mistakes/families.ts";
import { matchFamily, rankMutants } from "@/server/submissions/mistakes/match_family.ts";
import {
  formatSignatures,
  locateSignatures,
  type Signatures,
} from "@/server/submissions/mistakes/signature_file.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms } from "../check/grade_programs.ts";
import { startWorkerPool } from "../check/worker_pool.ts";
import type { SignatureWork } from "./signature_worker.ts";

/**
 * Stores the signatures of an exercise's mutants and starter. Returns a report on the members of
 * families that get no name.
 */
export async function writeSignatures(folders: ExerciseFolders): Promise<string> {
  const { slug } = folders;
  const catalog = await readFamilies(slug);
  if (catalog === undefined) {
    throw new ProgramError(`solutions/${slug}/families.ts is missing: see docs/writing.md`);
  }
  const signatures = await computeSignatures(folders, catalog);
  await Deno.writeTextFile(locateSignatures(slug), await formatSignatures(slug, signatures));
  const unnamed = listUnnamedMembers({ ...catalog, signatures });
  return [`Wrote ${locateSignatures(slug)}`, ...unnamed].join("\n");
}

async function computeSignatures(
  folders: ExerciseFolders,
  { walkCount }: ExerciseFamilies,
): Promise<Signatures> {
  const { suite } = await import(`@/graders/${folders.slug}/grader.ts`) as { suite: Suite };
  const programs = listTestPrograms(folders)
    .filter(({ kind, path }) => kind === "starter" || path.includes("mutants.ts: "));
  const pool = startWorkerPool<SignatureWork, ScriptFailure[]>(
    new URL("./signature_worker.ts", import.meta.url),
  );
  const failures = await pool.run(programs.map((program) => ({ ...program, walkCount })))
    .finally(pool.close);
  return {
    scripts: (suite.probes ?? listScripts(suite, { walkCount })).map(({ name }) => name),
    areProbes: suite.probes !== undefined,
    byMutant: new Map(programs.map(({ kind, path }, index) => [
      kind === "starter" ? "(starter)" : path.split(": ")[1],
      failures[index],
    ])),
  };
}

function listUnnamedMembers(catalog: ExerciseFamilies): string[] {
  return catalog.families.flatMap(({ id, mutants }) =>
    mutants.flatMap((mutant) => {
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
