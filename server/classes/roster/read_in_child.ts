/** Reads workbooks in a child process, since a small one can take seconds and hundreds of MB. */
import { deserialize, serialize } from "node:v8";
import PQueue from "p-queue";
import { ROOT } from "@/files/root.ts";
import { detectWorkbook } from "./file_kinds.ts";
import { UnreadableFileError } from "./file_rows.ts";
import { readRoster, type RosterChoices, type RosterFile } from "./read_roster.ts";

export interface RosterJob {
  readonly bytes: Uint8Array;
  readonly choices: RosterChoices;
}

/** `refusal` is the message of an `UnreadableFileError`. */
export type RosterAnswer = { readonly roster: RosterFile } | { readonly refusal: string };

const HEAP_MB_MAX = 384;
/** Shorter than the minute for which proxies wait. */
const READ_SECONDS_MAX = 45;

/** Read at the start: once the file has been replaced, Linux reports it as deleted. */
const DENO_PATH = Deno.execPath();
const queue = new PQueue({ concurrency: 1 });

/** Like `readRoster`. Text is read in this process, which pauses for other requests. */
export async function readRosterInChild(
  bytes: Uint8Array,
  choices: RosterChoices = {},
): Promise<RosterFile> {
  if (detectWorkbook(bytes) === undefined) return await readRoster(bytes, choices);
  const answer = await queue.add(() => runChild({ bytes, choices }));
  if ("refusal" in answer) throw new UnreadableFileError(answer.refusal);
  return answer.roster;
}

/** The child has no permissions. */
async function runChild(job: RosterJob): Promise<RosterAnswer> {
  const child = new Deno.Command(DENO_PATH, {
    args: [
      "run",
      ...[
        "--no-prompt",
        "--no-config",
        "--no-lock",
        "--cached-only",
        "--no-remote",
        "--no-code-cache",
      ],
      `--v8-flags=--max-old-space-size=${HEAP_MB_MAX},--max-semi-space-size=4`,
      `${ROOT}/_fresh/roster/child.js`,
    ],
    clearEnv: true,
    env: { DENO_NO_UPDATE_CHECK: "1", NO_COLOR: "1" },
    stdin: "piped",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    child.kill("SIGKILL");
  }, READ_SECONDS_MAX * 1_000);
  const [{ success, signal, stdout, stderr }] = await Promise.all([
    child.output().finally(() => clearTimeout(timer)),
    // If the process has died, its status explains why.
    ReadableStream.from([serialize(job)]).pipeTo(child.stdin).catch(() => {}),
  ]);
  if (success) return deserialize(stdout);
  if (isLate) {
    return {
      refusal:
        `This workbook was not read within ${READ_SECONDS_MAX} seconds, because it is large ` +
        "or the server is busy. Try again later, or save the sheet with the students as CSV.",
    };
  }
  // V8 and the kernel end a process without memory by a signal.
  if (signal === null) throw new Error(`No workbook was read: ${new TextDecoder().decode(stderr)}`);
  return {
    refusal: `This workbook is too large: the limit is ${HEAP_MB_MAX} MB of memory. ` +
      "Save the sheet with the students as CSV.",
  };
}
