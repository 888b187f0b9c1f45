/**
 * The engine's basic types: node, message, timer, context, action, schedule, trace, check, verdict
 * and counterexample.
 *
 * The terms are those of the Raft paper (Ongaro and Ousterhout, USENIX ATC 2014) and of DSLabs
 * (Michael et al., EuroSys 2019): a node is an object with synchronous handlers, and can only use
 * its context.
 */
import type { CalmPeriod } from "./world/calm_period.ts";
import type { Random } from "./world/random.ts";

/** The name of a node, such as `n1`. */
export type NodeId = string;

/**
 * Plain data, which the engine copies when it is sent, saved or applied: numbers, strings,
 * booleans, bigint, null, undefined, arrays, objects, Map and Set. A class instance is copied as
 * the plain object of its own fields. A function or a symbol is not data.
 */
export type Data = unknown;

/** Everything that a node can use. Values passed to it are copied immediately. */
export interface Context<Message = Data> {
  readonly id: NodeId;
  /** The other nodes of the cluster, always in the same order. Frozen. */
  readonly peers: readonly NodeId[];
  /**
   * Returns the time of this node's own clock, in milliseconds. The clock may drift and jump, and
   * starts at an arbitrary time.
   */
  now(): number;
  /** Returns a random number in [0, 1), derived from the run's seed. */
  random(): number;
  /**
   * Sends a message. The network may lose, delay, duplicate or reorder it. A node can also send
   * messages to itself.
   */
  send(to: NodeId, message: Message): void;
  /**
   * Sets a timer. Setting a timer with the same name again replaces it. `delayMs` is measured by
   * this node's own clock.
   */
  setTimer(name: string, delayMs: number): void;
  clearTimer(name: string): void;
  /** Writes a value to disk. It survives a power failure, like all values written before. */
  save(key: string, value: Data): void;
  /**
   * Writes a value to the disk's cache. A power failure loses it, unless `sync` or `save` follows.
   */
  write(key: string, value: Data): void;
  /** Makes all earlier writes durable. */
  sync(): void;
  /** Returns the last value written or saved under the key, or undefined. */
  load(key: string): Data;
  /** Applies a committed command to the state machine. Indices in Raft's log start at 1. */
  apply(index: number, command: Data): void;
  /** Answers a client's command. `id` is the command's id. */
  reply(id: string, result: Data): void;
  /** Adds a line to the trace, like console.log. Has no other effect. */
  note(label: string, data?: Data): void;
}

/**
 * Behavior of a node: the class that the learner writes. A new instance is created at each start.
 */
export interface Node {
  /** Called once after every start and restart. */
  onStart?(): void;
  onMessage?(from: NodeId, message: never): void;
  onTimer?(name: string): void;
  /** Handles a client's command. Pass its `id` to `reply`. */
  onCommand?(command: Command): void;
}

/** A client's command to a node. */
export interface Command {
  readonly id: string;
  readonly client: string;
  readonly body: never;
}

/** An effect that a handler requests from its context. */
export type Effect =
  | { readonly kind: "send"; readonly to: NodeId; readonly message: Data }
  | { readonly kind: "setTimer"; readonly name: string; readonly delayMs: number }
  | { readonly kind: "clearTimer"; readonly name: string }
  | { readonly kind: "save"; readonly key: string; readonly value: Data }
  | { readonly kind: "write"; readonly key: string; readonly value: Data }
  | { readonly kind: "sync" }
  | { readonly kind: "apply"; readonly index: number; readonly command: Data }
  | { readonly kind: "reply"; readonly id: string; readonly result: Data }
  | { readonly kind: "note"; readonly label: string; readonly data: Data };

/**
 * An action of the schedule. A message is identified by its link and its position among all
 * messages ever sent on that link (`n1>n2#3` is the third), and by a digest of its payload, so that
 * it can still be found after other actions were removed.
 *
 * `atMs` is the virtual time of the action; time never goes backwards. `torn` crashes the node
 * after that many effects of the handler: with 1, the first effect happens and the second does not.
 */
