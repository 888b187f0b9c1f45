import type * as WebAuthn from "@simplewebauthn/server";
import {
  findLearner,
  insertLearnerIfMissing,
  promoteToAccount,
  type StoredLearner,
} from "@/server/learners/learners.ts";
import type { Database, PasskeyTable } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { AuthError, SignedInLearner } from "./accounts.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import type { RelyingParty } from "./relying_party.ts";

/**
 * Maximum length of a credential id in base64 (WebAuthn, section 5.8.3). Longer ones do not fit
 * into an index.
 */
const CREDENTIAL_ID_LENGTH_MAX = Math.ceil(1_023 * 4 / 3);

type PasskeyCreationOptions = Awaited<ReturnType<typeof WebAuthn.generateRegistrationOptions>>;
type PasskeySignInOptions = Awaited<ReturnType<typeof WebAuthn.generateAuthenticationOptions>>;

/** The browser's response after creating or using a passkey. Untrusted until it is verified. */
export interface PasskeyAnswer {
  readonly response: unknown;
  /** The challenge that the passkey had to sign. */
  readonly challenge: string;
  readonly site: RelyingParty;
}

/**
 * Sign-in with passkeys (W3C, Web Authentication Level 3). The private key never leaves the device,
 * which asks for a fingerprint or a PIN instead of a password.
 */
export interface PasskeyService {
  createRegistrationOptions(
    learner: Pick<Learner, "id" | "name">,
    site: RelyingParty,
  ): Promise<PasskeyCreationOptions>;
  /** Adds a passkey to an account; creates the account if the learner has none. */
  add(
    learner: Learner,
    answer: PasskeyAnswer,
    browser: string,
  ): Promise<SignedInLearner | AuthError>;
  createSignInOptions(site: RelyingParty): Promise<PasskeySignInOptions>;
  signIn(answer: PasskeyAnswer): Promise<SignedInLearner | AuthError>;
}

const REJECTED_PASSKEY_ERROR: AuthError = {
  message: "This passkey was not accepted. Try again.",
};
const UNKNOWN_PASSKEY_ERROR: AuthError = {
  message: "No account here has this passkey: it was removed, or belongs to another site.",
};

const PASSKEYS_MAX = 20;
const TOO_MANY_PASSKEYS_ERROR: AuthError = {
  message: `An account can have at most ${PASSKEYS_MAX} passkeys. Remove one, and try again.`,
};

const EXPIRED_CHALLENGE_ERROR: AuthError = { message: "This took too long. Please try again." };

/**
 * Time limit for the browser's passkey dialog. WebAuthn Level 3 recommends five to ten minutes, so
 * that people can fetch their phone.
 */
const PASSKEY_TIMEOUT_MS = 5 * 60_000;

/** Loads the WebAuthn library on first use, since it would slow down every start of the site. */
const loadWebAuthn = (): Promise<typeof WebAuthn> => import("@simplewebauthn/server");

