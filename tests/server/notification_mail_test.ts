import assert from "node:assert/strict";
import { createTicketService } from "@/server/http/tickets.ts";
import { sendAnnouncement } from "@/server/classes/announcements.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { readMailPreference, storeMailPreference } from "@/server/notifications/mail_queue.ts";
import { markNotificationsRead } from "@/server/notifications/notifications.ts";
import type { Database } from "@/server/db/schema.ts";
import { addComment } from "@/server/submissions/comments.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { type MailSettings, readMailSettings } from "@/server/notifications/mail_settings.ts";
import { createMailer } from "@/server/notifications/mailer.ts";
import { sendDueMail, startMailSender } from "@/server/notifications/send_notifications.ts";
import { SMTP_TIMEOUTS, type SmtpTimeouts } from "@/server/notifications/smtp_session.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { type MailServer, startMailServer } from "./start_mail_server.ts";
import { startSite } from "./start_site.ts";
import { type FakeSite, withFakeSite } from "./with_fake_site.ts";
import { createVisitorHeaders } from "./visitors.ts";
import { fillForm } from "@/tests/support/fill_form.ts";

const MINUTE_MS = 60_000;
const SITE_URL = "https://lab.uni.example";
const ROOM = { audience: "all", slug: null, title: "New room", text: "We meet in 204." } as const;
const DUE = { slug: "gcounter", opens_at: null, due_at: "2027-01-31T23:59:00.000Z" };

function variablesFor({ url }: MailServer) {
  return { SMTP_URL: url, MAIL_FROM: "Truthlab <lab@uni.example>", SITE_URL };
}

/** A class with Ada, Bob and Cyd, of whom the roster has addresses for Ada and Bob. */
async function makeClass(db: Database, cohortName = "Autumn"): Promise<string> {
  const id = await createCohort(
    db,
    {
      ...{ name: cohortName, timeZone: "UTC", lateRule: "mark", latePercent: 10 },
      ...{ hiddenNames: "all", solutionsOpen: "passed" },
    },
    { actorId: "eve", slugs: ["gcounter"] },
  );
  const entries = ["Ada", "Bob"].map((name) => ({ name, email: `${name}@uni.example` }));
  await importRoster(db, id, entries, "eve");
  for (const name of ["Ada", "Bob", "Cyd"]) {
    await insertLearnerIfMissing(db, { id: name, name, createdAt: "2026" });
    const email = entries.find((entry) => entry.name === name)?.email;
    await joinCohort(db, (await findCohort(db, id))!.join_code, name, email);
  }
  await confirmClaims(db, id);
  return id;
}

interface MailTest extends FakeSite {
  readonly cohortId: string;
  readonly server: MailServer;
  readonly settings: MailSettings;
  /** Runs one round of a site's process, some minutes from now. Returns the pause after it. */
  readonly sendAll: (
    inMinutes: number,
    changes?: Partial<MailSettings & SmtpTimeouts>,
  ) => Promise<number>;
}

/** Provides a site with a mail server, and a class in which Ada has an unread announcement. */
async function withMail(
  body: (test: MailTest) => Promise<void>,
  scheme?: "smtps",
): Promise<void> {
  const server = await startMailServer(scheme);
  try {
    await withFakeSite(async (site) => {
      const { db, dataDir, log } = site;
      const settings = readMailSettings(new Map(Object.entries(variablesFor(server))))!;
      const sendAll: MailTest["sendAll"] = async (inMinutes, changes) =>
        await sendDueMail({
          ...{ db, siteUrl: SITE_URL, now: () => Date.now() + inMinutes * MINUTE_MS },
          tickets: await createTicketService({ db, dataDir, isSecure: () => true }),
          send: createMailer({ ...settings, ...changes }, { ...SMTP_TIMEOUTS, ...changes }),
          titles: () => Promise.resolve(new Map([["gcounter", "A counter"]])),
          log: (line) => log.push(line),
        });
      const cohortId = await makeClass(db);
      await sendAnnouncement(db, cohortId, ROOM, "eve");
      await markNotificationsRead(db, "Bob");
      await body({ ...site, cohortId, server, settings, sendAll });
    });
  } finally {
    await server.stop();
  }
}

