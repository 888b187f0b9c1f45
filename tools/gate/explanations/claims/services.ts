/** Claims about locks, payments, transactions, generals and posts. */
import { atMost, below, type Facts, oneOf, type Pattern } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

const LOCK_CLAIMS: readonly Claim[] = [
  claim(
    "At step {step}, {node} gave (the lock to )?{peer}( a lease with token {token})?",
    ({ node, peer, step, token }, run) =>
      run.has("send", { node, step, to: peer, message: { type: "granted", token } }),
  ),
  claim(
    "{peer} had got (it|token {token}) at step {step}",
    ({ peer, step, token }, run) =>
      run.has("send", { step, to: peer, message: { type: "granted", token } }),
  ),
  claim(
    "the write of {peer} that arrived at step {step} with token {token}",
    ({ peer, step, token }, run) =>
      run.has("deliver", { step, from: peer, message: { type: "write", token } }) &&
      run.has("send", { to: peer, message: { type: "written", token } }),
  ),
  claim(
    "answered a {type} of {peer} with token {token}, which had arrived at step {step}",
    ({ peer, step, token, type }, run) =>
      run.has("deliver", { step, from: peer, message: { type, token } }),
  ),
  claim(
    "the line {value} at step {earlier}. At step {step}, it sent {peer} the file without",
    ({ peer, step, earlier, value }, run) =>
      run.has("send", { step: earlier, message: { type: "written" } }) &&
      !run.has("send", { step, to: peer, message: { lines: value } }),
  ),
  claim(
    "At step {step}, {node} sent {peer} the line {value}, which no worker had written",
    ({ node, peer, step, value }, run) =>
      run.has("send", { node, step, to: peer, message: { lines: value } }) &&
      !run.has("deliver", { node, step: atMost(step), message: { lines: value } }),
  ),
  claim(
    "could not add the line {value}, which a client had sent at step {step}",
    ({ step, value }, run) => isUnanswered(run, { step, command: { body: value } }),
  ),
];

const PAYMENT_CLAIMS: readonly Claim[] = [
  claim(
    "{node} still had not charged order {id}",
    ({ node, id }, run) => !run.has("apply", { node, command: { number: id } }),
  ),
  claim(
    "had not told the customer … order {id}, which {node} had accepted at step {step}",
    ({ node, step, id }, run) =>
      isUnanswered(run, { node, step, command: { body: { number: id } } }),
  ),
  claim(
    "order {id} twice: in line {number} … at step {earlier}, and in line {index} at step {step}",
    ({ step, earlier, index, number, id }, run) =>
      run.has("apply", { step: earlier, index: number, command: { number: id } }) &&
      run.has("apply", { step, index, command: { number: id } }),
  ),
  claim(
    "At step {step}, {node} told a customer that order {id} is paid, but {peer} had not charged it",
    ({ node, peer, step, id }, run) =>
      run.has("reply", { node, step }) &&
      !run.has("apply", { node: peer, step: below(step), command: { number: id } }),
  ),
  claim(
    "At step {step}, {node} wrote order {id} into line {index}",
    ({ node, step, index, id }, run) =>
      run.has("apply", { node, step, index, command: { number: id } }),
  ),
];

const TRANSACTION_CLAIMS: readonly Claim[] = [
  claim(
    "{node} (?=committed|aborted){word} {id} at step {step}",
    ({ node, step, id, word }, run) => run.has("reply", { node, step, id, result: isStemOf(word) }),
  ),
  claim(
    "At step {step}, {node} (?=committed|aborted){word} {id},",
    ({ node, step, id, word }, run) => run.has("reply", { node, step, id, result: isStemOf(word) }),
  ),
  claim(
    "committed {id}, although {node} had said at step {step} that it cannot",
    ({ node, step, id }, run) => run.has("note", { node, step, data: { id, isAble: false } }),
  ),
  claim(
    "At step {step}, … committed {id}, although {node} had not",
    ({ node, step, id }, run) => !run.has("note", { node, step: below(step), data: { id } }),
  ),
  claim(
    "At step {step}, {node} asked again whether it can commit {id}, … at step {earlier} was yes",
    ({ node, step, earlier, id }, run) =>
      run.has("note", { node, step, data: { id } }) &&
      run.has("note", { node, step: earlier, data: { id, isAble: true } }),
  ),
  claim(
    "At step {step}, … aborted {id}, although canCommit had not said no",
    ({ step, id }, run) => !run.has("note", { step: below(step), data: { id, isAble: false } }),
  ),
  claim(
    "{node} neither committed nor aborted {id}, … at step {step}",
    ({ node, step, id }, run) =>
      run.has("command", { step, command: { id } }) && !run.has("reply", { node, id }),
  ),
];

const GENERAL_CLAIMS: readonly Claim[] = [
  claim(
    "{node} (?=attacked|retreated){word} at (step {step}|the start)",
    ({ node, step, word }, run) =>
      run.has("note", { node, step: step ?? 0, label: "obeys", data: isStemOf(word) }),
  ),
  claim(
    "{node} is loyal, and ordered to {word} at step {step}",
    ({ node, step, word }, run) =>
      run.has("command", { node, step, command: { body: word } }) &&
      !run.has("note", { node, label: "is" }),
  ),
  claim(
    "^{node} … neither attacked nor retreated {ms} after the order at step {step}",
    ({ node, step, ms }, run) =>
      !run.within(step, ms).has("note", {
        node,
        label: "obeys",
        data: oneOf(["attack", "retreat"]),
      }),
  ),
  claim(
    "{node} heard nothing from {peer}",
    ({ node, peer }, run) => !run.has("deliver", { node, from: peer }),
  ),
];

const POST_CLAIMS: readonly Claim[] = [
  claim(
    "{node} delivered {id} at step {step} without delivering {word} first",
    ({ node, step, id, word }, run) =>
      run.has("apply", { node, step, command: { id } }) &&
      !run.has("apply", { node, step: below(step), command: { id: word } }),
  ),
  claim(
    "{node} had already {word} {id} when it broadcast \\S+ at step {step}",
    ({ node, step, id, word }, run) =>
      word === "delivered"
        ? run.has("apply", { node, step: atMost(step), command: { id } })
        : run.has("command", { node, step: below(step), command: { body: { id } } }),
  ),
  claim(
    "(when it broadcast|before it wrote) {id} at step {step}",
    ({ step, id }, run) => run.has("command", { step, command: { body: { id } } }),
  ),
  claim(
    "{node} still had not delivered (its own post )?{id}… <step {step}>",
    ({ node, step, id }, run) =>
      run.has("command", { step, command: { body: { id } } }) &&
      !run.has("apply", { node, command: { id } }),
  ),
  claim(
    "{node} delivered {id} twice: at step {earlier} and at step {step}",
    ({ node, step, earlier, id }, run) =>
      run.list("apply", { node, step: oneOf([earlier, step]), command: { id } }).length >= 2,
  ),
];

export const SERVICE_CLAIMS: readonly Claim[] = [
  ...LOCK_CLAIMS,
  ...PAYMENT_CLAIMS,
  ...TRANSACTION_CLAIMS,
  ...GENERAL_CLAIMS,
  ...POST_CLAIMS,
];

function isUnanswered(run: Facts, request: Pattern): boolean {
  return run.list("command", request).some(({ node, command: { id } }) =>
    !run.has("reply", { node, id })
  );
}

/** Returns a test that accepts "commit" for "committed". */
function isStemOf(verb: string): (stem: unknown) => boolean {
  return (stem) => verb.startsWith(String(stem));
}
