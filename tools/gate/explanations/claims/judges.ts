/** Claims about a learner's monitor, and about the systems that it watches. */
import { below } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

const REPORT = { label: "your monitor says" };

export const JUDGE_CLAIMS: readonly Claim[] = [
  claim(
    "False alarm: at step {step}, … this event at {node}",
    ({ node, step }, run) => run.has("note", { ...REPORT, node, step }),
  ),
  claim(
    "Your monitor did not report it",
    (_, run) => !run.has("note", REPORT),
  ),
  claim(
    "Missed: {node} delivered {id} at step {step}, but its user had not seen {word}",
    ({ node, step, id, word }, run) =>
      run.has("note", { node, step, data: id }) &&
      !run.has("note", { node, step: below(step), data: word }),
  ),
  claim(
    "Missed: {node} confirmed order {number} of {peer} at step {step}, but … had not charged it",
    ({ node, peer, step, number }, run) =>
      run.has("note", { node, step, label: "confirms", data: { shop: peer, number } }) &&
      !run.has("note", { step: below(step), label: "charges", data: { shop: peer, number } }),
  ),
];
