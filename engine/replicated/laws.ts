import type { Data, Violation } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { encode } from "../world/encode.ts";
import type { ObservedRead } from "./causal_history.ts";
import type { Replicated } from "./data_type.ts";
import { describeStateOf, type ReplicaSandbox } from "./replica_sandbox.ts";
import { violationAbout } from "./violation_at.ts";

/**
 * Checks the laws of a join semilattice for the states that a run reached, and that replicas share
 * no data. These laws make replicas converge whatever the network does (Shapiro et al., SSS 2011,
 * theorem 2.1).
 */

/**
 * Maximum number of states to merge in pairs, and in groups of three. The number of pairs grows
 * quadratically, and the number of groups cubically.
 */
const STATES_PAIRED_MAX = 7;
const STATES_IN_TRIPLES_MAX = 5;

/** Checks that merging the same state again changes nothing. */
export function judgeIdempotence<Body>(
  states: readonly ObservedRead[],
  sandbox: ReplicaSandbox<Body>,
) {
  for (const one of states) {
    const replica = sandbox.merged(one);
    const shownBefore = sandbox.show(replica);
    const textBefore = sandbox.text(replica);
    sandbox.begin(() => `merging ${describeStateOf(one)} twice`, [one]);
    replica.merge(copyData(one.state));
    if (sandbox.text(replica) === textBefore) continue;
    const message =
      `A new replica that merges ${describeStateOf(one)} shows ${shownBefore}. After merging ` +
      `the same state a second time, it shows ${sandbox.show(replica)}.`;
    return { ...violationAbout(message, [one]), lastObjects: 1 };
  }
}

/** Checks that the order of merging two states does not matter. */
export function judgeCommutativity<Body>(
  states: readonly ObservedRead[],
  sandbox: ReplicaSandbox<Body>,
) {
  for (const [one, other] of listPairs(states)) {
    const forwardReplica = sandbox.merged(one, other);
    const reverseReplica = sandbox.merged(other, one);
    if (sandbox.text(forwardReplica) === sandbox.text(reverseReplica)) continue;
    const message =
      `A new replica that merges ${describeStateOf(one)} and then ${describeStateOf(other)} ` +
      `shows ${sandbox.show(forwardReplica)}. In the opposite order, it shows ${
        sandbox.show(reverseReplica)
      }.`;
    return { ...violationAbout(message, [one, other]), lastObjects: 2 };
  }
}

/** Checks that the grouping of three states does not matter. */
export function judgeAssociativity<Body>(
  states: readonly ObservedRead[],
  sandbox: ReplicaSandbox<Body>,
) {
  for (const [one, other] of listPairs(sampleStates(states, STATES_IN_TRIPLES_MAX))) {
    for (const third of sampleStates(states, STATES_IN_TRIPLES_MAX)) {
      if (third === one || third === other) continue;
      const left = sandbox.mergeInto(sandbox.merged(third), sandbox.merged(one, other));
      const right = sandbox.mergeInto(sandbox.merged(one), sandbox.merged(other, third));
      if (sandbox.text(left) === sandbox.text(right)) continue;
      const message = `Take ${describeStateOf(one)}, ${describeStateOf(other)} and ` +
        `${describeStateOf(third)}. Merging the first two, and the result with the third, shows ` +
        `${sandbox.show(left)}. Merging the last two, and the result with the first, shows ` +
        `${sandbox.show(right)}.`;
      return { ...violationAbout(message, [one, other, third]), lastObjects: 4 };
    }
  }
}

/**
 * Checks that a merged state includes both states, so that merging either of them again changes
 * nothing, and that a newer state includes the older one.
 */
