import { HttpError } from "fresh";
import { sha256 } from "@/files/hash_files.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import { findLearner, insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, LearnerTable, TokenTable } from "@/server/db/schema.ts";
import { recordAudit, type StaffRevocation } from "@/server/audit/audit.ts";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { createAccessToken, TOKEN_PREFIX } from "./new_token.ts";
import type { AccountContext } from "./account_context.ts";
import type { TokenOwner } from "./token_owner.ts";

/** Maximum number of tokens per learner. */
export const TOKENS_PER_LEARNER_MAX = 10;
export const TOKEN_NAME_LENGTH_MAX = 60;
/** Rate limit for creating tokens. People never reach it, only programs do. */
const TOKEN_CREATION_LIMIT = { name: "tokens", burst: 10, perMinute: 2 };
/**
 * Minimum interval between updates of a token's last-used time, so that not every request has to
 * write to the database.
 */
const LAST_USE_PRECISION_MS = 60_000;

/** A token without its secret, which is shown only once. */
export interface AccessToken {
  readonly name: string;
  /** ISO 8601, UTC. */
  readonly createdAt: string;
  readonly usedAt: string | null;
}

/** Explains to the learner why no token was created. */
export interface TokenRefusal {
  readonly refusal: string;
  readonly retryAfterSeconds?: number;
}

/** The new token, or why there is none. */
export type TokenResult = { readonly token: string } | TokenRefusal;

/** Manages access tokens, which let programs act on a learner's behalf. */
export interface AccessTokenService {
  /**
   * Returns the owner of the request's access token (RFC 6750). Returns undefined if the request
   * has no token, or "unknown" if the token is invalid or was revoked.
   */
  learner(request: Request): Promise<Learner | "unknown" | undefined>;
  list(learnerId: string): Promise<readonly AccessToken[]>;
  make(learner: Pick<Learner, "id" | "name">, name: string): Promise<TokenResult>;
  /**
   * Stores the hash of a token that a program on the learner's computer has created. The site never
   * gets the token itself. The learner did not choose the name, so a taken one gets a number.
   */
  register(
    learner: Pick<Learner, "id" | "name">,
    token: { readonly name: string; readonly hash: string },
  ): Promise<TokenRefusal | undefined>;
  /** Revokes a token. `by` is set if a staff member does it instead of the learner. */
  revoke(learnerId: string, name: string, by?: StaffRevocation): Promise<void>;
  /** Revokes the token that a request of this learner carries. */
  revokeSent(learnerId: string, request: Request): Promise<void>;
}

export function createAccessTokenService(
  db: Database,
  limits: RateLimiter,
  now: () => number = Date.now,
): AccessTokenService {
  const toIso = (ms: number) => new Date(ms).toISOString();
  const store: AccessTokenService["register"] = async ({ id, name: learnerName }, token) => {
    const name = normalizeName(token.name);
    if (name === "" || name.length > TOKEN_NAME_LENGTH_MAX) {
      return { refusal: INVALID_NAME_MESSAGE };
    }
    const waitSeconds = await limits.take(TOKEN_CREATION_LIMIT, id);
    if (waitSeconds > 0) {
      return { refusal: describeRateLimit(waitSeconds), retryAfterSeconds: waitSeconds };
    }
    const createdAt = toIso(now());
    await insertLearnerIfMissing(db, { id, name: learnerName, createdAt });
    const outcome = await addToken(
      db,
      { hash: token.hash, learnerId: id, name, createdAt },
      TOKENS_PER_LEARNER_MAX,
    );
    if (outcome === "stored") return undefined;
    return {
      refusal: outcome === "known"
        ? `You already have a token named “${name}”.`
        : TOO_MANY_TOKENS_MESSAGE,
    };
  };
  return {
    async learner(request) {
      const token = readAccessToken(request);
      if (token === undefined) return undefined;
      const times = { now: toIso(now()), staleAt: toIso(now() - LAST_USE_PRECISION_MS) };
      const owner = await findTokenOwner(db, await sha256(token), times);
      if (owner === undefined) return "unknown";
      // A token always acts with the role "learner", whatever role its owner has.
      return { ...owner, role: "learner", hasAccount: false };
    },

    list: (learnerId) => listTokens(db, learnerId),

    async make(learner, name) {
      const token = createAccessToken();
      return await store(learner, { name, hash: await sha256(token) }) ?? { token };
    },

    async register(learner, { name, hash }) {
      // The learner may press Allow twice, or reload the page.
      const known = await findToken(db, hash);
      if (known?.learner_id === learner.id) return undefined;
      if (known !== undefined) return { refusal: ALLOWED_BY_OTHER_MESSAGE };
      const freeName = findFreeName(normalizeName(name), await listTokens(db, learner.id));
      return await store(learner, { name: freeName, hash });
    },

    revoke: (learnerId, name, by) => removeToken(db, learnerId, name, by),

    async revokeSent(learnerId, request) {
      const token = await findToken(db, await sha256(readAccessToken(request) ?? ""));
      if (token?.learner_id === learnerId) await removeToken(db, learnerId, token.name);
    },
  };
}

