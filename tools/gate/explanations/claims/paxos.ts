/** Claims about ballots, promises and accepted values. */
import { atMost, below, Facts, matches, oneOf, type Pattern } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

export const PAXOS_CLAIMS: readonly Claim[] = [
  claim(
    "At step {step}, {node} sent {type} for ballot {ballot}( with {value})?",
    ({ node, step, ballot, type, value }, run) =>
      run.has("send", { node, step, message: { type, ballot, value } }),
  ),
  claim(
    "^{node} … but sent {type} for the lower ballot {ballot} at step {step}",
    ({ node, step, ballot, type }, run) =>
      run.has("send", { node, step, message: { type, ballot } }),
  ),
  claim(
    "{node} (used|promised|counted its own promise for) ballot {ballot} at step {step}",
    ({ node, step, ballot }, run) => run.has("send", { node, step, message: { ballot } }),
  ),
  claim(
    "used ballot {ballot} … {node} used the same ballot at step {step}",
    ({ node, step, ballot }, run) => run.has("send", { node, step, message: { ballot } }),
  ),
  claim(
    "{node} accepted ballot {ballot} at step {step}",
    ({ node, step, ballot }, run) => run.has("send", { node, step, message: admits(ballot) }),
  ),
  claim(
    "{node} promised … had said at step {step} that it accepted ballot {ballot}",
    ({ node, step, ballot }, run) => run.has("send", { node, step, message: admits(ballot) }),
  ),
  claim(
    "At step {step}, {node} promised ballot {number} and reported {value} from ballot {ballot}",
    ({ node, step, ballot, number, value }, run) =>
      run.has("send", { node, step, message: { ballot: number, accepted: { ballot, value } } }),
  ),
  claim(
    "At step {step}, {node} promised ballot {ballot} and reported no accepted value",
    ({ node, step, ballot }, run) =>
      run.has("send", { node, step, message: { ballot, accepted: (data: unknown) => !data } }),
  ),
  claim(
    "the promise from {peer} at step {step} reported {value} from ballot {ballot}",
    ({ peer, step, ballot, value }, run) =>
      run.has("deliver", { from: peer, step, message: { accepted: { ballot, value } } }),
  ),
  claim(
    "Ballot {ballot} had the value {value} at step {step}",
    ({ step, ballot, value }, run) =>
      run.has("send", { step, message: { ballot, value } }) ||
      run.has("send", { step, message: { accepted: { ballot, value } } }),
  ),
  claim(
    "Ballot {ballot} … at step {step}, {node} sent Accept for it with {value}",
    ({ node, step, ballot, value }, run) =>
      run.has("send", { node, step, message: { type: "Accept", ballot, value } }),
  ),
  claim(
    "At step {step}, … {value} from ballot {ballot}, although no node had sent Accept with",
    ({ step, ballot, value }, run) =>
      !run.has("send", { step: below(step), message: { type: "Accept", ballot, value } }),
  ),
  claim(
    "At step {step}, {node} … ballot {ballot}, although no Accept for that ballot had reached it",
    ({ node, step, ballot }, run) =>
      !run.has("deliver", { node, step: atMost(step), message: { type: "Accept", ballot } }),
  ),
  claim(
    "At step {step}, {node} … ballot {ballot}, … promises for that ballot only from {nodes}",
    ({ node, nodes, step, ballot }, run) =>
      run.list("deliver", { node, step: atMost(step), message: { type: "Promise", ballot } }).every(
        ({ from }) => nodes.includes(from),
      ),
  ),
  claim(
    "At step {step}, {node} answered {value}, although no other node had accepted that value",
    ({ node, step, value }, run) =>
      listAcceptors(run, step, { value }).flat().every((each) => each === node),
  ),
  claim(
    "At step {step}, … answered {value}, although no majority had accepted it(?! in the same)",
    ({ step, value }, run) =>
      new Set(listAcceptors(run, step, { value }).flat()).size < run.majority,
  ),
  claim(
    "At step {step}, … answered {value}, although no majority had accepted it in the same",
    ({ step, value }, run) =>
      listAcceptors(run, step, { value }).every((nodes) => new Set(nodes).size < run.majority),
  ),
  claim(
    "At step {step}, … Ballot {ballot} … could only have been accepted by {nodes}",
    ({ nodes, step, ballot }, run) =>
      listAcceptors(run, step, { ballot }).flat().every(oneOf(nodes)),
  ),
  claim(
    "It takes {count} of the {number} nodes",
    ({ count, number }, run) => count === run.majority && number === run.nodes.length,
  ),
  claim(
    "{node} answered {value} at step {step}",
    ({ node, step, value }, run) => run.has("reply", { node, step, result: value }),
  ),
  claim(
    "At step {step}, {node} answered {value},",
    ({ node, step, value }, run) => run.has("reply", { node, step, result: value }),
  ),
  claim(
    "At step {step}, … answered {value}, which no client had proposed",
    ({ step, value }, run) =>
      !run.has("command", { step: atMost(step), command: { body: { value } } }),
  ),
  claim(
    "{node} did not answer the client that proposed a value at step {step}",
    ({ node, step }, run) =>
      run.list("command", { node, step }).some(({ command: { id } }) => !run.has("reply", { id })),
  ),
];

/** Returns a test for a message whose sender says that it has accepted a ballot. */
function admits(ballot: number): (message: unknown) => boolean {
  return (message) =>
    matches(message, { type: "Accepted", ballot }) || matches(message, { accepted: { ballot } });
}

/** Returns, for each Accept with a proposal, the nodes that sent Accepted for it before an answer. */
function listAcceptors(run: Facts, step: number, proposal: Pattern): string[][] {
  const [answer] = run.list("reply", { step });
  const earlier = new Facts(run.all.slice(0, run.all.indexOf(answer)), run.nodes);
  const listSent = (message: Pattern) => earlier.list("send", { message });
  return listSent({ type: "Accept", ...proposal }).map(({ message }) =>
    listSent({ type: "Accepted", ballot: Object(message).ballot }).map(({ node }) => node)
  );
}
