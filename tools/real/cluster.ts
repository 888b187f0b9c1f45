import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pid } from "node:process";
import type { NodeId } from "@/engine/types.ts";
import type { ProgramInput } from "../exercise/runtime_input.ts";
import { type Call, Client } from "./client.ts";
import { type NodeCommand, NodeProcess } from "./node_process.ts";
import { CLIENT, type Failure, NODES, type NodeStatus, type Report } from "./protocol.ts";
import { countEntries, type Source, type Sources } from "./protocol.ts";
import { createSecret } from "./secret.ts";

export interface ClusterNode {
  readonly id: NodeId;
  /** Undefined while the node is down. */
  process?: NodeProcess;
  /** Undefined until the process listens. */
  port?: number;
  /** The last status that the node has reported, also if it is down. */
  status: NodeStatus;
}

export interface Kill {
  readonly node: NodeId;
  readonly atMs: number;
  /** Time until the next write was confirmed. Undefined if none has been. */
  failoverMs?: number;
}

/** A time at which no node was running, so that only their files were left. */
export interface Outage {
  readonly atMs: number;
  /** True once a client has read keys that were written before. */
  isReadBack: boolean;
}

export interface ClusterOptions {
  /** Without `raft`, the store runs on the provided Raft. */
  readonly programs: { readonly store: ProgramInput; readonly raft?: ProgramInput };
  readonly nodeCommand: NodeCommand;
  /** Called with a sentence about each election, kill and restart, and with printed lines. */
  readonly onEvent?: (text: string) => void;
}

const FIRST_STATUS: NodeStatus = { role: "follower", term: 0, log: [] };
/** Some Rafts send snapshots all the time. After a process's first, only large ones are announced. */
const CATCH_UP_ENTRIES_MIN = 10;

/** Three processes that run a store, with their files in a new folder, and their client. */
export class Cluster {
  readonly nodes: readonly ClusterNode[] = NODES.map((id) => ({ id, status: FIRST_STATUS }));
  /** Only this user may open it. */
  readonly folder = mkdtempSync(join(tmpdir(), "truthlab-"));
  readonly #secret = createSecret();
  readonly client = new Client(
    this.#secret,
    () => this.now(),
    (call) => this.#measureFailover(call),
  );
  readonly kills: Kill[] = [];
  readonly outages: Outage[] = [];
  /** The first failure of a node. */
  failure: Failure | undefined;
  /** True once all nodes have listened. Only then do they start their elections. */
  hasStarted = false;
  readonly #options: ClusterOptions;
  readonly #sources: Sources;
  readonly #startMs = performance.now();
  readonly #processes = new Set<NodeProcess>();
  #clientPort = 0;

  constructor(options: ClusterOptions) {
    this.#options = options;
    const { store, raft } = options.programs;
    this.#sources = { store: this.#storeImage(store), raft: raft && this.#storeImage(raft) };
  }

  /** The running node that leads the latest term. */
  get leader(): ClusterNode | undefined {
    return this.nodes.filter(({ port, status }) => port !== undefined && status.role === "leader")
      .sort((one, other) => other.status.term - one.status.term)[0];
  }

  /** Length of the longest log that a node has applied since it started. */
  get entryCount(): number {
    return Math.max(...this.nodes.map(({ status }) => countEntries(status)));
  }

  /** Returns the milliseconds since the cluster was created. */
  now(): number {
    return performance.now() - this.#startMs;
  }

  /** Starts the processes, without waiting for them. */
  async start(): Promise<void> {
    this.#clientPort = await this.client.endpoint.listen();
    for (const node of this.nodes) this.#spawn(node);
  }

  killLeader(): void {
    const { leader } = this;
    if (leader === undefined) return this.announce("There is no leader to kill");
    leader.process!.kill();
    this.kills.push({ node: leader.id, atMs: this.now() });
    this.#markDown([leader], `Killed ${leader.id} with SIGKILL`);
  }

  /** Kills all nodes at once, so that none can get its log back from another. */
  killAll(): void {
    const running = this.nodes.filter(({ process }) => process !== undefined);
    if (running.length === 0) return this.announce("No node is running");
    for (const { process } of running) process!.kill();
    this.#markDown(running, "Killed all nodes with SIGKILL");
  }

