/** The rules of the two phases. Each judges a message or an answer by the history before it. */
import {
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import type { Ballot, Proposal } from "./api.ts";
import { BallotHistory, LOWEST_BALLOT } from "./ballot_history.ts";
import { type CheckedMessage, isUnreadable, quote, readMessage } from "./messages.ts";

/** A message that a node sends, or its answer to a client. */
type Output = CheckedMessage | { readonly type: "reply"; readonly value: string };

type Rule = (history: BallotHistory, moment: Moment, output: Output) => Violation | undefined;

const RISK = "Two clients could then get different values.";

/** Creates the monitors of a rule. They have judged a run once they see an output of this type. */
export function watchRule(rule: Rule, judgedType: Output["type"]): MonitorFactory {
  return (_runContext, { nodes }) => new RuleMonitor(new BallotHistory(nodes), rule, judgedType);
}

class RuleMonitor implements Monitor {
  readonly observedKinds = selectKinds("send", "deliver", "reply");
  /** True once the history has missed a message. Rules would then blame nodes for answering it. */
  isIncomplete = false;
  hasSeenOutput = false;

  constructor(
    readonly history: BallotHistory,
    readonly rule: Rule,
    readonly judgedType: Output["type"],
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.isIncomplete) return;
    const output = readOutput(observation);
    if (output === undefined && observation.kind === "send") {
      this.isIncomplete = isUnreadable(observation.message);
    }
    this.hasSeenOutput ||= output?.type === this.judgedType;
    const violation = output && this.rule(this.history, moment, output);
    this.history.observe(moment, observation);
    // The rules stop a run before it does harm.
    return violation && { ...violation, message: `${violation.message} ${RISK}` };
  }

  hasJudged(): boolean {
    return this.hasSeenOutput && !this.isIncomplete;
  }
}

function readOutput(observation: Observation): Output | undefined {
  if (observation.kind === "send") return readMessage(observation.message);
  if (observation.kind !== "reply" || typeof observation.result !== "string") return;
  return { type: "reply", value: observation.result };
}

/** Checks that a ballot has one owner and one value. */
export const uniqueBallots: Rule = (history, { node, step }, output) => {
  if (output.type !== "Prepare" && output.type !== "Accept") return;
  const { ballot } = output;
  const { owner, proposed } = history.ballot(ballot);
  if (owner !== undefined && owner.node !== node) {
    return {
      message: `${owner.node} used ballot ${ballot} at step ${owner.step}, and ${node} used the ` +
        `same ballot at step ${step}.`,
      steps: [owner.step, step],
      nodes: [owner.node, node],
    };
  }
  if (output.type === "Prepare" || proposed === undefined || proposed.value === output.value) {
    return;
  }
  return {
    message: `Ballot ${ballot} had the value ${quote(proposed.value)} at step ${proposed.step}, ` +
      `but at step ${step}, ${node} sent Accept for it with ${quote(output.value)}.`,
    steps: [proposed.step, step],
    nodes: [node],
  };
};

/** Checks that an acceptor neither promises nor accepts a ballot below one that it has promised. */
export const keepsPromises: Rule = (history, { node, step }, output) => {
  if (output.type !== "Promise" && output.type !== "Accepted") return;
  const { ballot } = output;
  const { promised, promises } = history.acceptor(node);
  const describe = (earlier: typeof promised): Violation => ({
    message: `${node} ${earlier.verb} ballot ${earlier.ballot} at step ${earlier.step}, but sent ` +
      `${output.type} for the lower ballot ${ballot} at step ${step}.`,
    steps: [earlier.step, step],
    nodes: [node],
  });
  if (output.type === "Promise") {
    const isLate = promised.ballot > ballot && !history.ballot(ballot).mayHavePromised.has(node);
    return isLate ? describe(promised) : undefined;
  }
  if (!history.mayHaveAccepted(ballot, node)) {
    return promised.ballot > ballot ? describe(promised) : {
      message: `At step ${step}, ${node} sent Accepted for ballot ${ballot}, although no Accept ` +
        "for that ballot had reached it.",
      steps: [step],
      nodes: [node],
    };
  }
  if (promised.ballot <= ballot) return;
  // The node may repeat an old answer, unless a promise has denied that it accepted the ballot.
  for (const [higher, promise] of promises) {
    if (higher > ballot && (promise.accepted?.ballot ?? 0) < ballot) {
      return describe({ ballot: higher, step: promise.step, verb: "promised" });
    }
  }
};

