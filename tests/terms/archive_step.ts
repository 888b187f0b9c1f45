import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { closeClaims } from "./claim_steps.ts";
import { compareCohort } from "./compare_pages.ts";
import { gradeSubmissions } from "./grade_steps.ts";
import { type Cohort, extensionsOf, findPerson, listPeople, SLUGS, standingOf } from "./model.ts";
import * as record from "./model_record.ts";
import { listWaiting, mergePeople } from "./model_roster.ts";
import { pathOf, post, send, type Step, type Term } from "./term.ts";
import { SITE_URL } from "./term_site.ts";

const IMPORT_PATH = "/teach/cohorts/import";

/** Archives a cohort, which has to wait for the grader, or restores one. */
export const archive: Step = async (term, choose) => {
  const archived = term.cohorts.filter(({ isArchived }) => isArchived);
  // The model has no members who are hidden as staff. steady_grades_test.ts covers such a restore.
  const hasStaffMember = (cohort: Cohort) =>
    term.courses.filter((each) => each.cohort === cohort).flatMap(({ staff }) => [...staff])
      .some(({ platformAccount }) => cohort.members.has(platformAccount!));
  const options = archived.length > 0 ? archived : term.cohorts;
  const cohort = choose(options.filter((each) => !hasStaffMember(each)));
  term.story.push(`The instructor ${cohort.isArchived ? "restores" : "archives"} ${cohort.name}.`);
  if (!cohort.isArchived) return await archiveOnceGraded(term, cohort);
  await post(term.instructor, `${pathOf(cohort)}/settings`, { deed: "unarchive" });
  mergeSecondRows(cohort);
  record.restore(cohort, term.submissions);
  // The page has warned that regrades and merges from the time in between will count.
  return { points: true };
};

/** A member gets the entry that has kept the work of their other account. */
function mergeSecondRows(cohort: Cohort): void {
  for (const kept of cohort.records) {
    const account = [...cohort.members.keys()].find(({ submissions }) =>
      submissions.some(({ source }) => kept.submissions.some((each) => each.source === source))
    );
    if (kept.account !== undefined || account === undefined) continue;
    const [person, entry] = [findPerson(cohort, account), kept.entry!];
    const { section } = cohort.members.get(account)!;
    mergePeople(cohort, [person, { entry }]);
    if (person.entry !== undefined) continue;
    cohort.members.get(account)!.section = entry.section ?? section;
    cohort.extensions.set(account, extensionsOf(cohort, { entry, account }));
    for (const held of [...cohort.grades, ...cohort.records]) {
      if (held.entry === entry) held.entry = undefined;
    }
    cohort.entries = cohort.entries.filter((each) => each !== entry);
  }
}

export async function archiveOnceGraded(term: Term, cohort: Cohort): Promise<void> {
  const path = `${pathOf(cohort)}/settings`;
  if (listWaiting(cohort).length > 0) {
    const { status } = await send(term.instructor, path, { deed: "archive" });
    assert.equal(status, 409, "The class was archived with open claims");
    await closeClaims(term);
  }
  const work = [...cohort.members.keys()].flatMap((each) => record.listCountedWork(cohort, each));
  if (work.some(({ result }) => result === "queued")) {
    const { status } = await send(term.instructor, path, { deed: "archive" });
    assert.equal(
      status,
      409,
      "The class was archived while work that counts waited for the grader",
    );
    await gradeSubmissions(term);
    await term.settle();
  }
  // After an error of the grader, or the deletion of an unconfirmed account, staff have to act first.
  const isPending = listPeople(cohort)
    .some((person) => SLUGS.some((slug) => standingOf(cohort, person, slug).isPending));
  if (isPending || cohort.entries.some(({ isUnconfirmed }) => isUnconfirmed)) {
    return assert.equal((await send(term.instructor, path, { deed: "archive" })).status, 409);
  }
  await post(term.instructor, path, { deed: "archive" });
  record.archive(cohort);
}

/** Exports a cohort's archive and imports it twice, which makes one copy with the same grades. */
export const copyByArchive: Step = async (term, choose) => {
  // An archive has no submission that waits for its verdict.
  const hasQueue = term.submissions.some(({ result }) => result === "queued");
  const cohort = choose(hasQueue ? [] : term.cohorts);
  term.story.push(`The instructor exports the archive of ${cohort.name}, and imports it twice.`);
  const response = await term.instructor.fetch(`${SITE_URL}${pathOf(cohort)}/exports/archive`);
  const file = await response.blob();
  const path = await importArchive(term, file);
  assert.equal(await importArchive(term, file), path, "The second import made a second class");
  await compareCohort(term, cohort, path);
  const { text } = await send(term.instructor, `${path}/settings`);
  assert.equal(
    text.includes('value="unarchive"'),
    cohort.isArchived,
    "Whether the copy is archived",
  );
  // The copy's rules must not close solutions. The form would refuse while it has a grader error.
  await term.site.services.db.updateTable("cohorts").set({ archived_at: new Date().toISOString() })
    .where("id", "=", path.split("/")[3]).execute();
};

/** Returns the path of the cohort. On a busy machine, the site shows the progress first. */
async function importArchive({ instructor }: Term, file: Blob): Promise<string> {
  const form = new FormData();
  form.set("archive", file, "archive.gz");
  const path = await post(instructor, IMPORT_PATH, form);
  if (!path.startsWith(IMPORT_PATH)) return path;
  return await waitUntil("the import is complete", async () => {
    const { location, text } = await send(instructor, path);
    return location || text.match(/href="([^"]+)"[^>]*>Open the class/)?.[1];
  });
}
