import { linkVerifiedMembers } from "@/server/classes/roster/link_entries.ts";
import { findCodeRefusal, findCohortByCode, joinCohort } from "@/server/classes/roster/members.ts";
import {
  findAccountByIdentity,
  findPasswordOfLearner,
  insertIdentity,
  listAccountsByEmail,
  storePassword,
} from "./credentials.ts";
import {
  insertLearnerIfMissing,
  promoteToAccount,
  type StoredLearner,
} from "@/server/learners/learners.ts";
import type { Database, PasswordTable } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { type Place, rememberAddress } from "./familiar_places.ts";
import type { ProviderIdentity } from "./provider.ts";
import { createSignInLimiter, type LimitAttempt } from "./sign_in_limiter.ts";
import {
  type Credentials,
  type Guess,
  matchPassword,
  type PasswordServices,
  tryPassword,
} from "./try_password.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { checkLearnerName, normalizeName } from "@/server/learners/learner_name.ts";
import { isEmailAddress, normalizeEmail } from "@/server/learners/email_address.ts";

export { normalizeEmail } from "@/server/learners/email_address.ts";

/** Explains a failed sign-in or sign-up to the user, and names the form field to change. */
export interface AuthError {
  readonly message: string;
  readonly field?: "name" | "code" | "email" | "password" | "current";
  readonly retryAfterSeconds?: number;
}

/** The learner who signed in. */
export type SignedInLearner = Pick<StoredLearner, "id" | "role">;

export interface SignUpForm extends Credentials {
  readonly name: string;
  /** Join code or personal code; empty if there is none. */
  readonly code: string;
}

/** A normalized address, and the hash of a password. */
export type HashedCredentials = Pick<PasswordTable, "email" | "hash">;

export interface NewPassword extends Credentials {
  /** Required if the account has a password, unless the learner `isRecovering`. */
  readonly currentPassword: string;
}

/** Manages accounts, which let a learner sign in from any browser. */
export interface AccountService {
  /**
   * Creates an account for an anonymous learner, who keeps their work. If an account already has the
   * address and the password, it returns that one, and changes nothing.
   */
  signUp(learner: Learner, form: SignUpForm, place: Place): Promise<SignedInLearner | AuthError>;
  /** Verifies an e-mail address and password. */
  signIn(email: string, password: string, place: Place): Promise<SignedInLearner | AuthError>;
  /** Stores the address from which a learner has signed in. */
  rememberAddress(learnerId: string, ipAddress: string): Promise<void>;
  changePassword(learner: Learner, form: NewPassword, place: Place): Promise<AuthError | undefined>;
  /** Checks and hashes the credentials that an account is about to get. */
  hashCredentials(
    learnerId: string,
    credentials: Credentials,
    place: Place,
  ): Promise<HashedCredentials | AuthError>;
  /** Limits attempts to sign in without a password, such as with a reset link. */
  readonly limitAttempt: LimitAttempt;
  /**
   * Signs in with an identity at the OpenID Connect provider. A new identity is linked to the
   * learner's account, which is created if they have none.
   */
  signInWithProvider(
    learner: Learner,
    identity: ProviderIdentity,
  ): Promise<SignedInLearner | AuthError>;
}

/**
 * Minimum length of a password, as NIST SP 800-63B recommends. There are no rules for characters.
 */
export const PASSWORD_LENGTH_MIN = 10;
const PASSWORD_LENGTH_MAX = 200;

export function createAccountService(
  db: Database,
  limits: RateLimiter,
  now: () => number = Date.now,
): AccountService {
  const limitAttempt = createSignInLimiter(limits);
  const nowIso = () => new Date(now()).toISOString();
  const services = { db, limits, limitAttempt };
  return {
    async signUp(learner, form, place) {
      const email = normalizeEmail(form.email);
      const name = normalizeName(form.name);
      return checkLearnerName(name) ?? checkNewPassword(form) ?? await tryPassword(
        services,
        { ...form, place, entryId: await findProvenEntryId(db, form.code, email) },
        (hash) => createAccount(db, learner, { ...form, name, email, hash, createdAt: nowIso() }),
      );
    },

    signIn: (email, password, place) =>
      tryPassword<never>(
        services,
        { email, password, place },
        () => Promise.resolve(WRONG_PASSWORD_ERROR),
      ),

    rememberAddress: (learnerId, ipAddress) =>
      rememberAddress({ db, limits }, learnerId, ipAddress),

    async changePassword(learner, form, place) {
      const error = checkNewPassword(form) ?? await limitAttempt(
        { ipAddress: place.ipAddress, account: learner.id },
        () => checkCurrentPassword(services, learner, form.currentPassword),
      );
      if (error !== undefined) return error;
      const hashed = await hashCredentials(services, learner.id, { ...form, place });
      if ("message" in hashed) return hashed;
      const row = { ...hashed, learner_id: learner.id, changed_at: nowIso() };
      await inTransaction(db, (transaction) => storePassword(transaction, row));
    },

    hashCredentials: async (learnerId, credentials, place) =>
      checkNewPassword(credentials) ??
        await hashCredentials(services, learnerId, { ...credentials, place }),

    limitAttempt,

    signInWithProvider: (learner, identity) =>
      inTransaction(db, async (transaction) => {
        const account = await signInWithProvider(transaction, learner, identity, nowIso());
        if (!("message" in account)) await storeVerifiedAddress(transaction, account.id, identity);
        return account;
      }),
  };
}

async function checkCurrentPassword(
  services: PasswordServices,
  learner: Learner,
  password: string,
): Promise<AuthError | undefined> {
  const stored = await findPasswordOfLearner(services.db, learner.id);
  if (stored === undefined || isRecovering(learner)) return undefined;
  const { accounts } = await matchPassword(services, { email: stored.email, password });
  if (accounts.some(({ id }) => id === learner.id)) return undefined;
  return { message: "The current password is wrong.", field: "current" };
}

