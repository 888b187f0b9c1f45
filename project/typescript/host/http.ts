/** The store's front door: each HTTP request becomes a command. */
import { hash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import process from "node:process";
import { text } from "node:stream/consumers";
import type { Command } from "../store/api.ts";
import { STALL_ADVICE } from "./advice.ts";
import type { Client } from "./client.ts";
import type { Cluster } from "./network.ts";
import type { Replica } from "./replica.ts";

const KEY = /^[\w.-]{1,100}$/;
const NUMBER = /^-?\d{1,10}$/;
const NUMBER_ADVICE = "Send an integer of up to 10 digits, with a Content-Length.";
const BODY_BYTES_MAX = 100;

type Response = [status: number, body: object];
type Node = { readonly id: string; readonly client: Client; readonly replica: Replica };

/**
 * Serves only requests with a token, which curl reads from a file in data/. Each start has a new
 * token, so a stranger who takes this port while the node is down gets a worthless one.
 *
 * @returns a command that sends a request.
 */
export async function serveHttp({ host, httpPort }: Cluster[string], node: Node): Promise<string> {
  const authorization = `Bearer ${randomBytes(32).toString("hex")}`;
  const tokenPath = `data/${node.id}.auth`;
  const curl = `curl -K ${tokenPath} ${host}:${httpPort}/`;
  const refusal: Response = [401, { error: `Send this node's token, as in: ${curl}` }];
  const server = createServer(async (request, response) => {
    // Comparing hashes keeps the time that it takes from giving the token away.
    const isOwner = hash("sha256", request.headers.authorization ?? "") ===
      hash("sha256", authorization);
    const [status, body] = isOwner ? await respond(request, node) : refusal;
    response.writeHead(status, { "Content-Type": "application/json" });
    response.end(`${JSON.stringify(body)}\n`);
  });
  await once(server.listen(httpPort, host), "listening");
  writeFileSync(tokenPath, `header = "Authorization: ${authorization}"\n`);
  return curl;
}

async function respond(request: IncomingMessage, { client, replica }: Node): Promise<Response> {
  const key = request.url!.slice(1);
  if (key === "" && request.method === "GET") {
    const { term, isLeader } = replica.role;
    return [200, { pid: process.pid, term, isLeader, entries: replica.appliedIndex }];
  }
  if (!KEY.test(key)) return [400, { error: "A key has 1 to 100 letters, digits, _, . or -." }];
  const id = client.createId();
  if (request.method === "GET") return await ask(client, { id, op: "get", key });
  if (request.method !== "PUT" && request.method !== "POST") {
    return [405, { error: "Use GET to read, PUT to set, or POST to add." }];
  }
  const number = await readNumber(request);
  if (number === undefined) return [400, { error: NUMBER_ADVICE }];
  if (request.method === "PUT") return await ask(client, { id, op: "put", key, value: number });
  return await ask(client, { id, op: "add", key, amount: number });
}

async function readNumber(request: IncomingMessage): Promise<number | undefined> {
  const isShort = Number(request.headers["content-length"]) <= BODY_BYTES_MAX;
  const body = isShort ? await text(request).catch(() => "") : "";
  return NUMBER.test(body.trim()) ? Number(body) : undefined;
}

async function ask(client: Client, command: Command): Promise<Response> {
  const answer = await client.ask(command);
  if (answer !== undefined) return [200, answer];
  return [504, { error: `No node answered. A write may still take effect. ${STALL_ADVICE}` }];
}
