import { findProgram } from "@/lib/scene/moves.ts";
import type { BankNode } from "../claims/bank_node.ts";
import { type ClaimRun, runScriptOnNewCluster } from "../claims/claim_run.ts";
import { BANK_SETUP } from "../claims/clusters.ts";

function runBank(script: string): { booked: number; seen: string } {
  const world = runScriptOnNewCluster(BANK_SETUP, script);
  return {
    booked: findProgram<BankNode>(world, "bank")!.booked,
    seen: findProgram<BankNode>(world, "client")!.observations.join(", "),
  };
}

export function testUnansweredPayment(): ClaimRun {
  const payScript = 'command client {"amount":10}\nrun 500ms';
  const lostRequest = runBank(`cut client > bank\n${payScript}`);
  const lostAnswer = runBank(`cut bank > client\n${payScript}`);
  return {
    name: "A lost request and a lost answer",
    lines: [
      `The request is lost. The bank has booked ${lostRequest.booked}, and the client has ${lostRequest.seen}.`,
      `The answer is lost. The bank has booked ${lostAnswer.booked}, and the client has ${lostAnswer.seen}.`,
      lostRequest.seen === lostAnswer.seen
        ? "The client sees the same in both cases."
        : "The client sees a difference.",
    ],
    holds: lostRequest.seen !== lostAnswer.seen,
  };
}

export const testRetryWithKey = () => testRetry("With a key", '{"amount":10,"key":"rent"}');
export const testRetryWithoutKey = () => testRetry("Without a key", '{"amount":10}');

function testRetry(name: string, payment: string): ClaimRun {
  const { booked } = runBank(
    `cut bank > client\ncommand client ${payment}\nrun 500ms\n` +
      `heal\ncommand client ${payment}\nrun 500ms`,
  );
  return {
    name,
    lines: [
      "A client sends a payment of 10, and the answer is lost.",
      "The client tries again and gets a confirmation.",
      `The bank has booked ${booked}.`,
    ],
    holds: booked === 10,
  };
}