export type Action =
  | {
    readonly kind: "deliver" | "drop" | "duplicate";
    readonly message: MessageName;
    readonly atMs: number;
    readonly torn?: number;
  }
  | {
    readonly kind: "fire";
    readonly node: NodeId;
    readonly timer: string;
    readonly atMs: number;
    readonly torn?: number;
  }
  | {
    readonly kind: "command";
    readonly node: NodeId;
    readonly command: Command;
    readonly atMs: number;
    readonly torn?: number;
  }
  | {
    readonly kind: "crash";
    readonly node: NodeId;
    readonly atMs: number;
    /** True for a power failure, which also loses writes that were not synced. */
    readonly losesUnsynced?: boolean;
  }
  | {
    readonly kind: "restart";
    readonly node: NodeId;
    readonly atMs: number;
    /** Counts the effects of the constructor, and then those of `onStart`. */
    readonly torn?: number;
  }
  | { readonly kind: "pause" | "resume"; readonly node: NodeId; readonly atMs: number }
  | {
    /** Cuts or heals the one-way links from each node of `from` to each node of `to`. */
    readonly kind: "cut" | "heal";
    readonly from: readonly NodeId[];
    readonly to: readonly NodeId[];
    readonly atMs: number;
  }
  | {
    /** The node's clock jumps by `byMs`. */
    readonly kind: "skew";
    readonly node: NodeId;
    readonly byMs: number;
    readonly atMs: number;
  }
  | {
    /**
     * Ends all faults: heals all links, restarts all nodes, and then runs fairly, in order of time,
     * for `forMs`.
     */
    readonly kind: "settle";
    readonly forMs: number;
    readonly atMs: number;
  };

export interface MessageName {
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * Position among all messages sent on this link, from 1. Duplicates made by the network count,
   * too.
   */
  readonly ordinal: number;
  /** Digest of the payload, to find the message after ordinals have changed. */
  readonly digest: number;
}

/** The list of actions. Together with the seed and the program, it determines a run. */
export type Schedule = readonly Action[];

/** An event of one step, as monitors and traces see it. */
export type Observation =
  | Effect
  | { readonly kind: "start"; readonly restarted: boolean }
  | {
    readonly kind: "crash";
    readonly losesUnsynced: boolean;
    /** True if the crash happened inside a handler. */
    readonly isTorn?: boolean;
  }
  | { readonly kind: "deliver"; readonly from: NodeId; readonly message: Data }
  | { readonly kind: "fire"; readonly timer: string }
  | { readonly kind: "command"; readonly command: Command }
  /**
   * All faults have ended, and a fair run of `forMs` begins. `node` is "", since this happens to no
   * single node.
   */
  | { readonly kind: "settle"; readonly forMs: number }
  /** The node's clock jumped by `byMs`. */
  | { readonly kind: "skew"; readonly byMs: number }
  /** The program threw an exception. `message` has been shortened and sanitized. */
  | { readonly kind: "threw"; readonly handler: string; readonly message: string };

/** Where and when an observation was made. `step` counts actions from 1. */
export interface Moment {
  readonly node: NodeId;
  readonly step: number;
  readonly timeMs: number;
  /**
   * Last virtual time at which the node ran while one of its timers was overdue, because it was
   * paused or the schedule did not follow time. Absent in a search.
   */
  readonly overdueMs?: number;
  /**
   * The latest calm period, which may be over. A new one begins where its `startStep` is this step.
   * The object never changes, so a monitor can keep it for `finish`.
   */
  readonly calm: CalmPeriod;
}

