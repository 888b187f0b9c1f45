import { sha256 } from "@/files/hash_files.ts";
import { isAtLeast, type Role } from "../roles.ts";
import { findOwnerWithoutCredentials } from "./account_queries.ts";
import {
  findLearner,
  insertLearnerIfMissing,
  promoteToAccount,
  renameLearner,
  type StoredLearner,
} from "@/server/learners/learners.ts";
import {
  deleteSession,
  deleteSessionsOfLearner,
  findSession,
  insertSession,
  recordSessionUse,
} from "./session_queries.ts";
import type { Database, SignInMethod } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { waitBriefly } from "@/server/db/wait_briefly.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import { createClientInfo } from "@/server/http/client_info.ts";
import { type CookieJar, createCookieJar } from "@/server/http/cookies.ts";
import { readInstructorToken, redeemInstructorToken } from "./instructor_token.ts";
import { generateLearnerName, UNNAMED_OWNER } from "@/server/learners/learner_name.ts";
import { openSigner, type Signer } from "@/server/http/signer.ts";
import type { Learner } from "@/server/learners/request_context.ts";

/** Identifies the learner behind a request, and issues and clears session cookies. */
export interface SessionService {
  learner(request: Request): Promise<Learner | undefined>;
  /** Returns the browser's anonymous learner, even while an account is signed in. */
  guest(request: Request): Promise<Learner | undefined>;
  /** Creates an anonymous learner, with a Set-Cookie header that identifies them. */
  newLearner(request: Request): Promise<{ learner: Learner; cookie: string }>;
  /** Signs a learner in, and ends the browser's previous session. Returns the Set-Cookie header. */
  signIn(request: Request, newSession: NewSession): Promise<string>;
  /** Ends the browser's session. Returns the Set-Cookie header. */
  signOut(request: Request): Promise<string>;
  /** Ends one session of a learner, all of them, or all except one. */
  end(learnerId: string, selector: SessionSelector): Promise<void>;
  /** Returns the Set-Cookie header that deletes the anonymous learner's cookie. */
  clearLearnerCookie(request: Request): string;
  /**
   * Signs in as owner with the instructor token. Returns the Set-Cookie headers, or undefined if
   * the token is wrong or no longer works.
   */
  signInAsOwner(request: Request, token: string): Promise<string[] | undefined>;
}

export type SessionSelector =
  | { readonly session: string }
  | { readonly exceptSession: string | undefined };

export interface NewSession {
  readonly learnerId: string;
  readonly role: Role;
  readonly means: SignInMethod;
  readonly tokenHash?: string;
}

interface SessionDependencies {
  readonly db: Database;
  readonly cookies: CookieJar;
  readonly dataDir: string;
  readonly signer: Signer;
  readonly now: () => number;
}

export const LEARNER_COOKIE = "learner";
export const SESSION_COOKIE = "session";
/**
 * Lifetime of the learner cookie, and of the session of a learner with an account: the maximum that
 * browsers allow. Anonymous learners are deleted after the same time.
 */
export const LEARNER_COOKIE_SECONDS = 400 * 24 * 3600;
/** Lifetime of a staff member's session: short, since staff can read other people's work. */
const STAFF_SESSION_SECONDS = 12 * 3600;
/** Maximum number of sessions for each learner. The ones used longest ago end first. */
export const SESSIONS_PER_LEARNER_MAX = 50;
/** Size of a session id. A multiple of three bytes needs no base64 padding. */
const SESSION_ID_BYTES = 33;
/** Minimum interval between updates of a session's last-used time. */
const LAST_USE_PRECISION_MS = 5 * 60_000;
const USER_AGENT_LENGTH_MAX = 300;

