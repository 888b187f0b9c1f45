/** Claims about pings, acks and opinions of members. */
import { between, matches, type Pattern } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

export const GOSSIP_CLAIMS: readonly Claim[] = [
  claim(
    "At step {step}, {node} pinged {peer}( with seq {number})?",
    ({ node, peer, step, number }, run) =>
      run.has("send", { node, step, to: peer, message: { type: "ping", seq: number } }),
  ),
  claim(
    "It had pinged {peer} at step {step}",
    ({ peer, step }, run) => run.has("send", { step, to: peer, message: { type: "ping" } }),
  ),
  claim(
    "with seq {number}. It had used that number at step {step}",
    ({ step, number }, run) => run.has("send", { step, message: { seq: number } }),
  ),
  claim(
    "At step {step}, {node} pinged … seq {number}, and got no ack for that. … more than {ms}",
    ({ node, step, number, ms }, run) =>
      !run.within(step, ms).has("deliver", { node, message: { type: "ack", seq: number } }),
  ),
  claim(
    "At step {step}, {node} got the ack of {peer}, … not send {other} an ack with seq {number}",
    ({ node, peer, other, step, number }, run) =>
      run.has("deliver", { node, step, from: peer, message: { type: "ack" } }) &&
      !run.has("send", { step, to: other, message: { type: "ack", seq: number } }),
  ),
  claim(
    "At step {step}, {node} got a ping-req from {peer}, but did not ping {other}",
    ({ node, peer, other, step }, run) =>
      run.has("deliver", { node, step, from: peer, message: { target: other } }) &&
      !run.has("send", { step, to: other, message: { type: "ping" } }),
  ),
  claim(
    "At step {step}, {node} asked {peer} to ping {other}",
    ({ node, peer, other, step }, run) =>
      run.has("send", { node, step, to: peer, message: { target: other } }),
  ),
  claim(
    "At step {step}, {node} (suspected|declared) {peer}( {word})?",
    ({ node, peer, step, word }, run) =>
      run.has("note", { node, step, data: { node: peer, status: word ?? "suspect" } }),
  ),
  claim(
    "At step {step}, {node} reported that {peer} is {word} at incarnation {number}",
    ({ node, peer, step, number, word }, run) =>
      run.has("note", { node, step, data: { node: peer, status: word, incarnation: number } }),
  ),
  claim(
    "At step {step}, {node} heard from {peer} that {other} is {word} at incarnation {number}",
    ({ node, peer, other, step, number, word }, run) =>
      run.has("deliver", { node, step, from: peer, message: tells(other, word, number) }),
  ),
  claim(
    "At step {step}, {node} told {peer} that {other} is {word} at incarnation {number}",
    ({ node, peer, other, step, number, word }, run) =>
      run.has("send", { node, step, to: peer, message: tells(other, word, number) }),
  ),
  claim(
    "had heard at step {step}: {other} is {word} at incarnation {number}",
    ({ other, step, number, word }, run) =>
      run.has("deliver", { step, message: tells(other, word, number) }),
  ),
  claim(
    "At step {step}, … sent {peer} a message without … {other} is {word} at incarnation {number}",
    ({ peer, other, step, number, word }, run) =>
      run.list("send", { step, to: peer }).some(({ message }) =>
        !matches(message, tells(other, word, number))
      ),
  ),
  claim(
    "{node} considered {peer} {word} at incarnation {number}",
    ({ node, peer, number, word }, run) =>
      run.has("note", { node, data: { node: peer, status: word, incarnation: number } }),
  ),
  claim(
    "At step {step}, … suspected incarnation {number} for only {ms}, since step {earlier}",
    ({ step, earlier, number, ms }, run) =>
      run.has("note", {
        step: earlier,
        timeMs: run.timeOf(step) - ms,
        data: { status: "suspect", incarnation: number },
      }),
  ),
  claim(
    "{node} started, and never heard from {peer}. At step {step}",
    ({ node, peer, step }, run) =>
      !run.has("deliver", {
        node,
        from: peer,
        step: between(run.list("start", { node }).at(-1)!.step, step - 1),
      }),
  ),
  claim(
    "{node} started, and never heard from {peer}. … its pings got no ack",
    ({ node, peer }, run) => run.has("send", { node, to: peer, message: { type: "ping" } }),
  ),
];

function tells(node: string, status: string, incarnation: number): Pattern {
  return {
    news: (news?: unknown[]) => news?.some((each) => matches(each, { node, status, incarnation })),
  };
}
