import type { Scenario } from "../suite.ts";
import type { Command, Context, Node, NodeId } from "../types.ts";
import type { Exports } from "../world/guest.ts";
import { markProvided } from "../world/provided_code.ts";
import type { DataType, ReplicaCommand, ReplicaSnapshot, Replicated } from "./data_type.ts";

/** The key under which a replica saves its state. */
export const DISK_KEY = "replica";

/** Returns the `spawn` function of a scenario whose nodes are replicas of this data type. */
export function replicasOf<Body>(type: DataType<Body>): Scenario["spawn"] {
  // Get the data type from here and not from a field of `Replica`: a search copies all fields, and
  // cannot copy the functions of a data type.
  class TypedReplica extends Replica<Body> {
    override type(): DataType<Body> {
      return type;
    }
  }
  return (context, program) => new TypedReplica(context, program);
}

/**
 * A replica that sends its whole state to others. It calls the learner's object for each command
 * and message, and saves an update before showing or sending it, so that no crash undoes a visible
 * update. After a restart, a new object merges the saved state.
 *
 * Each state is sent with the list of its updates, from which monitors compute the right value.
 * Fields are public so that a search can copy them.
 */
abstract class Replica<Body> implements Node {
  readonly object: Replicated;
  knows: readonly string[] = [];

  constructor(readonly context: Context, program: Exports) {
    markProvided(this, { field: "object", keys: [DISK_KEY], isLibrary: true });
    const random = Object.freeze(() => context.random());
    this.object = this.type().create(program, context.id, random);
  }

  abstract type(): DataType<Body>;

  onStart(): void {
    const saved = this.context.load(DISK_KEY) as ReplicaSnapshot | undefined;
    if (saved !== undefined) {
      this.knows = saved.knows;
      this.object.merge(saved.state);
    }
    this.show();
  }

  onCommand(command: Command): void {
    const { update, to = [] } = command.body as ReplicaCommand<Body>;
    if (update !== undefined && this.perform(update)) {
      this.knows = this.knows.concat(command.id).sort();
      this.save();
    }
    if (update !== undefined) this.show();
    for (const peer of to) {
      this.context.send(
        peer,
        { state: this.object.state(), knows: this.knows } satisfies ReplicaSnapshot,
      );
    }
  }

  onMessage(_from: NodeId, message: never): void {
    const { state, knows } = message as ReplicaSnapshot;
    this.knows = [...new Set(this.knows.concat(knows))].sort();
    this.object.merge(state);
    this.save();
    this.show();
  }

  /** Returns whether the update was accepted. Rethrows the exception if the update was valid. */
  private perform(update: Body): boolean {
    try {
      this.type().perform(this.object, update);
      return true;
    } catch (error) {
      if (!this.type().isRefused?.(update)) throw error;
      this.context.note("refuses", errorName(error));
      return false;
    }
  }

  private save(): void {
    this.context.save(
      DISK_KEY,
      { state: this.object.state(), knows: this.knows } satisfies ReplicaSnapshot,
    );
  }

  private show(): void {
    this.context.note("shows", this.type().read(this.object));
  }
}

/** Returns the class name of a thrown value, which may be anything. */
function errorName(error: unknown): string {
  if (error instanceof RangeError) return "RangeError";
  return error instanceof Error ? String(error.name).slice(0, 40) : "something that is no Error";
}