async function hashCredentials(
  services: PasswordServices,
  learnerId: string,
  guess: Guess,
): Promise<HashedCredentials | AuthError> {
  const email = normalizeEmail(guess.email);
  const result = await tryPassword(
    services,
    guess,
    (hash) => Promise.resolve({ hash, isNew: true }),
  );
  if ("hash" in result) return { email, hash: result.hash };
  if ("id" in result && result.id !== learnerId) return OTHER_ACCOUNT_ERROR;
  // Strangers' guesses must not keep anybody from replacing a password.
  const keepsAddress = (await findPasswordOfLearner(services.db, learnerId))?.email === email;
  if ("message" in result && !keepsAddress) return result;
  return { email, hash: (await matchPassword(services, guess)).hash };
}

/** Returns whether a learner has signed in by a means that replaces a forgotten password. */
export function isRecovering({ means }: Learner): boolean {
  return means === "link" || means === "token";
}

function checkNewPassword({ email, password }: Credentials): AuthError | undefined {
  return checkEmail(normalizeEmail(email)) ?? checkPassword(password);
}

/** Returns the free roster entry that has both a personal code and an address. */
async function findProvenEntryId(
  db: Database,
  code: string,
  email: string,
): Promise<string | undefined> {
  const { entry } = await findCohortByCode(db, code) ?? {};
  const isProven = entry?.learnerId === null && normalizeEmail(entry.email ?? "") === email;
  return isProven ? entry.id : undefined;
}

/** Creates an account for a learner, and adds them to the cohort with the code. */
async function createAccount(
  db: Database,
  { id, role }: Learner,
  account: Record<"name" | "email" | "hash" | "code" | "createdAt", string>,
): Promise<SignedInLearner & { readonly isNew?: true } | AuthError> {
  const { name, email, hash, code, createdAt } = account;
  return await inTransaction(db, async (transaction) => {
    // The same form may have arrived from another browser while the password was being hashed.
    const twin = (await listAccountsByEmail(transaction, email)).find((each) => each.hash === hash);
    if (twin !== undefined) return { id: twin.id, role: twin.role };
    const message = code === "" ? undefined : await findCodeRefusal(transaction, code, id);
    if (message !== undefined) return { message, field: "code" };
    await insertLearnerIfMissing(transaction, { id, name, createdAt });
    await promoteToAccount(transaction, id, { since: createdAt, name });
    const detail = { means: "password" };
    await recordAudit(transaction, { actorId: id, action: "account.create", subject: id, detail });
    await storePassword(transaction, { learner_id: id, email, hash, changed_at: createdAt });
    if (code !== "") await joinCohort(transaction, code, id, email);
    return { id, role, isNew: true };
  });
}

async function signInWithProvider(
  transaction: Database,
  learner: Learner,
  { issuer, subject, name }: ProviderIdentity,
  since: string,
): Promise<SignedInLearner | AuthError> {
  const existingAccount = await findAccountByIdentity(transaction, issuer, subject);
  if (existingAccount !== undefined) {
    // Return an error instead of merging two accounts: the signed-in person asked to add a
    // sign-in method to theirs.
    return learner.hasAccount && learner.id !== existingAccount.id
      ? IDENTITY_TAKEN_ERROR
      : existingAccount;
  }
  const { id, role, hasAccount } = learner;
  await insertLearnerIfMissing(transaction, { id, name: learner.name, createdAt: since });
  await insertIdentity(transaction, { issuer, subject, learner_id: id, created_at: since });
  if (hasAccount) return { id, role };
  const providedName = normalizeName(name ?? "");
  const isValidName = checkLearnerName(providedName) === undefined;
  await promoteToAccount(transaction, id, {
    since,
    name: isValidName ? providedName : learner.name,
  });
  const entry = { actorId: id, action: "account.create", subject: id } as const;
  await recordAudit(transaction, { ...entry, detail: { means: "provider" } });
  return { id, role };
}

/** Stores the address that the provider vouches for, and gives the learner the entries that have it. */
async function storeVerifiedAddress(
  transaction: Database,
  learnerId: string,
  { issuer, subject, verifiedEmail }: ProviderIdentity,
): Promise<void> {
  await transaction.updateTable("identities")
    .set({ verified_email: verifiedEmail === undefined ? null : normalizeEmail(verifiedEmail) })
    .where("issuer", "=", issuer).where("subject", "=", subject).execute();
  await linkVerifiedMembers(transaction, { learnerId });
}

const IDENTITY_TAKEN_ERROR: AuthError = {
  message: "That sign-in belongs to another Truthlab account. To use that account, sign out first.",
};
const WRONG_PASSWORD_ERROR: AuthError = {
  message: "Wrong e-mail address or password.",
  field: "password",
};
const OTHER_ACCOUNT_ERROR: AuthError = {
  message: "This address and password already open another account. Choose a different password.",
  field: "password",
};

export function checkEmail(email: string): AuthError | undefined {
  if (isEmailAddress(email)) return undefined;
  return { message: "Enter a valid e-mail address, such as ada@example.org.", field: "email" };
}

function checkPassword(password: string): AuthError | undefined {
  const length = [...password].length;
  if (length < PASSWORD_LENGTH_MIN) {
    const message = `Use at least ${PASSWORD_LENGTH_MIN} characters. This password has ${length}.`;
    return { message, field: "password" };
  }
  if (length <= PASSWORD_LENGTH_MAX) return undefined;
  return {
    message: `Use at most ${PASSWORD_LENGTH_MAX} characters.`,
    field: "password",
  };
}
