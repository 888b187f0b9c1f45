/** A key gives nobody but its sender a way in. */
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { openAnswer } from "@/server/site/repeats/sealed_answer.ts";
import { BOB, createToken, openResetLink } from "./account_cases.ts";
import { PROGRAM } from "./learner_cases.ts";
import { ADA, type CaughtRequest, deliver, inScene, type Scene, withHeaders } from "./scene.ts";
import { createVisitor } from "./visitor.ts";

const TOKEN_PATTERN = /truthlab_[\w-]{43}/;

async function readAnswer(scene: Scene, request: CaughtRequest, hostname = "127.0.0.1") {
  const remoteAddr = { transport: "tcp", hostname, port: 0 } as const;
  const info = { remoteAddr, completed: Promise.resolve() };
  const answer = await deliver((each) => scene.processes[0](each, info), request);
  return `${answer.status}\n${[...answer.headers].join("\n")}\n${await answer.text()}`;
}

Deno.test("another learner or a stranger with the same form gets nothing of the first answer", () =>
  inScene(async (scene) => {
    const request = await scene.catchRequest(() => createToken(scene.ada));
    const [token] = (await readAnswer(scene, request)).match(TOKEN_PATTERN)!;
    const ofOwner = await scene.catchRequest(() => createToken(scene.owner));

    for (const cookie of ["", "session=forged", ofOwner.headers.get("cookie")!]) {
      assert(!(await readAnswer(scene, withHeaders(request, { cookie }))).includes(token));
    }
    assert((await readAnswer(scene, request)).includes(token));
  }));

Deno.test("two learners may use the same key", () =>
  inScene(async ({ ada, owner, guest }) => {
    const ids = [];
    for (const visitor of [ada, owner, guest, ada]) {
      const headers = { "Idempotency-Key": "1" };
      ids.push(
        (await (await visitor.send("POST", "/api/submissions", PROGRAM, headers)).json()).id,
      );
    }

    assert.deepEqual(ids, ["s1", "s2", "s3", "s1"]);
  }));

Deno.test("the key of a visitor without cookies works only from their address and browser", () =>
  inScene(async (scene) => {
    const request = await scene.catchRequest(() => createToken(scene.guest));
    const [token] = (await readAnswer(scene, request)).match(TOKEN_PATTERN)!;

    const otherBrowser = withHeaders(request, { "user-agent": "Other" });
    assert(!(await readAnswer(scene, otherBrowser)).includes(token));
    assert(!(await readAnswer(scene, request, "192.0.2.1")).includes(token));
  }));

Deno.test("the key of a sign-in is worthless without the password", () =>
  inScene(async (scene) => {
    const page = await scene.guest.browser.visit("https://truthlab.example/account/sign-in");
    await scene.guest.press(page, "Sign in", ADA);
    const guess = await scene.catchRequest(() =>
      createVisitor(scene.send).press(page, "Sign in", { ...ADA, password: "a wrong guess" })
    );

    const answer = await readAnswer(scene, guess);

    assert.match(answer, /^422/);
    assert.doesNotMatch(answer, /session=/);
  }));

Deno.test("a sender who has been signed out gets the answer only after signing in again", () =>
  inScene(async (scene) => {
    const { ada, guest, db } = scene;
    const request = await scene.catchRequest(() => createToken(ada));
    const [token] = (await readAnswer(scene, request)).match(TOKEN_PATTERN)!;
    await db.deleteFrom("sessions").execute();

    const refusal = await readAnswer(scene, request);
    assert.match(refusal, /^409.*already handled this, but you are signed out/s);
    assert(!refusal.includes(token));

    await guest.press("/account/sign-in", "Sign in", ADA);
    const cookie = (await scene.catchRequest(() => createToken(guest))).headers.get("cookie")!;
    assert((await readAnswer(scene, withHeaders(request, { cookie }))).includes(token));
  }));

Deno.test("a revoked token gets no stored answer", () =>
  inScene(async (scene) => {
    const authorization = `Bearer ${await createToken(scene.ada)}`;
    const request = await scene.catchRequest(() =>
      scene.guest.send("POST", "/api/submissions", PROGRAM, { authorization })
    );
    assert.match(await readAnswer(scene, request), /^201/);

    await scene.db.deleteFrom("tokens").execute();

    assert.match(await readAnswer(scene, request), /^401/);
  }));

Deno.test("a used reset link does not sign in again once its session has ended", () =>
  inScene(async (scene) => {
    const page = await openResetLink(scene);
    const request = await scene.catchRequest(() =>
      scene.guest.press(page, "Sign in without changes")
    );
    assert.match(await readAnswer(scene, request), /session=/);

    await scene.db.deleteFrom("sessions").execute();

    assert.doesNotMatch(await readAnswer(scene, request), /session=/);
  }));

Deno.test("neither the table nor the log holds a key, a cookie, a token or a name", () =>
  inScene(async (scene) => {
    const { guest, ada } = scene;
    const secrets = [BOB.email, BOB.password, "Signed in as"];
    for (
      const action of [
        () => guest.press("/account/sign-up", "Create account", BOB),
        () => createToken(ada),
      ]
    ) {
      const request = await scene.catchRequest(action);
      secrets.push(
        new URLSearchParams(new TextDecoder().decode(request.body)).get("idempotency-key")!,
      );
      secrets.push(
        (await readAnswer(scene, request)).match(/(?<=session=|truthlab_)[\w-]{43}/)![0],
      );
    }

    const rows = await scene.db.selectFrom("request_keys").selectAll().execute();
    const answers = rows.map(({ answer }) => Buffer.from(answer!, "base64"));
    const stored = JSON.stringify([rows, scene.log]) + answers.join();
    assert.deepEqual(secrets.filter((secret) => stored.includes(secret)), []);
    for (const row of rows) {
      const storedHashes = [row.key_hash, row.credential_hash, row.sender_hash, row.content_hash];
      for (const hash of storedHashes) {
        assert.throws(() => openAnswer(row.answer!, Buffer.alloc(32, hash, "base64url")));
      }
    }
  }));
