/** Claims about clocks and CRDTs. Calls that a check makes outside the run leave no facts. */
import { type Facts, matches } from "../facts.ts";
import { type Claim, claim } from "./claim.ts";

export const REPLICA_CLAIMS: readonly Claim[] = [
  claim(
    "At step {step}, {node} shows {value}",
    ({ node, step, value }, run) => run.has("note", { node, step, label: "shows", data: value }),
  ),
  claim(
    "{node} shows {value} at step {earlier}, but (only )?{otherValue} at step {step}",
    ({ node, step, earlier, value, otherValue }, run) =>
      run.has("note", { node, step: earlier, data: value }) &&
      run.has("note", { node, step, data: otherValue }),
  ),
  claim(
    "At step {step}, {node} shows quantity (?!0 ){value} for {otherValue}",
    ({ node, step, value, otherValue }, run) =>
      run.list("note", { node, step }).some(({ data }) => value(data) && otherValue(data)),
  ),
  claim(
    "({node}'s|its own) (\\+|(?=add|remove)){value} <step {step}>",
    ({ node, step, value }, run) => run.has("command", { node, step, command: { body: value } }),
  ),
  claim(
    "({node}'s|its own) ({value}|delete) at {number} ms <step {step}>",
    ({ node, step, number, value }, run) =>
      run.has("command", {
        node,
        step,
        command: { body: { update: { set: value, now: number } } },
      }),
  ),
  claim(
    "{value}, which {node} wrote at step {step}",
    ({ node, step, value }, run) => run.has("command", { node, step, command: { body: value } }),
  ),
  claim(
    "{node}('s [a-z ]+( {peer})?)? <step {step}>",
    ({ node, peer, step }, run) =>
      run.all.some((fact) => matches(fact, { node, step, from: peer })),
  ),
  claim(
    "<step {earlier}> happened before [^.]*? <step {step}>",
    ({ step, earlier }, run) => happensBefore(run, earlier, step),
  ),
  claim(
    "<step {earlier}> and [^.]*? <step {step}> are concurrent",
    ({ step, earlier }, run) =>
      !happensBefore(run, earlier, step) && !happensBefore(run, step, earlier),
  ),
];

/** Follows the messages of a clock exercise, which name the event that sent them. */
function happensBefore(run: Facts, earlier: number, later: number): boolean {
  const informed = new Set<string>();
  const laterEvents = new Set<string>();
  for (const fact of run.all.filter(({ step }) => earlier <= step && step <= later)) {
    const { event } = Object("message" in fact && fact.message);
    if (fact.step === earlier || (fact.kind === "deliver" && laterEvents.has(event))) {
      informed.add(fact.node);
    }
    if (!informed.has(fact.node)) continue;
    if (fact.step === later) return true;
    if (fact.kind === "send") laterEvents.add(event);
  }
  return false;
}