export function judgeAbsorption<Body>(
  states: readonly ObservedRead[],
  sandbox: ReplicaSandbox<Body>,
) {
  for (const [one, other] of listPairs(states)) {
    if (one.knows.every((id) => other.knows.includes(id))) {
      const newer = sandbox.merged(other);
      const both = sandbox.merged(one, other);
      if (sandbox.text(newer) !== sandbox.text(both)) {
        const message =
          `${capitalize(describeStateOf(other))} should include ${describeStateOf(one)}. A new ` +
          `replica that merges only the newer state shows ${sandbox.show(newer)}. If it merges ` +
          `the older state first, it shows ${sandbox.show(both)}.`;
        return { ...violationAbout(message, [one, other]), lastObjects: 2 };
      }
    }
    for (const duplicate of [one, other]) {
      const replica = sandbox.merged(one, other);
      const shownBefore = sandbox.show(replica);
      const textBefore = sandbox.text(replica);
      sandbox.begin(() => `merging ${describeStateOf(duplicate)} again`, [duplicate]);
      replica.merge(copyData(duplicate.state));
      if (sandbox.text(replica) === textBefore) continue;
      const message =
        `A new replica that merges ${describeStateOf(one)} and then ${describeStateOf(other)} ` +
        `shows ${shownBefore}. When a duplicate of ${
          describeStateOf(duplicate)
        } arrives, it shows ` +
        `${sandbox.show(replica)}.`;
      return { ...violationAbout(message, [one, other]), lastObjects: 1 };
    }
  }
}

/** Checks that reading a replica's value or state changes nothing, now or later. */
export function judgeReading<Body>(states: readonly ObservedRead[], sandbox: ReplicaSandbox<Body>) {
  for (const one of states) {
    const violation = checkReadAfterUpdate(one, sandbox);
    if (violation !== undefined) return violation;
  }
  for (const [one, other] of [...states.map((each) => [each, each]), ...listPairs(states)]) {
    const unreadReplica = sandbox.merged(one, other);
    const readReplica = sandbox.merged(one);
    sandbox.begin(() => `reading ${describeStateOf(one)}`, [one]);
    sandbox.text(readReplica);
    readReplica.state();
    readReplica.merge(copyData(other.state));
    if (sandbox.text(unreadReplica) === sandbox.text(readReplica)) continue;
    const secondMergeText = one === other ? "twice" : `and then ${describeStateOf(other)}`;
    const message =
      `A new replica that merges ${describeStateOf(one)} ${secondMergeText} shows ${
        sandbox.show(unreadReplica)
      }. ` +
      "If its value and its state are read between the two merges, it shows " +
      `${sandbox.show(readReplica)}.`;
    return { ...violationAbout(message, [one, other]), lastObjects: 2 };
  }
}

/**
 * Checks that an update is visible at once, not only after a call of state(), and that all later
 * states have it.
 */
function checkReadAfterUpdate<Body>(
  one: ObservedRead,
  sandbox: ReplicaSandbox<Body>,
): Violation | undefined {
  const replica = sandbox.merged(one);
  applyProbes(sandbox, replica);
  sandbox.begin(() => `reading ${describeStateOf(one)}`, [one]);
  const shownBefore = sandbox.show(replica);
  const textBefore = sandbox.text(replica);
  const subject = `A replica that starts from ${describeStateOf(one)} and performs a few updates`;
  const firstCopy = sandbox.mergeInto(sandbox.create(), replica);
  if (sandbox.text(replica) !== textBefore) {
    const message = `${subject} shows ${shownBefore}. After a call of state(), it shows ` +
      `${sandbox.show(replica)}.`;
    return { ...violationAbout(message, [one]), lastObjects: 2 };
  }
  const secondCopy = sandbox.mergeInto(sandbox.create(), replica);
  if (sandbox.text(firstCopy) === sandbox.text(secondCopy)) return;
  const message = `${subject} returns different states from two calls of state() in a row. A new ` +
    `replica that merges the first one shows ${sandbox.show(firstCopy)}. With the second one, it ` +
    `shows ${sandbox.show(secondCopy)}.`;
  return { ...violationAbout(message, [one]), lastObjects: 3 };
}

/** Checks that merging never changes its argument, and keeps no reference to it. */
export function judgeArguments<Body>(
  states: readonly ObservedRead[],
  sandbox: ReplicaSandbox<Body>,
) {
  for (
    const [one, other] of [
      ...states.map((each) => [undefined, each] as const),
      ...listPairs(states),
    ]
  ) {
    const replica = one === undefined ? sandbox.create(other.node) : sandbox.restarted(one);
    const receiverText = describeReplica(one);
    const argument = copyData(other.state);
    const stateBefore = formatState(argument);
    sandbox.begin(() => `merging ${describeStateOf(other)} into ${receiverText}`, [other]);
    replica.merge(argument);
    const isChangedAtOnce = formatState(argument) !== stateBefore;
    applyProbes(sandbox, replica);
    if (formatState(argument) === stateBefore) continue;
    const message = isChangedAtOnce
      ? `merge changed its argument: ${receiverText} merged ${
        describeStateOf(other)
      }, and afterwards ` +
        "that state was different."
      : `merge keeps a reference to its argument: after ${receiverText} merged ` +
        `${describeStateOf(other)}, its next updates changed that state too.`;
    return {
      ...violationAbout(message, one === undefined ? [other] : [one, other]),
      lastObjects: 1,
    };
  }
}

