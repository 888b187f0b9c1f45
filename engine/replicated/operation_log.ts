import { hideFromSearch } from "../monitors/hide_from_search.ts";
import type { Data, Moment, NodeId, Observation } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { encode } from "../world/encode.ts";
import type { ReplicaCommand, Replicated } from "./data_type.ts";
import { DISK_KEY } from "./replica.ts";
import type { ReplicaSandbox } from "./replica_sandbox.ts";

/** An operation of a replica that a rerun repeats. */
type Operation<Body> =
  | { readonly kind: "update"; readonly node: NodeId; readonly id: string; readonly body: Body }
  | { readonly kind: "merge"; readonly node: NodeId; readonly link: string; readonly message: Data }
  | { readonly kind: "send"; readonly node: NodeId; readonly link: string; readonly message: Data }
  | { readonly kind: "read"; readonly node: NodeId }
  | { readonly kind: "restart"; readonly node: NodeId };

interface Entry<Body> {
  readonly operation: Operation<Body>;
  readonly before: Entry<Body> | undefined;
}

/** Differences between a rerun and the recorded run. */
export interface RerunOptions<Body> {
  /** Replicas crash and restart as in the run. Default: they never crash. */
  readonly hasCrashes?: boolean;
  /** Replaces an update by another one, or by undefined to leave it out. */
  readonly change?: (body: Body, id: string) => Body | undefined;
}

/** Records what the replicas of a run do, so that it can be repeated without a suspected cause. */
export class OperationLog<Body> {
  /**
   * Last entry of a linked list. Wrapped in a function so that a search, which compares and copies
   * all other fields of a monitor, ignores it.
   */
  latest: () => Entry<Body> | undefined = () => undefined;
  /**
   * The update or merge that a replica is handling. It is added to the log once the replica saves
   * its state.
   */
  currentOperation: Operation<Body> | undefined;
  hasRestarts = false;

  observe({ node }: Moment, observation: Observation): void {
    switch (observation.kind) {
      case "start":
        if (observation.restarted) {
          this.hasRestarts = true;
          this.add({ kind: "restart", node });
        }
        this.currentOperation = undefined;
        return;
      case "crash":
        this.currentOperation = undefined;
        return;
      case "command": {
        const { id, body } = observation.command;
        const { update } = body as ReplicaCommand<Body>;
        this.currentOperation = update === undefined
          ? undefined
          : { kind: "update", node, id, body: update };
        return;
      }
      case "deliver": {
        const { from, message } = observation;
        this.currentOperation = { kind: "merge", node, link: `${from}>${node}`, message };
        return;
      }
      case "save":
        if (observation.key === DISK_KEY) this.finish();
        return;
      case "send": {
        const { to, message } = observation;
        this.add({ kind: "send", node, link: `${node}>${to}`, message });
        return;
      }
      case "note":
        if (observation.label === "refuses") this.finish();
        if (observation.label === "shows") this.add({ kind: "read", node });
    }
  }

  /** Repeats all recorded operations with new replicas, and returns these by name. */
  rerun(
    sandbox: ReplicaSandbox<Body>,
    { hasCrashes = false, change = (body) => body }: RerunOptions<Body>,
  ): ReadonlyMap<NodeId, Replicated> {
    const replicas = new Map<NodeId, Replicated>();
    const savedStates = new Map<NodeId, Data>();
    const sentStates = new Map<string, Data>();
    for (const operation of this.operations()) {
      const { node } = operation;
      const replica = replicas.get(node) ?? sandbox.create(node);
      replicas.set(node, replica);
      if (operation.kind === "read") sandbox.value(replica);
      else if (operation.kind === "send") {
        sentStates.set(messageKey(operation), copyData(replica.state()));
      } else if (operation.kind === "restart") {
        if (hasCrashes) replicas.set(node, restartReplica(sandbox, node, savedStates.get(node)));
      } else {
        if (operation.kind === "merge") {
          replica.merge(copyData(sentStates.get(messageKey(operation))!));
        } else {
          const body = change(operation.body, operation.id);
          if (body === undefined || !performUpdate(sandbox, replica, body)) continue;
        }
        savedStates.set(node, copyData(replica.state()));
      }
    }
    return replicas;
  }

  private finish(): void {
    if (this.currentOperation !== undefined) this.add(this.currentOperation);
    this.currentOperation = undefined;
  }

  private add(operation: Operation<Body>): void {
    this.latest = hideFromSearch({ operation, before: this.latest() });
  }

  private operations(): readonly Operation<Body>[] {
    const operations: Operation<Body>[] = [];
    for (let entry = this.latest(); entry !== undefined; entry = entry.before) {
      operations.push(entry.operation);
    }
    return operations.reverse();
  }
}

/** Performs an update. Returns false if it is invalid and the replica rejected it. */
function performUpdate<Body>(
  { type }: ReplicaSandbox<Body>,
  replica: Replicated,
  body: Body,
): boolean {
  try {
    type.perform(replica, body);
    return true;
  } catch (error) {
    if (!type.isRefused?.(body)) throw error;
    return false;
  }
}

function restartReplica<Body>(
  sandbox: ReplicaSandbox<Body>,
  node: NodeId,
  saved: Data,
): Replicated {
  const replica = sandbox.create(node);
  if (saved !== undefined) replica.merge(copyData(saved));
  return replica;
}

/** Identifies a message by link and content, since duplicates are interchangeable. */
function messageKey({ link, message }: { readonly link: string; readonly message: Data }): string {
  return `${link} ${encode(message)}`;
}
