/** Your real host, store and Raft, several times in one process, and the network between them. */
import type { Buffer } from "node:buffer";
import { toPlainData } from "../host/bytes.ts";
import { Machine, type Packet } from "../host/machine.ts";
import { Replica } from "../host/replica.ts";
import { createFakeSystem } from "./fake_system.ts";
import type { Plan } from "./plan.ts";
import { RaftRules } from "./raft_rules.ts";
import type { Simulator } from "./simulator.ts";

const NAMES = { store: "a store message", command: "a command", answer: "an answer" };

export class FakeCluster {
  readonly nodes: string[];
  /** Each node's files, by path. The first `synced` bytes have reached the disk. */
  readonly folders: Record<string, Map<string, { bytes: Buffer; synced: number }>> = {};
  /** The nodes that are up. Each start creates a new entry. */
  readonly running = new Map<string, { replica?: Replica }>();
  onAnswer = (_from: string, _answer: unknown): void => {};
  isCalm = false;
  readonly #rules: RaftRules;
  #cutLinks: string[] = [];

  constructor(readonly sim: Simulator, readonly plan: Plan) {
    this.nodes = ["n1", "n2", "n3", "n4", "n5"].slice(0, plan.nodeCount);
    this.#rules = new RaftRules(sim, plan.nodeCount);
    for (const id of this.nodes) this.#start(id);
  }

  happens(fault: keyof Plan["chances"]): boolean {
    return !this.isCalm && this.sim.random() < this.plan.chances[fault];
  }

  /** The node loses its memory, and some of the bytes that it wrote since its last fsync. */
  crash(id: string, moment = "", downMs = this.sim.pick(this.plan.downMs)): void {
    if (!this.running.delete(id)) return;
    for (const file of this.folders[id].values()) {
      file.synced += Math.floor(this.sim.random() * (file.bytes.length - file.synced + 1));
      file.bytes = file.bytes.subarray(0, file.synced);
    }
    this.sim.after(downMs, () => this.#start(id));
    this.sim.log(id, `crashes${moment}, and is down for ${downMs} ms`);
  }

  /** Cuts the links between two groups of nodes, and mends all others. */
  cut(some: string[], others = this.nodes.filter((id) => !some.includes(id))): void {
    this.#cutLinks = some.flatMap((one) => others.flatMap((other) => [one + other, other + one]));
    this.sim.log("network", some.length > 0 ? `now separates ${some} from ${others}` : "heals");
  }

  send(from: string, to: string, packet: Packet): void {
    const { sim } = this;
    const [channel, , message] = packet;
    const name = channel === "raft" ? Object(message).type ?? "a message" : NAMES[channel];
    const sending = sim.log(from, `sends ${name} to ${to}`, message);
    if (channel === "raft") this.#rules.onSend(from, to, message);
    const deliver = (): void => {
      if (channel === "answer") return this.onAnswer(from, message);
      const replica = this.running.get(to)?.replica;
      const isCut = this.#cutLinks.includes(from + to);
      // Like TCP, try again later. So old messages can arrive when a link is back.
      if (isCut && this.happens("resend")) sim.after(200, deliver, sending);
      if (isCut || replica === undefined) return;
      sim.cause = sim.log(to, `gets ${name} from ${from}`, message);
      if (channel === "raft") this.#rules.onArrival(to, message);
      replica.receive(toPlainData(packet) as Packet); // The node may change its copy.
    };
    if (this.happens("loss")) return;
    do {
      const delayMsMax = this.happens("delay") ? sim.pick([100, 100, 300, 2000]) : 10;
      sim.after(1 + sim.random() * delayMsMax, deliver, sending);
    } while (this.happens("duplicate"));
  }

  #start(id: string): void {
    const node: { replica?: Replica } = {};
    const isUp = () => this.running.get(id) === node;
    this.running.set(id, node);
    this.folders[id] ??= new Map();
    this.sim.log(id, "starts");
    const machine = new Machine(createFakeSystem(id, this, isUp));
    node.replica = new Replica(machine, (...entry) => isUp() && this.#rules.onApply(id, ...entry));
  }
}
