import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import { LastCrashes } from "@/engine/raft/mod.ts";
import { LOCK_SERVICE_ID, readAnswer } from "./answers.ts";
import type { LockRequest } from "./api.ts";
import { WORLD } from "./world.ts";

/** Duration of a lease. */
export const LEASE_MS = WORLD.deadlines.lease.ms;

/** A message that gives a worker the lock. */
interface Grant {
  readonly worker: NodeId;
  readonly token: number;
}

interface Lease extends Grant {
  readonly step: number;
  readonly startMs: number;
}

/** Returns the lease that the lock service grants in an observation, if any. */
function readGrant({ node }: Moment, observation: Observation): Grant | undefined {
  if (node !== LOCK_SERVICE_ID || observation.kind !== "send") return;
  const answer = readAnswer(node, observation.message);
  return answer && { worker: observation.to, token: answer.token };
}

/** Checks that no worker gets the lock while another one's lease lasts. */
export function oneHolder(): Monitor {
  return new OneHolder();
}

class OneHolder implements Monitor {
  /** The last lease, unless it was released. */
  lease: Lease | undefined;
  /** Repeating one of these does not begin a lease. */
  readonly sentGrants = new Set<string>();
  readonly crashes = new LastCrashes();

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step, timeMs } = moment;
    if (node !== LOCK_SERVICE_ID) return;
    this.crashes.observe(moment, observation);
    if (observation.kind === "deliver") {
      const request = observation.message as LockRequest;
      const isRelease = request?.type === "release" && request.token === this.lease?.token;
      if (isRelease) this.lease = undefined;
    }
    const grant = readGrant(moment, observation);
    if (grant === undefined) return;
    const { lease } = this;
    const remainingMs = lease === undefined ? 0 : lease.startMs + LEASE_MS - timeMs;
    if (lease !== undefined && lease.worker !== grant.worker && remainingMs > 0) {
      const crash = this.crashes.describeCrashSince(node, lease.step);
      return {
        message: `At step ${step}, ${node} gave the lock to ${grant.worker}. ${lease.worker} had ` +
          `got it at step ${lease.step}, and its lease had ${remainingMs} ms left.` +
          (crash === undefined ? "" : ` In between, ${node} ${crash}.`) +
          " Both workers could now change the file at once.",
        steps: [lease.step, step],
        otherSteps: crash === undefined ? [] : this.crashes.listLastStep(node),
        nodes: [node, grant.worker, lease.worker],
      };
    }
    const key = `${grant.worker} ${grant.token}`;
    if (this.sentGrants.has(key)) return;
    this.sentGrants.add(key);
    this.lease = { ...grant, step, startMs: timeMs };
  }

  hasJudged(): boolean {
    return this.sentGrants.size > 0;
  }
}

/** Checks that each lease has a larger token than all leases before it. */
export function largerTokens(): Monitor {
  return new LargerTokens();
}

class LargerTokens implements Monitor {
  readonly workersByToken = new Map<number, NodeId>();
  largestGrant: Grant & { readonly step: number } | undefined;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const grant = readGrant(moment, observation);
    if (grant === undefined) return checkPositiveToken(moment, observation);
    // Ignore repeated messages about the same lease.
    if (this.workersByToken.get(grant.token) === grant.worker) return;
    const { step } = moment;
    const { largestGrant } = this;
    if (largestGrant !== undefined && grant.token <= largestGrant.token) {
      return {
        message: `At step ${step}, ${LOCK_SERVICE_ID} gave ${grant.worker} a lease with token ` +
          `${grant.token}, but ${largestGrant.worker} had got token ${largestGrant.token} at step ` +
          `${largestGrant.step}. A late worker could then pass for the current holder.`,
        steps: [largestGrant.step, step],
        nodes: [LOCK_SERVICE_ID, grant.worker, largestGrant.worker],
      };
    }
    this.workersByToken.set(grant.token, grant.worker);
    this.largestGrant = { ...grant, step };
  }

  hasJudged(): boolean {
    return this.workersByToken.size > 1;
  }
}

/** Reports a grant whose token is a number, but not a positive one. Workers ignore such a grant. */
function checkPositiveToken(
  { node, step }: Moment,
  observation: Observation,
): Violation | undefined {
  if (node !== LOCK_SERVICE_ID || observation.kind !== "send") return;
  const { type, token } = Object(observation.message) as Record<string, unknown>;
  if (type !== "granted" || typeof token !== "number") return;
  return {
    message: `At step ${step}, ${node} gave ${observation.to} a lease with token ${token}, but ` +
      "a token must be positive.",
    steps: [step],
    nodes: [node, observation.to],
  };
}
