import type { TraceEvent } from "@/engine/types.ts";
import { encodeSharedRun } from "@/lib/share_link.ts";

const NODES = ["n1", "n2", "n3", "n4", "n5"];

/**
 * Returns the fragment of a link to a run with the given number of events. It fails at the step
 * `culprit`, by default the last one.
 */
export function createLongRunLink(count: number, culprit = count): Promise<string> {
  const events = Array.from({ length: count }, (_, index) => eventAt(index + 1));
  return encodeSharedRun({
    promise: "A long run stays smooth.",
    message: "It breaks at the end.",
    counterexample: {
      check: "long",
      plan: "long",
      seed: 1,
      schedule: [],
      program: "",
      trace: { version: 1, slug: "raft-election", seed: 1, nodes: NODES, events },
      culprit,
      slice: culprit === count ? [count] : Array.from({ length: culprit }, (_, row) => row + 1),
    },
  });
}

function eventAt(step: number): TraceEvent {
  const [from, node, to] = [step - 1, step, step + 1].map((each) => NODES[each % NODES.length]);
  const messageNumber = (each: number) => Math.floor(each / NODES.length) + 1;
  const arrival = {
    kind: "deliver",
    from,
    message: `${from}>${node}#${messageNumber(step - 1)}`,
    payload: { type: "AppendEntries", term: step, entries: [] },
  } as const;
  return {
    step,
    timeMs: step * 5,
    node,
    ...step === 1 ? { kind: "fire", payload: "election" } as const : arrival,
    causes: step === 1 ? [] : [step - 1],
    effects: [{
      kind: "send",
      message: `${node}>${to}#${messageNumber(step)}`,
      to,
      payload: { type: "AppendEntries", term: step + 1, entries: [] },
    }],
    changes: [{ path: "term", before: step - 1, after: step }],
  };
}
