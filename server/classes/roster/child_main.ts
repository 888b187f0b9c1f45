/** The child process of `read_in_child.ts`: reads one job, and writes its answer. */
import { deserialize, serialize } from "node:v8";
import { UnreadableFileError } from "./file_rows.ts";
import type { RosterAnswer, RosterJob } from "./read_in_child.ts";
import { readRoster } from "./read_roster.ts";

async function answer({ bytes, choices }: RosterJob): Promise<RosterAnswer> {
  try {
    return { roster: await readRoster(bytes, choices) };
  } catch (error) {
    if (!(error instanceof UnreadableFileError)) throw error;
    return { refusal: error.message };
  }
}

const job = deserialize(await new Response(Deno.stdin.readable).bytes());
await ReadableStream.from([serialize(await answer(job))]).pipeTo(Deno.stdout.writable);
