import { hostname } from "node:os";
import process from "node:process";
import { sha256 } from "@/files/hash_files.ts";
import { createAccessToken, createConfirmationCode } from "@/server/accounts/new_token.ts";
import type { TokenOwner } from "@/server/accounts/token_owner.ts";
import { TOKEN_VARIABLE } from "../submit/read_token.ts";
import { fetchTokenOwner, revokeToken, type SiteLogin } from "../submit/site_client.ts";
import { InvalidTokenError, SUBMIT_EXIT_CODES, SubmitError } from "../submit/submit_error.ts";
import { deleteSavedToken, readSavedToken, saveToken } from "./saved_token.ts";

const APPROVAL_POLL_MS = 2_000;
const APPROVAL_MS_MAX = 10 * 60_000;

interface SignedIn {
  readonly site: SiteLogin;
  readonly owner: TokenOwner | undefined;
}

/**
 * Returns a token that the site accepts: from the environment, from the last sign-in, or from a new
 * one. Replaces the saved token only if the site no longer knows it.
 *
 * @param purpose begins the sentence that asks for a sign-in: "To sign in and submit".
 * @throws SubmitError
 */
export async function ensureSignedIn(server: string, purpose: string): Promise<SignedIn> {
  const token = await findToken(server);
  if (token === undefined) return await signIn(server, purpose);
  const site = { server, token };
  try {
    return { site, owner: await fetchTokenOwner(site) };
  } catch (error) {
    if (!(error instanceof InvalidTokenError)) throw error;
    if (readTokenVariable() !== undefined) {
      throw new InvalidTokenError(`${TOKEN_VARIABLE}: ${error.message}`);
    }
    console.log("Your last sign-in is no longer valid.");
    return await signIn(server, purpose);
  }
}

/**
 * Deletes the saved token, and revokes it on the site. Leaves the token in the environment alone,
 * since other programs may use it.
 *
 * @throws SubmitError if the token was deleted, but not revoked.
 */
export async function signOut(server: string): Promise<void> {
  if (readTokenVariable() !== undefined) {
    console.log(`${TOKEN_VARIABLE} is set. Until you unset it, submit uses that token.`);
  }
  const token = await readSavedToken(server);
  if (token === undefined) return console.log(`No sign-in to ${server} is saved here.`);
  await deleteSavedToken(server);
  console.log("Signed out on this computer.");
  await revokeToken({ server, token });
  console.log(`The token no longer works on ${server}.`);
}

/** Returns the token from the environment or the last sign-in, which may no longer be valid. */
export async function findToken(server: string): Promise<string | undefined> {
  return readTokenVariable() ?? await readSavedToken(server);
}

function readTokenVariable(): string | undefined {
  return process.env[TOKEN_VARIABLE]?.trim() || undefined;
}

/**
 * Creates a token, and waits until the learner allows it in the browser. The link contains only the
 * token's hash.
 *
 * @throws SubmitError if the learner does not allow it.
 */
async function signIn(server: string, purpose: string): Promise<SignedIn> {
  const site = { server, token: createAccessToken() };
  const hash = await sha256(site.token);
  const query = new URLSearchParams({ name: hostname().slice(0, 50) || "terminal", hash });
  // Fail now if the site is down, instead of showing a link that cannot work.
  await fetchTokenOwner(site).catch((error) => {
    if (!(error instanceof InvalidTokenError)) throw error;
  });
  const code = createConfirmationCode(hash);
  console.log(`${purpose}, open this page, and check that it shows ${code}:\n`);
  console.log(`  ${server}/account/tokens/allow?${query}\n`);
  for (const deadlineMs = Date.now() + APPROVAL_MS_MAX; Date.now() < deadlineMs;) {
    await new Promise((resolve) => setTimeout(resolve, APPROVAL_POLL_MS));
    const owner = await fetchTokenOwner(site).catch(() => undefined);
    if (owner === undefined) continue;
    await saveToken(server, site.token);
    return { site, owner };
  }
  throw new SubmitError(
    SUBMIT_EXIT_CODES.token,
    "The sign-in timed out after 10 minutes: run the command again",
  );
}