export async function createSessionService(options: {
  readonly db: Database;
  readonly dataDir: string;
  readonly isSecure?: (request: Request) => boolean;
  readonly now?: () => number;
}): Promise<SessionService> {
  const { db, dataDir, isSecure = createClientInfo().isSecure, now = Date.now } = options;
  const cookies = createCookieJar(isSecure);
  const services: SessionDependencies = {
    db,
    dataDir,
    cookies,
    now,
    signer: await openSigner(dataDir),
  };
  return {
    learner: async (request) =>
      await findSignedInLearner(services, request) ?? await findAnonymousLearner(services, request),
    guest: (request) => findAnonymousLearner(services, request),
    newLearner: (request) => createAnonymousLearner(services, request),
    signIn: (request, newSession) => signIn(services, request, newSession),
    async signOut(request) {
      const sessionSecret = cookies.readWithAnyPrefix(request, SESSION_COOKIE);
      if (sessionSecret !== undefined) await deleteSession(db, await sha256(sessionSecret));
      return cookies.createDeletionHeader(request, SESSION_COOKIE);
    },
    end: (learnerId, selector) =>
      "session" in selector
        ? deleteSession(db, selector.session, learnerId)
        : deleteSessionsOfLearner(db, learnerId, selector.exceptSession),
    clearLearnerCookie: (request) => cookies.createDeletionHeader(request, LEARNER_COOKIE),
    signInAsOwner: (request, token) => signInAsOwner(services, request, token),
  };
}

async function findSignedInLearner(
  { db, dataDir, cookies, now }: SessionDependencies,
  request: Request,
): Promise<Learner | undefined> {
  const secret = cookies.readWithAnyPrefix(request, SESSION_COOKIE);
  if (secret === undefined) return undefined;
  const idHash = await sha256(secret);
  const storedSession = await findSession(db, idHash);
  if (storedSession === undefined || Date.parse(storedSession.expires_at) <= now()) {
    return undefined;
  }
  // A session that was opened with an instructor token ends when there is a new token.
  if (
    storedSession.token_hash !== null &&
    storedSession.token_hash !== (await readInstructorToken(dataDir))?.hash
  ) {
    return undefined;
  }
  if (Date.parse(storedSession.used_at) + LAST_USE_PRECISION_MS < now()) {
    await updateLastUse(db, idHash, new Date(now()).toISOString());
  }
  const siteRole = storedSession.site_role ?? undefined;
  return { ...toLearner(storedSession), siteRole, sessionId: idHash, means: storedSession.means };
}

/** Updates a session's last-used time. Ignores a full disk, since pages must still be readable. */
async function updateLastUse(db: Database, idHash: string, usedAt: string): Promise<void> {
  try {
    await waitBriefly(db, recordSessionUse(db, idHash, usedAt));
  } catch (error) {
    if (findStorageFault(error) === undefined) throw error;
  }
}

/**
 * Returns the anonymous learner of the signed cookie, never one with an account: the cookie cannot
 * be revoked.
 */
async function findAnonymousLearner(
  services: SessionDependencies,
  request: Request,
): Promise<Learner | undefined> {
  const id = await readLearnerCookie(services, request);
  if (id === undefined) return undefined;
  const learner = await findLearner(services.db, id);
  if (learner !== undefined) return learner.account_since === null ? toLearner(learner) : undefined;
  return { id, name: await generateLearnerName(id), role: "learner", hasAccount: false };
}

function toLearner({ id, name, role, account_since }: StoredLearner): Learner {
  return { id, name, role, hasAccount: account_since !== null };
}

/** Returns a random id. None starts with "-", which a spreadsheet would read as a formula. */
function createLearnerId(): string {
  return crypto.getRandomValues(new Uint8Array(15)).toBase64({ alphabet: "base64url" }).replace(
    /^-/,
    "_",
  );
}

async function createAnonymousLearner(
  services: SessionDependencies,
  request: Request,
): Promise<{ learner: Learner; cookie: string }> {
  const id = createLearnerId();
  const prefix = services.cookies.readPrefix(request);
  const cookieValue = await services.signer.sign(`${prefix}${LEARNER_COOKIE}:${id}`);
  const learner = {
    id,
    name: await generateLearnerName(id),
    role: "learner",
    hasAccount: false,
  } as const;
  return {
    learner,
    cookie: services.cookies.createSetCookieHeader(request, LEARNER_COOKIE, {
      value: cookieValue,
      maxAge: LEARNER_COOKIE_SECONDS,
    }),
  };
}

