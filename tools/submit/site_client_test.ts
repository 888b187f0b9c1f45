import assert from "node:assert/strict";
import {
  awaitVerdict,
  fetchTokenOwner,
  readEvents,
  revokeToken,
  sendProgram,
  type SiteLogin,
} from "./site_client.ts";
import { InvalidTokenError } from "./submit_error.ts";

const PROGRAM = { slug: "vector-clock", source: "a" };
const STORED = { id: "s1", url: "/submissions/s1" };
const VERDICT = { verdict: "passed", checks: [] };

type Answer = () => Response | Promise<Response>;

/** Returns a fake site with a list of responses, and the delays between requests. */
function createSite(...answers: readonly Answer[]) {
  const delaysMs: number[] = [];
  const requests: Request[] = [];
  const site: SiteLogin = {
    server: "https://truthlab.example",
    token: "truthlab_x",
    fetch: async (input, init) => {
      requests.push(new Request(input as string, init));
      return await answers[Math.min(requests.length, answers.length) - 1]();
    },
    sleep: (ms) => Promise.resolve(void delaysMs.push(ms)),
  };
  return { site, delaysMs, requests };
}

const json = (status: number, value: unknown, headers = {}): Answer => () =>
  Response.json(value, { status, headers });
const error = (status: number, message: string, headers = {}) =>
  json(status, { error: { code: "x", message } }, headers);
const errorPage = (status: number): Answer => () => new Response("<html>", { status });

function events(...parts: readonly string[]): Answer {
  return () => new Response(parts.join(""), { headers: { "content-type": "text/event-stream" } });
}
const standing = `event: standing\ndata: {"state":"queued","place":2}\n\n`;
const verdict = `event: verdict\ndata: ${JSON.stringify({ verdict: VERDICT })}\n\n`;

Deno.test("sendProgram() sends the token as a bearer token, and retries when asked to", async () => {
  const busyAnswer = error(429, "That was a lot.", { "retry-after": "7" });
  const { site, delaysMs, requests } = createSite(busyAnswer, busyAnswer, json(201, STORED));
  const waited: number[] = [];

  const storedSubmission = await sendProgram(site, PROGRAM, (seconds) => waited.push(seconds));

  assert.deepEqual(storedSubmission, STORED);
  assert.equal(requests[0].headers.get("authorization"), "Bearer truthlab_x");
  assert.deepEqual(await requests[2].json(), PROGRAM);
  assert.deepEqual([delaysMs, waited], [[7000, 7000], [7, 7]]);
});

Deno.test("sendProgram() prints long waiting times, and gives up after several attempts", async () => {
  const longWait = createSite(error(429, "That was a lot.", { "retry-after": "3600" }));
  const often = createSite(error(429, "That was a lot.", { "retry-after": "1" }));

  await assert.rejects(sendProgram(longWait.site, PROGRAM), {
    exitCode: 75,
    message: /That was a lot\. .*\d\d:\d\d:\d\d/,
  });
  assert.deepEqual(longWait.delaysMs, []);
  await assert.rejects(sendProgram(often.site, PROGRAM), { exitCode: 75 });
  assert.equal(often.requests.length, 5);
});

Deno.test("sendProgram() returns an exit code for each kind of error", async () => {
  const cases: [Answer, number, RegExp][] = [
    [error(401, "This token is unknown here."), 77, /unknown here.*\/account\/tokens/],
    [error(403, "Not with a token."), 77, /Not with a token/],
    [error(404, "There is no exercise."), 64, /There is no exercise/],
    [error(413, "The file has 70 KiB."), 3, /70 KiB/],
    [error(503, "The disk is full."), 75, /The disk is full/],
    [() => new Response("<html>", { status: 200 }), 69, /does not seem to be a Truthlab site/],
    [json(201, { ok: true }), 69, /does not seem to be a Truthlab site/],
    [() => Response.redirect("https://evil.example/", 307), 69, /redirects to https:\/\/evil/],
  ];
  for (const [answer, exitCode, message] of cases) {
    const { site, requests } = createSite(answer);
    await assert.rejects(sendProgram(site, PROGRAM), { exitCode, message });
    assert.equal(requests.length, 1);
  }
});

const loseAnswer = () => Promise.reject(new TypeError("connection closed"));
const conflict = (code: string) => json(409, { error: { code, message: "Sent before." } });
const readKeys = (requests: Request[]) =>
  new Set(requests.map(({ headers }) => headers.get("idempotency-key")));

Deno.test("sendProgram() repeats with the same key until it has an answer", async () => {
  const cutBody = () =>
    new Response(new ReadableStream({ pull: (body) => body.error(new Error()) }), { status: 201 });
  const failures = [loseAnswer, errorPage(504), cutBody, conflict("still-running")];
  const { site, requests } = createSite(...failures, json(201, STORED));

  assert.deepEqual(await sendProgram(site, PROGRAM), STORED);
  assert.deepEqual([requests.length, readKeys(requests).size], [5, 1]);
  await sendProgram(site, PROGRAM);
  assert.equal(readKeys(requests).size, 2);
});