/**
 * Matches the paths that accept access tokens. A stolen token cannot create another one or change
 * credentials.
 */
const TOKEN_PATHS_PATTERN = /^\/api\/(?:exercises|submissions|token)(?:\/|$)/;

/**
 * Returns the learner whose token the request carries, if any. Cookies of such a request are
 * ignored.
 *
 * @throws HttpError 403 if the route does not accept tokens.
 */
export async function authenticateToken(ctx: AccountContext): Promise<Learner | undefined> {
  const learner = await ctx.state.services.tokens.learner(ctx.req);
  if (learner === "unknown") return undefined;
  if (learner !== undefined && !TOKEN_PATHS_PATTERN.test(ctx.url.pathname)) {
    throw new HttpError(403, WRONG_PATH_MESSAGE);
  }
  return learner;
}

/**
 * Rejects a request whose token belongs to nobody. This is a step of its own, since the repeat of
 * a request that revoked its token must get the first answer.
 */
export async function rejectUnknownToken(ctx: AccountContext): Promise<Response> {
  const isUnknown = hasAccessToken(ctx.req) && ctx.state.learner === undefined;
  if (isUnknown) throw new HttpError(401, INVALID_TOKEN_MESSAGE);
  return await ctx.next();
}

export function hasAccessToken(request: Request): boolean {
  return readAccessToken(request) !== undefined;
}

export async function describeTokenOwner(db: Database, learnerId: string): Promise<TokenOwner> {
  const learner = await findLearner(db, learnerId);
  if (learner === undefined) throw new HttpError(401, INVALID_TOKEN_MESSAGE);
  const cohorts: string[] = [];
  for (const { id, name } of await listCohortsOfLearner(db, learnerId)) {
    if ((await findCohort(db, id))?.archived_at === null) cohorts.push(name);
  }
  return { name: learner.name, hasAccount: learner.account_since !== null, cohorts };
}

export interface NewToken {
  readonly hash: string;
  readonly learnerId: string;
  readonly name: string;
  readonly createdAt: string;
}

/**
 * Stores a token's hash, if the learner has fewer than `max` tokens and none with this name.
 *
 * @returns "stored", or the reason why not: "known" if there is a token with this name.
 */
export async function addToken(
  db: Database,
  { hash, learnerId, name, createdAt }: NewToken,
  max: number,
): Promise<"stored" | "known" | "too many"> {
  return await inTransaction(db, async (transaction) => {
    const tokens = await listTokens(transaction, learnerId);
    if (tokens.some((token) => token.name === name)) return "known";
    if (tokens.length >= max) return "too many";
    await transaction.insertInto("tokens")
      .values({ hash, learner_id: learnerId, name, created_at: createdAt, used_at: null })
      .execute();
    const entry = { actorId: learnerId, action: "token.make", subject: learnerId } as const;
    await recordAudit(transaction, entry);
    return "stored";
  });
}

const INVALID_TOKEN_MESSAGE =
  "This token is not valid here: it was revoked, or belongs to another site.";
const WRONG_PATH_MESSAGE = "Tokens only work for exercises and submissions below /api/.";
const ALLOWED_BY_OTHER_MESSAGE =
  "This terminal is already connected in another name. Run its command logout, and submit again.";
