/** A fault that the site has noticed itself, such as a database that does not answer in time. */
export class StorageFaultError extends Error {
  override name = "StorageFaultError";

  constructor(readonly fault: "busy" | "cannot-open", message: string) {
    super(message);
  }
}

/**
 * SQLite's result codes for a database that cannot store data (https://sqlite.org/rescode.html).
 */
const SQLITE_FAULTS: Readonly<Record<number, string>> = {
  5: "busy",
  8: "read-only",
  10: "disk-error",
  11: "damaged",
  13: "full",
  14: "cannot-open",
  26: "no-database",
};

/**
 * Reasons by PostgreSQL error code (PostgreSQL documentation, appendix A) and by error code of
 * failed connections.
 */
const POSTGRES_FAULTS: Readonly<Record<string, string>> = {
  "53100": "full",
  "53200": "no-memory",
  "53300": "busy",
  "55P03": "busy",
  "57014": "busy",
  "25006": "read-only",
  "25P03": "cannot-open",
  "57P01": "cannot-open",
  "57P02": "cannot-open",
  "57P03": "cannot-open",
  "58030": "disk-error",
  EAI_AGAIN: "cannot-open",
  ECONNREFUSED: "cannot-open",
  ECONNRESET: "cannot-open",
  EHOSTUNREACH: "cannot-open",
  ENETUNREACH: "cannot-open",
  ENOTFOUND: "cannot-open",
  EPIPE: "cannot-open",
  ETIMEDOUT: "cannot-open",
};

/** Error messages of the `pg` package after a lost connection. These errors have no code. */
const LOST_CONNECTION_MESSAGES =
  /^(?:Connection terminated|Client (?:has encountered a connection error|was closed)|timeout ex)/;

/**
 * Returns the reason if an error means that the database cannot store data; otherwise undefined.
 */
export function findStorageFault(error: unknown): string | undefined {
  if (error instanceof StorageFaultError) return error.fault;
  // If a host has several addresses, there is one error for each of them.
  if (error instanceof AggregateError) return findStorageFault(error.errors[0]);
  const { code, errcode, syscall } = (error ?? {}) as Record<string, unknown>;
  // PostgreSQL removes its socket when it stops.
  if (code === "ENOENT" && syscall === "connect") return "cannot-open";
  if (typeof code === "string") {
    if (Object.hasOwn(POSTGRES_FAULTS, code)) return POSTGRES_FAULTS[code];
    // Class 08: connection exception.
    if (/^08...$/.test(code)) return "cannot-open";
  }
  if (
    code === undefined && error instanceof Error && LOST_CONNECTION_MESSAGES.test(error.message)
  ) {
    return "cannot-open";
  }
  if (code !== "ERR_SQLITE_ERROR" || typeof errcode !== "number") return undefined;
  // The lower byte is the primary result code.
  return SQLITE_FAULTS[errcode & 0xff];
}
