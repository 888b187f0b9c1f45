/** Claims about crashes, power failures, restarts and clocks. */
import { below, type Facts, matches } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

export const CRASH_CLAIMS: readonly Claim[] = [
  claim(
    "crashed (at|in the middle of) step {step}",
    ({ step }, run) =>
      run.list("crash", { step }).some(({ losesUnsynced }) =>
        !losesUnsynced || !hasUnsyncedWrites(run, step)
      ),
  ),
  claim(
    "lost power (at|in the middle of) step {step}",
    ({ step }, run) => run.has("crash", { step, losesUnsynced: true }),
  ),
  claim(
    "in the middle of step {step}",
    ({ step }, run) => run.has("crash", { step, isTorn: true }),
  ),
  claim(
    "({node}|had) restarted at step {step}",
    ({ node, step }, run) => run.has("start", { node, step }),
  ),
  claim(
    "the clock jumped on {node} <step {step}>",
    ({ node, step }, run) => run.has("skew", { node, step }),
  ),
  claim(
    "At step {step}, … no node had crashed",
    ({ step }, run) => !run.has("crash", { step: below(step) }),
  ),
];

/** Returns whether a power failure would destroy something at the node that crashes in a step. */
export function hasUnsyncedWrites(run: Facts, step: number): boolean {
  const [crash] = run.list("crash", { step });
  if (crash === undefined) return false;
  const lastAccess = run.all.slice(0, run.all.indexOf(crash)).findLast((fact) =>
    fact.node === crash.node &&
    (["write", "save", "sync"].includes(fact.kind) || matches(fact, { losesUnsynced: true }))
  );
  return lastAccess?.kind === "write";
}
