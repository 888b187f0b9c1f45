import pg from "pg";
import { CONNECT_MS_MAX } from "./postgres_database.ts";

/** Channel that all processes of a site listen to. */
const NOTIFICATION_CHANNEL = "truthlab";
/** Delay before reconnecting. */
const RECONNECT_DELAY_MS = 1_000;
/** Number of times that `hasOwnSession` asks, since other clients of a pooler can mislead it. */
const SESSION_SAMPLES = 10;

/** Sends messages to the other processes that share the database. */
export interface PeerConnection {
  /** Sends a message to all other processes. Processes that are not connected miss it. */
  notify(text: string): void;
  close(): Promise<void>;
}

export interface PeerConnectionOptions {
  readonly url: string;
  /**
   * Called with each message, and with undefined after a reconnect, since messages may have been
   * missed.
   */
  readonly onMessage: (text: string | undefined) => void;
  readonly log: (line: Record<string, unknown>) => void;
}

/**
 * Connects to the other processes through PostgreSQL's NOTIFY (at most 8,000 bytes per message).
 * Messages only make updates faster: all data is also in the tables. If the database does not
 * answer, it keeps trying in the background.
 */
export async function connectToPeers(options: PeerConnectionOptions): Promise<PeerConnection> {
  const connection = new PostgresNotifications(options);
  await connection.connect();
  return connection;
}

function createClient(url: string): pg.Client {
  return new pg.Client({
    connectionString: url,
    application_name: "truthlab news",
    connectionTimeoutMillis: CONNECT_MS_MAX,
    query_timeout: CONNECT_MS_MAX,
    // A process that only listens would otherwise never notice a lost network.
    keepAlive: true,
    keepAliveInitialDelayMillis: CONNECT_MS_MAX,
  });
}

/**
 * Returns false behind a pooler in transaction mode, which does not support LISTEN. There, a client
 * gets different server processes, or one that another client also gets. A wrong guess only costs
 * warnings in the pooler's log.
 */
async function hasOwnSession(client: pg.Client, url: string): Promise<boolean> {
  const readPid = async (each: pg.Client): Promise<number> =>
    (await each.query("select pg_backend_pid() as pid")).rows[0].pid;
  const pid = await readPid(client);
  // A pooler gives its clients process ids of its own.
  if (pid === (client as { processID?: number }).processID) return true;
  const other = createClient(url).on("error", () => {});
  try {
    await other.connect();
    for (let round = 0; round < SESSION_SAMPLES; round++) {
      // Twice in a row, since a pooler may take turns with two server processes.
      if (await readPid(client) !== pid || await readPid(client) !== pid) return false;
      if (await readPid(other) === pid) return false;
    }
    return true;
  } finally {
    await other.end();
  }
}

class PostgresNotifications implements PeerConnection {
  readonly #options: PeerConnectionOptions;
  readonly #senderId = crypto.randomUUID();
  #client: pg.Client | undefined;
  #reconnectTimer: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;

  constructor(options: PeerConnectionOptions) {
    this.#options = options;
  }

  /** Never throws: after a failure, it tries again later. */
  async connect(): Promise<void> {
    const { url, onMessage } = this.#options;
    let client: pg.Client | undefined;
    try {
      client = createClient(url);
      client.on("notification", ({ payload = "" }) => {
        const [sender, ...rest] = payload.split(" ");
        if (sender !== this.#senderId) onMessage(rest.join(" "));
      });
      client.on("error", (error) => this.#handleLostConnection(client!, error));
      await client.connect();
      if (await hasOwnSession(client, url)) await client.query(`listen ${NOTIFICATION_CHANNEL}`);
      if (!this.#isClosed) return void (this.#client = client);
    } catch {
      this.#reconnectLater();
    }
    client?.end().catch(() => {});
  }

  notify(text: string): void {
    const client = this.#client;
    client?.query("select pg_notify($1, $2)", [NOTIFICATION_CHANNEL, `${this.#senderId} ${text}`])
      .catch((error) => this.#handleLostConnection(client, error));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#reconnectTimer);
    await this.#client?.end();
  }

  /**
   * Reconnects after a lost connection. If it is lost during a query, this is called twice: by the
   * connection and by the query.
   */
  #handleLostConnection(client: pg.Client, error: unknown): void {
    if (this.#isClosed || this.#client !== client) return;
    this.#client = undefined;
    this.#options.log({ level: "warn", event: "news-lost", error: String(error) });
    client.end().catch(() => {});
    this.#reconnectLater();
  }

  #reconnectLater(): void {
    if (this.#isClosed) return;
    this.#reconnectTimer = setTimeout(async () => {
      await this.connect();
      if (this.#client !== undefined) this.#options.onMessage(undefined);
    }, RECONNECT_DELAY_MS);
  }
}