Deno.test("sendProgram() says so if the outcome stays unknown", async () => {
  const message = /may or may not have been submitted \(.+\): check at .*\/exercises\/vector-clock/;
  const laterAnswers = [
    loseAnswer,
    conflict("outcome-unknown"),
    error(503, "The database is down."),
    error(401, "This token is unknown here."),
    () => Response.redirect("https://wifi.example/", 302),
  ];
  for (const answer of laterAnswers) {
    const { site } = createSite(loseAnswer, answer);
    await assert.rejects(sendProgram(site, PROGRAM), { exitCode: 69, message });
  }
  const { site } = createSite(loseAnswer, error(403, "This exercise was due."));
  await assert.rejects(sendProgram(site, PROGRAM), { message: "This exercise was due." });
});

Deno.test("revokeToken() repeats with the same key", async () => {
  const { site, requests } = createSite(loseAnswer, () => new Response(null, { status: 204 }));

  await revokeToken(site);

  assert.deepEqual([requests.length, readKeys(requests).size], [2, 1]);
});

Deno.test("awaitVerdict() survives lost connections, and reports the progress", async () => {
  const loseConnection = () => Promise.reject(new TypeError("network"));
  const restarting = () => new Response("", { status: 502 });
  const { site } = createSite(
    events(standing),
    loseConnection,
    restarting,
    events(standing, verdict),
  );
  const progress: string[] = [];

  const verdictFound = await awaitVerdict(
    site,
    STORED,
    ({ progress: { place }, isDisconnected }) =>
      progress.push(isDisconnected ? "lost" : `place ${place}`),
  );

  assert.deepEqual(verdictFound, VERDICT);
  assert.deepEqual(progress, ["place 2", "lost", "lost", "lost", "place 2"]);
});

Deno.test("awaitVerdict() gives up with the address of the stored submission", async () => {
  const { site, requests } = createSite(() => Promise.reject(new TypeError("network")));
  const revoked = createSite(error(401, "This token is unknown here."));

  await assert.rejects(awaitVerdict(site, STORED, () => {}), {
    exitCode: 69,
    message: /is stored.*https:\/\/truthlab\.example\/submissions\/s1/,
  });
  assert.equal(requests.length, 60);
  await assert.rejects(awaitVerdict(revoked.site, STORED, () => {}), { exitCode: 77 });
});

Deno.test("readEvents() handles events that arrive in pieces", async () => {
  const bytes = new TextEncoder().encode(
    `retry: 1000\n\n${standing}event: ü\r\ndata: ö\r\n\r\nevent: cut`,
  );
  for (const size of [1, 2, 7, bytes.length]) {
    const parts = Array.from(
      { length: Math.ceil(bytes.length / size) },
      (_, index) => bytes.slice(index * size, (index + 1) * size),
    );
    let dataCount = 0;

    const events = await Array.fromAsync(readEvents(ReadableStream.from(parts), () => dataCount++));

    assert.deepEqual(events.map(({ event }) => event), ["standing", "ü"]);
    assert.equal(events[1].data, "ö");
    assert(dataCount > 0);
  }
});

Deno.test("only an unknown token is reported as invalid, not a refused submission", async () => {
  const isInvalid = (answer: Answer) =>
    sendProgram(createSite(answer).site, PROGRAM).catch((each) =>
      each instanceof InvalidTokenError
    );

  assert.equal(await isInvalid(error(401, "This token is unknown here.")), true);
  assert.equal(await isInvalid(error(403, "This exercise was due.")), false);
  assert.equal(await isInvalid(errorPage(401)), false);
});

Deno.test("fetchTokenOwner() says that nothing was submitted if the site is down", async () => {
  const refused = new Error("connect ECONNREFUSED ::1:8000");
  const fail = (cause: Error) => () => Promise.reject(new TypeError("fetch failed", { cause }));
  const cases: [Answer, RegExp][] = [
    [fail(refused), /\(connect ECONNREFUSED ::1:8000\), so nothing was submitted/],
    [fail(new AggregateError([refused])), /\(connect ECONNREFUSED ::1:8000\), so nothing/],
    [errorPage(502), /\(status 502\), so nothing was submitted/],
  ];
  for (const [answer, message] of cases) {
    await assert.rejects(fetchTokenOwner(createSite(answer).site), { exitCode: 69, message });
  }
});

Deno.test("fetchTokenOwner() lets a submission go on if the site is too busy to name the owner", async () => {
  const { site } = createSite(error(429, "Too many requests."));

  assert.equal(await fetchTokenOwner(site), undefined);
});

Deno.test("revokeToken() succeeds only if the token no longer works", async () => {
  await revokeToken(createSite(() => new Response(null, { status: 204 })).site);
  await revokeToken(createSite(error(401, "This token is unknown here.")).site);

  for (const answer of [errorPage(200), errorPage(401), () => Promise.reject(new TypeError("x"))]) {
    await assert.rejects(revokeToken(createSite(answer).site), {
      exitCode: 69,
      message: /revoke it at https:.*\/account\/tokens$/,
    });
  }
});
