import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { compareCohort } from "./compare_pages.ts";
import { pathOf, post, send, type Step, type Term } from "./term.ts";
import { SITE_URL } from "./term_site.ts";

const IMPORT_PATH = "/teach/cohorts/import";

/** Exports a cohort's archive and imports it twice, which makes one copy with the same grades. */
export const copyByArchive: Step = async (term, choose) => {
  // An archive has no submission that waits for its verdict.
  const hasQueue = term.submissions.some(({ result }) => result === "queued");
  const cohort = choose(hasQueue ? [] : term.cohorts);
  term.story.push(`The instructor exports the archive of ${cohort.name}, and imports it twice.`);
  const response = await term.instructor.fetch(`${SITE_URL}${pathOf(cohort)}/exports/archive`);
  const archive = await response.blob();
  const path = await importArchive(term, archive);
  assert.equal(await importArchive(term, archive), path, "The second import made a second class");
  await compareCohort(term, cohort, path);
  await post(term.instructor, `${path}/settings`, { deed: "archive" });
};

/** Returns the path of the cohort. On a busy machine, the site shows the progress first. */
async function importArchive({ instructor }: Term, archive: Blob): Promise<string> {
  const form = new FormData();
  form.set("archive", archive, "archive.gz");
  const path = await post(instructor, IMPORT_PATH, form);
  if (!path.startsWith(IMPORT_PATH)) return path;
  return await waitUntil("the import is complete", async () => {
    const { location, text } = await send(instructor, path);
    return location || text.match(/href="([^"]+)"[^>]*>Open the class/)?.[1];
  });
}
