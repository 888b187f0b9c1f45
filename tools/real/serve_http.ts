import { hash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { join } from "node:path";
import { ANSWER_MS_MAX, type Call } from "./client.ts";
import type { Cluster, ClusterNode } from "./cluster.ts";
import { listenOnLoopback } from "./endpoint.ts";
import { readHttpRequest, Refusal } from "./read_http_request.ts";
import { createSecret } from "./secret.ts";
import { toPrintableJson } from "@/lib/control_characters.ts";

/** Name of the client that makes the HTTP requests. */
export const CURL = "curl";
/** Maximum length of a history. */
export const OPERATIONS_MAX = 1_000_000;

const BODY_BYTES_MAX = 100;
const WAITING_MAX = 100;

export interface HttpOptions {
  /** The ports to try, one for each node. Default, and if a port is taken: any free one. */
  readonly preferredPorts?: readonly number[];
  /** Called when a request's command has its answer, or has timed out. */
  readonly onCall?: (call: Call) => void;
}

export interface HttpServers {
  /** In the order of the nodes. */
  readonly ports: readonly number[];
  /** The file from which `curl -K` reads the header with the token. */
  readonly tokenPath: string;
  /** The value of that header. */
  readonly authorization: string;
  close(): Promise<void>;
}

/**
 * Opens an HTTP port for each node. The ports belong to this process, since the history must keep a
 * request even if its node is killed. A request needs the run's token, which keeps out other users
 * and web pages.
 */
export async function serveHttp(cluster: Cluster, options: HttpOptions = {}): Promise<HttpServers> {
  const authorization = `Bearer ${createSecret()}`;
  const tokenPath = join(cluster.folder, "auth");
  writeFileSync(tokenPath, `header = "Authorization: ${authorization}"\n`, { mode: 0o600 });
  const askAsOwner = async (node: ClusterNode, request: IncomingMessage) => {
    // Comparing hashes keeps the time that it takes from giving the token away.
    if (hash("sha256", request.headers.authorization ?? "") !== hash("sha256", authorization)) {
      throw new Refusal(401, "Send this run's token: copy a curl line from its terminal");
    }
    return await askStore(cluster, node, request);
  };
  const servers = cluster.nodes.map((node) =>
    createServer(async (request, response) => {
      const [status, content] = await askAsOwner(node, request).then((call) => {
        options.onCall?.(call);
        return [200, describeAnswer(call)] as const;
      }).catch((error) => [error.status ?? 400, { error: error.message }] as const);
      response.writeHead(status, {
        "Content-Type": "application/json",
        "X-Content-Type-Options": "nosniff",
        ...status !== 200 && { Connection: "close" },
      }).end(`${toPrintableJson(content)}\n`);
    })
  );
  const ports = await Promise.all(
    servers.map((server, index) =>
      listenOnLoopback(server, options.preferredPorts?.[index] ?? 0)
        .catch(() => listenOnLoopback(server, 0))
    ),
  );
  const close = async () => void await Promise.all(servers.map(closeServer));
  return { ports, tokenPath, authorization, close };
}

/** @throws Refusal */
async function askStore(cluster: Cluster, node: ClusterNode, http: IncomingMessage): Promise<Call> {
  const request = readHttpRequest(http.method!, http.url!, await readBody(http));
  const { client } = cluster;
  if (node.process === undefined) {
    throw new Refusal(503, `${node.id} is down: ask another node, or press r to restart it`);
  }
  if (client.waitingCount >= WAITING_MAX) {
    throw new Refusal(429, `${WAITING_MAX} commands are waiting already: try again later`);
  }
  if (client.history.length >= OPERATIONS_MAX) {
    const count = OPERATIONS_MAX.toLocaleString("en-US");
    throw new Refusal(507, `The history is full, with ${count} operations: press q to check it`);
  }
  return await client.ask(CURL, node.id, request);
}

function readBody(request: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    let body = "";
    request.setEncoding("latin1").on("error", reject).on("end", () => resolve(body));
    request.on("data", (part) => {
      if (body.length + part.length <= BODY_BYTES_MAX) body += part;
      else reject(new Refusal(413, `A body has at most ${BODY_BYTES_MAX} bytes: send one integer`));
    });
  });
}

/** @throws Refusal if there is no answer. */
function describeAnswer({ input: { op }, output, answer }: Call): object {
  if (answer === undefined) {
    throw new Refusal(
      504,
      `No node answered within ${ANSWER_MS_MAX / 1000} seconds. Are two of them running?` +
        (op === "get" ? "" : " The write may still take effect."),
    );
  }
  return { ...op === "get" ? { value: output ?? null } : { ok: true }, answeredBy: answer.from };
}

function closeServer(server: Server): Promise<unknown> {
  const closed = new Promise((resolve) => server.close(resolve));
  server.closeAllConnections();
  return closed;
}
