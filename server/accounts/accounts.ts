import { enroll, findCohortByCode } from "@/server/classes/roster/members.ts";
import {
  findAccountByEmail,
  findAccountByIdentity,
  findPasswordOfLearner,
  insertIdentity,
  replacePasswordHash,
  setPassword,
} from "./credentials.ts";
import {
  insertLearnerIfMissing,
  promoteToAccount,
  type StoredLearner,
} from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { hashPassword, verifyPassword } from "./password_hash.ts";
import type { ProviderIdentity } from "./provider.ts";
import { createSignInLimiter, type LimitAttempt } from "./sign_in_limiter.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { checkLearnerName, normalizeName } from "@/server/learners/learner_name.ts";
import { isEmailAddress, normalizeEmail } from "@/server/learners/email_address.ts";

export { EMAIL_LENGTH_MAX, normalizeEmail } from "@/server/learners/email_address.ts";

/** Explains a failed sign-in or sign-up to the user, and names the form field to change. */
export interface AuthError {
  readonly message: string;
  readonly field?: "name" | "code" | "email" | "password" | "current";
  readonly retryAfterSeconds?: number;
}

/** The learner who signed in. */
export type SignedInLearner = Pick<StoredLearner, "id" | "role">;

/**
 * Fields of the sign-up form. A learner needs a join code, an e-mail address with a password, or
 * both. Without a password, the address finds the learner on the roster, and gets their e-mail.
 */
export interface SignUpForm {
  readonly name: string;
  readonly code: string;
  readonly email: string;
  readonly password: string;
}

export interface NewPassword {
  readonly email: string;
  readonly password: string;
  /**
   * Current password. Required if the account has one, except after signing in with a reset link.
   */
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
  signIn(email: string, password: string, ipAddress: string): Promise<SignedInLearner | AuthError>;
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
      return checkSignUp({ ...form, name, email }) ??
        await limitAttempt({ ipAddress }, async () => {
          const hash = form.password === "" ? undefined : await hashPassword(form.password);
          const account = { id, name, email, hash, code: form.code, createdAt: nowIso() };
          return await createAccount(db, account) ?? { id, role };
        });
    },

    signIn(text, password, ipAddress) {
      const email = normalizeEmail(text);
      return limitAttempt({ ipAddress, account: email }, () => signIn(db, email, password));
    },

    changePassword: async (learner, form, ipAddress) =>
      checkNewPassword(form) ?? await limitAttempt(
        { ipAddress, account: learner.id },
        () => changePassword(db, learner, form, nowIso()),
      ),

    limitAttempt,

    signInWithProvider: (learner, identity) => signInWithProvider(db, learner, identity, nowIso()),
  };
}

async function signIn(
  db: Database,
  email: string,
  password: string,
): Promise<SignedInLearner | AuthError> {
  const account = await findAccountByEmail(db, email);
  const { isCorrect, isStale } = await verifyPassword(password, account?.hash);
  // Use one message for unknown addresses and wrong passwords, so that it does not reveal which
  // addresses have an account.
  if (account === undefined || !isCorrect) {
    return { message: WRONG_PASSWORD_MESSAGE, field: "password" };
  }
  if (isStale) await replacePasswordHash(db, account.id, await hashPassword(password));
  return account;
}

async function changePassword(
  db: Database,
  { id, means }: Learner,
  form: NewPassword,
  changedAt: string,
): Promise<AuthError | undefined> {
  const currentPassword = await findPasswordOfLearner(db, id);
  const needsCurrentPassword = currentPassword !== undefined && means !== "link";
  if (
    needsCurrentPassword &&
    !(await verifyPassword(form.currentPassword, currentPassword.hash)).isCorrect
  ) {
    return { message: "The current password is wrong.", field: "current" };
  }
  const hash = await hashPassword(form.password);
  const row = { learner_id: id, email: normalizeEmail(form.email), hash, changed_at: changedAt };
  const isSet = await inTransaction(db, (transaction) => setPassword(transaction, row));
  return isSet ? undefined : EMAIL_TAKEN_ERROR;
}

/** Checks a new e-mail address and password. */
export function checkNewPassword(
  { email, password }: Pick<NewPassword, "email" | "password">,
): AuthError | undefined {
  return checkEmail(normalizeEmail(email)) ?? checkPassword(password);
}

interface NewAccount {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly hash: string | undefined;
  /** Join code of a cohort, or an empty string. */
  readonly code: string;
  readonly createdAt: string;
}

/**
 * Creates an account for a learner, and adds them to the cohort with the join code.
 *
 * @returns an error if the code is wrong or the e-mail address belongs to another account. Then
 * nothing is stored.
 */
async function createAccount(
  db: Database,
  { id, name, email, hash, code, createdAt }: NewAccount,
): Promise<AuthError | undefined> {
  return await inTransaction(db, async (transaction) => {
    const cohort = code === "" ? undefined : await findCohortByCode(transaction, code);
    if (code !== "" && cohort === undefined) return INVALID_JOIN_CODE_ERROR;
    if (hash !== undefined && await findAccountByEmail(transaction, email) !== undefined) {
      return EMAIL_TAKEN_ERROR;
    }
    await insertLearnerIfMissing(transaction, { id, name, createdAt });
    if (hash !== undefined) {
      await setPassword(transaction, { learner_id: id, email, hash, changed_at: createdAt });
    }
    await promoteToAccount(transaction, id, { since: createdAt, name });
    const detail = { means: hash === undefined ? "code" : "password" };
    await recordAudit(transaction, { actorId: id, action: "account.create", subject: id, detail });
    if (cohort !== undefined) {
      const member = { cohortId: cohort.id, learnerId: id, email: email || undefined };
      await enroll(transaction, member);
    }
  });
}

async function signInWithProvider(
  db: Database,
  learner: Learner,
  { issuer, subject, name }: ProviderIdentity,
  since: string,
): Promise<SignedInLearner | AuthError> {
  return await inTransaction(db, async (transaction) => {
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
  });
}

const IDENTITY_TAKEN_ERROR: AuthError = {
  message: "That sign-in belongs to another Truthlab account. To use that account, sign out first.",
};
const WRONG_PASSWORD_MESSAGE = "Wrong e-mail address or password.";
export const INVALID_JOIN_CODE_ERROR: AuthError = {
  message: "No class has this join code. Ask your instructor for the current one.",
  field: "code",
};
/**
 * Error for an e-mail address that belongs to another account. Without sending e-mail, sign-up
 * cannot hide that the account exists. Rate limits slow down anyone who tries many addresses.
 */
export const EMAIL_TAKEN_ERROR: AuthError = {
  message: "This e-mail address cannot be used. If it is yours, sign in instead.",
  field: "email",
};

function checkSignUp({ name, code, email, password }: SignUpForm): AuthError | undefined {
  if (code === "" && email === "") {
    return { message: "Enter a join code, or an e-mail address and a password.", field: "email" };
  }
  const usesPassword = code === "" || password !== "";
  return checkLearnerName(name) ??
    (usesPassword || email !== "" ? checkEmail(email) : undefined) ??
    (usesPassword ? checkPassword(password) : undefined);
}

function checkEmail(email: string): AuthError | undefined {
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
