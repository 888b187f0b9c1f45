/** A user without privileges, who types commands into a terminal. */
import assert from "node:assert/strict";
import { stripVTControlCharacters } from "node:util";
import { collectOutput } from "@/tests/server/start_site.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { quoteArgument } from "@/server/quote_argument.ts";

const COMMAND_MS_MAX = 3 * PATIENCE_MS;

/** Root runs the commands as "nobody". Other users are ordinary already. */
const AS_ORDINARY_USER =
  `[ "$(id -u)" = 0 ] && set -- setpriv --reuid=65534 --regid=65534 --clear-groups "$@"; exec "$@"`;

/** Variables that the tests get from npx, CI and `tools/launch.sh`, and that a person does not have. */
const RUNNER_VARIABLE = /^(?:npm_.*|CI|DENO_NO_PROMPT|NO_PROXY)$/i;
const DENO_QUESTION = /Deno requests|\[y\/n\/A\]/;

export interface Shell {
  readonly cwd: string;
  /** Set by the shell itself, since a test may not pass LD_LIBRARY_PATH to a process. */
  readonly env: Readonly<Record<string, string>>;
}

/** Runs a line without a terminal, as the user who runs the tests. */
export async function runAsTester(line: string, ...args: string[]): Promise<void> {
  const { success, stderr } = await new Deno.Command("sh", {
    args: ["-ec", line, "sh", ...args],
    stdin: "null",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();
  assert.ok(success, `${line}: ${new TextDecoder().decode(stderr)}`);
}

/** Makes the ordinary user the owner of a folder in the tests' temporary folder. */
export function handOver(folder: string): Promise<void> {
  const line = `chmod 755 "$TMPDIR"; [ "$(id -u)" != 0 ] || chown -hR 65534:65534 "$1"`;
  return runAsTester(line, folder);
}

/** Starts a line in a pseudo-terminal. Waiting for it fails as soon as Deno asks a question. */
export function typeInTerminal(line: string, { cwd, env }: Shell) {
  const exports = Object.entries(env).map(([name, value]) => `${name}=${quoteArgument(value)}`);
  const command = `export ${exports.join(" ")}; ${line}`;
  const inherited = Object.entries(Deno.env.toObject())
    .filter(([name]) => !RUNNER_VARIABLE.test(name));
  const process = new Deno.Command("sh", {
    args: ["-c", AS_ORDINARY_USER, "sh", "script", "-qefc", command, "/dev/null"],
    cwd,
    clearEnv: true,
    env: { ...Object.fromEntries(inherited), SHELL: "/bin/sh" },
    stdin: "piped",
    stdout: "piped",
    stderr: "piped",
    signal: AbortSignal.timeout(COMMAND_MS_MAX),
  }).spawn();
  const keyboard = process.stdin.getWriter();
  const output = collectOutput(process);
  const readText = (): string => {
    const text = output.text().replaceAll("\r\n", "\n");
    if (!DENO_QUESTION.test(text)) return text;
    if (!output.hasEnded()) process.kill("SIGKILL");
    return assert.fail(`${line} asks a question: ${text}`);
  };
  const wait = async (): Promise<{ code: number; screen: string }> => {
    await waitUntil(`${line} ends`, () => {
      readText();
      return output.hasEnded();
    }, COMMAND_MS_MAX);
    await keyboard.close().catch(() => {});
    return { code: (await process.status).code, screen: toScreen(readText()) };
  };
  return {
    /** Resolves with the exit code, and with what is left on the screen. */
    wait,
    /** Resolves when the terminal has shown a text, even if only as a progress line. */
    see: (pattern: RegExp) =>
      waitUntil(`${line} shows ${pattern}`, () => {
        const hasEnded = output.hasEnded();
        const match = stripVTControlCharacters(readText()).match(pattern);
        assert.ok(match !== null || !hasEnded, `${line} ended, and it said: ${readText()}`);
        return match;
      }),
    /** Presses a key that ends the command. Default: Ctrl-C. */
    async quit(key = "\x03") {
      await keyboard.write(new TextEncoder().encode(key));
      return await wait();
    },
  };
}

/** Runs a line in a pseudo-terminal, checks its exit code, and returns what is left on the screen. */
export async function runInTerminal(line: string, shell: Shell, expectedCode = 0): Promise<string> {
  const { code, screen } = await typeInTerminal(line, shell).wait();
  assert.equal(code, expectedCode, `${line}: ${screen}`);
  return screen;
}

/** Removes colors, and the progress lines that were erased. */
function toScreen(text: string): string {
  const lines = text.split("\n").map((line) => line.split("\r\x1b[2K").at(-1));
  return stripVTControlCharacters(lines.join("\n")).trim();
}
