import { removeUrlSecrets } from "./database_url.ts";

/** Explains in one line why the database cannot be used, and what to do. */
export class DatabaseError extends Error {
  override name = "DatabaseError";
}

const UNTRUSTED_CERTIFICATE_ADVICE = "its certificate is not trusted: name the file of its " +
  "certificate authority in DATABASE_URL, with ?sslmode=verify-full&sslrootcert=FILE";

const MIXED_TABLES_ADVICE =
  "it has other tables than Truthlab expects: for a new site, use an empty " +
  "database; after an incomplete restore, restore the backup again (see docs/postgresql.md)";

/**
 * Advice for operators, by system error code or PostgreSQL error code (PostgreSQL documentation,
 * appendix A).
 */
const ADVICE_BY_ERROR_CODE: Readonly<Record<string, string>> = {
  EACCES: "this user may not connect to it: check the permissions of the socket and its folder",
  ENOENT: "no server has a socket there: start it, or correct the folder and port in DATABASE_URL",
  ECONNREFUSED: "no server answers there: start it, or correct DATABASE_URL",
  ENOTFOUND: "there is no such host: correct DATABASE_URL",
  ETIMEDOUT: "it does not answer in time: check the network",
  DEPTH_ZERO_SELF_SIGNED_CERT: UNTRUSTED_CERTIFICATE_ADVICE,
  SELF_SIGNED_CERT_IN_CHAIN: UNTRUSTED_CERTIFICATE_ADVICE,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNTRUSTED_CERTIFICATE_ADVICE,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNTRUSTED_CERTIFICATE_ADVICE,
  "28P01": "the password is wrong: correct DATABASE_URL",
  "28000": "it rejects this user: check its pg_hba.conf",
  "3D000": "this database does not exist: create an empty one",
  "42501": "this user cannot create tables: make it the owner of the database",
  "42701": MIXED_TABLES_ADVICE,
  "42P01": MIXED_TABLES_ADVICE,
  "42P07": MIXED_TABLES_ADVICE,
  "53100": "its disk is full: free some space",
  "55P03": "another process keeps it locked, for example to migrate it",
  "53300": "it has too many connections: increase its max_connections",
};

/**
 * Explains in one line why a PostgreSQL database cannot be used, without revealing its password.
 */
export function describeDatabaseError(error: unknown, url: string): string {
  const { code = "", message, syscall } = findFirstError(error);
  // Such as a missing certificate. The message names the file.
  const isAboutFile = syscall === "open";
  const reason = (isAboutFile ? undefined : ADVICE_BY_ERROR_CODE[code]) ?? message ?? String(error);
  return `Cannot use the database ${removeUrlSecrets(url)}: ${reason}`;
}

/**
 * PostgreSQL's error code for a character that its texts cannot contain, such as NUL (PostgreSQL
 * documentation, appendix A).
 */
const CHARACTER_NOT_IN_REPERTOIRE = "22021";

/**
 * Returns whether a database error was caused by a character in the request that texts cannot
 * contain.
 */
export function hasNullCharacterError(error: unknown): boolean {
  return (error as { code?: unknown } | null)?.code === CHARACTER_NOT_IN_REPERTOIRE;
}

/**
 * Returns the first error of a failed connection. If a host has several addresses, there is one for
 * each of them.
 */
function findFirstError(error: unknown): Partial<NodeJS.ErrnoException> {
  const first = error instanceof AggregateError ? error.errors[0] : error;
  return (first ?? {}) as Partial<NodeJS.ErrnoException>;
}
