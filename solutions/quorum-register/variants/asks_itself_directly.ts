// hidden: truthlab-hidden-7f3a
// Reads and writes its own copy without a message, and counts itself. It asks the others at once.
import type { Command, Context, NodeId, Value } from "@/exercises/quorum-register/api.ts";

type Version = readonly [number, NodeId];

interface Message {
  readonly task: string;
  readonly isAnswer: boolean;
  readonly version?: Version;
  readonly value?: Value;
}

class Task {
  readonly waitingFor: Set<NodeId>;
  version: Version = [0, ""];
  value: Value = null;

  constructor(readonly command: Command, readonly isStoring: boolean, peers: readonly NodeId[]) {
    this.waitingFor = new Set(peers);
  }
}

export class QuorumRegister {
  private version: Version = [0, ""];
  private value: Value = null;
  private tasks: Record<string, Task> = {};
  private used = 0;

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    const task = new Task(command, false, this.context.peers);
    [task.version, task.value] = [this.version, this.value];
    this.start(`${command.id} reads`, task);
  }

  onTimer(name: string): void {
    this.sendAll(name);
  }

  onMessage(from: NodeId, { task: name, isAnswer, version, value }: Message): void {
    if (!isAnswer) {
      if (version !== undefined) this.keep(version, value!);
      const answer = { task: name, isAnswer: true, version: this.version, value: this.value };
      return this.context.send(from, answer);
    }
    const task = this.tasks[name];
    if (task === undefined) return;
    task.waitingFor.delete(from);
    if (!task.isStoring && isLess(task.version, version!)) {
      task.version = version!;
      task.value = value!;
    }
    if (task.waitingFor.size * 2 >= this.context.peers.length + 1) return;
    delete this.tasks[name];
    this.context.clearTimer(name);
    if (task.isStoring) this.context.reply(task.command.id, task.value);
    else this.store(task);
  }

  private store({ command, version, value }: Task): void {
    const task = new Task(command, true, this.context.peers);
    [task.version, task.value] = [version, value];
    if (command.body.op === "write") {
      this.used = Math.max(this.used, version[0]) + 1;
      task.version = [this.used, this.context.id];
      task.value = command.body.value;
    }
    this.keep(task.version, task.value);
    this.start(`${command.id} stores`, task);
  }

  private start(name: string, task: Task): void {
    this.tasks[name] = task;
    this.sendAll(name);
  }

  private sendAll(name: string): void {
    const { waitingFor, isStoring, version, value } = this.tasks[name];
    for (const node of waitingFor) {
      const message = { task: name, isAnswer: false };
      this.context.send(node, isStoring ? { ...message, version, value } : message);
    }
    this.context.setTimer(name, 70);
  }

  private keep(version: Version, value: Value): void {
    if (!isLess(this.version, version)) return;
    this.version = version;
    this.value = value;
  }
}

function isLess(one: Version, other: Version): boolean {
  return one[0] < other[0] || (one[0] === other[0] && one[1] < other[1]);
}