export function createPasskeyService(db: Database, now: () => number = Date.now): PasskeyService {
  const nowIso = () => new Date(now()).toISOString();
  return {
    async createRegistrationOptions({ id, name }, { domain }) {
      const { generateRegistrationOptions } = await loadWebAuthn();
      const passkeys = await listPasskeys(db, id);
      return await generateRegistrationOptions({
        rpName: "Truthlab",
        rpID: domain,
        timeout: PASSKEY_TIMEOUT_MS,
        userName: name,
        userDisplayName: name,
        userID: new TextEncoder().encode(id),
        attestationType: "none",
        excludeCredentials: passkeys.map((passkey) => ({ id: passkey.id })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
      });
    },

    async add(learner, { response, challenge, site }, browser) {
      if (await hasAccountNow(db, learner)) return EXPIRED_CHALLENGE_ERROR;
      const { verifyRegistrationResponse } = await loadWebAuthn();
      const verification = await undefinedIfRejected(verifyRegistrationResponse({
        response: response as never,
        expectedChallenge: challenge,
        expectedOrigin: site.origin,
        expectedRPID: site.domain,
      }));
      const credential = verification?.registrationInfo?.credential;
      if (!verification?.verified || credential === undefined) return REJECTED_PASSKEY_ERROR;
      const { id, counter } = credential;
      if (id.length > CREDENTIAL_ID_LENGTH_MAX) return REJECTED_PASSKEY_ERROR;
      const public_key = credential.publicKey.toBase64({ alphabet: "base64url" });
      const times = { created_at: nowIso(), used_at: null };
      const passkey = { id, learner_id: learner.id, name: browser, public_key, counter, ...times };
      return await inTransaction(
        db,
        (transaction) => storeNewPasskey(transaction, learner, passkey),
      );
    },

    createSignInOptions: generateSignInOptions,

    async signIn({ response, challenge, site }) {
      const { id } = (response ?? {}) as { id?: unknown };
      const storedPasskey = typeof id === "string" ? await findPasskey(db, id) : undefined;
      if (storedPasskey === undefined) return UNKNOWN_PASSKEY_ERROR;
      const { passkey, owner } = storedPasskey;
      const { verifyAuthenticationResponse } = await loadWebAuthn();
      const verification = await undefinedIfRejected(verifyAuthenticationResponse({
        response: response as never,
        expectedChallenge: challenge,
        expectedOrigin: site.origin,
        expectedRPID: site.domain,
        credential: {
          id: passkey.id,
          publicKey: Uint8Array.fromBase64(passkey.public_key, { alphabet: "base64url" }),
          counter: Number(passkey.counter),
        },
      }));
      if (!verification?.verified) return REJECTED_PASSKEY_ERROR;
      const counter = verification.authenticationInfo.newCounter;
      await recordPasskeyUse(db, passkey.id, { counter, usedAt: nowIso() });
      return owner;
    },
  };
}

async function storeNewPasskey(
  transaction: Database,
  learner: Learner,
  passkey: PasskeyTable,
): Promise<SignedInLearner | AuthError> {
  if (await findPasskey(transaction, passkey.id) !== undefined) return REJECTED_PASSKEY_ERROR;
  const { length } = await listPasskeys(transaction, learner.id);
  if (length >= PASSKEYS_MAX) return TOO_MANY_PASSKEYS_ERROR;
  await createAccountIfMissing(transaction, learner, passkey.created_at);
  await insertPasskey(transaction, passkey);
  return { id: learner.id, role: learner.role };
}

export async function insertPasskey(db: Database, passkey: PasskeyTable): Promise<void> {
  await db.insertInto("passkeys").values(passkey).execute();
}

/** Returns a learner's passkeys, oldest first. */
export async function listPasskeys(
  db: Database,
  learnerId: string,
): Promise<readonly PasskeyTable[]> {
  return await db.selectFrom("passkeys").where("learner_id", "=", learnerId)
    .orderBy("created_at").orderBy("id").selectAll().execute();
}

/** Finds a passkey and its owner. */
export async function findPasskey(
  db: Database,
  id: string,
): Promise<{ readonly passkey: PasskeyTable; readonly owner: StoredLearner } | undefined> {
  const passkey = await db.selectFrom("passkeys").where("id", "=", id).selectAll()
    .executeTakeFirst();
  if (passkey === undefined) return undefined;
  const owner = await db.selectFrom("learners").where("id", "=", passkey.learner_id)
    .select(["id", "name", "role", "account_since"]).executeTakeFirstOrThrow();
  return { passkey, owner };
}

export async function deletePasskey(db: Database, learnerId: string, id: string): Promise<void> {
  await db.deleteFrom("passkeys").where("learner_id", "=", learnerId).where("id", "=", id)
    .execute();
}

async function generateSignInOptions(
  { domain: rpID }: RelyingParty,
): Promise<PasskeySignInOptions> {
  const { generateAuthenticationOptions } = await loadWebAuthn();
  const options = { rpID, timeout: PASSKEY_TIMEOUT_MS, userVerification: "required" } as const;
  return await generateAuthenticationOptions(options);
}

/**
 * Returns whether a learner who was anonymous when the browser requested the challenge has an
 * account by now. Only a signed-in browser may add a passkey to that account.
 */
async function hasAccountNow(db: Database, { id, hasAccount }: Learner): Promise<boolean> {
  const learner = hasAccount ? undefined : await findLearner(db, id);
  return learner !== undefined && learner.account_since !== null;
}

async function createAccountIfMissing(
  db: Database,
  learner: Learner,
  since: string,
): Promise<void> {
  if (learner.hasAccount) return;
  const { id, name } = learner;
  await insertLearnerIfMissing(db, { id, name, createdAt: since });
  await promoteToAccount(db, id, { since, name });
  const entry = { actorId: id, action: "account.create", subject: id } as const;
  await recordAudit(db, { ...entry, detail: { means: "passkey" } });
}

/**
 * Awaits the library's verification. Returns undefined if it rejects the response, since the reason
 * is not needed.
 */
async function undefinedIfRejected<Result>(work: Promise<Result>): Promise<Result | undefined> {
  try {
    return await work;
  } catch {
    return undefined;
  }
}

/** Stores the time of a sign-in, and the authenticator's signature counter. */
async function recordPasskeyUse(
  db: Database,
  id: string,
  use: { readonly counter: number; readonly usedAt: string },
): Promise<void> {
  await db.updateTable("passkeys").set({ counter: use.counter, used_at: use.usedAt })
    .where("id", "=", id).execute();
}