/** Evidence that a property does not hold. */
export interface Violation {
  /** One sentence for the learner that names the property, the nodes and the steps. */
  readonly message: string;
  /** Steps mentioned in the message, in order. The last one is the step that broke the property. */
  readonly steps: readonly number[];
  /** A short phrase for that last step in a diagram: "order never charged". Default: "fails here". */
  readonly label?: string;
  /**
   * The nodes that the message names. Each gets a lane. Without this list, everything in the message
   * that looks like a node or a step counts as one, even in a program's data.
   */
  readonly nodes?: readonly NodeId[];
  /** With `nodes`: the steps that the message names and `steps` lacks, such as that of a crash. */
  readonly otherSteps?: readonly number[];
  /** The message for a page that shows no step numbers. */
  readonly messageWithoutSteps?: string;
  /**
   * Marks a failure of progress: the nodes that should have acted after the last of `steps`. Empty
   * if any node could have. Default: empty if that step ends all faults, otherwise absent.
   */
  readonly idleNodes?: readonly NodeId[];
  /** For a failure of progress: what the check waited for. The debugger asks why it did not happen. */
  readonly awaited?: AwaitedCall;
  /** For a failure of progress: the step that made it impossible. The run opens there, without a question. */
  readonly harmStep?: number;
  /**
   * For a failure of progress: the steps in which the protocol got no further. The run opens at the
   * first that changes no field, or else at the last.
   */
  readonly stuckSteps?: readonly number[];
  /** For a failure of progress: another check that the run breaks, and that explains it. */
  readonly underlyingCheck?: string;
  /**
   * Creates a monitor that is too slow to watch every run. It sees the failing run once more, and the
   * result of its `finish`, if any, takes the place of this violation.
   */
  readonly investigate?: (violation: Violation) => Monitor;
  /** The place in the program that threw an exception, if that is the violation. */
  readonly position?: SourcePosition;
  /** The exception, if a node's handler threw it. */
  readonly exception?: NodeException;
  /** If answers contradict each other: the operations that show it, in the order of their calls. */
  readonly operations?: readonly ClientOperation[];
  /**
   * If the monitor's own calls of the program show the violation: how many of the last calls of each
   * function the trace gets, as in `{ merge: 2 }`. With a `position`, it gets the call that threw.
   */
  readonly lastCalls?: Readonly<Record<string, number>>;
  /** Like `lastCalls`: the trace gets the calls of this many objects that the monitor created last. */
  readonly lastObjects?: number;
}

/** A call that a check waited for in vain. */
export interface AwaitedCall {
  /** Completes the question "Why did n2 not …?", without steps: "send n1 another AppendEntries". */
  readonly what: string;
  /**
   * The method of the context that the program should have called, as in `api.ts`: "send", "reply".
   * Or a method of the program, if the check waited for another result from it.
   */
  readonly name: string;
  /** The call's first argument, if the check knows it: a receiver, a command's id or an index. */
  readonly target?: string | number;
  /** The node, or the id of the command, that the call is about. Default: `target`. */
  readonly subject?: string;
  /** For "send": the message's type, if the API fixes it. */
  readonly messageType?: string;
  /** Fields that the second argument needed, such as `{ ok: true }` or `{ id: "m2" }`. */
  readonly flags?: Readonly<Record<string, boolean | string>>;
  /** One of these nodes should have made the call. Empty if any node could have. */
  readonly nodes: readonly NodeId[];
  /** The first step in which the call would have counted, such as that of the request. */
  readonly sinceStep: number;
}

/** An `AwaitedCall` for a ready-made monitor, which has defaults for the nodes and the step. */
export type AwaitedCallOptions = Pick<AwaitedCall, "what" | "name"> & Partial<AwaitedCall>;

/** A part of the sentence that explains a failure. */
export type SentencePart = string | StepMention | NodeMention;

/** Words that name a step. */
export interface StepMention {
  readonly step: number;
  /** "step 3", or only "7" in "steps 3 and 7". */
  readonly text: string;
  /** Punctuation that must stay on the same line. */
  readonly before?: string;
  readonly after?: string;
}

/** A node's id in a sentence. */
export interface NodeMention {
  readonly node: NodeId;
  /** True inside quotation marks, where pages must show the id as it is. */
  readonly isQuoted?: true;
}

/** A position in a program. Line and column start at 1. */
export interface SourcePosition {
  readonly line: number;
  readonly column?: number;
}

/** An exception in a node's handler or constructor. */
export interface NodeException {
  readonly node: NodeId;
  /** The thrown value: "TypeError: x is not a function (line 7)". */
  readonly text: string;
}

/**
 * Checks one property during one run. Exhaustive search copies and hashes monitors, so a monitor
 * keeps its state in ordinary fields, without `#` members, and takes step numbers only from
 * `moment` (in a search, they are all 0).
 */
export interface Monitor {
  /**
   * The kinds of observations that can change the monitor or make it report: see `selectKinds`. It
   * may still get others. Naming them only saves time, and only in a class without `extends`.
   * Default: all.
   */
  readonly observedKinds?: ObservedKinds;
  /**
   * Called for each observation, in order. Returns a violation if the observation shows one.
   * `moment` is reused: copy the values you need.
   */
  observe(moment: Moment, observation: Observation): Violation | undefined;
  /**
   * Called at the end of the run, for properties of whole runs.
   *
   * @throws UndecidedError if the monitor gives up.
   */
  finish?(): Violation | undefined;
  /**
   * Returns whether the run had the situation that this monitor judges, such as an answer to a read. A
   * check passes only if one of its runs had. Default, also for undefined: the nodes did something or
   * the monitor called the program, and the run's script reached its own situation.
   */
  hasJudged?(): boolean | undefined;
  /** Returns what a monitor of progress needs at the end of each run. The engine provides that. */
  describeProgress?(): Progress | undefined;
}

