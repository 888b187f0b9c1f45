import type { Command, Context, Node, Scenario } from "@/engine/mod.ts";
import { LOCK_SERVICE_ID, STORAGE_ID } from "./answers.ts";
import { Worker } from "./worker.ts";

type NodeClass = new (context: Context) => Node;

/** Creates the learner's lock service and storage, and workers for all other nodes. */
export const spawn: Scenario["spawn"] = (context, { LockService, Storage }) => {
  if (context.id === LOCK_SERVICE_ID) return new (LockService as NodeClass)(context);
  return context.id === STORAGE_ID ? new (Storage as NodeClass)(context) : new Worker(context);
};

/** Creates a client's command to add a line to the file. */
export function createLineCommand(number: number): Command {
  return { id: `c${number}`, client: "client", body: `line ${number}` as never };
}
