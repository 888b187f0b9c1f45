import {
  CompiledQuery,
  type DatabaseConnection,
  type QueryResult,
  SelectQueryNode,
  type SqliteDatabase,
  SqliteDriver,
  type TransactionSettings,
} from "kysely";
import { giveWay, mustGiveWay } from "@/server/give_way.ts";

/** An open SQLite file, to which a second connection can be opened for reading. */
export interface SqliteFile extends SqliteDatabase {
  openReader(): SqliteDatabase;
}

/**
 * A driver that lets other requests run between two statements, as in PostgreSQL. Kysely's own has
 * one connection, whose statements are synchronous, so the whole site would wait for a long job.
 *
 * A transaction holds up only other writers. Meanwhile, queries use a second connection, which sees
 * the last committed state (https://sqlite.org/wal.html#concurrency).
 */
export class ConcurrentSqliteDriver extends SqliteDriver {
  readonly #file: SqliteFile;
  #reader: Promise<Reader> | undefined;
  /** Number of sessions that have the writing connection, or wait for it. */
  #writerCount = 0;
  /** Resolves when the last of these sessions ends. */
  #lastTurn: Promise<void> = Promise.resolve();

  constructor(file: SqliteFile) {
    super({ database: file });
    this.#file = file;
  }

  override async acquireConnection(): Promise<DatabaseConnection> {
    const writer = await super.acquireConnection();
    return new Session(writer, {
      waitForTurn: () => this.#waitForTurn(),
      read: async (query) => {
        // Check right before the query, or all those of a `Promise.all` would pass together.
        while (mustGiveWay()) await giveWay();
        if (this.#writerCount === 0) return await writer.executeQuery(query);
        const reader = await (this.#reader ??= connect(this.#file.openReader()));
        while (mustGiveWay()) await giveWay();
        return await reader.connection.executeQuery(query);
      },
    });
  }

  /** A read-only transaction gets a connection of its own, since it keeps seeing an old state. */
  override async beginTransaction(
    session: DatabaseConnection,
    settings?: TransactionSettings,
  ): Promise<void> {
    if (settings?.accessMode !== "read only") return await super.beginTransaction(session);
    (session as Session).snapshot = await connect(this.#file.openReader());
    await session.executeQuery(CompiledQuery.raw("begin deferred"));
  }

  override releaseConnection(session?: DatabaseConnection): Promise<void> {
    (session as Session).end();
    return Promise.resolve();
  }

  override async destroy(): Promise<void> {
    await this.#lastTurn;
    // Close the writer last: the last connection moves the write-ahead log into the file.
    (await this.#reader)?.close();
    await super.destroy();
  }

  async #waitForTurn(): Promise<() => void> {
    const previousTurn = this.#lastTurn;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#lastTurn = promise;
    this.#writerCount++;
    await previousTurn;
    return () => {
      this.#writerCount--;
      resolve();
    };
  }
}

interface Reader {
  readonly connection: DatabaseConnection;
  close(): void;
}

async function connect(database: SqliteDatabase): Promise<Reader> {
  const driver = new SqliteDriver({ database });
  await driver.init();
  return { connection: await driver.acquireConnection(), close: () => database.close() };
}

interface SharedConnections {
  /** Waits until the writing connection is free. Returns a function that frees it again. */
  waitForTurn(): Promise<() => void>;
  /** Runs a query without waiting. */
  read<Row>(query: CompiledQuery): Promise<QueryResult<Row>>;
}

/**
 * A single statement or a transaction. It has the writing connection from its first statement that
 * is not a query until it ends.
 */
class Session implements DatabaseConnection {
  snapshot: Reader | undefined;
  #turn: Promise<() => void> | undefined;

  constructor(
    private readonly writer: DatabaseConnection,
    private readonly shared: SharedConnections,
  ) {}

  async executeQuery<Row>(query: CompiledQuery): Promise<QueryResult<Row>> {
    if (this.snapshot !== undefined) {
      await giveWay();
      return await this.snapshot.connection.executeQuery(query);
    }
    const isQuery = SelectQueryNode.is(query.query) || /^\s*select\b/.test(query.sql);
    if (!isQuery) return await this.#executeInTurn(query);
    const result = this.#turn === undefined
      ? await this.shared.read<Row>(query)
      : await this.#executeInTurn<Row>(query);
    // The work on a large result often takes as long as its query.
    await giveWay();
    return result;
  }

  async #executeInTurn<Row>(query: CompiledQuery): Promise<QueryResult<Row>> {
    await (this.#turn ??= this.shared.waitForTurn());
    await giveWay();
    return await this.writer.executeQuery(query);
  }

  async *streamQuery<Row>(query: CompiledQuery): AsyncIterableIterator<QueryResult<Row>> {
    yield await this.executeQuery<Row>(query);
  }

  end(): void {
    this.snapshot?.close();
    this.#turn?.then((endTurn) => endTurn());
  }
}