/** A task's promise of progress: see `createEnding`. */
export interface Progress {
  /** Time that the cluster gets once the faults have ended. Default: the world's longest deadline. */
  readonly recoveryMs?: number;
  /** Time that it gets for a new command after that. Default: it gets no new command. */
  readonly commandMs?: number;
  /**
   * Creates the clients that send this command outside of a swarm. Default: the run's last command is
   * sent again under a new id, unless the world has unique values.
   */
  readonly createClients?: (context: EndingContext) => Clients;
}

/** What the clients of a run's end know of the run. */
export interface EndingContext {
  readonly random: Random;
  readonly nodes: readonly NodeId[];
  /** The bodies of the commands so far. */
  readonly bodies: readonly Data[];
}

/** The clients of one run. They decide what to send, and the engine decides when. */
export interface Clients {
  /** Returns the next command, or undefined if no client has one at the moment. */
  next(): ClientCommand | undefined;
  /** Sees every observation of the run, such as the answers. */
  observe?(moment: Moment, observation: Observation): void;
  /**
   * Returns the size of the backlog. Default: the number of commands whose ids have not been
   * answered with `reply`.
   */
  countOpen?(): number;
  /**
   * Returns the commands to send when the cluster has recovered from all faults. Default: a few
   * more of `next`.
   */
  afterRecovery?(): readonly ClientCommand[];
  /** For a protocol in which one node leads: returns that node, if there is one at the moment. */
  findLeader?(): NodeId | undefined;
}

/** A command that a client sends. */
export interface ClientCommand {
  readonly body: Data;
  /** Default: any node that can handle it. */
  readonly node?: NodeId;
  /** Default: c1, c2 and so on. */
  readonly id?: string;
  /** Default: "client". */
  readonly client?: string;
}

/** A set of kinds of observations, with one bit for each. */
export type ObservedKinds = number;

// ---- The trace --------------------------------------------------------------------------------

/** Version of the trace format. Increase it if stored traces would be read differently. */
export const TRACE_VERSION = 1;

/**
 * The types that the JSON data of a trace has in a language other than TypeScript, such as a tuple
 * where JSON has a list. Read those of a part with `selectTypes`.
 */
export interface DataTypes {
  /**
   * Default: the kind that JSON has. "string" is a string that looks like one of the texts for other
   * values, such as "NaN". "code" is a text that stands for something that is no data.
   */
  readonly kind?: "tuple" | "set" | "dict" | "instance" | "enum" | "string" | "code";
  /** The class, unless it is the built-in one of this kind. */
  readonly name?: string;
  /** Fields of an instance that only tell its class, such as `type`. */
  readonly constants?: readonly string[];
  /** True if the program has chosen the names of the fields, so they are never translated. */
  readonly hasOwnNames?: true;
  /** True if the exercise's code has chosen them. Readers spell them like names of the language. */
  readonly isProvided?: true;
  /** Types of a dict's keys, if JSON has them as strings. */
  readonly keys?: DataTypes;
  /** Types of all parts, if they are the same. */
  readonly items?: DataTypes;
  /** Otherwise: types of the parts, by key or index. */
  readonly parts?: Readonly<Record<string, DataTypes>>;
}

