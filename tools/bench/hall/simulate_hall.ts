/** Learners in a lecture hall, who share one address. */
import { Agent, type IncomingMessage, request } from "node:http";
import { finished } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import PQueue from "p-queue";

export interface Hall {
  readonly url: string;
  readonly learnerCount: number;
  /** Learners arrive evenly over this time. */
  readonly arrivalMs: number;
  /** Requests that are still open after this time are given up. */
  readonly durationMs: number;
  readonly joinCode: string;
  /** The paths that a browser requests on its first visit. */
  readonly paths: readonly string[];
  readonly program: { readonly slug: string; readonly language: string; readonly source: string };
}

/** As in browsers with HTTP/1. */
const CONNECTIONS_PER_LEARNER = 6;

/**
 * Lets each learner join, load a first visit, save a draft and submit. Each also starts a download of
 * Python that never ends. Returns what was refused or has failed.
 */
export async function simulateHall(hall: Hall): Promise<string[]> {
  const failures: string[] = [];
  const agents: Agent[] = [];
  const signal = AbortSignal.timeout(hall.durationMs);
  await Promise.all(Array.from({ length: hall.learnerCount }, async (_, number) => {
    await sleep(hall.arrivalMs * number / hall.learnerCount);
    const agent = new Agent({ keepAlive: true });
    agents.push(agent);
    await visit(hall, number, createClient(hall.url, agent, signal))
      .catch((error) => failures.push(String(error)));
  }));
  for (const agent of agents) agent.destroy();
  return failures;
}

async function visit(
  { joinCode, paths, program }: Hall,
  number: number,
  open: Open,
): Promise<void> {
  const send: Open = async (...args) => {
    const response = await open(...args);
    await finished(response.resume());
    return response;
  };
  const password = `the password of ${number}`;
  const email = `learner${number}@example.org`;
  const form = new URLSearchParams({ name: `Learner ${number}`, code: joinCode, email, password });
  await send("POST", "/account/sign-up", form);
  await open("GET", paths.find((path) => /^\/images\/python-/.test(path))!);
  await new PQueue({ concurrency: CONNECTIONS_PER_LEARNER })
    .addAll(paths.map((path) => () => send("GET", path)));
  await send("PUT", `/api/exercises/${program.slug}/draft?language=${program.language}`, program);
  await send("POST", "/api/submissions", program);
}

/** Resolves before the body is read. Throws if the request is refused. */
type Open = (method: string, path: string, body?: object) => Promise<IncomingMessage>;

/** Unlike `fetch`, it does not unpack responses, which would take more time than serving them. */
function createClient(url: string, agent: Agent, signal: AbortSignal): Open {
  let cookie = "";
  return (method, path, body) =>
    new Promise((resolve, reject) => {
      const isForm = body instanceof URLSearchParams;
      const type = isForm ? "application/x-www-form-urlencoded" : "application/json";
      const headers = { cookie, "origin": url, "accept-encoding": "gzip", "content-type": type };
      const options = { method, headers, agent, signal: AbortSignal.any([signal]) };
      request(url + path, options, (response) => {
        response.on("error", reject);
        const cookies = response.headers["set-cookie"]?.map((text) => text.split(";")[0]);
        cookie = cookies?.join("; ") ?? cookie;
        if (response.statusCode! < 400) resolve(response);
        else reject(new Error(`${method} ${path}: ${response.statusCode}`));
      }).on("error", reject).end(isForm ? String(body) : JSON.stringify(body));
    });
}
