/** The browser's client, on the fake clock and network. */
import assert from "node:assert/strict";
import { CALM_MS, type Campus, withCampus } from "./campus.ts";
import { NETWORK_FAULTS, type Tab } from "./fake_browser.ts";

const SUBMISSION = { method: "POST", body: { slug: "vector-clock", source: "let a;" } };
const NOTICE = /No answer from the server yet/;

/** Returns an object that gets `answer` or `error` when the request ends. */
function send(tab: Tab, path: string, options = {}) {
  const outcome = {};
  tab.import("islands/request/send_request.ts").sendRequest(path, options)
    .then((answer) => outcome.answer = answer, (error) => outcome.error = error);
  return outcome;
}

async function mendNetwork(campus: Campus, browser): Promise<void> {
  browser.network = "working";
  await campus.wait(CALM_MS);
  campus.loop.tasks.push(...browser.lateMessages.splice(0));
  await campus.wait();
}

Deno.test("a change without an answer is shown as unknown, and takes effect once", async () => {
  for (const fault of NETWORK_FAULTS) {
    for (const at of ["laptop", "lab"]) {
      await withCampus(async (campus) => {
        const tab = await campus.open(campus[at]);
        campus[at].network = fault;
        const outcome = send(tab, "/api/submissions", SUBMISSION);
        await campus.wait(11_000);
        assert.deepEqual(outcome, {});
        assert.match(tab.readAll(), NOTICE);

        await mendNetwork(campus, campus[at]);

        assert.deepEqual(campus.site.grading.all.map(({ id }) => id), [outcome.answer.id], fault);
        assert.doesNotMatch(tab.readAll(), NOTICE);
      });
    }
  }
});

Deno.test("a request that only reads ends after any fault", async () => {
  for (const fault of NETWORK_FAULTS) {
    await withCampus(async (campus) => {
      const tab = await campus.open(campus.laptop);
      campus.laptop.network = fault;

      const outcome = send(tab, "/api/path");
      await campus.wait(31_000);

      assert.match(outcome.error.message, /cannot be reached|has a problem/, fault);
    });
  }
});

Deno.test("a refusal ends a change at once, with the server's reason", () =>
  withCampus(async (campus) => {
    const body = { ...SUBMISSION.body, slug: "other" };
    const outcome = send(await campus.open(campus.laptop), "/api/submissions", {
      ...SUBMISSION,
      body,
    });
    await campus.wait();

    assert.deepEqual([outcome.error.status, outcome.error.message], [404, "No such exercise."]);
  }));

Deno.test("a change whose answer was lost is not called refused after a sign-out", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    campus.laptop.network = "lost answers";
    const outcome = send(tab, "/api/submissions", SUBMISSION);
    await campus.wait();
    await campus.endSession(campus.laptop);
    await mendNetwork(campus, campus.laptop);
    assert.deepEqual(outcome, {});

    await campus.signIn(campus.laptop, "ada");
    await campus.wait(CALM_MS);

    assert.deepEqual(campus.site.grading.all.map(({ id }) => id), [outcome.answer.id]);
  }));

Deno.test("a browser's first changes create one guest, even if their answers are lost", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.lab);
    campus.lab.network = "lost answers";
    send(tab, "/api/submissions", SUBMISSION);
    await campus.type(tab, "Answer");
    await campus.wait(CALM_MS);

    await mendNetwork(campus, campus.lab);

    const drafts = await campus.site.db.selectFrom("drafts").selectAll().execute();
    assert.deepEqual(
      campus.site.grading.all.map(({ learnerId }) => learnerId),
      drafts.map(({ learner_id }) => learner_id),
    );
    assert.equal(drafts.length, 1);
  }));

Deno.test("Submit again waits for the unanswered request, and a newer program stays the latest", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    const submit = tab.import("islands/workspace/create_submitter.ts").createSubmitter();
    campus.laptop.network = "offline";
    for (const source of ["older", "newer", "newer"]) {
      submit({ slug: "vector-clock", source }, () => {}).catch(() => {});
      await campus.wait();
    }

    await mendNetwork(campus, campus.laptop);

    assert.deepEqual(campus.site.grading.all.map(({ source }) => source), ["newer"]);
  }));