/** One step of a run: an action that happened, its causes and its effects. */
export interface TraceEvent {
  /** Step number, from 1 without gaps. */
  readonly step: number;
  readonly timeMs: number;
  /** The affected node, or null for an event in the network. */
  readonly node: NodeId | null;
  readonly kind: Action["kind"] | "start";
  /** Steps that directly caused this one: the node's previous step, and for a delivery the send. */
  readonly causes: readonly number[];
  /** Sender of a delivered message. */
  readonly from?: NodeId;
  /** Name of the message: `n1>n2#3` is the third that n1 sent to n2. */
  readonly message?: string;
  /** Content of the message or command, or the timer's name, as JSON data. */
  readonly payload?: unknown;
  /** Types of the payload. Each event at a node has them, except in TypeScript and older traces. */
  readonly types?: DataTypes;
  /** Types of the node's fields after this step, unless its previous step has the same. */
  readonly fieldTypes?: DataTypes;
  /** Effects that the handler requested, in order. Each send includes the message's name. */
  readonly effects: readonly TraceEffect[];
  /** The node's fields that changed: path, value before and value after, as JSON data. */
  readonly changes: readonly {
    path: string;
    /**
     * The parts of the path, if a key contains a dot. Also if an item becomes null, which in the
     * oldest traces means that it is removed.
     */
    keys?: readonly string[];
    before: unknown;
    after: unknown;
    isRemoved?: true;
  }[];
  /** The exception that the handler threw, if any. */
  readonly threw?: string;
  /** True if the node crashed inside the handler, after the effects shown here. */
  readonly torn?: boolean;
  /** If `torn`: the effects that the crash prevented, without the values of disk writes. */
  readonly prevented?: readonly TraceEffect[];
  /** If `torn`: true if writes that were not synced survived. Otherwise, the power failed. */
  readonly keepsCache?: true;
  /** The node's calls of a program that is a library. Older traces and very long ones lack them. */
  readonly calls?: readonly TraceCall[];
  /** At the culprit: the check's own calls that show the failure. */
  readonly checkCalls?: readonly TraceCall[];
}

/** A call of a function or method of the program. It has either `result` or `threw`. */
export interface TraceCall {
  readonly name: string;
  /** If a check calls a method: which of its objects it calls, in the order of creation, from 0. */
  readonly object?: number;
  readonly arguments: readonly TraceArgument[];
  readonly result?: TracePayload;
  readonly threw?: string;
  /** Number of calls in a row with these arguments. Only the last one is described. Default: 1. */
  readonly count?: number;
}

/** A value of the program, as JSON data. */
export interface TracePayload {
  readonly payload: unknown;
  readonly types?: DataTypes;
}

export interface TraceArgument extends TracePayload {
  /** The argument after the call, if the call has changed it. */
  readonly changedTo?: TracePayload;
}

export interface TraceEffect {
  readonly kind: Effect["kind"];
  /** For a send, the message's name `n1>n2#3`, or null if a crash prevented it. */
  readonly message?: string | null;
  readonly to?: NodeId;
  readonly name?: string;
  readonly payload?: unknown;
  readonly types?: DataTypes;
}

/** A complete run that can be stored, displayed and replayed. */
export interface Trace {
  readonly version: typeof TRACE_VERSION;
  readonly slug: string;
  readonly seed: number;
  readonly nodes: readonly NodeId[];
  /** Absent if all nodes have the same role. Name a node with `nameNode`. */
  readonly roles?: Roles;
  /** True if the exercise declares that each node keeps a log. Absent in older traces. */
  readonly hasLog?: true;
  /** The nodes that are the exercise's code, by id. Absent if there are none, and in older traces. */
  readonly provided?: Readonly<Record<NodeId, ProvidedCode>>;
  readonly events: readonly TraceEvent[];
}

/** Describes a node that belongs to the exercise: see `markProvided`. */
export interface ProvidedCode {
  /** For a wrapper: its field with the learner's object. Absent if it does not run the program. */
  readonly field?: string;
  /** True if that field holds data that the learner's functions have returned, and no object. */
  readonly isData?: true;
  /** True if all nodes share one object, which has neither timers nor a disk. */
  readonly isShared?: true;
  /** True if the wrapper calls the program with plain data only. Traces then have these calls. */
  readonly isLibrary?: true;
  /** Names of the wrapper's own timers. */
  readonly timers?: readonly string[];
  /** Beginnings of the wrapper's own keys on the disk. */
  readonly keys?: readonly string[];
  /** Types of the wrapper's own messages. */
  readonly types?: readonly string[];
  /** A node that only the wrapper talks to. */
  readonly peer?: NodeId;
  /** True if it stands in for a node of the learner that has crashed and never comes back. */
  readonly staysDown?: true;
}

/** The roles of nodes in a task, by id. `others` is the role of all nodes that are not listed. */
export type Roles = Readonly<Record<NodeId | "others", string>>;

