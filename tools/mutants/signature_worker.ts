/** A worker that computes signatures. It is separate since lockdown freezes all built-in objects. */
import "@/sandbox/inner/lockdown.ts";
import { GuestError, LimitExceededError } from "@/engine/world/guest.ts";
import { computeSignature } from "@/sandbox/compute_signature.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import type { TestProgram } from "../check/grade_programs.ts";
import { loadProgram } from "../check/load_program.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

export type SignatureWork = Pick<TestProgram, "path" | "slug" | "source">;

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<SignatureWork>) => void;
  postMessage(failures: ScriptFailure[]): void;
};

workerScope.onmessage = async ({ data }) => workerScope.postMessage(await listFailures(data));

async function listFailures(work: SignatureWork): Promise<ScriptFailure[]> {
  const suite = await loadHiddenSuite(work.slug);
  try {
    return computeSignature(suite, await loadProgram(suite, work), HIDDEN_SUITE_SEED);
  } catch (error) {
    if (!(error instanceof GuestError || error instanceof LimitExceededError)) throw error;
    return [];
  }
}
