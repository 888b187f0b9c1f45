import { transform } from "sucrase";
import type { Guest } from "@/engine/world/guest.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";

const SOURCE = Deno.readTextFileSync(
  new URL("../../lib/raft_lab/raft_node.ts", import.meta.url),
);

/** A small change to the text of the correct Raft. */
export interface Mutation {
  /** Text that occurs exactly once in the source. */
  readonly replace: string;
  readonly by: string;
}

/** Evaluates the Raft of `lib/raft_lab`, with changes. */
export function evaluateRaft(mutations: readonly Mutation[] = []): Guest {
  const source = mutations.reduce(applyMutation, SOURCE);
  const { code } = transform(source, { transforms: ["typescript"] });
  // The class is the file's last statement and its only export.
  const evaluate = new Function(code.replace("export class RaftNode", "return class RaftNode"));
  return trustedGuest(() => ({ RaftNode: evaluate() }), source);
}

/** @throws Error if the text does not occur exactly once. */
function applyMutation(source: string, { replace, by }: Mutation): string {
  const count = source.split(replace).length - 1;
  if (count !== 1) {
    throw new Error(
      `Cannot mutate raft_node.ts: it contains ${JSON.stringify(replace)} ${count} times`,
    );
  }
  return source.replace(replace, () => by);
}
