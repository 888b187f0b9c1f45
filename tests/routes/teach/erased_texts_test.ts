import assert from "node:assert/strict";
import { recordAudit } from "@/server/audit/audit.ts";
import { sendAnnouncement } from "@/server/classes/announcements.ts";
import type { RegradeTable } from "@/server/db/schema.ts";
import { addComment } from "@/server/submissions/comments.ts";
import { changeVerdict } from "@/server/submissions/regrades/change_verdict.ts";
import { removeShare } from "@/server/submissions/shares/shares.ts";
import { ADA, type Course, EXTEND, inCourse, on, SLUG } from "./course.ts";

/** Lists the tables that contain a text. */
async function search({ site: { db } }: Course, text: string): Promise<string[]> {
  const found = [];
  for (const { name } of await db.introspection.getTables()) {
    const rows = await db.selectFrom(name as "audit").selectAll().execute();
    if (JSON.stringify(rows).includes(text)) found.push(name);
  }
  return found.sort();
}

/** Comments on a learner's submission, regrades it, and revokes a link to it. */
async function writeAboutProgram({ site: { db } }: Course, learner_id: string): Promise<void> {
  const verdict = await db.selectFrom("verdicts").selectAll().executeTakeFirstOrThrow();
  const { submission_id, created_at } = verdict;
  await addComment(db, { submission_id, line: 1, text: "MARKER", author_id: "eve" });
  const by = { actorId: "eve", reason: "MARKER" };
  const regrade = { id: "regrade", slug: SLUG, cohort_id: null } as RegradeTable;
  const json = JSON.stringify({ verdict: "failed", checks: [] });
  await changeVerdict(db, { ...verdict, verdict: "failed", score: 0, json }, { regrade, ...by });
  const share = { id: "link", learner_id, slug: SLUG, hash: "", promise: "", content: "" };
  await db.insertInto("shares").values({ ...share, kind: "program", created_at }).execute();
  await removeShare(db, learner_id, share.id, by);
}

Deno.test("a deletion erases all that staff wrote about a student, and keeps the group's texts", () =>
  inCourse(async (course) => {
    const send = async (path: string, fields: Record<string, string>) =>
      assert.equal((await course.send(path, fields)).status, 303, JSON.stringify(fields));
    const act = (ids: string[], fields: Record<string, string>) =>
      send("people/actions", {
        ...Object.fromEntries(ids.map((id) => [`learner-${id}`, "on"])),
        ...fields,
      });
    await send("/account", { name: "Eve" });
    await act([await course.list("Ada King", ADA)], { ...EXTEND, days: "1", reason: "MARKER" });
    const [ada, bob] = [await course.join("Ada", ADA), await course.join("Bob")];
    await course.pass(ada.id, on(12));
    await writeAboutProgram(course, ada.id);
    await course.site.services.tokens.make({ id: ada.id, name: "Ada" }, "MARKER");
    const message = { action: "write", deed: "save" };
    await act([ada.id], { ...EXTEND, days: "1", reason: "MARKER" });
    await act([ada.id], { ...message, title: "MARKER", text: "MARKER" });
    await act([ada.id, bob.id], { ...message, title: "For both", text: "For both" });
    await act([ada.id, bob.id], { ...EXTEND, days: "1", reason: "For both" });
    for (const score of ["60", "70"]) {
      const grade = { exercise: SLUG, state: "passed", score, reason: "MARKER" };
      await send(`learners/${ada.id}`, grade);
    }
    await act([ada.id], {
      action: "excuse",
      deed: "save",
      [`excuse-${SLUG}`]: "on",
      reason: "MARKER",
    });
    await send(`checkoffs/${SLUG}/${ada.id}`, { mark: "partly", note: "MARKER" });
    await course.site.services.tokens.revoke(ada.id, "MARKER", {
      actorId: "eve",
      reason: "MARKER",
    });
    assert.deepEqual(
      await search(course, "MARKER"),
      [
        ...["announcements", "audit", "checkoffs", "extensions", "notifications", "overrides"],
        ...["remarks", "verdict_history"],
      ],
    );

    await course.send("/progress/delete", { words: "delete everything" }, ada.cookie);

    assert.deepEqual(await search(course, "MARKER"), []);
    assert.deepEqual(
      await search(course, "For both"),
      ["announcements", "audit", "extensions", "notifications"],
    );
    assert.deepEqual(await course.grades(), [["Bob", 0, on(11)], ["Ada King", null, on(13)]]);
  }));

Deno.test("a deletion erases a name from old entries of the log, but nothing about other people", () =>
  inCourse(async (course) => {
    const { db } = course.site;
    const { cookie } = await course.claim("Ada", ADA);
    for (const detail of [{ name: "A. King", email: ADA }, { name: "Bob", email: "bob@uni.edu" }]) {
      await recordAudit(db, {
        actorId: "eve",
        action: "roster.remove",
        subject: course.id,
        detail,
      });
    }
    // An archive leaves out the recipients who were removed from the class.
    const message = { slug: null, learnerIds: [], title: "For Bob", text: "" };
    await sendAnnouncement(db, course.id, { ...message, audience: "chosen" }, "eve");

    await course.send("/progress/delete", { words: "delete everything" }, cookie);

    assert.deepEqual(await search(course, "A. King"), []);
    assert.deepEqual(await search(course, "Bob"), ["announcements", "audit"]);
  }));
