/** A change to the engine or a check can change how mutants fail, without changing any name. */
import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readFamilies } from "@/server/submissions/mistakes/families.ts";
import { toPairs } from "@/server/submissions/mistakes/match_family.ts";
import { formatRefreshCommand } from "@/server/submissions/mistakes/signature_file.ts";
import { computeSignatures, readKnownPrograms } from "@/tools/mutants/write_signatures.ts";

/** Distance between the programs in the sample. The first is the starter, which fails the most. */
const SAMPLE_DISTANCE = 25;

for (const slug of await listExerciseSlugs(ROOT)) {
  const catalog = await readFamilies(slug);
  if (catalog === undefined) continue;

  Deno.test(`a sample of the mutants of ${slug} fails as stored`, async () => {
    const programs = [...await readKnownPrograms(slug, catalog)];
    const sample = new Map(programs.filter((_, index) => index % SAMPLE_DISTANCE === 0));

    for (const [name, failures] of (await computeSignatures(slug, sample)).byMutant) {
      assert.deepEqual(
        toPairs(failures),
        toPairs(catalog.signatures.byMutant.get(name) ?? []),
        `The signature of ${name} is out of date: run ${formatRefreshCommand(slug)}`,
      );
    }
  });
}