  /** Restarts all nodes that are down. */
  restart(): void {
    const downNodes = this.nodes.filter(({ process }) => process === undefined);
    if (downNodes.length === 0) this.announce("No node is down");
    for (const node of downNodes) {
      if (this.hasStarted && !existsSync(join(this.folder, node.id))) {
        this.announce(`${node.id} stays down: without its file, it could lose writes`);
        continue;
      }
      this.#spawn(node);
      this.announce(`Restarted ${node.id} from its file`);
    }
  }

  /** Adds a sentence to the events of the run. */
  announce(text: string): void {
    this.#options.onEvent?.(text);
  }

  /** Ends the history and the processes, and deletes their files. */
  async stop(): Promise<void> {
    for (const node of this.nodes) node.process = node.port = undefined;
    const processes = [...this.#processes];
    for (const process of processes) process.kill();
    await Promise.all([this.client.close(), ...processes.map(({ closed }) => closed)]);
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Moves a program's image to the only folder that the nodes may read. */
  #storeImage({ image, ...source }: ProgramInput): Source {
    if (image === undefined) return source;
    const imagePath = join(this.folder, `${source.language}.image`);
    writeFileSync(imagePath, image);
    return { ...source, imagePath };
  }

  #spawn(node: ClusterNode): void {
    const { nodeCommand } = this.#options;
    const process: NodeProcess = new NodeProcess(nodeCommand(this.folder), (report) => {
      if (node.process === process) this.#receive(node, report);
    });
    node.process = process;
    node.status = FIRST_STATUS;
    this.#processes.add(process);
    process.instruct({
      kind: "load",
      id: node.id,
      folder: this.folder,
      secret: this.#secret,
      commandPid: pid,
      sources: this.#sources,
    });
    process.closed.then(() => {
      this.#processes.delete(process);
      if (node.process !== process || this.failure !== undefined) return;
      this.#markDown([node], `Another program has killed ${node.id}`);
    });
  }

  #receive(node: ClusterNode, report: Report): void {
    if (report.kind === "failure") {
      const { verdict, message } = report.failure;
      const place = verdict === "not gradable" ? "" : `${node.id}: `;
      this.failure ??= { verdict, message: place + message };
    } else if (report.kind === "output") {
      for (const line of report.text.split("\n")) this.announce(`${node.id} > ${line}`);
    } else if (report.kind === "listening") {
      node.port = report.port;
      this.hasStarted ||= this.nodes.every(({ port }) => port !== undefined);
      this.#sharePorts();
    } else {
      const { role, term, snapshotEntries = 0 } = report.status;
      const before = node.status.snapshotEntries ?? 0;
      if (snapshotEntries >= before + (before === 0 ? 1 : CATCH_UP_ENTRIES_MIN)) {
        this.announce(`${node.id} catches up through a snapshot`);
      }
      const isNews = role !== node.status.role || term !== node.status.term;
      node.status = report.status;
      if (isNews && role === "leader") this.announce(`${node.id} leads term ${term}`);
    }
  }

  #markDown(nodes: readonly ClusterNode[], event: string): void {
    for (const node of nodes) node.process = node.port = undefined;
    if (this.nodes.every(({ process }) => process === undefined)) {
      this.outages.push({ atMs: this.now(), isReadBack: false });
    }
    this.#sharePorts();
    this.announce(event);
  }

  /** Each process takes a free port, so no other program can be in its way. */
  #sharePorts(): void {
    if (!this.hasStarted) return;
    const listening = this.nodes.filter(({ port }) => port !== undefined);
    const ports = Object.fromEntries(listening.map(({ id, port }) => [id, port!]));
    ports[CLIENT] = this.#clientPort;
    this.client.endpoint.setPorts(ports);
    for (const { process } of listening) process!.instruct({ kind: "ports", ports });
  }

  #measureFailover({ input, calledMs, answer }: Call): void {
    const kill = this.kills.at(-1);
    if (input.op === "get" || kill === undefined || kill.failoverMs !== undefined) return;
    // The last answers of the killed node may still be on their way.
    if (answer!.from === kill.node && calledMs < kill.atMs) return;
    for (const each of this.kills) each.failoverMs ??= answer!.atMs - each.atMs;
    this.announce(`Writes work again, ${Math.round(kill.failoverMs!)} ms after the kill`);
  }
}