async function makeMailDue(db: Database): Promise<void> {
  const aMinuteAgo = new Date(Date.now() - MINUTE_MS).toISOString();
  await db.updateTable("notifications").set({ mail_after: aMinuteAgo }).execute();
}

function listFailures(log: FakeSite["log"]): string[] {
  assert.doesNotMatch(JSON.stringify(log), /@/, "the log has no addresses");
  return log.filter(({ event }) => event === "mail-failed")
    .map(({ outcome, error }) => `${outcome}: ${error}`);
}

Deno.test("learners get one e-mail with all notifications that they have not read", () =>
  withMail(async ({ db, cohortId, server, sendAll }) => {
    await storeMailPreference(db, "Bob", false);
    await setCohortExercise(db, { cohort_id: cohortId, ...DUE }, "eve");

    await sendAll(1);
    assert.equal(server.received.length, 0);
    await sendAll(3);
    await sendAll(60);

    // Bob wants no e-mail, and Cyd has no address.
    assert.deepEqual(server.received.map(({ to }) => to), ["Ada@uni.example"]);
    const [{ text }] = server.received;
    assert.match(text, /^Subject: \[Autumn\] 2 new notifications$/m);
    assert.match(text, /^From: Truthlab <lab@uni\.example>$/m);
    assert.match(text, /^\[Autumn\] New room\nWe meet in 204\./m);
    assert.match(text, /^\[Autumn\] A counter: Now due 31 Jan 2027, 23:59 \(UTC\)/m);
    assert.match(text, /https:\/\/lab\.uni\.example\/exercises\/gcounter/);
  }));

Deno.test("an import mails each new person their link once, and staff can send it again", () =>
  withMail(async (site) => {
    const { db, cohortId, server, sendAll } = site;
    Object.assign(site.services, { sendsMail: true });
    const headers = await createVisitorHeaders(site, "owner");
    const post = async (page: string, fields: Record<string, string>) => {
      const path = `/teach/cohorts/${cohortId}/people/${page}`;
      await site.post(path, { headers, body: await fillForm(site.get, path, fields, headers) });
      await sendAll(0);
    };
    const text = "name,email\nAda,Ada@uni.example\nDan,dan@uni.example\nEl,el@uni.example\nFay,";

    await post("import", { deed: "import", text });
    await post("import", { deed: "import", text });
    const [, code] = server.received.find(({ to }) => to === "dan@uni.example")!.text
      .match(/lab\.uni\.example\/account\/sign-up\?code=([\w-]+)/)!;
    await joinCohort(db, code, "Cyd");
    await post("links", {});

    const recipients = server.received.map(({ to }) => to).toSorted();
    assert.deepEqual(recipients, ["dan@uni.example", "el@uni.example", "el@uni.example"]);
    assert.equal(
      (await listRoster(db, cohortId)).find(({ name }) => name === "Dan")!.learner_id,
      "Cyd",
    );
    assert.equal((await listAudit(db, { action: "links.mail", limit: 9 })).length, 2);
  }));

Deno.test("an e-mail names the right class of a learner who is in two", () =>
  withMail(async ({ db, cohortId, server, sendAll }) => {
    const [learnerId, slug] = ["Ada", "gcounter"];
    await storeMailPreference(db, "Bob", false);
    await setCohortExercise(db, { cohort_id: await makeClass(db, "Spring"), ...DUE }, "eve");
    await sendAll(3);
    const grade = { state: "passed", score: 80, reason: "Shown", actorId: "eve" } as const;
    await setManualGrade(db, { cohortId, learnerId, slug }, grade);
    await sendAll(3);
    const submission = { id: "s1", learnerId, learnerName: "Ada", slug, source: "let a;" };
    await enqueueSubmission(db, { ...submission, createdAt: new Date().toISOString() });
    await addComment(db, { submission_id: "s1", line: 1, text: "Why?", author_id: "eve" });
    await sendAll(3);

    assert.deepEqual(server.received.map(({ text }) => /^Subject: (.*)/m.exec(text)![1]), [
      "[Autumn, Spring] 2 new notifications",
      "[Autumn] A counter: Grade set by hand: passed, 80 of 100",
      "[Autumn, Spring] A counter: Comment on line 1",
    ]);
    assert.match(server.received[0].text, /^\[Spring\] A counter: Now due/m);
  }));

