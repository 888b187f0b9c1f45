import { createRaftNode } from "@/engine/raft/create_raft_node.ts";
import type { Context, Node } from "@/engine/types.ts";
import { callGuest, type Guest, GuestError, LimitExceededError } from "@/engine/world/guest.ts";
import type { Failure } from "../protocol.ts";

/** A learner's program has thrown, has run out of fuel, or does not load. */
export class ProgramError extends Error {
  constructor(readonly verdict: Failure["verdict"], message: string) {
    super(message);
  }
}

/**
 * One of the learner's programs on one node. It runs on the grader's fuel meter, which ends an
 * endless loop. Otherwise a busy process would never notice that the command has gone.
 */
export class Program {
  readonly #name: string;
  readonly #guest: Guest;
  readonly #class: new (context: unknown) => unknown;

  /**
   * @param name the program's name in messages, such as "store".
   * @throws ProgramError, as do all methods.
   */
  constructor(name: string, className: string, load: () => Guest) {
    this.#name = name;
    try {
      this.#guest = load();
      this.#class = this.#guest.instantiate()[className] as never;
    } catch (error) {
      if (!(error instanceof GuestError || error instanceof LimitExceededError)) throw error;
      throw new ProgramError("not gradable", `Your ${name} does not load. ${error.message}`);
    }
  }

  create<Instance>(context: unknown): Instance {
    return this.call(() => new this.#class(context) as Instance);
  }

  createRaft(context: Context): Node {
    return this.call(() => createRaftNode(context, { RaftNode: this.#class }));
  }

  call<Result>(body: () => Result): Result {
    try {
      return callGuest(this.#guest, body);
    } catch (error) {
      const { message } = error as Error;
      const verb = this.#guest.notation === undefined ? "threw" : "raised";
      throw error instanceof LimitExceededError
        ? new ProgramError("ran out", `Your ${this.#name} was stopped. ${message}`)
        : new ProgramError("failed", `Your ${this.#name} ${verb} ${message}`);
    }
  }
}
