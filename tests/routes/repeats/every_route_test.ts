/**
 * Every request that changes something can be repeated: it takes effect once, and each copy gets the
 * first answer. A new route needs a case in one of the files beside this one.
 */
import assert from "node:assert/strict";
import { FORM_KEY_FIELD } from "@/lib/form_key.ts";
import { SITE_ROUTES } from "@/tests/server/visitors.ts";
import { ACCOUNT_CASES } from "./account_cases.ts";
import { LEARNER_CASES } from "./learner_cases.ts";
import { PLATFORM_CASES } from "./platform_cases.ts";
import {
  type CaughtRequest,
  deliver,
  inScene,
  readTables,
  type RepeatCase,
  type Scene,
  withCookiesOf,
} from "./scene.ts";
import { STAFF_CASES } from "./staff_cases.ts";

const CASES = { ...ACCOUNT_CASES, ...LEARNER_CASES, ...STAFF_CASES, ...PLATFORM_CASES };

/** A learning platform writes these forms, so they have no key. A launch works only once. */
const SENT_BY_PLATFORMS = ["POST /lti/login", "POST /lti/launch"];

/** Cases that change neither the database nor a cookie, but only compute an answer. */
const CHANGING_NOTHING = [
  "POST /api/shares/:id/plays",
  "POST /api/submissions/:id/plays",
  "POST /lti/links",
  "POST /teach/platforms, create link",
];

Deno.test("every route that can change something has a case", () => {
  const changing = SITE_ROUTES.filter(({ pattern }) => pattern !== "/metrics")
    .flatMap(({ pattern, methods }) => methods.map((method) => `${method} ${pattern}`))
    .filter((route) => !/^(?:GET|HEAD|OPTIONS) /.test(route));
  const tested = Object.keys(CASES).map((name) => name.split(",")[0]);

  assert.deepEqual(new Set([...tested, ...SENT_BY_PLATFORMS]), new Set(changing));
});

for (const [name, prepare] of Object.entries(CASES)) {
  Deno.test(`${name}: takes effect once, however it is repeated`, async () => {
    const faults: string[] = [];
    let once: Effect;
    await inScene(async (scene) => {
      const request = await catchCase(scene, name, prepare);
      const before = await readTables(scene);
      const first = await deliver(scene.processes[0], request);
      const outcome = await readOutcome(first);
      const after = await readTables(scene);
      assert(first.status < 400, `It gets ${first.status}: ${findMessage(outcome.body)}`);
      const isChange = listChanged(before, after).length > 0 || outcome.cookies.length > 0;
      assert.equal(isChange, !CHANGING_NOTHING.includes(name), "It must change something");
      if (!hasKey(request)) faults.push("it has no key");
      once = { status: first.status, rowCounts: countRows(after) };

      const repeats = { "in a row": withCookiesOf(request, first), "answer lost": request };
      for (const [way, repeat] of Object.entries(repeats)) {
        const before = await readTables(scene);
        const again = await readOutcome(await deliver(scene.processes[1], repeat));
        const changed = listChanged(before, await readTables(scene));
        if (changed.length > 0) faults.push(`${way}: changes ${changed.join(", ")} again`);
        for (const part of listChanged(outcome, again)) faults.push(`${way}: other ${part}`);
      }
    });
    await inScene(async (scene) => {
      const request = await catchCase(scene, name, prepare);
      const answers = await Promise.all(scene.processes.map((each) => deliver(each, request)));
      const [one, other] = await Promise.all(answers.map(readOutcome));
      const changed = listChanged(once.rowCounts, countRows(await readTables(scene)));
      if (changed.length > 0) faults.push(`at once: changes ${changed.join(", ")} again`);
      if (one.status !== once.status) faults.push("at once: other status");
      for (const part of listChanged(one, other)) faults.push(`at once: other ${part}`);
    });

    assert.deepEqual(faults, []);
  });
}

/** The effect of one send, as far as it is the same in every scene: ids and times are not. */
interface Effect {
  readonly status: number;
  readonly rowCounts: Record<string, number>;
}

async function catchCase(scene: Scene, name: string, prepare: RepeatCase): Promise<CaughtRequest> {
  const request = await scene.catchRequest(await prepare(scene));
  const [method, pathname] = name.split(/[ ,]/);
  assert.equal(request.method, method);
  assert(new URLPattern({ pathname }).test(request.url), `The case sends to ${request.url}`);
  return request;
}

function hasKey({ headers, body }: CaughtRequest): boolean {
  return headers.has("Idempotency-Key") || new TextDecoder().decode(body).includes(FORM_KEY_FIELD);
}

async function readOutcome(answer: Response) {
  const { status, headers } = answer;
  return {
    status,
    location: headers.get("Location"),
    policy: headers.get("Content-Security-Policy"),
    cookies: headers.getSetCookie().filter((cookie) => !cookie.includes("last-form=")),
    body: await answer.text(),
  };
}

function findMessage(body: string): string {
  return body.match(/role="alert".{0,400}/s)?.[0] ?? body.slice(0, 400);
}

/** Lists the properties in which two objects differ. */
function listChanged<Value extends object>(one: Value, other: Value): string[] {
  const names = Object.keys(one) as (keyof Value & string)[];
  return names.filter((name) => JSON.stringify(one[name]) !== JSON.stringify(other[name]));
}

function countRows(tables: Record<string, string[]>): Record<string, number> {
  return Object.fromEntries(Object.entries(tables).map(([name, rows]) => [name, rows.length]));
}