for (const scheme of [undefined, "smtps"] as const) {
  Deno.test(`a relay with its own certificate works by IP address (${scheme ?? "STARTTLS"})`, () =>
    withMail(async ({ server, log, sendAll }) => {
      await sendAll(3, { requiresTrustedTls: true, user: "lab", password: "secret" });
      assert.match(listFailures(log).join(), /^unavailable: self.signed certificate$/);
      assert.ok(!server.commands.includes("AUTH"));

      await sendAll(20);
      assert.deepEqual(server.received.map(({ isEncrypted }) => isEncrypted), [true]);
    }, scheme));
}

Deno.test("a relay without TLS gets e-mail, but no password that needs TLS", () =>
  withMail(async ({ server, sendAll }) => {
    server.offersTls = false;
    await sendAll(3, { requiresTrustedTls: true, user: "lab", password: "secret" });
    assert.deepEqual(server.commands, ["EHLO", "STARTTLS"]);

    await sendAll(20);
    assert.deepEqual(server.received.map(({ isEncrypted }) => isEncrypted), [false]);
  }));

Deno.test("a deferred e-mail is sent 15 minutes later, with the same Message-ID", () =>
  withMail(async ({ server, log, sendAll }) => {
    server.replies.recipient = () => "greylisted";
    await sendAll(3);
    server.replies.recipient = () => "recipient";
    server.replies.message = () => "contentDeferred";
    await sendAll(10);
    assert.equal(server.received.length, 0);
    await sendAll(20);
    server.replies.message = () => "queued";
    await sendAll(30);
    assert.equal(server.received.length, 1);
    await sendAll(40);
    await sendAll(60);

    const ids = server.received.map(({ text }) => /^Message-ID: (<.+>)$/m.exec(text)![1]);
    assert.deepEqual(ids, [ids[0], ids[0]]);
    assert.deepEqual(listFailures(log), [
      "deferred: The server replied 450 4.2.0 to RCPT TO",
      "deferred: The server replied 451 4.7.1 to DATA",
    ]);
  }));

for (
  const [step, reply, failure] of [
    ["recipient", "unknownUser", "refused: The server replied 550 5.1.1 to RCPT TO"],
    ["message", "contentRejected", "refused: The server replied 550 5.7.1 to DATA"],
    ["message", "hang up", "unconfirmed: "],
    ["message", "silence", "unconfirmed: Timed out waiting for the confirmation"],
  ] as const
) {
  Deno.test(`an e-mail is not sent again after "${reply}" as the reply to its ${step}`, () =>
    withMail(async ({ server, log, sendAll }) => {
      server.replies[step] = () => reply;
      const timeouts = reply === "silence" ? { confirmMs: 1 } : {};
      await sendAll(3, timeouts);
      await sendAll(20, timeouts);

      assert.deepEqual(listFailures(log).map((line) => line.slice(0, failure.length)), [failure]);
      assert.equal(server.commands.filter((command) => command === "RCPT").length, 1);
    }));
}

for (const [step, reply] of [["recipient", "recipient"], ["message", "queued"]] as const) {
  Deno.test(`two processes send an e-mail once, however slow the reply to its ${step} is`, () =>
    withMail(async ({ server, log, sendAll }) => {
      server.replies[step] = async () => {
        server.replies[step] = () => reply;
        // The lease of the waiting process has run out.
        await sendAll(60);
        return reply;
      };
      await sendAll(3);
      await sendAll(120);

      assert.equal(server.received.length, 1);
      assert.deepEqual(listFailures(log), []);
    }));
}

