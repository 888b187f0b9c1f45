import { linkVerifiedMembers } from "@/server/classes/roster/link_entries.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { checkNewAccount, type NewAccount } from "./check_new_account.ts";
import {
  findAccountByIdentity,
  findPasswordOfLearner,
  insertIdentity,
  listAccountsByEmail,
  mayUseAddress,
  replacePasswordHash,
  setPassword,
  storePassword,
} from "./credentials.ts";
import {
  insertLearnerIfMissing,
  promoteToAccount,
  type StoredLearner,
} from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { findFamiliarAccount, type Place, rememberAddress } from "./familiar_places.ts";
import { hashPassword, verifyPassword } from "./password_hash.ts";
import type { ProviderIdentity } from "./provider.ts";
import { createSignInLimiter, type LimitAttempt } from "./sign_in_limiter.ts";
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
  /** Set if the address has an account. `mayDisown` is true if the visitor may still create one. */
  readonly knownAddress?: { readonly mayDisown: boolean };
}

/** The learner who signed in. */
export type SignedInLearner = Pick<StoredLearner, "id" | "role">;

export interface SignUpForm extends Omit<NewAccount, "id"> {
  readonly name: string;
  readonly password: string;
}

export interface NewPassword {
  readonly email: string;
  readonly password: string;
  /** Required if the account has a password, unless the learner `isRecovering`. */
  readonly currentPassword: string;
}

/** Manages accounts, which let a learner sign in from any browser. */
export interface AccountService {
  /** Creates an account for an anonymous learner, who keeps their work. */
  signUp(
    learner: Learner,
    form: SignUpForm,
    ipAddress: string,
  ): Promise<SignedInLearner | AuthError>;
  /** Verifies an e-mail address and password. */
  signIn(email: string, password: string, place: Place): Promise<SignedInLearner | AuthError>;
  /** Stores the address from which a learner has signed in. */
  rememberAddress(learnerId: string, ipAddress: string): Promise<void>;
  changePassword(
    learner: Learner,
    form: NewPassword,
    ipAddress: string,
  ): Promise<AuthError | undefined>;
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
  return {
    async signUp({ id, role }, form, ipAddress) {
      const email = normalizeEmail(form.email);
      const name = normalizeName(form.name);
      return checkLearnerName(name) ?? checkNewPassword(form) ??
        await limitAttempt({ ipAddress }, async () => {
          const hash = await hashPassword(form.password);
          const account = { ...form, id, name, email, hash, createdAt: nowIso() };
          return await createAccount(db, account) ?? { id, role };
        });
    },

    async signIn(text, password, place) {
      const email = normalizeEmail(text);
      const familiar = await findFamiliarAccount({ db, limits }, email, place);
      const attempter = { ipAddress: place.ipAddress, account: email, familiar };
      return await limitAttempt(attempter, () => signIn(db, email, password));
    },

    rememberAddress: (learnerId, ipAddress) =>
      rememberAddress({ db, limits }, learnerId, ipAddress),

    changePassword: async (learner, form, ipAddress) =>
      checkNewPassword(form) ?? await limitAttempt(
        { ipAddress, account: learner.id },
        () => changePassword(db, learner, form, nowIso()),
      ),

    limitAttempt,

    signInWithProvider: (learner, identity) =>
      inTransaction(db, async (transaction) => {
        const account = await signInWithProvider(transaction, learner, identity, nowIso());
        if (!("message" in account)) await storeVerifiedAddress(transaction, account.id, identity);
        return account;
      }),
  };
}

async function signIn(
  db: Database,
  email: string,
  password: string,
): Promise<SignedInLearner | AuthError> {
  const accounts = await listAccountsByEmail(db, email);
  // An unknown address gets the message and the delay of a wrong password, so that signing in does
  // not reveal which addresses have an account.
  if (accounts.length === 0) await verifyPassword(password, undefined);
  for (const account of accounts) {
    const { isCorrect, isStale } = await verifyPassword(password, account.hash);
    if (!isCorrect) continue;
    if (isStale) await replacePasswordHash(db, account.id, await hashPassword(password));
    return account;
  }
  return { message: WRONG_PASSWORD_MESSAGE, field: "password" };
}

async function changePassword(
  db: Database,
  learner: Learner,
  form: NewPassword,
  changedAt: string,
): Promise<AuthError | undefined> {
  const { id } = learner;
  const currentPassword = await findPasswordOfLearner(db, id);
  const needsCurrentPassword = currentPassword !== undefined && !isRecovering(learner);
  if (
    needsCurrentPassword &&
    !(await verifyPassword(form.currentPassword, currentPassword.hash)).isCorrect
  ) {
    return { message: "The current password is wrong.", field: "current" };
  }
  if (await opensOtherAccount(db, id, form)) return EMAIL_TAKEN_ERROR;
  const hash = await hashPassword(form.password);
  const row = { learner_id: id, email: normalizeEmail(form.email), hash, changed_at: changedAt };
  const isSet = await inTransaction(db, (transaction) => setPassword(transaction, row));
  return isSet ? undefined : EMAIL_TAKEN_ERROR;
}

/** Returns whether a learner has signed in by a means that replaces a forgotten password. */
export function isRecovering({ means }: Learner): boolean {
  return means === "link" || means === "token";
}

/** Returns whether another account has this address and password. One would hide the other. */
export async function opensOtherAccount(
  db: Database,
  learnerId: string,
  { email, password }: Pick<NewPassword, "email" | "password">,
): Promise<boolean> {
  const address = normalizeEmail(email);
  // This check must not let anybody else test a password.
  if (!await mayUseAddress(db, learnerId, address)) return false;
  for (const { id, hash } of await listAccountsByEmail(db, address)) {
    if (id !== learnerId && (await verifyPassword(password, hash)).isCorrect) return true;
  }
  return false;
}

/** Checks a new e-mail address and password. */
export function checkNewPassword(
  { email, password }: Pick<NewPassword, "email" | "password">,
): AuthError | undefined {
  return checkEmail(normalizeEmail(email)) ?? checkPassword(password);
}

/**
 * Creates an account for a learner, and adds them to the cohort with the code.
 *
 * @returns the error of `checkNewAccount`. Then nothing is stored.
 */
async function createAccount(
  db: Database,
  account: NewAccount & Record<"name" | "hash" | "createdAt", string>,
): Promise<AuthError | undefined> {
  const { id, name, email, hash, code, createdAt } = account;
  return await inTransaction(db, async (transaction) => {
    const error = await checkNewAccount(transaction, account);
    if (error !== undefined) return error;
    await insertLearnerIfMissing(transaction, { id, name, createdAt });
    await promoteToAccount(transaction, id, { since: createdAt, name });
    const detail = { means: "password" };
    await recordAudit(transaction, { actorId: id, action: "account.create", subject: id, detail });
    await storePassword(transaction, { learner_id: id, email, hash, changed_at: createdAt });
    if (code !== "") await joinCohort(transaction, code, id, email);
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
const WRONG_PASSWORD_MESSAGE = "Wrong e-mail address or password.";
/**
 * Error for an e-mail address that belongs to another account. Without sending e-mail, sign-up
 * cannot hide that the account exists. Rate limits slow down anyone who tries many addresses.
 */
export const EMAIL_TAKEN_ERROR: AuthError = {
  message: "This e-mail address cannot be used. If it is yours, sign in instead.",
  field: "email",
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
