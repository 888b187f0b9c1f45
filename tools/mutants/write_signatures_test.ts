import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { listScripts } from "@/sandbox/compute_signature.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readFamilies } from "@/server/submissions/mistakes/families.ts";
import { matchFamily } from "@/server/submissions/mistakes/match_family.ts";
import {
  formatRefreshCommand,
  formatSignatures,
  locateSignatures,
} from "@/server/submissions/mistakes/signature_file.ts";
import { readKnownPrograms } from "./write_signatures.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

for (const slug of await listExerciseSlugs(ROOT)) {
  const catalog = await readFamilies(slug);
  if (catalog === undefined) continue;
  const { families, inherits, signatures } = catalog;

  Deno.test(`the signatures of ${slug} cover its mutants and scripts`, async () => {
    const suite = await loadHiddenSuite(slug);
    const scripts = (suite.probes ?? listScripts(suite)).map(({ name }) => name);
    const programs = await readKnownPrograms(slug, catalog);
    const advice = `${locateSignatures(slug)} is out of date: run ${formatRefreshCommand(slug)}`;

    assert.deepEqual(new Set(signatures.scripts), new Set(scripts), advice);
    assert.deepEqual(new Set(signatures.byMutant.keys()), new Set(programs.keys()), advice);
    const text = await Deno.readTextFile(locateSignatures(slug));
    assert.equal(await formatSignatures(slug, signatures), text, advice);
  });

  Deno.test(`each family of ${slug} has mutants of its own, and one of them gets its name`, () => {
    const members = families.flatMap(({ mutants }) => mutants);
    const inherited = Object.entries(inherits)
      .flatMap(([owner, names]) => names.map((name) => `${owner}/${name}`));
    const nameOf = (mutant: string) =>
      matchFamily(catalog, signatures.byMutant.get(mutant) ?? [])?.family;
    const unused = families.filter(({ id, mutants }) => !mutants.map(nameOf).includes(id));

    assert.deepEqual(
      [...members, ...inherited].filter((name) => !signatures.byMutant.has(name)),
      [],
    );
    assert.deepEqual(members.filter((name, index) => members.indexOf(name) !== index), []);
    assert.deepEqual(unused.map(({ id }) => id), []);
    assert.equal(nameOf("(starter)"), undefined);
    for (const { does } of families) assert.match(does, /^[a-z].*[^.]$/);
  });
}