/**
 * Checks that replicas share no data, even if one merges the other's state without a copy in
 * between.
 */
export function judgeSharing<Body>(states: readonly ObservedRead[], sandbox: ReplicaSandbox<Body>) {
  for (const other of states) {
    const violation =
      findSharedState(sandbox, { giver: sandbox.merged(other), taker: sandbox.create(), other }) ??
        findSharedState(sandbox, {
          giver: createUpdatedReplica(sandbox, other),
          taker: sandbox.create(),
          other,
        });
    if (violation !== undefined) return violation;
  }
  for (const [one, other] of listPairs(states)) {
    const taker = sandbox.merged(one);
    const violation = findSharedState(sandbox, { giver: sandbox.merged(other), taker, one, other });
    if (violation !== undefined) return violation;
  }
}

/** Restarts a replica and performs an update there, so that it has data of its own. */
function createUpdatedReplica<Body>(sandbox: ReplicaSandbox<Body>, read: ObservedRead): Replicated {
  const replica = sandbox.restarted(read);
  applyProbes(sandbox, replica);
  return replica;
}

/**
 * Merges a state without copying it, and checks that later updates on one replica do not change the
 * other.
 */
function findSharedState<Body>(
  sandbox: ReplicaSandbox<Body>,
  { giver, taker, one, other }: {
    readonly giver: Replicated;
    readonly taker: Replicated;
    readonly one?: ObservedRead;
    readonly other: ObservedRead;
  },
): Violation | undefined {
  sandbox.begin(() => `handing ${describeStateOf(other)} to ${describeReplica(one)}`, [other]);
  taker.merge(giver.state());
  // The rows of a trace name replicas in the order of their creation.
  const older = one === undefined ? giver : taker;
  const name = (replica: Replicated) => replica === older ? "a" : "b";
  for (const [idle, active] of [[giver, taker], [taker, giver]]) {
    const shownBefore = sandbox.show(idle);
    const textBefore = sandbox.text(idle);
    applyProbes(sandbox, active);
    if (sandbox.text(idle) === textBefore) continue;
    const message =
      `Replicas a and b share data: after ${name(taker)}.merge(${name(giver)}.state()), an ` +
      `update at ${name(active)} changed what ${name(idle)} shows from ${shownBefore} to ` +
      `${sandbox.show(idle)}. Here ${name(taker)} is ${describeReplica(one)}, and ` +
      `${name(giver)} has ${describeStateOf(other)}.`;
    return {
      ...violationAbout(message, one === undefined ? [other] : [one, other]),
      lastObjects: 2,
    };
  }
}

function applyProbes<Body>(sandbox: ReplicaSandbox<Body>, replica: Replicated): void {
  for (const probe of sandbox.type.probes) sandbox.type.perform(replica, probe);
}

/** Yields all pairs of a sample, early states first: they make short counterexamples. */
function* listPairs(states: readonly ObservedRead[]): Generator<[ObservedRead, ObservedRead]> {
  const sampledStates = sampleStates(states, STATES_PAIRED_MAX);
  for (let late = 1; late < sampledStates.length; late++) {
    for (let early = 0; early < late; early++) yield [sampledStates[early], sampledStates[late]];
  }
}

/**
 * Returns the first states of a run, which are small, and the last, which contain the most updates.
 */
function sampleStates(states: readonly ObservedRead[], count: number): readonly ObservedRead[] {
  if (states.length <= count) return states;
  const earlyCount = Math.ceil(count / 2);
  return [...states.slice(0, earlyCount), ...states.slice(earlyCount - count)];
}

function describeReplica(one: ObservedRead | undefined): string {
  return one === undefined ? "a new replica" : `a replica with ${describeStateOf(one)}`;
}

function capitalize(text: string): string {
  return text[0].toUpperCase() + text.slice(1);
}

function formatState(state: Data): string {
  return encode(copyData(state));
}