/** A client's operation, from its command to its answer. */
export interface ClientOperation {
  /** The node that answered, or else the first one that the client asked. */
  readonly node: NodeId;
  /** The operation and its result: `read "Ana"`. */
  readonly label: string;
  readonly calledStep: number;
  /** Absent if the operation is still open. */
  readonly answeredStep?: number;
  /** Step at which the client last sent the command again. */
  readonly retryStep?: number;
  /** True for the operation whose answer no order of the operations explains. */
  readonly isCulprit?: true;
}

// ---- Verdicts ---------------------------------------------------------------------------------

/**
 * Explains why a check failed, with a run that is small enough to understand. Contains only JSON
 * data.
 */
export interface Counterexample {
  /** Name of the failed check. */
  readonly check: string;
  /** Name of the plan that found it. Together with seed and schedule, it reproduces the run. */
  readonly plan: string;
  readonly seed: number;
  readonly schedule: Schedule;
  /** Source code of the program, so that the counterexample can be replayed from its file alone. */
  readonly program: string;
  readonly trace: Trace;
  /** The step that broke the property. */
  readonly culprit: number;
  /** Steps that the violation causally depends on, in order. The last one is the culprit. */
  readonly slice: readonly number[];
  /**
   * First step after which the failure happens even if all faults end: see `findPointOfNoReturn`.
   */
  readonly doomedFrom?: number;
  /** True if a search tried everything that can follow that step, and every path failed. */
  readonly isDoomProved?: true;
  /** The violation's label. */
  readonly label?: string;
  /** The violation's message, without the check's promise. Absent in older counterexamples. */
  readonly sentence?: readonly SentencePart[];
  /** Steps that the explanation names. They are never folded. Absent in older counterexamples. */
  readonly namedSteps?: readonly number[];
  /** The place in the program that threw an exception, if that is the failure. */
  readonly position?: SourcePosition;
  readonly exception?: NodeException;
  /** For a failure of progress: what happened instead. */
  readonly stall?: Stall;
  /** True if the run breaks no rule, but reaches a limit. The culprit ends one round of its loop. */
  readonly isEndless?: true;
  /** The violation's operations, if it has any. */
  readonly operations?: readonly ClientOperation[];
  readonly firstNaN?: FirstNaN;
  /** The state to which the first changes apply. Absent in older runs, and if it is very large. */
  readonly start?: readonly InitialNodeState[];
  /** Output of the program in the steps of the trace. Absent if it printed nothing. */
  readonly output?: Output;
}

/** The place at which a node first has a NaN. */
export interface FirstNaN {
  /** 0 for the start of the nodes. */
  readonly step: number;
  readonly node: NodeId;
  readonly place: "field" | "message" | "disk" | "answer" | "result";
  /** The way to it inside that place, such as `clock.n1`. */
  readonly path: string;
}

/** The lines that a program has printed. */
export interface Output {
  readonly lines: readonly PrintedLine[];
  /** If there were too many lines: the number of those before the ones that are missing. */
  readonly gapAt?: number;
}

export interface PrintedLine {
  /** Absent outside of a run, such as at the top level of the file. */
  readonly step?: number;
  readonly node?: NodeId;
  readonly text: string;
}

/** State of a node that has just started. */
export interface InitialNodeState {
  readonly node: NodeId;
  readonly fields: unknown;
  readonly fieldTypes?: DataTypes;
  /** When each of its timers is due, in virtual milliseconds. */
  readonly timers: readonly { readonly name: string; readonly atMs: number }[];
  /** The saves and writes that make up its disk, unless that is empty. */
  readonly disk?: readonly TraceEffect[];
}

/** Summary of a run from its culprit to its end, during which an expected event did not happen. */
export interface Stall {
  /** The last step of the run. The trace may end earlier. */
  readonly lastStep: number;
  /** Virtual time at which the run ended. */
  readonly endMs: number;
  /** The loop in which the nodes were stuck, in order. Empty if they were silent. */
  readonly repeats: readonly RepeatedEvent[];
  /** The nodes that should have acted, the most likely first. */
  readonly nodes: readonly StalledNode[];
  /** The step from which `exchanges` and idle timers count. Absent in older stalls. */
  readonly fromStep?: number;
  /** The step of the command that was not served, if there is one. */
  readonly requestStep?: number;
  /** See `Violation.harmStep`. */
  readonly harmStep?: number;
  /** See `Violation.stuckSteps`. */
  readonly stuckSteps?: readonly number[];
  /** See `Violation.underlyingCheck`. */
  readonly underlyingCheck?: string;
  /** The nodes' attempts with their answers, the most telling first. */
  readonly exchanges?: readonly Exchange[];
  /** Lost messages whose content never arrived. */
  readonly losses?: readonly LostMessage[];
}