Deno.test("a failed login or connection pauses all e-mail, and loses none", () =>
  withMail(async ({ db, cohortId, server, log, sendAll }) => {
    await sendAnnouncement(db, cohortId, ROOM, "eve");
    assert.equal(await sendAll(3, { user: "lab", password: "wrong" }), 15 * MINUTE_MS);
    server.replies.greeting = () => "silence";
    assert.equal(await sendAll(20, { connectMs: 1 }), 15 * MINUTE_MS);
    server.replies.greeting = () => "greeting";
    await sendAll(40);

    assert.deepEqual(listFailures(log), [
      "unavailable: The server replied 535 5.7.8 to AUTH PLAIN",
      "unavailable: Timed out waiting for a connection",
    ]);
    assert.equal(server.received.length, 2);
  }));

for (const [step, reply] of [["recipient", "recipient"], ["message", "queued"]] as const) {
  Deno.test(`an e-mail is sent once if the site stops before the reply to its ${step}`, () =>
    withMail(async ({ db, dataDir, grading, server, settings, sendAll }) => {
      await makeMailDue(db);
      const isWaiting = Promise.withResolvers<void>();
      server.replies[step] = () => {
        isWaiting.resolve();
        return "silence";
      };
      const tickets = await createTicketService({ db, dataDir, isSecure: () => true });
      const log = () => isWaiting.reject(new Error("The e-mail failed too early"));
      const sender = startMailSender({ db, grading, tickets, log }, settings);
      await isWaiting.promise.finally(() => sender.close(0));

      server.replies[step] = () => reply;
      await sendAll(20);
      assert.equal(server.received.length, 1);
    }));
}

Deno.test("the link in an e-mail stops e-mail with one POST, and a GET changes nothing", () =>
  withMail(async ({ db, get, post, server, sendAll }) => {
    await sendAll(3);
    const [{ text }] = server.received;
    assert.match(text, /^List-Unsubscribe-Post: List-Unsubscribe=One-Click$/m);
    const [, url] = /^List-Unsubscribe: <(.*\w)>$/m.exec(text)!;
    assert.ok(text.includes(`Stop these e-mails: ${url}`));
    const path = url.slice(SITE_URL.length);
    assert.match(await (await get(path)).text(), /Stop e-mail\?/);
    for (const brokenPath of [path.slice(0, -5), path.replace("=e", "=f"), path.split("?")[0]]) {
      const response = await post(brokenPath, {});
      assert.equal(response.status, 400);
      assert.match(await response.text(), /This link is incomplete/);
    }
    assert.equal(await readMailPreference(db, "Ada"), true);

    const form = new FormData();
    form.set("List-Unsubscribe", "One-Click");
    const fromWebmail = { origin: "https://webmail.example", "sec-fetch-site": "cross-site" };
    const body = new URLSearchParams({ "List-Unsubscribe": "One-Click" });
    for (const request of [{ body }, { body: form }, { body, headers: fromWebmail }]) {
      await storeMailPreference(db, "Ada", true);
      const response = await post(path, request);
      assert.equal(response.status, 200);
      assert.match(await response.text(), /E-mail is off/);
      assert.equal(await readMailPreference(db, "Ada"), false);
    }
    assert.equal(await readMailPreference(db, "Bob"), true);
  }));

Deno.test("the site may connect to its mail server, and its links work after a restart", async () => {
  const server = await startMailServer();
  try {
    await withDatabase(async (db, { dataDir, url }) => {
      await sendAnnouncement(db, await makeClass(db), ROOM, "eve");
      await makeMailDue(db);
      const storage: Record<string, string> = url === undefined ? {} : { DATABASE_URL: url };

      const sendingSite = await startSite(dataDir, { ...storage, ...variablesFor(server) });
      await server.waitForMail(2).finally(() => sendingSite.stop());
      assert.doesNotMatch(sendingSite.printed(), /mail-failed/);

      const site = await startSite(dataDir, storage);
      try {
        const { text } = server.received.find(({ to }) => to === "Ada@uni.example")!;
        const [, link] = /^List-Unsubscribe: <(.*)>$/m.exec(text)!;
        await (await fetch(link.replace(SITE_URL, site.url), { method: "POST" })).text();
      } finally {
        await site.stop();
      }
      assert.equal(await readMailPreference(db, "Ada"), false);
    });
  } finally {
    await server.stop();
  }
});
