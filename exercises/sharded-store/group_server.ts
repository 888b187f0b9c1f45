import {
  type Command as EngineCommand,
  type Context,
  copyData,
  type Data,
  findType,
  markProvided,
  type Node,
  type NodeId,
} from "@/engine/mod.ts";
import type { Command, Config, Context as GroupContext, GroupNode } from "./api.ts";
import {
  type Announcement,
  CONFIGS_KEY,
  type Confirmation,
  CONTROLLER,
  loadConfigs,
} from "./controller.ts";

export type GroupClass = new (context: GroupContext) => GroupNode<Data, Data>;

/** An operator's command that stops a group for good. Its `op` is also the key on the disk. */
export const SHUT_DOWN = { op: "shut down" } as const;

/**
 * An entry on its way into the log: a message from a group to itself, so it suffers the same faults.
 * Its type includes that of the entry, which lets the swarm delay one kind of entry alone.
 */
interface Proposal {
  readonly type: string;
  readonly entry: Data;
}

const PROPOSAL_PREFIX = "log:";

/** One node that stands for a whole group: it keeps the log, and runs the learner's class. */
export class GroupServer implements Node {
  /** Undefined if the node has restarted after it was shut down. */
  readonly group: GroupNode<Data, Data> | undefined;
  /** The same, until the group is shut down. Traces keep showing its last fields. */
  running: GroupNode<Data, Data> | undefined;
  readonly #context: Context;
  readonly #configs: Config[];
  #logLength = 0;
  /**
   * During the replay: the last change of each timer. All changes of a long log would exceed the
   * limit on a handler's effects.
   */
  #replayTimers: Map<string, () => void> | undefined;

  constructor(context: Context, first: Config, Group: GroupClass) {
    markProvided(this, { field: "group", keys: [CONFIGS_KEY, SHUT_DOWN.op], peer: CONTROLLER });
    this.#context = context;
    this.#configs = loadConfigs(context, first);
    if (!context.load(SHUT_DOWN.op)) this.group = new Group(this.#createGroupContext());
    this.running = this.group;
  }

  onStart(): void {
    if (this.group === undefined) return;
    const timers = this.#replayTimers = new Map<string, () => void>();
    for (let saved = this.#loadNext(); saved !== undefined; saved = this.#loadNext()) {
      this.#logLength++;
      this.group.onApply(saved.entry);
    }
    this.#replayTimers = undefined;
    for (const change of timers.values()) change();
    this.group.onStart?.();
  }

  onCommand({ body }: EngineCommand): void {
    const command = body as Command | typeof SHUT_DOWN;
    if (command.op !== SHUT_DOWN.op) return void this.running?.onCommand(command);
    this.#context.save(SHUT_DOWN.op, true);
    this.running = undefined;
  }

  onMessage(from: NodeId, message: Data): void {
    if (this.running === undefined) return;
    if (from === CONTROLLER) this.#hear(message as Announcement);
    else if (from === this.#context.id && isProposal(message)) {
      this.#context.save(`log ${++this.#logLength}`, { entry: message.entry });
      this.running.onApply(message.entry);
    } else this.running.onMessage?.(from, message);
  }

  onTimer(name: string): void {
    this.running?.onTimer?.(name);
  }

  #loadNext(): Pick<Proposal, "entry"> | undefined {
    return this.#context.load(`log ${this.#logLength + 1}`) as Proposal | undefined;
  }

  #hear({ configs }: Announcement): void {
    const news = configs.filter(({ number }) => number >= this.#configs.length);
    this.#configs.push(...news);
    if (news.length > 0) this.#context.save(CONFIGS_KEY, this.#configs.slice(1));
    const { number } = configs.at(-1)!;
    this.group!.onConfig?.(this.#copyConfig(number)!);
    this.#context.send(CONTROLLER, { type: "heard", number } satisfies Confirmation);
  }

  #copyConfig(number: number): Config | undefined {
    const config = Number.isInteger(number) ? this.#configs[number] : undefined;
    return config && { number: config.number, owners: [...config.owners] };
  }

  #createGroupContext(): GroupContext {
    const context = this.#context;
    const { id, peers, random } = context;
    const unlessReplaying =
      <Args extends unknown[]>(act: (...args: Args) => void) => (...args: Args): void => {
        if (this.#replayTimers === undefined) act(...args);
      };
    return Object.freeze<GroupContext>({
      id,
      peers: Object.freeze(peers.filter((peer) => peer !== CONTROLLER)),
      config: (number) => this.#copyConfig(number),
      append: unlessReplaying((entry) => context.send(id, propose(entry))),
      send: unlessReplaying((to, message) => this.#send(to, message)),
      reply: unlessReplaying(context.reply),
      note: unlessReplaying(context.note),
      setTimer: (name, delayMs) => this.#changeTimer(name, () => context.setTimer(name, delayMs)),
      clearTimer: (name) => this.#changeTimer(name, () => context.clearTimer(name)),
      random,
    });
  }

  #changeTimer(name: string, change: () => void): void {
    if (this.#replayTimers === undefined) change();
    else this.#replayTimers.set(name, change);
  }

  #send(to: NodeId, message: Data): void {
    if (to === CONTROLLER) {
      throw new TypeError(`Cannot send to the controller ${to}: use context.config(number)`);
    }
    if (to !== this.#context.id) return this.#context.send(to, message);
    const copy = copyData(message, "message");
    if (isProposal(copy)) {
      throw new TypeError(`Types that begin with "${PROPOSAL_PREFIX}" belong to the log`);
    }
    this.#context.send(to, copy);
  }
}

function propose(entry: Data): Proposal {
  const copy = copyData(entry, "entry");
  return { type: PROPOSAL_PREFIX + findType(copy), entry: copy };
}

function isProposal(message: Data): message is Proposal {
  const { type } = Object(message);
  return typeof type === "string" && type.startsWith(PROPOSAL_PREFIX);
}