/** Messages of one kind. */
export interface TalliedMessages {
  readonly count: number;
  /** Content of the last one, as shortened JSON data. */
  readonly payload: unknown;
  readonly types?: DataTypes;
  readonly areEqual?: true;
}

/** The messages of one type that a node sent to each of some nodes. `count` is per receiver. */
export interface Exchange extends TalliedMessages {
  readonly from: NodeId;
  readonly to: readonly NodeId[];
  /** The field that changes most often, and the number of its values. */
  readonly varying?: { readonly name: string; readonly count: number };
  /** The steps at which the first one was sent, and at which the first one arrived. */
  readonly sentStep: number;
  readonly arrivalStep?: number;
  /** Number of those that arrived, at all receivers together. */
  readonly arrivalCount: number;
  /** The receivers' direct answers, by type and boolean fields, the most frequent first. */
  readonly answers: readonly TalliedMessages[];
  /**
   * "to the end": no receiver sent the sender anything after the first one. "on arrival": no receiver
   * sent anything in the steps in which they arrived.
   */
  readonly silence?: "to the end" | "on arrival";
}

export interface LostMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Its content, as shortened JSON data. */
  readonly payload: unknown;
  readonly types?: DataTypes;
  readonly sentStep: number;
  readonly lostStep: number;
  /** Number of equal messages before it on its link. None of them arrived. */
  readonly earlierCount: number;
  /** Number of messages of its type on its link in later steps. All have another content. */
  readonly laterCount: number;
}

/** Similar events at one node. The payloads are those of the last one, as shortened JSON data. */
export interface RepeatedEvent {
  readonly node: NodeId;
  readonly kind: "deliver" | "fire" | "command";
  /** Sender of a delivered message. */
  readonly from?: NodeId;
  /** Content of the message or command, or the timer's name. */
  readonly payload: unknown;
  /** Step of the first one. */
  readonly step: number;
  readonly count: number;
  /** The last message that the handler sent to each node. */
  readonly sends: readonly { readonly to: NodeId; readonly payload: unknown }[];
}

/** A node at the end of a stall. */
export interface StalledNode {
  readonly node: NodeId;
  /** The step at which it last restarted. */
  readonly restartStep?: number;
  /** The last step at which it handled a message, a timer or a command. */
  readonly lastStep?: number;
  /** The fields of the learner's object, as shortened JSON data. */
  readonly fields: unknown;
  readonly fieldTypes?: DataTypes;
  readonly timers: readonly { readonly name: string; readonly inMs: number }[];
  /** A timer that fired repeatedly, and never sent a message or answered a client. */
  readonly idleTimer?: { readonly name: string; readonly count: number };
  /**
   * The steps in which it could have acted, in order: its restart, the request that it got, and a
   * repeated event or its last ones. `lines` are the program's lines that ran, in the order of
   * their last execution.
   */
  readonly handlers: readonly { readonly step: number; readonly lines: readonly number[] }[];
}

/**
 * Outcome of a check or submission. Running out of fuel, memory or time does not count as failed.
 */
export type Outcome = "passed" | "failed" | "ran out";

export interface CheckResult {
  readonly name: string;
  /** The property as a sentence: "Merging is commutative." */
  readonly promise: string;
  readonly verdict: Outcome | "not run";
  /**
   * For the learner: what was promised, what happened instead, and how to replay it. Empty if
   * passed.
   */
  readonly message: string;
  readonly counterexample: Counterexample | null;
  /** Set if the check failed, but its counterexample was left out for its size. */
  readonly isTooLongToShow?: true;
  /**
   * Set if the check is "not run" because none of its runs had its situation, or because it skipped its
   * largest test. It costs no points.
   */
  readonly isUnreached?: true;
  /** Set if the check failed only in runs that it watches as a backstop: see `MonitoredPlan`. */
  readonly isBackstop?: true;
  /** The proved bounds, or the number of sampled runs. */
  readonly coverage: string;
  /** If the check ran out: the place at which the program exceeded the limit. */
  readonly position?: SourcePosition;
}

/** Amount of work that a suite did. */
export interface Stats {
  schedules: number;
  events: number;
  states: number;
}
