import process from "node:process";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { TOKEN_PREFIX } from "@/server/accounts/new_token.ts";
import { SUBMIT_EXIT_CODES, SubmitError } from "./submit_error.ts";

/** Environment variable with the token, used if no file is given. */
export const TOKEN_VARIABLE = "TRUTHLAB_TOKEN";
const TOKEN_PATTERN = new RegExp(`^${TOKEN_PREFIX}[\\w-]{20,200}$`);
/** Bits of a file's mode that let other users access it. */
const PERMISSIONS_OF_OTHERS = 0o077;

export interface TokenSources {
  readonly env: { get(name: string): string | undefined };
  /** Path of a file with the token. */
  readonly file?: string;
}

/**
 * Reads the learner's token from the environment, or from a file that other users cannot read.
 * Never from the command line, which all users of a machine can see.
 *
 * @throws SubmitError that explains how to get one.
 */
export async function readToken({ env, file }: TokenSources): Promise<string> {
  const tokenFromEnvironment = env.get(TOKEN_VARIABLE)?.trim();
  if (tokenFromEnvironment && file === undefined) {
    return requireToken(tokenFromEnvironment, TOKEN_VARIABLE);
  }
  const path = file ?? getDefaultTokenPath(env);
  const text = path === undefined ? undefined : await readPrivateFile(path);
  if (text !== undefined) return requireToken(text.trim(), path!);
  if (file !== undefined) throw createTokenError(`There is no file ${file}`);
  const suggestions = [
    `set ${TOKEN_VARIABLE}`,
    ...path === undefined ? [] : [`put it into ${path}`],
  ];
  throw createTokenError(
    `No token found: create one at /account/tokens on the site, and ${suggestions.join(", or ")}`,
  );
}

function getDefaultTokenPath(env: TokenSources["env"]): string | undefined {
  const home = env.get("HOME") || env.get("USERPROFILE");
  const folder = env.get("XDG_CONFIG_HOME") || (home && `${home}/.config`);
  return folder && `${folder}/truthlab/token`;
}

function requireToken(token: string, tokenSource: string): string {
  // The message does not include the text, which may be part of a secret.
  if (!TOKEN_PATTERN.test(token)) {
    throw createTokenError(
      `${tokenSource} does not contain a token: tokens start with "${TOKEN_PREFIX}"`,
    );
  }
  return token;
}

/**
 * Reads a file, and refuses it if other users can read it too. Returns undefined if it does not
 * exist.
 */
async function readPrivateFile(path: string): Promise<string | undefined> {
  try {
    using file = await Deno.open(path);
    const { mode } = await file.stat();
    // Windows has access lists instead, and reports a mode that lets everybody read every file.
    if (process.platform !== "win32" && ((mode ?? 0) & PERMISSIONS_OF_OTHERS) !== 0) {
      throw createTokenError(
        `Other users can read ${path}: run chmod 600 ${path}, and create a new token if they have read it`,
      );
    }
    // Follows a byte-order mark: Windows PowerShell's `>` writes UTF-16.
    return legacyHookDecode(await new Response(file.readable).bytes());
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return undefined;
    if (error instanceof SubmitError) throw error;
    throw createTokenError(`Cannot read ${path}: ${(error as Error).message}`);
  }
}

function createTokenError(message: string): SubmitError {
  return new SubmitError(SUBMIT_EXIT_CODES.token, message);
}
