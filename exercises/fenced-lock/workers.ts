import type { Command, Context, Node, NodeId, Scenario } from "@/engine/mod.ts";
import { LOCK_SERVICE_ID, STORAGE_ID } from "./answers.ts";
import type { Granted, StorageAnswer } from "./api.ts";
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

/** Returns a comment for a script, which says that a service has just sent a worker this answer. */
export function expectAnswer(type: (Granted | StorageAnswer)["type"], worker: NodeId): string {
  const service = type === "granted" ? LOCK_SERVICE_ID : STORAGE_ID;
  return `# @expect ${service} send ${JSON.stringify({ to: worker, message: { type } })}`;
}
