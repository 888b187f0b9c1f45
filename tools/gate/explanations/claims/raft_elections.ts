/** Claims about Raft's terms, votes and heartbeats. */
import {
  above,
  atMost,
  below,
  between,
  type Facts,
  matches,
  oneOf,
  type Pattern,
} from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

const APPEND = { type: "AppendEntries", entries: Array.isArray };
const REQUEST = { type: "RequestVote", term: Number.isInteger };
const VOTE = { type: "RequestVoteReply", voteGranted: true, term: Number.isInteger };

export const ELECTION_CLAIMS: readonly Claim[] = [
  claim(
    "At step {step}, {node} (sent AppendEntries for|was the leader of) term {term}",
    ({ node, step, term }, run) => run.has("send", { node, step, message: { ...APPEND, term } }),
  ),
  claim(
    "Two nodes sent … term {term}, …: {peer} at step {earlier}, {node} at step {step}",
    ({ node, peer, step, earlier, term }, run) =>
      run.has("send", { node: peer, step: earlier, message: { ...APPEND, term } }) &&
      run.has("send", { node, step, message: { ...APPEND, term } }),
  ),
  claim(
    "{node}( led|, the leader of| became the leader of) term {term}",
    ({ node, term }, run) => run.has("send", { node, message: { ...APPEND, term } }),
  ),
  claim(
    "At step {step}, {node} … term {term}, … with (only the votes? of {nodes}|no vote of another)",
    ({ node, nodes, step, term }, run) =>
      String(listVoters(run, { node, step: atMost(step) }, term)) ===
      String((nodes ?? []).filter((each) => each !== node).sort()),
  ),
  claim(
    "At step {step}, {node} had the votes of {nodes} in term {term}",
    ({ node, nodes, step, term }, run) =>
      nodes.every(oneOf([node, ...listVoters(run, { node, step: atMost(step) }, term)])),
  ),
  claim(
    "At step {step}, {node} … term {term}, … without having asked for votes in that term",
    ({ node, step, term }, run) =>
      !run.has("send", { node, step: below(step), message: { ...REQUEST, term } }),
  ),
  claim(
    "At step {step}, … {peer}'s vote for term {term} had just arrived",
    ({ peer, step, term }, run) =>
      run.has("deliver", { step, from: peer, message: { ...VOTE, term } }),
  ),
  claim(
    "At step {step}, … Its timer {value} had just fired",
    ({ step, value }, run) => run.has("fire", { step, timer: value }),
  ),
  claim(
    "{node} sent … It had been elected in term {term}",
    ({ node, term }, run) => listVoters(run, { node }, term).length + 1 >= run.majority,
  ),
  claim(
    "majority of {number} nodes( is {count})?",
    ({ count, number }, run) => number === run.nodes.length && matches(run.majority, count),
  ),
  claim(
    "{node} voted twice in term {term}: for ({peer}|itself) at step {step}",
    ({ node, peer, step, term }, run) =>
      run.has("send", { node, step, to: peer, message: { ...peer ? VOTE : REQUEST, term } }),
  ),
  claim(
    "{node} voted twice in term {term}: … and for ({peer}|itself) at step {step}",
    ({ node, peer, step, term }, run) =>
      run.has("send", { node, step, to: peer, message: { ...peer ? VOTE : REQUEST, term } }),
  ),
  claim(
    "At step {step}, {node} voted for {peer}( in term {term})?",
    ({ node, peer, step, term }, run) =>
      run.has("send", { node, step, to: peer, message: { ...VOTE, term } }),
  ),
  claim(
    "At step {step}, {peer} asked {node} for its vote in term {term}",
    ({ node, peer, step, term }, run) =>
      run.has("deliver", { node, step, from: peer, message: { ...REQUEST, term } }),
  ),
  claim(
    "At step {step}, {peer} asked … Within {ms}, {node} sent no valid vote",
    ({ node, peer, step, ms }, run) =>
      !run.within(step, ms).has("send", { node, to: peer, message: VOTE }),
  ),
  claim(
    "At step {step}, {node} (received|heard from {peer}, the leader of) term {term}",
    ({ node, peer, step, term }, run) =>
      run.has("deliver", { node, step, from: peer, message: { term } }),
  ),
  claim(
    "{node} (still )?(replied to {peer} with|acted in) term {term}",
    ({ node, peer, term }, run) => run.has("send", { node, to: peer, message: { term } }),
  ),
  claim(
    "({node}|it) was in term {term} at step {step}",
    ({ node, step, term }, run) => run.has("send", { node, step, message: { term } }),
  ),
  claim(
    "At step {step}, it was back in term {term}",
    ({ step, term }, run) => run.has("send", { step, message: { term } }),
  ),
  claim(
    "its reply to {peer} at step {step} has term {term}",
    ({ peer, step, term }, run) => run.has("send", { step, to: peer, message: { term } }),
  ),
  claim(
    "{node} was in term {term} … and … step {earlier}. At step {step}, … must remember its term",
    ({ node, step, earlier, term }, run) =>
      !run.has("send", { node, step: between(earlier + 1, step - 1), message: { term } }),
  ),
  claim(
    "At step {step}, {node} answered … term {term} with success false",
    ({ node, step, term }, run) =>
      run.has("send", { node, step, message: { term: atMost(term), success: false } }),
  ),
  claim(
    "(At|After) step {step}, {node} …knew of term {term}",
    ({ node, step, term }, run) =>
      term === 0 ||
      run.all.some((fact) => matches(fact, { node, step: atMost(step), message: { term } })),
  ),
  claim(
    "At step {step}, ({node}|it) asked … lastLogIndex {index}( and lastLogTerm {term})?",
    ({ node, step, term, index }, run) =>
      run.has("send", { node, step, message: { lastLogIndex: index, lastLogTerm: term } }),
  ),
  claim(
    "At step {earlier}, … At step {step}, only {ms} later, it started an election in term {term}",
    ({ step, earlier, term, ms }, run) =>
      run.has("send", { step, timeMs: run.timeOf(earlier) + ms, message: { ...REQUEST, term } }),
  ),
  claim(
    "After step {step}, {node} … It started no election( in a new {word})? for {ms}",
    ({ node, step, ms, word }, run) =>
      run.within(step, ms).list("send", { node, message: REQUEST }).every(({ message }) =>
        word && run.has("send", { node, step: atMost(step), message })
      ),
  ),
  claim(
    "After step {step}, {node} …received no message. … for {ms}",
    ({ node, step, ms }, run) =>
      run.within(step, ms).list("deliver", { node }).every(({ from }) => from === node),
  ),
  claim(
    "{node} led … after step {step} it sent {peer} no AppendEntries for more than {ms}",
    ({ node, peer, step, ms }, run) =>
      !run.within(step, ms).has("send", { node, to: peer, message: APPEND }),
  ),
  claim(
    "At step {step}, {node} … In the next {ms}, it sent no valid AppendEntries to {nodes}",
    ({ node, nodes, step, ms }, run) =>
      !run.within(step, ms).has("send", { node, to: oneOf(nodes), message: APPEND }),
  ),
  claim(
    "step {step}… in the next {ms} … {nodes} (sent no valid RequestVote|started no election)",
    ({ nodes, step, ms }, run) =>
      !run.within(step, ms).has("send", { node: oneOf(nodes), message: REQUEST }),
  ),
  claim(
    "{node} started {count} elections",
    ({ node, count }, run) => countElections(run, { node }) >= count,
  ),
  claim(
    "after step {step}… In all, there were {count} elections",
    ({ step, count }, run) => countElections(run, { step: above(step) }) === count,
  ),
];

/** Returns the other nodes whose votes for a term are among some deliveries, sorted. */
function listVoters(run: Facts, deliveries: Pattern, term: number): string[] {
  const votes = run.list("deliver", { ...deliveries, message: { ...VOTE, term } }).filter((
    { from, node },
  ) => from !== node);
  return [...new Set(votes.map(({ from }) => from))].sort();
}

function countElections(run: Facts, sends: Pattern): number {
  const requests = run.list("send", { ...sends, message: REQUEST });
  return new Set(requests.map(({ message }) => Object(message).term)).size;
}
