import { existsSync } from "node:fs";
import { hiddenServiceSuite } from "@/engine/service/hidden_service_suite.ts";
import type { ServiceSuite } from "@/engine/service/service_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { withPublicPlans } from "@/engine/with_public_plans.ts";
import { importFile } from "@/files/import_file.ts";
import { locateGrader, locatePublicSuite } from "@/files/locate_suites.ts";
import { ROOT } from "@/files/root.ts";
import { rejectDeletedFields } from "./deleted_names.ts";

/** Loads the suite of Run. */
export async function loadPublicSuite(slug: string, root: string = ROOT): Promise<Suite> {
  return await importSuite(root, locatePublicSuite(root, slug));
}

/** Loads the suite of Submit, which includes the public runs. */
export async function loadHiddenSuite(slug: string, root: string = ROOT): Promise<Suite> {
  const grader = locateGrader(root, slug);
  // Authors' workspaces can have a grader without an exercise.
  const hasExercise = existsSync(`${root}/${locatePublicSuite(root, slug)}`);
  const examples = hasExercise ? await loadPublicSuite(slug, root) : undefined;
  const hidden = grader === undefined
    ? hiddenServiceSuite(examples as ServiceSuite)
    : await importSuite(root, grader);
  rejectDeletedFields(slug, hidden);
  return withPublicPlans(hidden, examples);
}

async function importSuite(root: string, path: string): Promise<Suite> {
  return (await importFile(`${root}/${path}`) as { suite: Suite }).suite;
}
