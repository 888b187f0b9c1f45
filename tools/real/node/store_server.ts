import type { Data } from "@/engine/types.ts";
import type { Context as StoreContext, StoreNode } from "@/exercises/raft-kv/api.ts";
import type { NodeStatus, Packet } from "../protocol.ts";
import type { Host } from "./host.ts";
import { OwnRaft } from "./own_raft.ts";
import type { Program } from "./program.ts";
import { ProvidedRaft } from "./provided_raft.ts";
import type { ReplicatedLog } from "./replicated_log.ts";

export interface Programs {
  readonly store: Program;
  readonly raft?: Program;
}

/** The learner's store on top of a Raft. */
export class StoreServer {
  readonly #program: Program;
  readonly #log: ReplicatedLog;
  readonly #store: StoreNode<Data, Data>;
  readonly #applied: { term: number; length: number }[] = [];

  constructor(host: Host, programs: Programs) {
    this.#program = programs.store;
    this.#log = this.#createLog(host, programs.raft);
    this.#store = this.#program.create(this.#createStoreContext(host));
  }

  get status(): NodeStatus {
    const { role, term, snapshotEntries } = this.#log;
    return { role, term, log: this.#applied, snapshotEntries };
  }

  start(): void {
    this.#log.onStart();
    this.#program.call(() => this.#store.onStart?.());
  }

  receive(packet: Packet): void {
    if (packet.kind === "raft") this.#log.onMessage(packet.from, packet.message);
    else if (packet.kind === "store") {
      this.#program.call(() => this.#store.onMessage?.(packet.from, packet.message));
    } else if (packet.kind === "command") {
      this.#program.call(() => this.#store.onCommand(packet.command));
    }
  }

  #createLog(host: Host, program: Program | undefined): ReplicatedLog {
    const context = host.createContext("raft", (name) => this.#log.onTimer(name));
    const apply = (entry: Data, term: number) => this.#apply(entry, term);
    if (program === undefined) return new ProvidedRaft(context, apply);
    const storage = host.createStorage();
    return new OwnRaft(context, { program, storage, apply, defer: (task) => host.defer(task) });
  }

  #createStoreContext(host: Host): StoreContext {
    const { id, peers, send, reply, setTimer, clearTimer, now, random, note } = host.createContext(
      "store",
      (name) => this.#program.call(() => this.#store.onTimer?.(name)),
    );
    return {
      id,
      peers,
      term: () => this.#log.term,
      isLeader: () => this.#log.isLeader(),
      append: (entry) => this.#log.append(entry),
      send,
      reply,
      setTimer,
      clearTimer,
      now,
      random,
      note,
    };
  }

  #apply(entry: Data, term: number): void {
    if (this.#applied.at(-1)?.term !== term) this.#applied.push({ term, length: 0 });
    this.#applied.at(-1)!.length++;
    this.#program.call(() => this.#store.onApply(entry, term));
  }
}
