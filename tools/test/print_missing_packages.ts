/**
 * Prints the Debian packages that this machine lacks for the sets of tests in the arguments.
 * `.ci/run` installs them. This module imports no npm package, since none may be there yet.
 */
import { listFilesOfTests } from "./list_files_of_tests.ts";
import { listRunsOfSets } from "./select_tests.ts";
import { findPostgresFolder } from "./start_postgres.ts";
import { findTestProgram } from "./test_programs.ts";
import type { TestSet } from "./test_sets.ts";

const runs = listRunsOfSets(await listFilesOfTests(), Deno.args as TestSet[]);
for (const program of new Set(runs.flatMap(({ group }) => group.programs ?? []))) {
  if ("advice" in await findTestProgram(program)) console.log(program.debianPackages.join("\n"));
}
const needsPostgres = runs.some(({ group }) => group.postgres !== undefined);
if (needsPostgres && await findPostgresFolder() === undefined) console.log("postgresql");
