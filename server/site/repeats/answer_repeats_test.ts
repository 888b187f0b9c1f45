/** The rules of request keys, with a route that counts how often it runs. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { App, HttpError } from "fresh";
import { sql } from "kysely";
import { isPostgres } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { createClientInfo } from "@/server/http/client_info.ts";
import { codeOfError, headersOfError, statusOfError } from "@/server/http/describe_error.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import type { Services, State } from "../state.ts";
import { answerRepeats } from "./answer_repeats.ts";
import { KeyCleaner } from "./key_cleaner.ts";
import { KEY_LIFETIME_MS } from "./keyed_request.ts";
import { CLAIM_MS } from "./request_keys.ts";

type Route = (run: number) => Response | Promise<Response>;

/** Returns a function that sends each request to a new web process. */
function createSite(db: Database, route: Route = (run) => new Response(`run ${run}`)) {
  const services = {
    db,
    clientInfo: createClientInfo(),
    log: () => {},
  } as unknown as Services;
  let runCount = 0;
  return async (key: string, body = "a"): Promise<string> => {
    const app = new App<State>().use(async (ctx) => {
      ctx.state.services = services;
      return await ctx.next().catch((error) => {
        const [status, headers] = [statusOfError(error), headersOfError(error)];
        return new Response(codeOfError(error, status), { status, headers });
      });
    }, answerRepeats(services)).post("/", () => route(++runCount));
    const init = { method: "POST", headers: { "Idempotency-Key": key }, body };
    const answer = await app.handler()(new Request("http://localhost/", init));
    const retryAfter = answer.headers.get("Retry-After") ?? "";
    return `${answer.status} ${await answer.text()} ${retryAfter}`.trim();
  };
}

async function listKeys(db: Database) {
  return await db.selectFrom("request_keys").selectAll().orderBy("key_hash").execute();
}

Deno.test("a key may be quoted, has a limited length, and belongs to one request", () =>
  withDatabase(async (db) => {
    const send = createSite(db);

    assert.equal(await send("k"), "200 run 1");
    assert.equal(await send('"k"'), "200 run 1");
    assert.equal(await send("k", "b"), "422 key-reused");
    assert.equal(await send("k".repeat(255)), "200 run 2");
    for (const key of ["k".repeat(256), '""']) assert.equal(await send(key), "400 bad-request");
  }));

Deno.test("of many requests at once, one runs, and all get its answer", () =>
  withDatabase(async (db) => {
    const send = createSite(db);

    const answers = await Promise.all(Array.from({ length: 8 }, () => send("k")));

    assert.deepEqual(new Set(answers), new Set(["200 run 1"]));
  }));

Deno.test("a repeat waits a limited time, and never runs a request that has no answer", () =>
  withDatabase(async (db) => {
    using clock = stopClock(Date.now());
    const { promise, resolve } = Promise.withResolvers<Response>();
    const send = createSite(db, () => promise);
    const first = send("k");
    await waitUntil("it runs", async () => (await listKeys(db)).length === 1);

    let repeat: string | undefined;
    send("k").then((answer) => repeat = answer);
    await waitUntil("the repeat gives up", () => {
      clock.nowMs += 500;
      return repeat !== undefined;
    });
    assert.equal(repeat, "409 still-running 2");
    // A process that has died no longer renews its claim.
    clock.nowMs += CLAIM_MS;
    assert.equal(await send("k"), "409 outcome-unknown");
    resolve(new Response("late"));
    assert.deepEqual([await first, await send("k")], ["200 late", "200 late"]);
  }));

Deno.test("after a crash in a route, the outcome is unknown", () =>
  withDatabase(async (db) => {
    const send = createSite(db, () => Promise.reject(new Error("A bug")));

    assert.equal(await send("k"), "500 internal-error");
    assert.equal(await send("k"), "409 outcome-unknown");
  }));

Deno.test("a refusal that may pass is not remembered, but a conflict is", () =>
  withDatabase(async (db) => {
    const refusals = [
      () => new Response("", { status: 429 }),
      () => new Response("", { status: 503 }),
      () => Promise.reject(new HttpError(408)),
      () => Promise.reject(new RequestError(409, "signed-out", "")),
      () => new Response("conflict", { status: 409 }),
    ];
    const send = createSite(db, (run) => refusals[run - 1]());

    const answers = [];
    for (let count = 0; count < 6; count++) answers.push(await send("k"));

    const remembered = ["409 conflict", "409 conflict"];
    assert.deepEqual(answers, ["429", "503", "408 too-slow", "409 signed-out", ...remembered]);
  }));

Deno.test("an answer that is too large is sent, but not stored", () =>
  withDatabase(async (db) => {
    const text = randomBytes(300 * 1024).toString("hex");

    assert.equal(await createSite(db, () => new Response(text))("k"), `200 ${text}`);
    assert.deepEqual(await listKeys(db), []);
  }));

Deno.test("keys expire after a day, and their rows are removed", () =>
  withDatabase(async (db) => {
    using clock = stopClock(Date.now());
    const send = createSite(db);
    await send("k");
    await send("other");

    clock.nowMs += KEY_LIFETIME_MS - 1;
    assert.equal(await send("k"), "200 run 1");
    clock.nowMs += 1;
    assert.equal(await send("k"), "200 run 3");
    assert.equal((await listKeys(db)).length, 1);
  }));

Deno.test("strangers push out their own oldest keys, and none of an account", () =>
  withDatabase(async (db) => {
    const hashes = { credential_hash: "", sender_hash: "", content_hash: "", running_until_ms: 0 };
    const rows = ["account", "first", "second", "third"].map((key_hash, index) => ({
      ...hashes,
      key_hash,
      has_account: Number(key_hash === "account"),
      bytes: 15 * 1024 * 1024,
      expires_ms: Date.now() + 60_000 + index,
    }));
    await db.insertInto("request_keys").values(rows).execute();

    await new KeyCleaner(db).countBytes(0);

    assert.deepEqual((await listKeys(db)).map((row) => row.key_hash), [
      "account",
      "second",
      "third",
    ]);
  }));

Deno.test("with a full disk, requests still reach their routes", () =>
  withDatabase(async (db) => {
    if (isPostgres(db)) return;
    // SQLite raises a limit that is too low to the current size.
    await sql`pragma max_page_count = 1`.execute(db);
    const send = createSite(db);

    for (let run = 1; run <= 300; run++) assert.equal(await send(`k${run}`), `200 run ${run}`);
    assert((await listKeys(db)).length < 300);
  }));