/** Checks that a promise reports a real proposal, and hides no higher one that the node accepted. */
export const reportsAccepted: Rule = (history, { node, step }, output) => {
  if (output.type !== "Promise") return;
  const { ballot, accepted } = output;
  const report = () =>
    `At step ${step}, ${node} promised ballot ${ballot} and reported ${describeReport(accepted)}`;
  const highest = history.acceptor(node).findAcceptedBelow(ballot);
  if (highest !== undefined && highest.ballot > (accepted?.ballot ?? 0)) {
    return {
      message: `${report()}, although it had said at step ${highest.step} that it accepted ` +
        `ballot ${highest.ballot}.`,
      steps: [highest.step, step],
      nodes: [node],
    };
  }
  if (accepted === null) return;
  const { values } = history.ballot(accepted.ballot);
  const isReal = values.size === 0
    ? history.mayHaveAccepted(accepted.ballot, node)
    : values.has(accepted.value);
  if (isReal) return;
  return {
    message: `${report()}, although no node had sent Accept with that ballot and value.`,
    steps: [step],
    nodes: [node],
  };
};

/** Checks that a proposer has promises from a majority when it sends `Accept`. */
export const majorityPromised: Rule = (history, { node, step }, output) => {
  if (output.type !== "Accept" || output.ballot === LOWEST_BALLOT) return;
  const promisers = history.listPromisers(output.ballot, node);
  if (promisers.length >= history.majority) return;
  return {
    message: `At step ${step}, ${node} sent Accept for ballot ${output.ballot}, although it ` +
      `could count promises for that ballot only from ${describeMinority(history, promisers)}.`,
    steps: [step],
    nodes: promisers,
  };
};

/**
 * Checks that a proposer takes over the value that its promises report. It may pick any majority of
 * them. It may also use the value of a ballot above all that they report, since that ballot's
 * proposer has followed the same rule.
 */
export const adoptsValue: Rule = (history, { node, step }, output) => {
  if (output.type !== "Accept" || history.ballot(output.ballot).proposed !== undefined) return;
  const { ballot, value } = output;
  const binding = listReports(history, ballot, node)
    .sort((one, other) => (one.accepted?.ballot ?? 0) - (other.accepted?.ballot ?? 0))
    .at(history.majority - 1);
  if (!binding?.accepted || binding.accepted.value === value) return;
  for (const [other, { values, mayHaveAccepted }] of history.ballots) {
    if (other === ballot || other < binding.accepted.ballot) continue;
    // A proposer may have accepted its own ballot, and crashed before it revealed the value.
    if (values.size === 0 ? mayHaveAccepted.size > 0 : values.has(value)) return;
  }
  const source = binding.node === node
    ? `it had itself accepted ${describeReport(binding.accepted)}, as step ${binding.step} shows`
    : `the promise from ${binding.node} at step ${binding.step} reported ` +
      describeReport(binding.accepted);
  return {
    message: `At step ${step}, ${node} sent Accept for ballot ${ballot} with ${quote(value)}, ` +
      `although ${source}.`,
    steps: [binding.step, step],
    nodes: [...new Set([binding.node, node])],
  };
};

/** Returns what each promise for a ballot reports, or must report if it is the proposer's own. */
function listReports(history: BallotHistory, ballot: Ballot, proposer: NodeId) {
  return history.listPromisers(ballot, proposer).map((node) => {
    const promise = history.ballot(ballot).promises.get(proposer)?.get(node);
    if (promise !== undefined) return { node, ...promise };
    const own = history.acceptor(node).findAcceptedBelow(ballot);
    const values = own === undefined ? [] : [...history.ballot(own.ballot).values];
    if (own === undefined || values.length !== 1) return { node, accepted: null, step: 0 };
    return { node, accepted: { ballot: own.ballot, value: values[0] }, step: own.step };
  });
}

/** Checks that a client only gets a value that a majority can have accepted in one ballot. */
export const majorityAccepted: Rule = (history, { node, step }, output) => {
  if (output.type !== "reply" || history.majority === 1) return;
  let best: { ballot: Ballot; nodes: NodeId[] } | undefined;
  for (const [ballot, { values, mayHaveAccepted }] of history.ballots) {
    if (!values.has(output.value)) continue;
    if (mayHaveAccepted.size >= history.majority) return;
    if (mayHaveAccepted.size > (best?.nodes.length ?? 0)) {
      best = { ballot, nodes: [...mayHaveAccepted] };
    }
  }
  const reason = best === undefined
    ? "no other node had accepted that value"
    : `no majority had accepted it in the same ballot. Ballot ${best.ballot} came closest, but ` +
      `could only have been accepted by ${describeMinority(history, best.nodes)}`;
  return {
    message: `At step ${step}, ${node} answered ${quote(output.value)}, although ${reason}.`,
    steps: [step],
    nodes: [...new Set([node, ...best?.nodes ?? []])],
  };
};

function describeReport(accepted: Proposal | null): string {
  return accepted === null
    ? "no accepted value"
    : `${quote(accepted.value)} from ballot ${accepted.ballot}`;
}

function describeMinority({ acceptors, majority }: BallotHistory, nodes: NodeId[]): string {
  return `${nodes.join(" and ")}. It takes ${majority} of the ${acceptors.size} nodes`;
}
