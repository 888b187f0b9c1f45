import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** What the proxy does with a request. */
export type ProxyMode =
  | "pass"
  /** Closes the connection. The site never sees the request. */
  | "refuse"
  /** Keeps the connection open and silent. The site never sees the request. */
  | "hang"
  /** Delivers the request after three seconds. */
  | "delay"
  /** Delivers the request, and closes the connection when the site begins to answer. */
  | "cut answer";

/** An unreliable network in front of a site. Unlike `setOffline()`, it affects service workers too. */
export interface TestProxy extends Disposable {
  /** URL to use instead of the site's, without a slash at the end. */
  readonly url: string;
  /** All requests so far, in any mode, such as `GET /chapter?from=search`. */
  readonly requests: readonly string[];
  /**
   * Sets the mode for later requests. Chromium repeats a request by itself, even a POST, if a
   * connection that it has used before closes without an answer.
   *
   * @param pattern limits the mode to matching requests, such as `/^POST /`. The others pass.
   */
  setMode(mode: ProxyMode, pattern?: RegExp): void;
  /** Closes all connections. Until then, those that hang use up a browser's six connections. */
  cut(): void;
}

const DELAY_MS = 3_000;
/** A client sends a request only after the previous answer, so this is at the start of a packet. */
const REQUEST_LINE_PATTERN = /^([A-Z]+ \S+) HTTP\/1\.1\r\n/;

/** Starts a TCP proxy for a site on this machine, in the mode "pass". */
export async function startProxy(site: { readonly url: string }): Promise<TestProxy> {
  const clients = new Set<Socket>();
  const requests: string[] = [];
  let rule: { readonly mode: ProxyMode; readonly pattern: RegExp } = { mode: "pass", pattern: /^/ };
  const server = createServer((client) => {
    clients.add(client);
    client.on("close", () => clients.delete(client));
    forward(client, Number(new URL(site.url).port), (request) => {
      requests.push(request);
      return rule.pattern.test(request) ? rule.mode : "pass";
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cut = () => clients.forEach((client) => client.destroy());
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    setMode: (mode, pattern = /^/) => void (rule = { mode, pattern }),
    cut,
    [Symbol.dispose]() {
      cut();
      server.close();
    },
  };
}

function forward(client: Socket, port: number, chooseMode: (request: string) => ProxyMode): void {
  const site = connect(port, "127.0.0.1");
  let mode: ProxyMode = "pass";
  client.on("data", (bytes: Buffer) => {
    const request = bytes.toString("latin1").match(REQUEST_LINE_PATTERN)?.[1];
    if (request !== undefined) mode = chooseMode(request);
    if (mode === "refuse") client.destroy();
    else if (mode === "delay") setTimeout(() => site.write(bytes), DELAY_MS);
    else if (mode !== "hang") site.write(bytes);
  });
  site.on("data", (bytes: Buffer) => {
    if (mode === "cut answer") client.destroy();
    else client.write(bytes);
  });
  client.on("close", () => site.destroy());
  site.on("close", () => {
    if (mode !== "hang") client.end();
  });
  for (const socket of [client, site]) {
    socket.setNoDelay();
    socket.on("error", () => {});
  }
}