async function signIn(
  services: SessionDependencies,
  request: Request,
  newSession: NewSession,
): Promise<string> {
  const { db, cookies, now } = services;
  const { learnerId, role, means, tokenHash = null } = newSession;
  const previousSession = cookies.readWithAnyPrefix(request, SESSION_COOKIE);
  const random = crypto.getRandomValues(new Uint8Array(SESSION_ID_BYTES));
  const secret = cookies.readPrefix(request) + random.toBase64({ alphabet: "base64url" });
  const lifetimeSeconds = isAtLeast(role, "assistant")
    ? STAFF_SESSION_SECONDS
    : LEARNER_COOKIE_SECONDS;
  const nowMs = now();
  const createdAt = new Date(nowMs).toISOString();
  const session = {
    id_hash: await sha256(secret),
    learner_id: learnerId,
    created_at: createdAt,
    used_at: createdAt,
    expires_at: new Date(nowMs + lifetimeSeconds * 1000).toISOString(),
    means,
    browser: (request.headers.get("user-agent") ?? "").slice(0, USER_AGENT_LENGTH_MAX),
    token_hash: tokenHash,
  };
  await insertSession(db, session, SESSIONS_PER_LEARNER_MAX);
  // The old session id may be known to others: end it at sign-in.
  if (previousSession !== undefined) await deleteSession(db, await sha256(previousSession));
  return cookies.createSetCookieHeader(request, SESSION_COOKIE, {
    value: secret,
    maxAge: lifetimeSeconds,
  });
}

/**
 * Signs in with the instructor's token. A learner who is already signed in becomes an owner.
 * Otherwise, the token signs in the owner who has no other sign-in method. If there is no such
 * owner, the anonymous learner becomes one.
 */
async function signInAsOwner(
  services: SessionDependencies,
  request: Request,
  token: string,
): Promise<string[] | undefined> {
  const { db, dataDir, now } = services;
  const stored = await readInstructorToken(dataDir);
  // Comparing hashes reveals nothing about the token.
  if (stored?.hash !== await sha256(token.trim())) return undefined;
  if (!await redeemInstructorToken(db, stored, now())) return undefined;
  const currentLearner = await findSignedInLearner(services, request) ??
    await findAnonymousLearner(services, request);
  const owner = currentLearner?.hasAccount
    ? undefined
    : await findSiteOwnerFromCookie(services, request) ?? await findOwnerWithoutCredentials(db);
  const knownLearner = owner ?? currentLearner;
  const { learner, cookie } = knownLearner !== undefined
    ? { learner: knownLearner, cookie: undefined }
    : await createAnonymousLearner(services, request);
  await makeOwner(services, learner);
  const tokenHash = stored.hash;
  const newSession = { learnerId: learner.id, role: "owner", means: "token", tokenHash } as const;
  const sessionCookie = await signIn(services, request, newSession);
  return cookie === undefined ? [sessionCookie] : [sessionCookie, cookie];
}

async function makeOwner(
  { db, now }: SessionDependencies,
  { id, name, role }: Pick<Learner, "id" | "name" | "role">,
): Promise<void> {
  const since = new Date(now()).toISOString();
  await inTransaction(db, async (transaction) => {
    await insertLearnerIfMissing(transaction, { id, name, createdAt: since });
    await promoteToAccount(transaction, id, { since, role: "owner" });
    if (role === "owner") return;
    if (name === await generateLearnerName(id)) await renameLearner(transaction, id, UNNAMED_OWNER);
    const detail = { from: role, to: "owner", reason: "They had the instructor's token" };
    await recordAudit(transaction, { actorId: id, action: "role.change", subject: id, detail });
  });
}

async function findSiteOwnerFromCookie(
  services: SessionDependencies,
  request: Request,
): Promise<Learner | undefined> {
  const id = await readLearnerCookie(services, request);
  const learner = id === undefined ? undefined : await findLearner(services.db, id);
  // Return only a learner who is an owner already. The cookie may belong to another person who used
  // this browser before, and the token must not make them an owner.
  return learner?.role === "owner" ? toLearner(learner) : undefined;
}

/**
 * Returns the id of the learner from the signed learner cookie. The signature includes the cookie's
 * name, so that its value cannot be used in another cookie.
 */
async function readLearnerCookie(
  { signer, cookies }: SessionDependencies,
  request: Request,
): Promise<string | undefined> {
  const signedValue = cookies.readWithAnyPrefix(request, LEARNER_COOKIE);
  if (signedValue === undefined) return undefined;
  const text = (await signer.verify(signedValue))?.replace(/^__Host-/, "");
  const prefix = `${LEARNER_COOKIE}:`;
  return text?.startsWith(prefix) ? text.slice(prefix.length) : undefined;
}
