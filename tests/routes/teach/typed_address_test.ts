import assert from "node:assert/strict";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { claimRosterEntriesByEmail, joinCohort } from "@/server/classes/roster/members.ts";
import { listRoster } from "@/server/classes/roster/roster.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { inClass } from "./in_class.ts";

const { slug } = FAKE_EXERCISE;
const ADDRESS = "pia@uni.example";
const PAGES = [`/exercises/${slug}`, "/chapter", "/account", "/notifications"]
  .concat("/progress/export", "/progress/delete");

Deno.test("a member who types a classmate's address reads neither her number nor her reasons", () =>
  inClass(async ({ site, db, id, ask }) => {
    const headers = await createVisitorHeaders(site, "learner");
    const readPages = async () =>
      (await Promise.all(PAGES.map(async (path) => (await site.get(path, { headers })).text())))
        .join();
    await joinCohort(db, (await findCohort(db, id))!.join_code, "learner");
    await db.updateTable("roster").set({ student_number: "70x105", section: "Lab 2" }).execute();
    const [entry] = await listRoster(db, id);
    const form = { [`learner-${entry.id}`]: "on", deed: "save", reason: "Hospital" };
    // Only an account can get a manual grade. It stays with the entry when the account is deleted.
    await claimRosterEntriesByEmail(db, "ada", ADDRESS);
    await ask("/learners/ada", {
      exercise: slug,
      state: "failed",
      score: "55",
      reason: form.reason,
    });
    await deleteLearner(db, "ada");
    await ask("/people/actions", { ...form, action: "extend", days: "2" });
    await ask("/people/actions", { ...form, action: "excuse", [`excuse-${slug}`]: "on" });

    await claimRosterEntriesByEmail(db, "learner", ADDRESS);

    const excused = await readPages();
    assert.match(excused, /Autumn \(Lab 2\)<\/span>: Excused\..*You are in .*Autumn \(Lab 2\)/s);
    await db.deleteFrom("extensions").where("is_excuse", "=", 1).execute();
    const graded = await readPages();
    assert.match(graded, /your own due time\..*55 of 100/s);
    assert.doesNotMatch(excused + graded, /Hospital|70x105/);
    assert.match((await ask("/learners/learner/record")).html, /70x105.*Hospital/s);
  }));
