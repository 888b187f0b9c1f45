/** A site with two web processes and a class, in which a request can be caught and sent again. */
import assert from "node:assert/strict";
import { sql } from "kysely";
import { createApp } from "@/server/site/app.ts";
import { replaceDraft } from "@/server/submissions/save_draft.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { createVisitor, SITE, type Visitor } from "./visitor.ts";

export const { slug } = FAKE_EXERCISE;
export const ADA = { email: "ada@uni.example", password: "correct horse battery" };

type Handler = (request: Request, info?: Deno.ServeHandlerInfo) => Promise<Response>;

/** A request that can be sent any number of times. */
export interface CaughtRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Headers;
  readonly body: Uint8Array<ArrayBuffer>;
}

export interface Scene extends FakeSite {
  /** Two web processes that share the database. */
  readonly processes: readonly [Handler, Handler];
  /** A signed-in member of the class, with the password `ADA`. */
  readonly ada: Visitor & { readonly id: string };
  readonly owner: Visitor;
  /** A visitor without cookies. */
  readonly guest: Visitor;
  readonly cohortId: string;
  /** Path of the class's pages for staff. */
  readonly cohort: string;
  /** Handles the requests of all visitors to other hosts. */
  otherHost?: Handler;
  /** Passes a request to the site or to the other host. */
  send(request: Request): Promise<Response>;
  /** Runs an action up to its first changing request to the site, which is not delivered. */
  catchRequest(action: () => Promise<unknown>): Promise<CaughtRequest>;
  /** Undoes something at the end of the scene. */
  defer(undo: () => void): void;
}

export function inScene(body: (scene: Scene) => Promise<void>): Promise<void> {
  return withFakeSite(async (site) => {
    using cleanup = new DisposableStack();
    site.grading.saveDraft = (learnerId, slug, draft) =>
      replaceDraft(site.db, { learnerId, slug }, draft);
    const processes = [createApp(site.services).handler(), createApp(site.services).handler()];
    let trap: { caught?: Request } | undefined;
    const send = (request: Request) => {
      if (!request.url.startsWith(SITE)) return scene.otherHost!(request);
      if (request.method === "GET" || trap === undefined) return processes[0](request);
      trap.caught = request;
      return Promise.reject(new Error("The request was caught"));
    };
    const scene: Scene = {
      ...site,
      ...await addPeople(site, send),
      processes: [processes[0], processes[1]],
      send,
      defer: (undo) => cleanup.defer(undo),
      async catchRequest(action) {
        trap = {};
        await action().catch((error) => assert(trap!.caught, error));
        const { caught } = trap;
        trap = undefined;
        assert(caught, "The action sent no changing request");
        const { url, method, headers } = caught;
        return { url, method, headers: new Headers(headers), body: await caught.bytes() };
      },
    };
    await body(scene);
  });
}

async function addPeople(site: FakeSite, send: Handler) {
  const [ada, guest] = [createVisitor(send), createVisitor(send)];
  const signUp = new URLSearchParams({ name: "Ada", ...ADA });
  await ada.browser.fetch(`${SITE}/account/sign-up`, { method: "POST", body: signUp });
  const { id } = await site.db.selectFrom("learners").select("id").executeTakeFirstOrThrow();
  const { cookie } = await createVisitorHeaders(site, "owner");
  const owner = createVisitor((request) => {
    request.headers.set("cookie", [cookie, request.headers.get("cookie") ?? []].flat().join("; "));
    return send(request);
  });
  const exercise = { slug, solutionsOpen: "never", dueAt: "2020-01-20T12:00:00.000Z" } as const;
  const cohortId = await joinClass(site.db, id, exercise);
  return { ada: { ...ada, id }, owner, guest, cohortId, cohort: `/teach/cohorts/${cohortId}` };
}

/** Sends a caught request to a process. */
export function deliver(process: Handler, { url, ...init }: CaughtRequest): Promise<Response> {
  return process(new Request(url, init));
}

/** Returns a request with other headers. An empty text removes a header. */
export function withHeaders(request: CaughtRequest, changes: Record<string, string>) {
  const headers = new Headers(request.headers);
  for (const [name, value] of Object.entries(changes)) {
    if (value === "") headers.delete(name);
    else headers.set(name, value);
  }
  return { ...request, headers };
}

/** Returns a request as its sender would repeat it after storing the cookies of an answer. */
export function withCookiesOf(request: CaughtRequest, answer: Response): CaughtRequest {
  const received = answer.headers.getSetCookie().map((cookie) => cookie.split(";")[0]);
  const pairs = [...request.headers.get("cookie")?.split("; ") ?? [], ...received];
  const cookies = new Map(pairs.map((pair) => [pair.split("=")[0], pair]));
  const cookie = [...cookies.values()].filter((pair) => !pair.endsWith("=")).join("; ");
  return withHeaders(request, { cookie });
}

/** Reads all rows by table, with the submissions of the fake grading. Leaves out the keys. */
export async function readTables({ db, grading }: FakeSite): Promise<Record<string, string[]>> {
  const tables: Record<string, string[]> = { graded: grading.all.map(({ id }) => id) };
  for (const { name } of await db.introspection.getTables()) {
    const { rows } = await sql`select * from ${sql.table(name)}`.execute(db);
    if (name !== "request_keys") tables[name] = rows.map((row) => JSON.stringify(row)).sort();
  }
  return tables;
}

/** Prepares a scene, and returns the action that sends the request to repeat. */
export type RepeatCase = (scene: Scene) => Action | Promise<Action>;
type Action = () => Promise<unknown>;

/** Cases by name: the method, the route, and after a comma the action if the route has several. */
export type RepeatCases = Readonly<Record<string, RepeatCase>>;
