import { chmod, mkdir, readFile, writeFile } from "node:fs/promises";
import { homedir, hostname } from "node:os";
import { dirname } from "node:path";
import process from "node:process";
import { createAccessToken, createConfirmationCode } from "@/server/accounts/new_token.ts";
import { sha256 } from "@/lib/hash_files.ts";
import { SUBMIT_EXIT_CODES, SubmitError } from "../submit/submit_error.ts";

const APPROVAL_POLL_MS = 2_000;
const APPROVAL_MS_MAX = 10 * 60_000;

/** Returns the path of the file with the learner's token. Each site has a token of its own. */
function getTokenPath(site: string): string {
  const folder = process.env.XDG_CONFIG_HOME || `${homedir()}/.config`;
  return `${folder}/truthlab/${new URL(site).host.replaceAll(/[^\w.-]/g, "_")}.token`;
}

/** Returns the token from the environment, or from the last sign-in. */
export async function readSavedToken(site: string): Promise<string | undefined> {
  const tokenFromEnvironment = process.env.TRUTHLAB_TOKEN?.trim();
  return tokenFromEnvironment || await readFile(getTokenPath(site), "utf8").catch(() => undefined);
}

/**
 * Creates a token, and waits until the learner allows it in the browser. The site only gets its
 * hash.
 *
 * @throws SubmitError if the learner does not allow it.
 */
export async function signIn(site: string, slug: string): Promise<string> {
  const token = createAccessToken();
  const hash = await sha256(token);
  // Token names are unique, so the name includes the time.
  const tokenName = `${hostname().slice(0, 30)}, ${
    new Date().toISOString().slice(0, 16).replace("T", " ")
  }`;
  const query = new URLSearchParams({ name: tokenName, hash });
  console.log(
    `To submit in your name, open this page, and check that it shows ${
      createConfirmationCode(hash)
    }:\n\n` +
      `  ${site}/account/tokens/allow?${query}\n`,
  );
  const headers = { Authorization: `Bearer ${token}` };
  for (const deadlineMs = Date.now() + APPROVAL_MS_MAX; Date.now() < deadlineMs;) {
    await new Promise((resolve) => setTimeout(resolve, APPROVAL_POLL_MS));
    const response = await fetch(`${site}/api/exercises/${slug}/attempts`, { headers })
      .catch(() => undefined);
    await response?.body?.cancel();
    if (response?.ok) return await saveToken(site, token);
  }
  throw new SubmitError(
    SUBMIT_EXIT_CODES.token,
    "The sign-in timed out after 10 minutes: submit again",
  );
}

async function saveToken(site: string, token: string): Promise<string> {
  const path = getTokenPath(site);
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeFile(path, token, { mode: 0o600 });
  // Set the mode again, since an existing file keeps its old one.
  await chmod(path, 0o600);
  return token;
}