const INVALID_NAME_MESSAGE =
  `Enter a name of at most ${TOKEN_NAME_LENGTH_MAX} characters, such as “my laptop”.`;
const TOO_MANY_TOKENS_MESSAGE =
  `You can have at most ${TOKENS_PER_LEARNER_MAX} tokens. Revoke one that you do not use.`;

function describeRateLimit(waitSeconds: number): string {
  return `Too many new tokens. Try again ${formatRetryDelay(waitSeconds)}.`;
}

/**
 * Returns the access token of a request. Ignores other bearer tokens, such as the one for /metrics.
 */
export function readAccessToken(request: Request): string | undefined {
  const [, token] = request.headers.get("authorization")?.match(/^bearer +(\S+)$/i) ?? [];
  return token?.startsWith(TOKEN_PREFIX) ? token : undefined;
}

/** Lists a learner's tokens, oldest first. */
async function listTokens(db: Database, learnerId: string): Promise<AccessToken[]> {
  return await db.selectFrom("tokens")
    .where("learner_id", "=", learnerId)
    .orderBy("created_at")
    .orderBy("name")
    .select(["name", "created_at as createdAt", "used_at as usedAt"])
    .execute();
}

async function findToken(
  db: Database,
  hash: string,
): Promise<Pick<TokenTable, "name" | "learner_id"> | undefined> {
  return await db.selectFrom("tokens")
    .where("hash", "=", hash)
    .select(["name", "learner_id"])
    .executeTakeFirst();
}

/** Gives one learner's tokens to another, as part of a transaction. Numbers names that are taken. */
export async function moveTokens(db: Database, fromId: string, intoId: string): Promise<void> {
  const listTokensOf = (id: string) =>
    db.selectFrom("tokens").where("learner_id", "=", id).select(["hash", "name"]).execute();
  for (const { hash, name } of await listTokensOf(fromId)) {
    const values = { learner_id: intoId, name: findFreeName(name, await listTokensOf(intoId)) };
    await db.updateTable("tokens").set(values).where("hash", "=", hash).execute();
  }
}

/** Returns `name`, or the first of `name (2)`, `name (3)`, ... that no token has. */
function findFreeName(name: string, tokens: readonly Pick<AccessToken, "name">[]): string {
  let freeName = name;
  for (let number = 2; tokens.some((token) => token.name === freeName); number++) {
    const suffix = ` (${number})`;
    freeName = name.slice(0, TOKEN_NAME_LENGTH_MAX - suffix.length) + suffix;
  }
  return freeName;
}

function normalizeName(text: string): string {
  return text.trim().replace(/\s+/g, " ");
}

/** Revokes a learner's token, for the learner or for a staff member. */
async function removeToken(
  db: Database,
  learnerId: string,
  name: string,
  by?: StaffRevocation,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const { numDeletedRows } = await transaction.deleteFrom("tokens")
      .where("learner_id", "=", learnerId)
      .where("name", "=", name)
      .executeTakeFirst();
    if (numDeletedRows === 0n) return;
    const { actorId, reason } = by ?? { actorId: learnerId };
    const entry = { actorId, action: "token.revoke", subject: learnerId } as const;
    // The learner reads there which token staff revoked: see `revocations.ts`.
    await recordAudit(transaction, { ...entry, detail: by && { name, reason } });
  });
}

/**
 * Finds the owner of a token by the token's hash. Updates the last-used time if it is older than
 * `staleAt`.
 */
async function findTokenOwner(
  db: Database,
  hash: string,
  { now, staleAt }: { readonly now: string; readonly staleAt: string },
): Promise<Pick<LearnerTable, "id" | "name"> | undefined> {
  const token = await db.selectFrom("tokens")
    .innerJoin("learners", "learners.id", "tokens.learner_id")
    .where("tokens.hash", "=", hash)
    .select(["learners.id", "learners.name", "tokens.used_at"])
    .executeTakeFirst();
  if (token === undefined) return undefined;
  if (token.used_at === null || token.used_at < staleAt) {
    await db.updateTable("tokens").set({ used_at: now }).where("hash", "=", hash).execute();
  }
  return { id: token.id, name: token.name };
}
