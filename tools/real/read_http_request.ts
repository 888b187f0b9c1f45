import type { Request } from "./client.ts";

const KEY_LENGTH_MAX = 100;
/** The range of numbers that the task of raft-kv promises. */
const [NUMBER_MIN, NUMBER_MAX] = [-10_000_000_000, 10_000_000_000];
const USAGE = "GET /KEY reads a key, PUT /KEY sets it to the number in the body, and POST /KEY " +
  "adds that number";

/** An HTTP request that gets an error. */
export class Refusal extends Error {
  constructor(readonly status: number, message: string) {
    super(message);
  }
}

/**
 * Turns an HTTP request into a command for the store.
 *
 * @throws Refusal
 */
export function readHttpRequest(method: string, target: string, body: string): Request {
  if (!["GET", "PUT", "POST"].includes(method)) {
    throw new Refusal(405, `The store has no ${method}: ${USAGE}`);
  }
  const key = readKey(target);
  if (method === "GET") return { op: "get", key };
  const number = /^[-+]?\d+$/.test(body.trim()) ? Number(body) : NaN;
  if (!(number >= NUMBER_MIN && number <= NUMBER_MAX)) {
    const range = [NUMBER_MIN, NUMBER_MAX].map((limit) => limit.toLocaleString("en-US"));
    throw new Refusal(400, `Send an integer from ${range.join(" to ")} as the body, as in -d 42`);
  }
  return method === "PUT" ? { op: "put", key, value: number } : { op: "add", key, amount: number };
}

function readKey(target: string): string {
  if (target === "/") throw new Refusal(400, `Name a key: ${USAGE}`);
  if (target.includes("?")) throw new Refusal(400, `The store takes no query: ${USAGE}`);
  let key: string;
  try {
    key = decodeURIComponent(target.slice(1));
  } catch {
    throw new Refusal(400, "The key is not valid in a URL: write % as %25");
  }
  if (key.length <= KEY_LENGTH_MAX) return key;
  throw new Refusal(414, `A key has at most ${KEY_LENGTH_MAX} characters`);
}
