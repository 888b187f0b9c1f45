// Generated from engine/mod.ts by `deno task pack --engine`. Do not edit.
/**
 * A part of a run without faults, in which every timer fires on time. Only there does a missing event
 * prove anything: elsewhere, time may jump from one action to the next. It consists of one `settle`,
 * or of several with neither a fault nor any time between them.
 */
export declare class CalmPeriod {
	/** The step of its first `settle`. */
	readonly startStep: number;
	readonly startMs: number;
	/** The end of its last `settle` so far, which may lie ahead. */
	readonly endMs: number;
	/** Stands for the time before a run's first `settle`. It contains no moment. */
	static readonly NONE: CalmPeriod;
	constructor(
	/** The step of its first `settle`. */
	startStep: number, startMs: number, 
	/** The end of its last `settle` so far, which may lie ahead. */
	endMs: number);
	/**
	 * Returns how many of the milliseconds from `fromMs` to `untilMs` belong to the period; 0 or less if
	 * none do. Default for `untilMs`: the period's end.
	 */
	countMs(fromMs: number, untilMs?: number): number;
}
/**
 * The engine's only source of random numbers: xoroshiro128+ (Blackman and Vigna, 2018, by
 * pure-rand), seeded through splitmix32 so that neighboring seeds give unrelated streams.
 */
export declare class Random {
	#private;
	/** The same seed and stream name give the same numbers on every platform. */
	constructor(seed: number, stream?: string);
	/** Returns an integer from 0 to 2^32 - 1. */
	uint32(): number;
	/**
	 * Returns a number in [0, 1) with 32 random bits. That is enough for delays and probabilities, at
	 * half the cost of 53 bits.
	 */
	unit(): number;
	/** Returns an integer from `min` to `max`, both included. */
	between(min: number, max: number): number;
	/** Returns true with the given probability. Draws no number if the result is certain. */
	chance(probability: number): boolean;
	/** Returns a random item. */
	pick<Item>(items: readonly Item[]): Item;
	/** Returns a copy in random order (Fisher and Yates). */
	shuffle<Item>(items: readonly Item[]): Item[];
}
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
type Effect = {
	readonly kind: "send";
	readonly to: NodeId;
	readonly message: Data;
} | {
	readonly kind: "setTimer";
	readonly name: string;
	readonly delayMs: number;
} | {
	readonly kind: "clearTimer";
	readonly name: string;
} | {
	readonly kind: "save";
	readonly key: string;
	readonly value: Data;
} | {
	readonly kind: "write";
	readonly key: string;
	readonly value: Data;
} | {
	readonly kind: "sync";
} | {
	readonly kind: "apply";
	readonly index: number;
	readonly command: Data;
} | {
	readonly kind: "reply";
	readonly id: string;
	readonly result: Data;
} | {
	readonly kind: "note";
	readonly label: string;
	readonly data: Data;
};
type Action = {
	readonly kind: "deliver" | "drop" | "duplicate";
	readonly message: MessageName;
	readonly atMs: number;
	readonly torn?: number;
} | {
	readonly kind: "fire";
	readonly node: NodeId;
	readonly timer: string;
	readonly atMs: number;
	readonly torn?: number;
} | {
	readonly kind: "command";
	readonly node: NodeId;
	readonly command: Command;
	readonly atMs: number;
	readonly torn?: number;
} | {
	readonly kind: "crash";
	readonly node: NodeId;
	readonly atMs: number;
	/** True for a power failure, which also loses writes that were not synced. */
	readonly losesUnsynced?: boolean;
} | {
	readonly kind: "restart";
	readonly node: NodeId;
	readonly atMs: number;
	/** Counts the effects of the constructor, and then those of `onStart`. */
	readonly torn?: number;
} | {
	readonly kind: "pause" | "resume";
	readonly node: NodeId;
	readonly atMs: number;
} | {
	/** Cuts or heals the one-way links from each node of `from` to each node of `to`. */
	readonly kind: "cut" | "heal";
	readonly from: readonly NodeId[];
	readonly to: readonly NodeId[];
	readonly atMs: number;
} | {
	/** The node's clock jumps by `byMs`. */
	readonly kind: "skew";
	readonly node: NodeId;
	readonly byMs: number;
	readonly atMs: number;
} | {
	/**
	 * Ends all faults: heals all links, restarts all nodes, and then runs fairly, in order of time,
	 * for `forMs`.
	 */
	readonly kind: "settle";
	readonly forMs: number;
	readonly atMs: number;
};
interface MessageName {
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
type Schedule = readonly Action[];
/** An event of one step, as monitors and traces see it. */
export type Observation = Effect | {
	readonly kind: "start";
	readonly restarted: boolean;
} | {
	readonly kind: "crash";
	readonly losesUnsynced: boolean;
	/** True if the crash happened inside a handler. */
	readonly isTorn?: boolean;
} | {
	readonly kind: "deliver";
	readonly from: NodeId;
	readonly message: Data;
} | {
	readonly kind: "fire";
	readonly timer: string;
} | {
	readonly kind: "command";
	readonly command: Command;
}
/**
 * All faults have ended, and a fair run of `forMs` begins. `node` is "", since this happens to no
 * single node.
 */
 | {
	readonly kind: "settle";
	readonly forMs: number;
}
/** The node's clock jumped by `byMs`. */
 | {
	readonly kind: "skew";
	readonly byMs: number;
}
/** The program threw an exception. `message` has been shortened and sanitized. */
 | {
	readonly kind: "threw";
	readonly handler: string;
	readonly message: string;
};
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
type AwaitedCallOptions = Pick<AwaitedCall, "what" | "name"> & Partial<AwaitedCall>;
type SentencePart = string | StepMention | NodeMention;
interface StepMention {
	readonly step: number;
	/** "step 3", or only "7" in "steps 3 and 7". */
	readonly text: string;
	/** Punctuation that must stay on the same line. */
	readonly before?: string;
	readonly after?: string;
}
interface NodeMention {
	readonly node: NodeId;
	/** True inside quotation marks, where pages must show the id as it is. */
	readonly isQuoted?: true;
}
interface SourcePosition {
	readonly line: number;
	readonly column?: number;
}
interface NodeException {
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
type ObservedKinds = number;
declare const TRACE_VERSION = 1;
interface DataTypes {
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
interface TraceEvent {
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
interface TraceCall {
	readonly name: string;
	/** If a check calls a method: which of its objects it calls, in the order of creation, from 0. */
	readonly object?: number;
	readonly arguments: readonly TraceArgument[];
	readonly result?: TracePayload;
	readonly threw?: string;
	/** Number of calls in a row with these arguments. Only the last one is described. Default: 1. */
	readonly count?: number;
}
interface TracePayload {
	readonly payload: unknown;
	readonly types?: DataTypes;
}
interface TraceArgument extends TracePayload {
	/** The argument after the call, if the call has changed it. */
	readonly changedTo?: TracePayload;
}
interface TraceEffect {
	readonly kind: Effect["kind"];
	/** For a send, the message's name `n1>n2#3`, or null if a crash prevented it. */
	readonly message?: string | null;
	readonly to?: NodeId;
	readonly name?: string;
	readonly payload?: unknown;
	readonly types?: DataTypes;
}
interface Trace {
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
interface ProvidedCode {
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
type Roles = Readonly<Record<NodeId | "others", string>>;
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
interface FirstNaN {
	/** 0 for the start of the nodes. */
	readonly step: number;
	readonly node: NodeId;
	readonly place: "field" | "message" | "disk" | "answer" | "result";
	/** The way to it inside that place, such as `clock.n1`. */
	readonly path: string;
}
interface Output {
	readonly lines: readonly PrintedLine[];
	/** If there were too many lines: the number of those before the ones that are missing. */
	readonly gapAt?: number;
}
interface PrintedLine {
	/** Absent outside of a run, such as at the top level of the file. */
	readonly step?: number;
	readonly node?: NodeId;
	readonly text: string;
}
interface InitialNodeState {
	readonly node: NodeId;
	readonly fields: unknown;
	readonly fieldTypes?: DataTypes;
	/** When each of its timers is due, in virtual milliseconds. */
	readonly timers: readonly {
		readonly name: string;
		readonly atMs: number;
	}[];
	/** The saves and writes that make up its disk, unless that is empty. */
	readonly disk?: readonly TraceEffect[];
}
interface Stall {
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
interface TalliedMessages {
	readonly count: number;
	/** Content of the last one, as shortened JSON data. */
	readonly payload: unknown;
	readonly types?: DataTypes;
	readonly areEqual?: true;
}
interface Exchange extends TalliedMessages {
	readonly from: NodeId;
	readonly to: readonly NodeId[];
	/** The field that changes most often, and the number of its values. */
	readonly varying?: {
		readonly name: string;
		readonly count: number;
	};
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
interface LostMessage {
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
interface RepeatedEvent {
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
	readonly sends: readonly {
		readonly to: NodeId;
		readonly payload: unknown;
	}[];
}
interface StalledNode {
	readonly node: NodeId;
	/** The step at which it last restarted. */
	readonly restartStep?: number;
	/** The last step at which it handled a message, a timer or a command. */
	readonly lastStep?: number;
	/** The fields of the learner's object, as shortened JSON data. */
	readonly fields: unknown;
	readonly fieldTypes?: DataTypes;
	readonly timers: readonly {
		readonly name: string;
		readonly inMs: number;
	}[];
	/** A timer that fired repeatedly, and never sent a message or answered a client. */
	readonly idleTimer?: {
		readonly name: string;
		readonly count: number;
	};
	/**
	 * The steps in which it could have acted, in order: its restart, the request that it got, and a
	 * repeated event or its last ones. `lines` are the program's lines that ran, in the order of
	 * their last execution.
	 */
	readonly handlers: readonly {
		readonly step: number;
		readonly lines: readonly number[];
	}[];
}
type Outcome = "passed" | "failed" | "ran out";
interface CheckResult {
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
interface Stats {
	schedules: number;
	events: number;
	states: number;
}
interface Operation<Input = Data, Output = Data> {
	readonly id: string;
	readonly client: string;
	readonly input: Input;
	/** Undefined if there was no response. */
	readonly output?: Output;
	/**
	 * Time of the invocation. Only the order of times matters, and no two events have the same time.
	 */
	readonly calledAt: number;
	/** Time of the response; Infinity if there was none. */
	readonly returnedAt: number;
}
/** Sequential specification of a data type, as pure functions. */
export interface Model<State, Input, Output> {
	readonly initial: State;
	/** Returns the state after the operation. Throws if the model does not know the operation. */
	apply(state: State, input: Input): State;
	/** Returns whether the operation may have this result in this state. */
	allows(state: State, input: Input, output: Output): boolean;
	/** Returns a string that is the same for two states exactly when they are equal. */
	keyOf(state: State): string;
	/**
	 * Returns the part of the state that an operation uses. Operations on different parts are
	 * independent.
	 */
	partOf?(input: Input): string;
	/** Returns true for an operation that does not change the state. */
	isRead(input: Input): boolean;
	/** Returns true if the resulting state does not depend on the previous one, as for a write. */
	isOverwrite(input: Input): boolean;
	/**
	 * Returns false only if an operation without a response cannot affect the others: if the history
	 * is linearizable with it, it is also linearizable without it.
	 */
	matters(input: Input, others: readonly Operation<Input, Output>[]): boolean;
}
/** Operations on a cell, which is a register or one key of a store. Values are plain data. */
export type CellInput = {
	readonly kind: "read";
	readonly key?: string;
} | {
	readonly kind: "write";
	readonly key?: string;
	readonly value: Data;
} | {
	readonly kind: "append";
	readonly key?: string;
	readonly value: string;
} | {
	readonly kind: "cas";
	readonly key?: string;
	readonly from: Data;
	readonly to: Data;
};
type CellOutput = Data;
/** A register with read, write, append and compare-and-set. */
export declare function registerModel(initial?: Data): Model<Data, CellInput, CellOutput>;
/** A key-value store: one register per key. A key without a value reads as `absent`. */
export declare function keyValueModel(absent?: Data): Model<Data, CellInput, CellOutput>;
type NodeClasses = Readonly<Record<NodeId, new (context: Context<never>) => object>>;
/** The running nodes, by name. A node that is down is undefined. */
export type Nodes<Classes extends NodeClasses, Crashes extends number = 0> = {
	readonly [Id in keyof Classes]: InstanceType<Classes[Id]> | (Crashes extends 0 ? never : undefined);
};
type Properties<State> = Readonly<Record<string, (nodes: State) => boolean>>;
type MessageOf<Class> = Class extends new (...parameters: infer Parameters) => object ? Parameters[0] extends Context<infer Message> ? Message : never : never;
interface Handlers<Message> {
	onStart?: () => void;
	onMessage?: (from: NodeId, message: Message) => void;
	onTimer?: (name: string) => void;
}
/** Maximum number of each fault in one run, over all nodes together. */
export interface FaultLimits<Crashes extends number = number> {
	/** Crashes between handlers, inside one, or during a restart. The disk survives. Default: 0. */
	readonly crashes?: Crashes;
	/** Lost messages. Default: 0. */
	readonly losses?: number;
	/** Duplicated messages. Default: 0. */
	readonly duplicates?: number;
	/** Timers that fire, in any order and however slow the messages are. Default: no limit. */
	readonly timeouts?: number;
}
/** A protocol, its properties and its faults. */
export interface CheckOptions<Classes extends NodeClasses = NodeClasses, Crashes extends number = number> {
	/** One to nine nodes. Each `onMessage` must accept the messages of all nodes. */
	readonly nodes: Classes & Record<keyof Classes, new (context: never) => Handlers<MessageOf<Classes[keyof Classes]>>>;
	/** Properties that must be true at the start and after every step. */
	readonly always?: Properties<Nodes<Classes, Crashes>>;
	/** Properties that must be true in some state. They show that the interesting cases happen. */
	readonly sometimes?: Properties<Nodes<Classes, Crashes>>;
	/**
	 * Properties that must be true, or become true, whenever the faults end. One step is enough, so use
	 * `eventuallyAlways` for convergence.
	 */
	readonly eventually?: Properties<Nodes<Classes>>;
	/** Properties that must become true and stay true whenever the faults end. */
	readonly eventuallyAlways?: Properties<Nodes<Classes>>;
	/**
	 * The data type whose operations must be linearizable, such as `registerModel()`. A client begins
	 * an operation with `note("call", input)`, and ends it with `note("return", output)`.
	 */
	readonly linearizable?: Model<Data, Data, Data>;
	readonly faults?: FaultLimits<Crashes>;
	/** Virtual time that properties get to become true after the faults. Default: 10,000. */
	readonly settleMs?: number;
	/** Number of states at which a search gives up, and throws. Default: 200,000. */
	readonly statesMax?: number;
	/**
	 * Names of variables outside the nodes that may change, since they never affect what a node does,
	 * such as a log. For a static field, name its class.
	 */
	readonly harmlessVariables?: readonly string[];
	/** Replaces the search with random runs. The same seed gives the same runs. */
	readonly random?: {
		readonly runs: number;
		/** Maximum length of a run. Default: 200. */
		readonly steps?: number;
		/** Default: 1. */
		readonly seed?: number;
	};
}
/** The extent of a check that passed. */
export interface CheckSummary {
	/** Number of different states that the search visited. 0 for random runs. */
	readonly states: number;
	/** Number of random runs. 0 for a search. */
	readonly runs: number;
}
/**
 * Checks the properties of a protocol in every order of its messages, timers and faults, or in
 * random runs. See `docs/check.md`.
 *
 *     check({
 *       nodes: { n1: Clock, n2: Clock },
 *       always: { "clocks stay below 3": ({ n1, n2 }) => n1.time < 3 && n2.time < 3 },
 *       faults: { duplicates: 1 },
 *     });
 *
 * @throws CheckError with the diagram of a short run in which a property is false or a handler
 * throws. Throws another Error if there is no such run to show: the search is incomplete, a node
 * uses something outside the simulator, or a `sometimes` property is never true.
 */
export declare function check<Classes extends NodeClasses, Crashes extends number = 0>(options: CheckOptions<Classes, Crashes>): CheckSummary;
/**
 * The conditions under which an exercise's programs must work. The table of limits in its README,
 * the choices of "What if" and the runs of the swarm (`planSwarm`) all come from this declaration.
 */
export interface DeclaredWorld {
	readonly nodes: ClusterSizes;
	/** Roles in the task: `{ n1: "Bank", others: "Shop" }`. Default: runs show only ids. */
	readonly roles?: Roles;
	/** True if each node keeps a log as in Raft. Runs then show its entries by index and term. */
	readonly hasLog?: boolean;
	/** The faults that may happen. All others never do. */
	readonly faults: readonly Fault[];
	/** Maximum duration of one crash, pause or partition. Default: `OUTAGE_MS_MAX`. */
	readonly outageMsMax?: number;
	/** The nodes that may stop for good: "fewer than half". Default: none. */
	readonly lostNodes?: string;
	/** Absent if there are no clients. */
	readonly commands?: CommandLimits;
	/** The values in commands, by name. */
	readonly values?: Readonly<Record<string, NumberValues | TextValues | ChoiceValues>>;
	/** The times that programs must keep, by name. */
	readonly deadlines?: Readonly<Record<string, Deadline>>;
}
interface ClusterSizes {
	readonly min: number;
	/** The smallest size at which most mistakes show. Half of the swarm's runs have it. */
	readonly usual: number;
	readonly max: number;
	/** True if the numbers in node ids may have gaps: n1, n2, n10, n11, n100. */
	readonly hasSparseIds?: boolean;
}
/**
 * A kind of fault. With "delay", messages take any time and overtake each other. A "torn crash"
 * happens inside a handler or during a restart, and a "power failure" loses writes that were not
 * synced.
 */
export type Fault = "loss" | "duplication" | "delay" | "partition" | "crash" | "torn crash" | "power failure" | "pause" | "clock drift" | "clock jump";
/** All faults that leave the clocks alone. The order determines which ones a seed draws. */
export declare const FAULTS_EXCEPT_CLOCKS: readonly [
	"loss",
	"duplication",
	"delay",
	"partition",
	"pause",
	"crash",
	"torn crash",
	"power failure"
];
interface CommandLimits {
	/** Name of the commands in the README: "orders". */
	readonly what: string;
	/** Maximum number of commands in one run. */
	readonly countMax: number;
	/** Maximum number of commands that wait for their answers at the same time. Default: all. */
	readonly backlogMax?: number;
}
interface NumberValues {
	/** Name of the values in the README: "prices in cents". */
	readonly what: string;
	readonly min: number;
	readonly max: number;
}
interface TextValues {
	/** Name of the values in the README: "order numbers". */
	readonly what: string;
	readonly stem: string;
	/** True if no text occurs twice in a run. */
	readonly isUnique?: boolean;
	/** Other texts that may occur, such as "constructor". */
	readonly unusual?: readonly string[];
}
interface ChoiceValues {
	/** Name of the values in the README: "keys". */
	readonly what: string;
	readonly choices: readonly (string | number | boolean | null)[];
}
interface Deadline {
	/** The row of the README, which the time completes: "a node answers a message within". */
	readonly what: string;
	readonly ms: number;
}
/** Maximum duration of an outage in a swarm. */
export declare const OUTAGE_MS_MAX = 300000;
/** Maximum deviation of a drifting clock's rate, as a share of the true rate. */
export declare const CLOCK_DRIFT_MAX = 0.05;
interface ScheduledItem {
	atMs: number;
	order: number;
	/** Set by the queue: true while the item is in it. */
	isQueued?: boolean;
}
declare class EventQueue<Item extends ScheduledItem> {
	#private;
	get size(): number;
	/** All items, in no particular order. */
	get items(): readonly Item[];
	peek(): Item | undefined;
	push(item: Item): void;
	pop(): Item | undefined;
	/** Changes items in place, then restores the order. */
	rebuild(change: (item: Item) => void): void;
	/** Removes an item. Takes linear time, so use it only in replays. */
	remove(item: Item): boolean;
}
/** A range of integers, all equally likely. Includes both ends. */
export type Range = readonly [
	min: number,
	max: number
];
interface LinkFaults {
	/** Delivery delay of a message. */
	readonly delayMs: Range;
	/** Share of messages that take `slowMs` longer, so that later ones arrive before them. */
	readonly slow: number;
	readonly slowMs: Range;
	readonly loss: number;
	readonly duplication: number;
}
/**
 * Faults of a random run. `engine/schedulers/walk.ts` causes them, except for delays and wrong
 * clocks, which `world.ts` chooses. A scenario sets the fields that it needs; the others have the
 * values of `NO_FAULTS`. Rates are expected events per 1,000 steps, and all random choices derive
 * from the run's seed.
 */
export interface FaultProfile extends LinkFaults {
	/** Links with other values, by name: `n1>n2` is the one-way link from n1 to n2. */
	readonly links: Readonly<Record<string, Partial<LinkFaults>>>;
	readonly crashRate: number;
	/**
	 * Share of crashes that happen inside a handler, between two of its effects. Above 0, a node may
	 * also crash again while it restarts.
	 */
	readonly torn: number;
	/**
	 * True if a crash inside a handler keeps writes that were not synced. Searches ignore this.
	 * Default: such a crash is a power failure.
	 */
	readonly tornKeepsCache?: boolean;
	/** Share of crashes that lose writes that were not synced. */
	readonly powerFailure: number;
	readonly downMs: Range;
	/** Maximum number of nodes that are down at the same time. */
	readonly downMax: number;
	readonly partitionRate: number;
	/** Share of partitions that cut one direction only. */
	readonly oneWay: number;
	/** Share of partitions that cut a single link, while both nodes can still reach the others. */
	readonly partial: number;
	readonly partitionMs: Range;
	/** Share of messages that a cut link delivers after it heals, instead of losing them. */
	readonly held: number;
	readonly pauseRate: number;
	readonly pauseMs: Range;
	/** Maximum initial value of a clock. Clocks start at a random time. */
	readonly clockStartMs: number;
	/** Maximum deviation of a clock's rate, as a share of the true rate. */
	readonly clockDrift: number;
	readonly clockJumpRate: number;
	readonly clockJumpMs: Range;
}
/** Messages are delayed, but there are no faults. */
export declare const NO_FAULTS: FaultProfile;
/** Fault profiles by name, from mild to everything at once. */
export declare const PROFILES: {
	calm: FaultProfile;
	/** Messages are delayed, lost, duplicated and reordered. */
	lossy: {
		delayMs: [
			number,
			number
		];
		slow: number;
		loss: number;
		duplication: number;
		links: Readonly<Record<string, Partial<LinkFaults>>>;
		crashRate: number;
		torn: number;
		tornKeepsCache?: boolean;
		powerFailure: number;
		downMs: Range;
		downMax: number;
		partitionRate: number;
		oneWay: number;
		partial: number;
		partitionMs: Range;
		held: number;
		pauseRate: number;
		pauseMs: Range;
		clockStartMs: number;
		clockDrift: number;
		clockJumpRate: number;
		clockJumpMs: Range;
		slowMs: Range;
	};
	/**
	 * Like `lossy`, and the network also partitions: completely, in one direction, or between two
	 * nodes.
	 */
	split: {
		delayMs: [
			number,
			number
		];
		slow: number;
		loss: number;
		duplication: number;
		partitionRate: number;
		oneWay: number;
		partial: number;
		held: number;
		links: Readonly<Record<string, Partial<LinkFaults>>>;
		crashRate: number;
		torn: number;
		tornKeepsCache?: boolean;
		powerFailure: number;
		downMs: Range;
		downMax: number;
		partitionMs: Range;
		pauseRate: number;
		pauseMs: Range;
		clockStartMs: number;
		clockDrift: number;
		clockJumpRate: number;
		clockJumpMs: Range;
		slowMs: Range;
	};
	/** Nodes crash, even inside handlers, and lose writes that were not synced. */
	crashes: {
		delayMs: [
			number,
			number
		];
		slow: number;
		duplication: number;
		crashRate: number;
		torn: number;
		powerFailure: number;
		links: Readonly<Record<string, Partial<LinkFaults>>>;
		tornKeepsCache?: boolean;
		downMs: Range;
		downMax: number;
		partitionRate: number;
		oneWay: number;
		partial: number;
		partitionMs: Range;
		held: number;
		pauseRate: number;
		pauseMs: Range;
		clockStartMs: number;
		clockDrift: number;
		clockJumpRate: number;
		clockJumpMs: Range;
		slowMs: Range;
		loss: number;
	};
	/** All faults together. */
	chaos: {
		delayMs: [
			number,
			number
		];
		slow: number;
		loss: number;
		duplication: number;
		crashRate: number;
		torn: number;
		powerFailure: number;
		partitionRate: number;
		oneWay: number;
		partial: number;
		held: number;
		pauseRate: number;
		clockStartMs: number;
		clockDrift: number;
		clockJumpRate: number;
		links: Readonly<Record<string, Partial<LinkFaults>>>;
		tornKeepsCache?: boolean;
		downMs: Range;
		downMax: number;
		partitionMs: Range;
		pauseMs: Range;
		clockJumpMs: Range;
		slowMs: Range;
	};
};
type Json = null | boolean | number | string | readonly Json[] | {
	readonly [key: string]: Json;
};
interface Notation {
	/** Formats output of `copyData` for a sentence. */
	format(value: Data): string;
	/**
	 * Returns the types that `json`, the result of `toJson(value)`, has lost.
	 *
	 * @param isProvided true if the exercise's code has made the value, and not the program.
	 */
	findTypes(value: unknown, json: Json, isProvided?: boolean): DataTypes;
}
/**
 * An untrusted program under test. Implemented by each folder of `languages/`, with a fuel
 * meter, and by `trusted_guest.ts` for trusted code. Call its functions only between `enter` and
 * `leave`, and copy every value before `leave`: reading a field may run a getter.
 */
export interface Guest {
	/** Source code of the program, as the learner wrote it. */
	readonly source: string;
	/** The numbers that the code contains. Default: those in `source`, read as TypeScript. */
	readonly literals?: readonly number[];
	/** The way in which its language writes data. Default: that of TypeScript. */
	readonly notation?: Notation;
	/**
	 * How a search can get at a node's whole state. Default: "copy", as far as a test of the copies
	 * can tell.
	 *
	 * - "copy": a copy of its object has it all.
	 * - "read": it takes `readVariables` or `readPrivateFields`, too.
	 * - "none": even those may miss some of it.
	 */
	readonly stateAccess?: "copy" | "read" | "none";
	/**
	 * Evaluates the program. Each call creates new state that no other call shares. Throws
	 * `GuestError`.
	 *
	 * @param random the node's random numbers, for a language whose library draws some.
	 */
	instantiate(random?: () => number): Exports;
	/**
	 * Resets the variables of a result of `instantiate`. Objects from before keep theirs. A search
	 * that copies nodes calls it when one starts, since it uses one instance for all its starts.
	 */
	restart?(exports: Exports): void;
	/**
	 * Promises that nothing from a result of `instantiate` is used again. Otherwise, a language without
	 * JavaScript's garbage collector must keep a copy of every object.
	 */
	discard?(exports: Exports): void;
	/** Switches the fuel meter on, with enough fuel for one handler. */
	enter(): void;
	/**
	 * Switches the fuel meter off. Throws `LimitExceededError` if the fuel ran out, even if the
	 * program caught the exception. Pass what the program threw if it may be entered again before
	 * `explain`, so that the line is not lost.
	 */
	leave(thrown?: unknown): void;
	/**
	 * Returns the work of all calls so far, in steps. A step is the work of a call that does next to
	 * nothing. Absent if the program has no meter.
	 */
	countOwnWork?(): number;
	/**
	 * Describes a value thrown by the program, which may be anything, even a proxy or undefined. Call
	 * it after `leave`. Throws `LimitExceededError` if the value is one, and `GuestError` if it shows
	 * that the program needs something that the sandbox does not have.
	 */
	explain(thrown: unknown): string;
	/** Returns the place in the program that threw a value, if it is known. Call it after `explain`. */
	locate?(thrown: unknown): SourcePosition | undefined;
	/** Loads the program again, so that it reports the line of each statement before it runs. */
	withLineListener?(onLine: (line: number) => void): Guest;
	/**
	 * Loads the program again, so that it reports the values that it prints. Each `instantiate` reports
	 * those of the file's top level. Returns undefined if the program cannot print.
	 */
	withLogListener?(onLog: (...values: unknown[]) => void): Guest | undefined;
	/** Returns the values of an object's `#` fields, for checks of what a program keeps in memory. */
	readPrivateFields?(instance: object): readonly unknown[];
	/** Returns an object's `#` fields with their names, for a trace. */
	readonly listPrivateFields?: (instance: object) => readonly (readonly [
		string,
		unknown
	])[];
	/** Returns the top-level variables of a result of `instantiate`, or of an exported class's object. */
	readVariables?(owner: object): readonly unknown[];
	/** Reads a function or class. An outermost one is the program's, and sees only top-level variables. */
	readFunction?(value: object): {
		readonly code: string;
		readonly isOutermost: boolean;
	};
	/**
	 * Returns the likely mistakes in the program. Call it after all runs. If a check has failed, it
	 * takes the time to look for more of them.
	 */
	listWarnings?(hasFailed: boolean): readonly ProgramWarning[];
}
interface ProgramWarning {
	readonly line: number;
	/** Text between backticks is code. */
	readonly text: string;
}
/** Exports of the learner's file, by name. The values belong to the program: never trust them. */
export type Exports = Readonly<Record<string, unknown>>;
/** A function of the program threw an exception. The message is safe to show. */
export declare class GuestExceptionError extends Error {
	readonly position?: SourcePosition | undefined;
	name: string;
	constructor(message?: string, position?: SourcePosition | undefined);
}
/**
 * Calls a function of the program and returns a copy of its result.
 *
 * @throws GuestExceptionError if the function threw, LimitExceededError if it exceeded a limit.
 */
export declare function callGuest<Result = Data>(guest: Guest, body: () => Result): Result;
/** A possible future event: a message in flight, a timer, or a planned change. */
export interface PendingEvent {
	/** Virtual time at which the event should happen. A scheduler may postpone it. */
	atMs: number;
	/** Virtual time at which the event was due before anything postponed it. */
	readonly dueMs: number;
	/** Decides between items that are due at the same time: the lower number comes first. */
	order: number;
	readonly kind: "message" | "timer" | "command" | "restart" | "resume" | "heal";
	/** Index of the affected node; for a message, the receiver. */
	readonly node: number;
	/** For a message, index of the sender. */
	readonly from: number;
	/** For a message, its position on the link, from 1. */
	readonly ordinal: number;
	/** True for a message to the sender of the one that was being handled. */
	readonly isReply: boolean;
	/** The delay with which a timer was set. */
	readonly delayMs: number;
	/** Name of a timer. */
	readonly name: string;
	/** Payload of a message, or a command. For `heal`, the links to heal. */
	payload: Data;
	/** Result of `digestOf`, once it is known. */
	digest: number | undefined;
	/** The step that caused the event; 0 if it was the start of the nodes. */
	readonly causeStep: number;
	/** True if the event has happened, or was canceled, replaced or lost. */
	isGone: boolean;
	/** False once a scheduler has taken the event from the queue, for example to hold it back. */
	isQueued?: boolean;
}
interface HandlerEnvironment {
	/** Time of the process's own clock. */
	localNowMs: number;
	random: Pick<Random, "unit">;
}
/**
 * One node of a cluster: the program's object, its disk, and the effects that the running handler
 * has requested so far. The world decides which of these effects happen, since a crash may come
 * between any two.
 */
export declare class Process {
	readonly id: NodeId;
	readonly nodes: readonly NodeId[];
	node: Node | undefined;
	isRunning: boolean;
	readonly context: Context;
	/** Clock and random numbers for the running handler. */
	readonly environment: HandlerEnvironment;
	/**
	 * Effects requested by the running handler, in order. The world clears the list after each
	 * handler.
	 */
	effects: Effect[];
	/** Data that survives a power failure. */
	durable: Map<string, unknown>;
	/** Data written since the last sync. It survives a crash, but not a power failure. */
	unsynced: Map<string, unknown>;
	constructor(id: NodeId, nodes: readonly NodeId[], random: Pick<Random, "unit">);
	/**
	 * Returns the value that the program reads for a key, including values written by the current
	 * handler.
	 */
	read(key: string): Data;
	/** Applies a disk effect. */
	applyToDisk(effect: Effect): void;
	/** Stops the program. Its memory is lost; synced data stays on disk. */
	crash(losesUnsynced: boolean): void;
	/** Makes all earlier writes durable. */
	private flush;
}
interface WorldOptions {
	readonly nodes: readonly NodeId[];
	readonly guest: Guest;
	/** Creates a node from the learner's program. Each node gets its own instance of the program. */
	readonly spawn: (context: Context, program: Exports) => Node;
	readonly seed: number;
	readonly faults?: Partial<FaultProfile>;
	readonly monitors?: readonly Monitor[];
	/** Sees all observations, but judges nothing. For schedulers that react to the run. */
	readonly observer?: Pick<Monitor, "observe">;
	readonly recorder?: WorldRecorder;
	/** Called with each monitor that reports a violation. */
	readonly onViolation?: (monitor: Monitor) => void;
	readonly ending?: RunEnding;
	/** Called when the monitors have judged the end of the run. */
	readonly onFinish?: (world: World) => void;
	/**
	 * Maximum number of steps in one `settle`, without idle ones; after that, it skips to its end.
	 * Used for replays while shrinking. Default: no limit but `SETTLE_STEPS_MAX`.
	 */
	readonly settleStepsMax?: number;
}
interface RunEnding {
	/** Time by which a script's `run` may go on, until the `expect` after it holds. */
	readonly patienceMs: number;
	/** Ends the faults, and gives the cluster all of its time to recover and to serve a new command. */
	recover(world: World): void;
	/** Continues the run before the monitors judge its end. */
	end(world: World): void;
}
interface SentCommand {
	readonly node: NodeId;
	readonly command: Command;
	readonly timeMs: number;
}
interface WorldRecorder {
	beginStep(world: World, previousStep: number): void;
	deliver(world: World, message: PendingEvent, torn: number | undefined): void;
	drop(world: World, message: PendingEvent): void;
	duplicate(world: World, message: PendingEvent): void;
	fire(world: World, timer: PendingEvent, torn: number | undefined): void;
	command(world: World, node: number, command: Command, torn: number | undefined): void;
	crash(world: World, node: number, losesUnsynced: boolean): void;
	changeNode(world: World, kind: "restart" | "pause" | "resume", node: number): void;
	changeLinks(world: World, kind: "cut" | "heal", from: readonly number[], to: readonly number[]): void;
	skew(world: World, node: number, byMs: number): void;
	settle(world: World, forMs: number): void;
	effect(world: World, effect: Effect, sent: PendingEvent | undefined): void;
	tear(world: World, effects: readonly Effect[], torn: number): void;
	threw(message: string): void;
	afterHandler(world: World, node: number): void;
}
type CrashChooser = (effects: readonly Effect[]) => number | undefined;
interface NodeState {
	readonly process: Process;
	isPaused: boolean;
	/** The last step of this node; 0 before the first. */
	lastStep: number;
	restarts: number;
	clockOffsetMs: number;
	readonly clockRate: number;
	readonly timers: Map<string, PendingEvent>;
	/** Last virtual time at which the node ran while one of its timers was overdue: see `Moment`. */
	overdueMs: number;
	random: Random;
	/** Set if the node was the exercise's code when it last started. */
	provided?: ProvidedCode;
}
/**
 * A simulated cluster: its nodes, network, disks and clocks, in virtual time. A world never chooses
 * what happens. It performs one action at a time and reports the results to its monitors and its
 * recorder; schedulers choose the actions (`walk.ts`, `replay.ts`, `pct_run.ts`).
 *
 * @throws RangeError for 0 or more than `NODES_MAX` nodes, GuestError if the program cannot be
 * loaded, LimitExceededError if it exceeds a limit.
 */
export declare class World {
	#private;
	readonly nodes: readonly NodeId[];
	readonly states: readonly NodeState[];
	readonly queue: EventQueue<PendingEvent>;
	readonly faults: FaultProfile;
	/** Determines message delays and clocks. */
	readonly random: Random;
	nowMs: number;
	/** Number of actions performed so far. */
	step: number;
	/**
	 * First violation of each monitor, in the monitors' order. A run continues until all have failed.
	 */
	readonly violations: (Violation | undefined)[];
	/** The exception that the program threw, which ended the run. */
	exception: Violation | undefined;
	/**
	 * Number of steps in which a timer did nothing but set timers. They hardly count towards limits,
	 * so that programs can poll their clocks.
	 */
	idleSteps: number;
	/**
	 * Reason why the run was stopped early, if it was. In such a run, a missing event proves nothing.
	 */
	cutOff: string | undefined;
	/** True while a `settle` runs. */
	isSettling: boolean;
	/** True once a node has done anything with its context. */
	hasEffects: boolean;
	/** Why the run's script has not reached its situation, if it has not. */
	miss: string | undefined;
	readonly commands: SentCommand[];
	readonly ending: RunEnding | undefined;
	readonly monitors: readonly Monitor[];
	/** The monitors that have given up on this run, with their reasons. */
	readonly undecided: Map<Monitor, string>;
	constructor(options: WorldOptions);
	/** Returns the index of a node, or -1. */
	indexOf(id: NodeId): number;
	isRunning(node: number): boolean;
	/** Returns whether the one-way link is cut. */
	isCut(from: number, to: number): boolean;
	/** Returns delays and faults of the one-way link. */
	faultsOn(from: number, to: number): LinkFaults;
	/** Returns the messages in flight on the one-way link, by ordinal, oldest first. */
	messagesOn(from: number, to: number): ReadonlyMap<number, PendingEvent>;
	/** True if nothing more can be learned from this run. */
	get isOver(): boolean;
	/** The calm period that lasts until now, if there is one. */
	get currentCalm(): CalmPeriod | undefined;
	/**
	 * Work done so far, in steps. Starting a node and copying data count, too. It grows like the CPU
	 * time, but is the same on every machine.
	 */
	get work(): number;
	/** Returns the time of a node's own clock. */
	localNowMs(node: number): number;
	/** Returns the time until all of a node's timers are due. */
	findLastTimerMs(node: number): number;
	/** Returns the number of messages that a node has sent. */
	countSent(node: number): number;
	/** Shows an observer all observations while a function runs. */
	watch<Result>(observer: Pick<Monitor, "observe">, run: () => Result): Result;
	/** Sets the function that gets the id of each answered command. For walks, which have no observer. */
	watchReplies(onReply: (id: string) => void): void;
	/** Adds an event to the queue that happens `inMs` from now. */
	plan(kind: PendingEvent["kind"], node: number, inMs: number, payload?: Data): PendingEvent;
	/** Delivers a message, which must be in the queue or have just been taken from it. */
	deliver(message: PendingEvent, torn?: number | CrashChooser): void;
	/** Loses a message. */
	drop(message: PendingEvent): void;
	/** Duplicates a message in the network, and returns the copy. */
	duplicate(message: PendingEvent): PendingEvent;
	/** Fires a timer. */
	fire(timer: PendingEvent, torn?: number | CrashChooser): void;
	/** Delivers a client's command to a node. */
	command(node: number, command: Command, torn?: number | CrashChooser): void;
	/** Crashes a node, which keeps only the data on its disk. */
	crash(node: number, losesUnsynced: boolean): void;
	/**
	 * Restarts a crashed node with the data on its disk. With `torn`, it crashes again after that
	 * many effects of its constructor and `onStart`.
	 */
	restart(node: number, torn?: number | CrashChooser): void;
	/** Pauses a node: its messages and timers wait. */
	pause(node: number): void;
	resume(node: number): void;
	/** Cuts the one-way links from each node of `from` to each node of `to`. */
	cut(from: readonly number[], to: readonly number[]): void;
	heal(from: readonly number[], to: readonly number[]): void;
	/** Makes a node's clock jump. Its timers are not affected: they use a monotonic clock. */
	skew(node: number, byMs: number): void;
	/**
	 * Ends all faults: heals every link and restarts every node. Then handles everything that is due
	 * in order of time, for `forMs` of virtual time. No message is lost, but each still has a delay of
	 * its own, so messages can overtake each other.
	 */
	settle(forMs: number): void;
	/**
	 * Limits the next part of the run to `SETTLE_STEPS_MAX` steps. Call the returned function before
	 * each step: when the limit is reached, it stops the run and returns false.
	 */
	limitSteps(): () => boolean;
	/** Advances virtual time. Never moves it back. */
	advanceTo(timeMs: number): void;
	/** Ends the run, and notifies the monitors, unless it was stopped too early to judge. */
	finish(): void;
	/** Returns a name that identifies a message in flight, even after the schedule has changed. */
	nameOf(message: PendingEvent): MessageName;
}
/** A client's command during a walk. Default for `node`: a random running node. */
export interface PlannedCommand {
	readonly atMs: number;
	/** True if `atMs` counts from the end of all faults. Used to check progress. */
	readonly isAfterHealing?: boolean;
	readonly node?: NodeId;
	readonly command: Command;
}
interface RecorderOptions {
	/**
	 * Maximum number of events to describe in the trace (describing is ten times as slow as running).
	 * Default: all. The schedule is always complete.
	 */
	readonly eventsMax?: number;
}
declare class Recorder implements WorldRecorder {
	#private;
	readonly schedule: Action[];
	/** Step number of each action of the schedule. */
	readonly steps: number[];
	readonly events: TraceEvent[];
	constructor(guest: Guest, { eventsMax }?: RecorderOptions);
	/** Returns the run so far as a trace. */
	trace(slug: string, seed: number, world: World): Trace;
	/**
	 * Called at the start of a node's step. `previousStep`, the node's last step, becomes a cause of
	 * the new one.
	 */
	beginStep(_world: World, previousStep: number): void;
	deliver(world: World, message: PendingEvent, torn: number | undefined): void;
	drop(world: World, message: PendingEvent): void;
	duplicate(world: World, message: PendingEvent): void;
	fire(world: World, timer: PendingEvent, torn: number | undefined): void;
	command(world: World, index: number, command: Command, torn: number | undefined): void;
	crash(world: World, index: number, losesUnsynced: boolean): void;
	changeNode(world: World, kind: "restart" | "pause" | "resume", index: number): void;
	changeLinks(world: World, kind: "cut" | "heal", from: readonly number[], to: readonly number[]): void;
	skew(world: World, index: number, byMs: number): void;
	settle(world: World, forMs: number): void;
	effect(world: World, effect: Effect, sent: PendingEvent | undefined): void;
	/** Called when a node crashes inside a handler, with the effects that do not happen. */
	tear(world: World, effects: readonly Effect[], torn: number): void;
	threw(message: string): void;
	/** Called after a handler. Records which of the node's fields changed. */
	afterHandler(world: World, index: number): void;
}
/** A list of named checks over one program: an exercise's public examples, or its hidden grader. */
export interface Suite {
	readonly slug: string;
	/** Names that the learner's file must export, with their types. */
	readonly exports: Readonly<Record<string, "function" | "class">>;
	readonly checks: readonly Check[];
	/** The basic work and main safety rules. Without them, the score is the share of passed checks. */
	readonly scoring?: Scoring;
	/** True for the suite of Submit, with the public runs: see `withPublicPlans`. */
	readonly isHidden?: boolean;
	/**
	 * True for an early stage of Run. Its scripts end where they are written to: a half-written program
	 * may not recover yet from what they have done.
	 */
	readonly isEarlyStage?: boolean;
	/** The exercise's limits and faults. "What if" offers only these faults. Default: all. */
	readonly world?: DeclaredWorld;
	/** Runs to watch after a program has passed. */
	readonly demos?: readonly Demo[];
	/** If set, these name a program's mistake instead of the scripts. They change no verdict. */
	readonly probes?: readonly Probe[];
}
/** A tiny test with one right answer. A program's wrong answers show which mistake it makes. */
export interface Probe {
	/** Unique among the suite's probes. */
	readonly name: string;
	/** The answer of every correct program. */
	readonly expected: string;
	/**
	 * Returns the program's answer, which must not depend on its design or language.
	 *
	 * @throws GuestExceptionError if the program throws.
	 */
	run(runContext: RunContext): string;
}
/** The part of the rule for points that depends on the exercise: see `awardPoints`. */
export interface Scoring {
	/**
	 * The simplest runs, by name of a check: the name of one of its plans. A program gets no points
	 * until it gets through all of them. The starter must fail one, and so must a program that does
	 * nothing. Only the runs of safety rules may have faults.
	 */
	readonly basicWork: Readonly<Record<string, string>>;
	/**
	 * Other runs, with the same rules. A program that gets through all of these also does the basic
	 * work, so that one wrong line need not cost all points.
	 */
	readonly otherBasicWork?: Readonly<Record<string, string>>;
	/** Names of the checks that are main safety rules. */
	readonly safetyRules: readonly string[] | "all";
}
interface Demo {
	/** Advice on what to look for, in a sentence or two. */
	readonly about: string;
	/** The plan's name is the title of the demo: "Leader crashes". */
	readonly plan: ScriptedPlan;
}
/** A property that programs must have, and the runs that check it. */
export interface Check {
	/** Name in kebab case. `mutants.ts` refers to it. */
	readonly name: string;
	/** The property as a sentence: "Merging is commutative." */
	readonly promise: string;
	/**
	 * Creates a monitor for one run of a plan. The monitor may call the program with `callGuest`, and
	 * decides what an exception there means; only a `LimitExceededError` ends the run.
	 */
	readonly monitor: (runContext: RunContext, scenario: Scenario) => Monitor;
	/**
	 * Plans whose runs check the property. They run in order of cost: see `sortPlansByCost`. Checks
	 * that share a plan object share its runs. Read them with `listPlans`.
	 */
	readonly plans: readonly (Plan | MonitoredPlan)[];
}
/** A check's plan with a monitor of its own, which takes the place of the check's in these runs. */
export interface MonitoredPlan {
	readonly plan: Plan;
	readonly monitor: MonitorFactory;
	/**
	 * True if these runs only catch programs that would otherwise pass. One mistake often breaks several
	 * rules there, so such a failure adds nothing to the number of failed checks: see `awardPoints`.
	 */
	readonly isBackstop?: boolean;
}
/** A cluster with its workload and its faults. Together with a seed, it determines a run. */
export interface Scenario {
	readonly nodes: readonly NodeId[];
	/** Creates a node from the learner's program. */
	readonly spawn: (context: Context, program: Exports) => Node;
	readonly faults?: Partial<FaultProfile>;
	/** Generates the client commands of a run. */
	readonly commands?: (random: Random) => readonly PlannedCommand[];
	/**
	 * Chooses all actions of a random walk, for mistakes that need a rare order of messages: see
	 * `SteeredNetwork`. Default: events happen in order of time, with `faults` and `commands`.
	 */
	readonly walk?: (world: World, random: Random) => void;
	/** Average work of a run above which `planWalks` makes fewer runs: see `World.work`. */
	readonly meanWorkMax?: number;
	/** Maximum number of steps with faults. */
	readonly stepsMax: number;
	/** Maximum duration of the part with faults, in virtual time. */
	readonly forMs?: number;
	/** How long to run fairly after all faults have ended. 0 or absent: not at all. */
	readonly settleMs?: number;
}
/** Creates a monitor for one run. */
export type MonitorFactory = Check["monitor"];
type PlanKind = "script" | "walks" | "swarm" | "pct" | "search";
/** A way of choosing schedules that may make a scenario fail. */
export interface Plan {
	/** Determines when the plan runs: see `sortPlansByCost`. */
	readonly kind?: PlanKind;
	/** Unique in the suite: counterexamples refer to it. */
	readonly name: string;
	readonly scenario: Scenario;
	/** Returns the scenario of one run, if it differs between runs. Read it with `scenarioOfRun`. */
	readonly scenarioOf?: (seed: number) => Scenario;
	/** True if `withPublicPlans` has copied the plan into a hidden suite. */
	readonly isPublic?: boolean;
	/** The world of a swarm. It may have fewer faults than the suite's. */
	readonly world?: DeclaredWorld;
	/**
	 * Returns true if a search proves that a failure is inevitable. It is a field, so that only plans
	 * that need the search import its code.
	 */
	readonly isInevitable?: (run: RunPrefix) => boolean;
	/** Runs the scenario with all these monitors. */
	run(runContext: RunContext, monitors: readonly MonitorFactory[]): PlanResult;
}
interface RunPrefix {
	readonly runContext: RunContext;
	readonly scenario: Scenario;
	readonly seed: number;
	readonly schedule: Schedule;
	readonly monitor: MonitorFactory;
}
/** A plan with one run. */
export interface ScriptedPlan extends Plan {
	/** The lines of the run: see `ScenarioScript`. */
	readonly script?: string;
	/** Performs the run and returns its schedule. */
	record(runContext: RunContext): Schedule;
}
/** Result of a plan's runs. */
export interface PlanResult {
	/** For each monitor, the first run in which it reported a violation. */
	readonly found: readonly (FailingRun | undefined)[];
	/** For each monitor, whether it has seen its situation. Default: the engine asks after each run. */
	readonly judged?: readonly boolean[];
	/** The first run in which the program threw an exception. */
	readonly exception?: FailingRun;
	/**
	 * Reason why a run was stopped early, such as too many steps. Such a run proves nothing about
	 * properties that still held. Undefined if every run was complete.
	 */
	readonly cutOff?: string;
	/**
	 * Why a search did not visit all states within its bounds, and what the exercise's author can do.
	 * It does not change a verdict.
	 */
	readonly unfinished?: string;
	/** True if a run was too large for the program. Its checks can still pass by their other runs. */
	readonly isSkipped?: boolean;
	/** Why a script did not reach its situation: see `World.miss`. */
	readonly miss?: string;
	/** The extent of the proof or sample, such as "40 random schedules (1200 events)". */
	readonly coverage: string;
}
/** Seed and schedule of a failing run, which are enough to repeat it. */
export interface FailingRun {
	readonly seed: number;
	readonly schedule: Schedule;
}
/** Environment of a plan's runs. */
export interface RunContext {
	readonly guest: Guest;
	/** Seed from which all random numbers of the suite are derived. */
	readonly seed: number;
	readonly slug: string;
	/** Work done so far. Each plan adds to it. */
	readonly stats: Stats;
	/** True once further failures cannot change the points. Plans then do less. */
	readonly isSettled?: boolean;
	/** If set, plans repeat only a few of their random runs, and searches are skipped. */
	readonly sample?: Sample;
	/** Factor for the budgets of swarms. Default: 1. */
	readonly effort?: number;
	/** Called with each monitor that reports a violation, in any run. */
	readonly onViolation?: (monitor: Monitor) => void;
	/**
	 * Called by a monitor that leaves out a test, because the program is too wasteful for it. Its check
	 * can then still fail, but is "not judged" instead of passed.
	 */
	readonly onSkip?: () => void;
	/** How each run of the plan ends, if its checks promise progress. `runPlan` sets it. */
	readonly ending?: Ending;
	/** Called with each run whose end the monitors have judged. */
	readonly onFinish?: (world: World) => void;
	/** Creates a recorder for each run that has none, given the run's seed. */
	readonly createRecorder?: (seed: number) => Recorder;
}
interface Ending extends Progress {
	readonly recoveryMs: number;
	/** Together with the seed, it determines the random choices. */
	readonly planName: string;
	readonly world?: DeclaredWorld;
	/**
	 * False for the public runs and the basic work, which a half-written program must be able to pass.
	 * They get no further fault.
	 */
	readonly isHard: boolean;
	/** True if only a script's own `settle` lines lead to a recovery: see `Suite.isEarlyStage`. */
	readonly isOnRequest?: boolean;
	/** Absent if the plan ends its runs itself, with its own clients. */
	readonly createForRun?: (seed: number) => RunEnding;
}
interface Sample {
	/**
	 * Index of the first run to repeat. After the plan's last run, the sample continues with run 0.
	 */
	readonly first: number;
	readonly runs: number;
}
/** The error that `check` throws for a run in which a property fails, or a handler throws. */
export declare class CheckError extends Error {
	#private;
	constructor(message: string, options: ErrorOptions & {
		readonly counterexample: Counterexample;
		readonly link?: string;
	});
	/** The failing run, as JSON data. Its `check` is the name of the property. */
	get counterexample(): Counterexample;
	/** Opens the run in a local site's viewer. Undefined if the run has no steps, or is too large. */
	get link(): string | undefined;
}
/**
 * Thrown by a monitor's `finish` if it gives up on a run. The check can then still fail in another
 * run, but no longer pass. The message is for the learner.
 */
export declare class UndecidedError extends Error {
	name: string;
}
type Kind = Observation["kind"];
/**
 * Returns a value for `Monitor.observedKinds`. A monitor among the arguments stands for all kinds
 * that it observes, so a wrapper can write `selectKinds("crash", inner)`.
 */
export declare function selectKinds(...parts: readonly (Kind | Monitor)[]): ObservedKinds;
declare const PLAIN_FACTS: readonly [
	"fault",
	"crash",
	"own crash",
	"crash before saving",
	"crash during recovery",
	"unsynced write",
	"clock jump",
	"delivery",
	"loss",
	"duplicate",
	"reordering",
	"stall",
	"no timer",
	"idle timer",
	"retries",
	"fails on a command",
	"fails on a timer",
	"fails on a restart",
	"long wait",
	"long run",
	"large number",
	"similar ids"
];
declare const FACT_PREFIXES: readonly [
	"sent",
	"received",
	"lost",
	"repeated",
	"unanswered",
	"fails on",
	"fails sending",
	"label",
	"calls",
	"run"
];
type FactPrefix = typeof FACT_PREFIXES[number];
type RunFact = typeof PLAIN_FACTS[number] | `${FactPrefix}: ${string}`;
/** One idea, for the runs that it fits. */
export interface Hint {
	/** Facts that must all be true of the run. */
	readonly when?: readonly RunFact[];
	/** Facts that must all be false. */
	readonly unless?: readonly RunFact[];
	/** The last stage that the hint speaks of. Run does not show it in earlier stages. */
	readonly fromStage?: number;
	/** True if it gives the fix away. It then waits until the recipe of `fromStage` is open. */
	readonly needsRecipe?: boolean;
	/** One or two short sentences. Text between backticks is code. */
	readonly text: string;
}
/**
 * Hints by the name of a check. Learners see the first one that fits the failing run, and a plain
 * string fits every run.
 *
 * Those for "no-exception" apply if a value is missing, and those for "no-exception: A|B" if the
 * exception's text contains A or B.
 */
export type CheckHints = Readonly<Record<string, string | readonly (Hint | string)[]>>;
/** For a stall with an idle timer. The run cannot tell a wrong name from a wrong condition. */
export declare const MISSPELLED_TIMER: Hint;
/** Returns an exercise's hints for a check, in order. A check need not have any. */
export declare function listCheckHints(hints: CheckHints | undefined, name: string): Hint[];
/** The groups of exercises, in the order of their columns in exported gradebooks. */
export declare const UNITS: readonly [
	"Clocks",
	"CRDTs",
	"Raft",
	"Services",
	"Judge it"
];
/** Default export of `exercises/<slug>/exercise.ts`. */
export interface Exercise {
	readonly title: string;
	/** One of `UNITS`, or a subject of your own. "Raft" gets a longer time limit for grading. */
	readonly unit: typeof UNITS[number] | string & Record<never, never>;
	/** Position within the unit, from 1. */
	readonly order: number;
	/** The task in one sentence. */
	readonly summary: string;
	/** Estimated time for the exercise. */
	readonly minutes: number;
	/** Slugs of exercises that should be done before. */
	readonly needs: readonly string[];
	/** Slug of the exercise whose program learners extend here, in place of the starter. */
	readonly continues?: string;
	/** Hints for learners whose program fails a check, public or hidden. */
	readonly checkHints?: CheckHints;
	/** True shows your own exercise to everybody. Default: to staff, and to classes once it opens. */
	readonly isPublic?: boolean;
}
/** A wrong program, written as edits to a correct one. */
export interface Mutant {
	/** Name of the check that must fail. */
	readonly fails: string;
	/** Description of the bug, in one or two sentences. */
	readonly why: string;
	/** The correct program to edit, such as `variants/by_index`. Default: `solution`. */
	readonly of?: string;
	/** Replacements. Each search text must occur exactly once in the correct program. */
	readonly edits: readonly Edit[];
}
/** A replacement in the text of a program. */
export type Edit = readonly [
	search: string,
	replacement: string
];
/** Default export of `solutions/<slug>/mutants.ts`: the exercise's mutants by name. */
export type Mutants = Readonly<Record<string, Mutant>>;
/** An unusual correct program, written as edits to the solution or to another variant. */
export interface Variant {
	/** Comment above the program, which says what is unusual about it. */
	readonly why: string;
	/** The file to edit, such as `variants/by_index`. Default: `solution`. */
	readonly of?: string;
	/** Replacements. Each search text must occur exactly once in that file. */
	readonly edits: readonly Edit[];
}
/** Default export of `solutions/<slug>/variants.ts`: variants by name. */
export type Variants = Readonly<Record<string, Variant>>;
/**
 * Default export of `exercises/<slug>/<language>/wording.ts`: the places where an exercise's texts
 * differ in that language by more than the spelling of names, which is translated anyway.
 */
export interface Wording {
	/** Replacements in README.md. Each search text must occur exactly once. */
	readonly task?: readonly Edit[];
	/** Replacements in the prose of hints.md. They ignore its code blocks. */
	readonly hints?: readonly Edit[];
	/** Replaces these `checkHints` of `exercise.ts`, by name of the check. */
	readonly checkHints?: CheckHints;
}
interface Family {
	/**
	 * Completes "Your program fails like one that …", without a final period. It must be true of all
	 * these mutants, and hold in every language.
	 */
	readonly does: string;
	/** Names in the exercise's `mutants.ts`. */
	readonly mutants: readonly string[];
}
/** Default export of `solutions/<slug>/families.ts`: families by id. The site stores the ids. */
export type Families = Readonly<Record<string, Family>>;
interface SurvivorGroup {
	/** Why these mutants still keep every rule of the README. */
	readonly why: string;
	/** Names of the mutants, as `deno task hunt` prints them. */
	readonly mutants: readonly string[];
}
/** Default export of `solutions/<slug>/survivors.ts`. */
export type Survivors = readonly SurvivorGroup[];
type Field = Omit<NumberValues, "what"> | Omit<TextValues, "what"> | ChoiceValues["choices"];
type Commands = Readonly<Record<string, Readonly<Record<string, Field>>>>;
type FieldValues<Fields> = {
	readonly [Name in keyof Fields]: Fields[Name] extends readonly (infer Choice)[] ? Choice : Fields[Name] extends {
		readonly min: number;
	} ? number : string;
};
type OwnCheck = Omit<Check, "plans"> & Partial<Pick<Check, "plans">>;
/** A service, described by what its clients see. */
export interface ServiceDescription<State = Data, Of extends Commands = Commands> {
	/** The name of the exercise's folder. */
	readonly slug: string;
	/** Name of the learner's class, which runs on every node. */
	readonly node: string;
	readonly nodes: Omit<ClusterSizes, "usual">;
	/** A "crash" can also happen inside a handler. */
	readonly faults: readonly Fault[];
	/**
	 * With "one copy", clients can't tell the cluster from a single copy of the model. With "copies
	 * agree", answers may be out of date until the nodes have had time to agree.
	 */
	readonly promise: "one copy" | "copies agree";
	/** Time for an answer once the faults have ended. Copies get the same time to agree. */
	readonly answersWithinMs: number;
	/** The part of the cluster that must keep working if the rest stops for good. Default: all nodes. */
	readonly worksWith?: "a majority" | "one node";
	readonly commands: Of;
	/** The state of a single copy before the first command, as plain data. */
	readonly initial: State;
	/** Each returns the next state and the answer. Without an answer, programs may give any. */
	readonly updates: {
		readonly [Op in keyof Of]?: (state: State, fields: FieldValues<Of[Op]>) => [
			State,
			Data?
		];
	};
	/** The commands that change nothing. Each returns its answer. */
	readonly reads?: {
		readonly [Op in keyof Of]?: (state: State, fields: FieldValues<Of[Op]>) => Data;
	};
	/** Short runs by name, such as "n1 add 5; n2 read": see `translateExample`. */
	readonly examples?: Readonly<Record<string, string>>;
	readonly checks?: readonly OwnCheck[];
}
interface Cluster extends Scenario {
	readonly stoppedNodes?: readonly NodeId[];
}
declare class Service {
	#private;
	readonly description: ServiceDescription;
	readonly world: DeclaredWorld;
	constructor(description: ServiceDescription);
	/** @param nodes their ids, or their number. */
	createCluster(nodes?: readonly NodeId[] | number): Cluster;
	/** Lists the updates whose answers depend on the state. */
	listRevealingUpdates(): readonly string[];
}
/** A suite that follows from a description. */
export interface ServiceSuite extends Suite {
	readonly service: Service;
}
/**
 * Derives an exercise's world, checks and runs from what its service does: see docs/writing.md.
 *
 * @throws Error with all mistakes in the description.
 */
export declare function serviceSuite<State, const Of extends Commands>(typedDescription: ServiceDescription<State, Of>): ServiceSuite;
/**
 * Returns the suite of Submit for a service. An exercise needs a `grader.ts` that calls this only to
 * add examples or checks that learners can't see.
 */
export declare function hiddenServiceSuite(suite: ServiceSuite, additions?: Pick<ServiceDescription, "examples" | "checks">): ServiceSuite;
/** Hints for the derived checks. They fit any design. */
export declare const SERVICE_HINTS: CheckHints;
/** Lists the plans of some checks, in their order. A plan that they share appears once. */
export declare function listPlans(checks: readonly Pick<Check, "plans">[]): Plan[];
/** Returns a check with only some of its plans, which keep their monitors. */
export declare function filterPlans(check: Check, isKept: (plan: Plan) => boolean): Check;
interface SuiteOptions {
	readonly seed: number;
	/** Names of the checks to run. Default: all. */
	readonly only?: readonly string[];
	/** If true, judges no further check once the points can no longer change. */
	readonly stopsWhenSettled?: boolean;
	/** Maximum work of the program: see `countWork`. Default: `SUITE_WORK_MAX`. */
	readonly workMax?: number;
	/** Called with each check's result as soon as it is known. */
	readonly onCheck?: (result: CheckResult) => void;
	/** Called before each plan. */
	readonly onPlan?: () => void;
	/** If set, repeats only a few runs of each plan, to confirm an earlier result. */
	readonly sample?: Sample;
	/** Factor for the budgets of swarms. Default: 1. */
	readonly effort?: number;
	/** If set, only the random plans run, and the result has only the checks that have such a plan. */
	readonly moreRuns?: MoreRuns;
	/**
	 * The failing scripts that are only cut at their failure. Shrinking can lose or reorder a message,
	 * which a half-written program may not handle yet. Default: none.
	 */
	readonly keepsScripts?: "all" | "stalls";
	/** If true, a check whose run never comes to rest gets its beginning. That repeats its plan. */
	readonly showsEndlessRun?: boolean;
	/** Wraps the shrinking of a failure, so that callers can measure it. */
	readonly timeShrinking?: <Result>(work: () => Result) => Result;
}
interface MoreRuns {
	/**
	 * Seed from which the plans draw their runs. Monitors keep the suite's seed, so a counterexample
	 * replays like any other.
	 */
	readonly seed: number;
	/** Factor for the budgets of swarms. */
	readonly effort: number;
}
/** The outcome of a suite for one program. */
export interface SuiteResult {
	readonly verdict: Outcome;
	/** From 0 to 100: see `scoreResults`. */
	readonly score: number;
	/** True if a program that did not pass gets through the simplest runs: see `Scoring`. */
	readonly doesBasicWork?: boolean;
	/** The results of all checks, in the suite's order. */
	readonly checks: readonly CheckResult[];
	readonly stats: Stats;
}
/**
 * Runs all checks of a suite, plan by plan, cheapest first. Every check that still holds watches
 * each plan's runs. A failed check gets a shrunk counterexample; the others continue.
 *
 * @throws GuestError if the program cannot be loaded.
 */
export declare function runSuite(suite: Suite, guest: Guest, options: SuiteOptions): SuiteResult;
/**
 * Returns the suite of Submit, which includes the runs of Run. Grading calls this for every exercise,
 * and a second call adds nothing.
 *
 * The plans of each public check go to the hidden check of the same name. They keep their public
 * monitor, and the seed that Run tries first. A public check without such a partner comes last, as a
 * backstop.
 *
 * @param ownMonitors names of hidden checks that judge these plans with their own monitor, because
 * the public one also fails for mistakes that belong to other checks.
 */
export declare function withPublicPlans(hidden: Suite, examples?: Pick<Suite, "checks">, ownMonitors?: readonly string[]): Suite;
/**
 * Returns a scenario in which some nodes don't run the learner's program.
 *
 * @param nodes their ids, or a function that recognizes them in a cluster of any size.
 * @param spawnStandIn creates such a node, for example a `ScriptedPeer`. Default: a silent node.
 * Unlike a crashed one, it stays silent when the run settles.
 */
export declare function withStandIns<Cluster extends Pick<Scenario, "spawn">>(scenario: Cluster, nodes: readonly NodeId[] | ((id: NodeId) => boolean), spawnStandIn?: Scenario["spawn"]): Cluster;
/** Returns a scenario in which these nodes run the program until they crash, and never come back. */
export declare function withLostNodes<Cluster extends Pick<Scenario, "spawn">>(scenario: Cluster, nodes: readonly NodeId[]): Cluster;
/**
 * Returns an object of the program if it has all the methods that will be called. Without this
 * check, the learner would see an error from the engine's code.
 *
 * @throws TypeError with the class and the first missing method.
 */
export declare function assertMethods<Type extends object>(object: Type, className: string, names: readonly (keyof Type & string)[]): Type;
/**
 * Runs trusted code without a sandbox, for tests, benchmarks and figures. `evaluate` must create
 * new state for each node.
 */
export declare function trustedGuest(evaluate: () => Exports, source?: string): Guest;
interface MessageChoice {
	readonly from: readonly number[];
	readonly to: readonly number[];
	readonly isChosen: (message: PendingEvent) => boolean;
}
/**
 * Delivers the chosen messages, and returns the steps at which they arrived. All others stay in
 * flight, and so do the answers. Takes no notice of cut links and pauses.
 */
export declare function deliverChosen(world: World, { from, to, isChosen }: MessageChoice): number[];
/**
 * A script that describes a run, with one event per line. `#` starts a comment.
 *
 *     run 500ms                    runs everything that is due, in order of time, without healing
 *     linger 300000ms              like `run`, but nodes that get too busy pause for the rest of it
 *     wait 500ms                   lets time pass in which nothing happens
 *     timeout n1                   fires n1's next timer (`timeout n1 election`: that timer)
 *     deliver n1>n2                delivers the oldest message on the link (`deliver n1>n2 all`)
 *     drop n1>n2, duplicate n1>n2  drops or duplicates the oldest message (`drop n1>n2 all`)
 *     hold n1>n2                   holds the oldest message back until the faults end
 *     deliver all                  delivers all messages, including those sent in response
 *     urge n1 > n2                 fires n1's timers until it sends n2 a message
 *     await n1 > n2                gives n1 time to answer the message it just received from n2
 *     await n1                     gives n1 time to act on its last step, unless it has sent something
 *     exchange n1 n2               delivers messages among these nodes, including the responses
 *     elect n1 n2 n3               in Raft: repeats `urge` and `exchange` until the first node leads
 *     campaign n1 n2 n3            like `elect`, but the new leader's messages are lost
 *     partition n1 | n2 n3         cuts all links between the groups
 *     cut n1 > n2 n3               cuts links in one direction
 *     heal                         heals all links (`heal n1 > n2`: one direction of one link)
 *     crash n1, restart n1         (`power off n1` also loses writes that were not synced)
 *     pause n1, resume n1
 *     skew n1 +500ms               makes n1's clock jump
 *     command n1 {"op":"put"}      sends a client's command, as JSON
 *     settle 2000ms                heals all links, restarts all nodes, then runs fairly
 *     settle                       the same, for the task's deadline; then a new command follows
 *     expect n1 reply {"id":"c1"}  waits for n1's next observation of this kind, with these fields
 *
 * These additions make a line more exact:
 *
 *     deliver n1>n2#3              the third message ever sent on the link, as traces name it
 *     command n1 id=t1 client=a 5  a command with this id and client
 *     timeout n1, crash after 1    the node loses power after one effect of the handler (also for
 *                                  `deliver n1>n2`, `command` and `restart`)
 *     expect any reply within 9ms  the cluster runs until one of its nodes does so, but no longer
 *
 * A line that needs a node's reaction waits for it: see `script/patience.ts`.
 */
export type ScenarioScript = string;
/**
 * Runs a script on a world. A line that cannot happen (no such message, a node that is down) is an
 * error unless it ends in `?`, so that a script never silently skips a line. After a lost election or
 * an unmet `expect`, the script goes on, but has missed its situation: see `World.miss`.
 *
 * @throws SyntaxError if a line cannot be parsed, ScriptError if it cannot happen.
 */
export declare function runScript(world: World, script: ScenarioScript): void;
interface OpenCommandLog {
	readonly open: {
		readonly size: number;
	};
	observe(moment: Moment, observation: Observation): void;
}
interface LongHistory {
	/** Scripts that send commands. Each waits until the earlier commands are done. */
	readonly commands: readonly ScenarioScript[];
	/** The history ends early if a command takes longer. */
	readonly waitMsMax: number;
	/** The faults that follow the history. The scenario's `settleMs` follow them. */
	readonly ending: ScenarioScript;
	/** Default: a command is done at its first reply. */
	readonly createLog?: () => OpenCommandLog;
}
/**
 * Creates a plan with one run, in which faults follow many commands. It finds full tables and
 * counters that overflow. A swarm's runs end earlier for programs that copy much data. Copies of the
 * first command's messages arrive after the last command, and again after the faults.
 */
export declare function planLongHistory(name: string, scenario: Scenario, history: LongHistory): Plan;
/**
 * Creates a plan for programs that reserve, save, sync or compact in batches. It runs a history
 * without faults, and looks for steps whose effects differ from those of their neighbors. Then it
 * repeats the history up to each such edge, and the node loses power: inside the step, after its
 * command, or after the next command. The node restarts at once. `ending` follows, then copies of
 * the last messages that the node got, and the scenario's `settleMs`.
 *
 * A program without edges costs one run. The commands should be alike, so that they cause none.
 */
export declare function planBatchEdges(name: string, cluster: Scenario, history: LongHistory): Plan;
/**
 * Creates a plan that repeats one run of a scenario without faults, each time with a crash at
 * another point: before or after each call that saves, sends, applies or replies. The scenario's
 * `settleMs` follow. Each point is also tried with a second crash right after the restart, and
 * with late copies of all earlier messages. If the restart changes the disk, the second crash is
 * also tried at each point inside it.
 */
export declare function planCrashPoints(name: string, scenario: Scenario): Plan;
interface PctFaults {
	/** A node crashes, possibly losing writes that were not synced, and restarts. */
	readonly crashes?: number;
	/** A link loses a message. */
	readonly drops?: number;
	/** A link duplicates a message. */
	readonly duplicates?: number;
}
interface PctOptions {
	readonly runs: number;
	/**
	 * Number of events that must happen in a certain order to trigger the bug, at least 1. It is d in
	 * the paper that `planPct` names.
	 */
	readonly depth: number;
	/** Faults in each run. Default: none. */
	readonly faults?: PctFaults;
}
/**
 * Creates a plan for probabilistic concurrency testing (Burckhardt et al., ASPLOS 2010). The
 * messages of a link, and the timers of a node, form chains with random priorities. The enabled
 * chain with the highest priority always runs, and drops to a low priority at `depth` - 1 random
 * steps. The probability of finding a bug that needs `depth` events in a certain order therefore
 * has a lower bound.
 */
export declare function planPct(name: string, scenario: Scenario, options: PctOptions): Plan;
interface SearchBounds {
	/** Maximum number of timer firings. Infinity: unlimited and not counted. */
	readonly timeouts: number;
	/** Maximum number of crashes. Each node that is down may restart. */
	readonly crashes?: number;
	/** Maximum number of duplicated messages. */
	readonly duplicates?: number;
	/** True: a node may also crash inside a handler, between any two of its effects. */
	readonly isTorn?: boolean;
	/** Returns false for messages outside the search bounds, such as those of a third term. */
	readonly isWithin?: (message: Data) => boolean;
}
interface SearchLimits {
	/** Maximum number of distinct states. */
	readonly statesMax: number;
	/** Maximum length of a path. */
	readonly depthMax?: number;
	/**
	 * True: leaves out states that allow nothing new. If a node ignores a message, the state without
	 * this message allows only what the state before it does, since any message may also be lost. And
	 * a node that crashes in a handler before any write or message is in the same state as one that
	 * crashed before, which can still receive the message. No violation needs these states, and
	 * neither does a shortest path to one. Default: false.
	 */
	readonly skipsDominated?: boolean;
}
/** Scenario and bounds of an exhaustive search. */
export interface SearchPlan extends SearchLimits {
	readonly bounds: SearchBounds;
	/** The bounds in words, for the coverage line: "two terms, one crash". */
	readonly boundsInWords: string;
	/** They arrive in this order, each at any moment. One without a `node` can go to any. */
	readonly commands?: readonly (ClientCommand | PlannedCommand)[];
	/** A script that runs before the search, so that it can reach deep states. */
	readonly from?: ScenarioScript;
	/** Symmetric nodes: no check and no program distinguishes them except by name. */
	readonly symmetricNodes?: readonly NodeId[];
	/** How to find states that differ only by the names of symmetric nodes: see `SpaceOptions`. */
	readonly symmetry?: "exact" | "sorted";
	/** Constant result of `random()` during the search. Default: 0.5. */
	readonly dice?: number;
	/**
	 * Maximum number of states once other failures have settled the points. A full search would prove
	 * nothing then, and further mistakes show early or not at all.
	 */
	readonly statesMaxOnceFailed?: number;
}
/**
 * Creates a plan that tries every schedule within its bounds: every order in which messages can
 * arrive, and every moment at which a timer can fire or a node can crash. Replays each failure in
 * the simulator (`World`), and reports only those that happen there, too. If the search reaches a
 * limit first, random runs within the same bounds follow.
 *
 * Its runs throw a `NotSearchableError` if a monitor keeps state outside its fields, or depends on
 * the time.
 */
export declare function planSearch(name: string, scenario: Scenario, options: SearchPlan): Plan;
interface ProgramConstants {
	/** Whole numbers from 2 in the source code. */
	readonly literals: readonly number[];
	/** Delays of the timers that the program has set so far. */
	readonly timerDelaysMs: readonly number[];
}
/** Finds the numbers in a program. Leaves out comments, so that these never change a verdict. */
export declare function readProgramConstants(source: string, allNumbers?: readonly number[]): ProgramConstants;
/**
 * Draws the values of one run's commands. Each run has its own style for each kind of value: in one
 * all prices are equal, in the next they are huge.
 */
export declare class ValueDraws {
	#private;
	constructor(random: Random, { literals }: ProgramConstants);
	number(values: NumberValues): number;
	text(values: TextValues): string;
}
/** The means by which clients draw their commands. */
export interface ClientContext<Setup> {
	readonly scenario: Setup;
	readonly random: Random;
	readonly values: ValueDraws;
	/** Number of commands before those of `afterRecovery`, unless the run ends early. */
	readonly commandCount: number;
	/**
	 * Picks one of these nodes (default: all). Prefers those that can handle a command now, and among
	 * them the one that has just acted.
	 */
	pickNode(among?: readonly NodeId[]): NodeId;
}
declare class CommandSource {
	#private;
	/** Index of the node that ran the last handler. */
	actingNode: number;
	constructor(world: World, random: Random, backlogMax: number, createClients: (pickNode: ClientContext<unknown>["pickNode"]) => Clients);
	/** True if a command has no answer yet, or the clients count it as open. */
	get hasOpen(): boolean;
	get backlog(): number;
	/** True if the protocol has leaders, which the clients recognize. */
	get hasLeaders(): boolean;
	isAnswered(id: string): boolean;
	findLeader(): number | undefined;
	observe(moment: Moment, observation: Observation): undefined;
	/**
	 * Returns a command that its node can handle now, if there is one and the backlog has room.
	 *
	 * @param node index of the node that gets it. Default: the clients' choice.
	 */
	take(node?: number): AddressedCommand | undefined;
	/** Takes a command out of the backlog, since its node has crashed while handling it. */
	forget({ id }: Command): void;
	/** Makes `pickNode` prefer the node of the oldest open command, so that new ones compete with it. */
	focusOnOldest(): void;
	/** Yields up to `countMax` commands for the recovered cluster. Send each before asking for the next. */
	takeAfterRecovery(countMax: number): Generator<AddressedCommand>;
}
interface AddressedCommand {
	/** Index of the node. */
	readonly node: number;
	readonly command: Command;
}
interface MessageFault {
	readonly shape: number;
	readonly fate: "lost" | "held" | "repeated";
	/** Index of the only sender, or the only receiver, that is affected. Default: all are. */
	readonly from?: number;
	readonly to?: number;
}
interface SwarmRunSpec {
	readonly seed: number;
	readonly commandCount: number;
	/** Duration of the run's long outage; 0 if it has none. */
	readonly longOutageMs: number;
	/** If set, the long outage consists of these faults, and the recovery follows it at once. */
	readonly messageFaults?: readonly MessageFault[];
	/** If set, the long outage is of this kind, has its full length, and is the only fault. */
	readonly outage?: Fault;
	/** False if the run may end as soon as the cluster has served a new command: see `Closing`. */
	readonly recovers: boolean;
	/** Number of commands that arrive at equal intervals after the faults, if any are open then. */
	readonly steadyCount?: number;
	/** Amount of work after which the faults end early: see `World.work`. */
	readonly workMax: number;
	readonly constants: ProgramConstants;
}
interface SwarmRunOptions {
	readonly declared: DeclaredWorld;
	readonly spec: SwarmRunSpec;
	readonly ending?: Ending;
	readonly warmUpMs: number;
	readonly createWorld: (observer: Monitor) => World;
	readonly createClients: (context: Omit<ClientContext<unknown>, "scenario">) => Clients;
	/** If set, this run is steered. */
	readonly createSteering?: (options: SteeringOptions) => Steering;
}
interface Steering {
	observe(moment: Moment, observation: Observation): void;
	/** Runs the part with faults, and leaves nothing held back. */
	steer(): void;
}
interface SteeringOptions extends Pick<SwarmRunOptions, "declared" | "spec"> {
	readonly world: World;
	readonly commands: CommandSource;
}
/** The cluster of one run. `faults` can set message delays and clocks, and nothing else. */
export type SwarmSetup = Pick<Scenario, "nodes" | "spawn" | "faults">;
interface SwarmOptions<Setup extends SwarmSetup> {
	/** Default: "swarm". */
	readonly name?: string;
	/** The budget for all runs: see `World.work`. 100,000 take about half a second. */
	readonly work: number;
	/**
	 * Creates the cluster of a run, which monitors get as their scenario. It may draw whatever else
	 * differs between runs, such as a traitor or the nodes' first logs.
	 */
	readonly setUp: (nodes: readonly NodeId[], random: Random) => Setup;
	/** Creates the clients of a run. Required if the world has commands. */
	readonly createClients?: (context: ClientContext<Setup>) => Clients;
	/** If set, this chooses the faults of some runs, and when their commands arrive. */
	readonly createSteering?: SwarmRunOptions["createSteering"];
	/** Time that the cluster needs before it can handle commands. Default: 0. */
	readonly warmUpMs?: number;
	readonly recovery?: Recovery;
}
interface Recovery {
	/** Minimum time without faults. Default: the monitors' deadline, or the world's longest. */
	readonly forMs?: number;
	/** Minimum time after the commands that follow. Default: the monitors' deadline, or `forMs`. */
	readonly thenMs?: number;
	/**
	 * The most commands that the task allows during a recovery. Some recoveries begin with a steady
	 * stream of them, which may starve older ones. Default: `STEADY_COMMANDS_MAX`.
	 */
	readonly steadyCommandsMax?: number;
}
/**
 * Creates a plan whose runs differ in everything that the world allows: the size of the cluster,
 * the kinds of faults and their rates, the length of outages, the number of commands and their
 * values. The same program and seed give the same runs on every machine.
 */
export declare function planSwarm<Setup extends SwarmSetup>(world: DeclaredWorld, options: SwarmOptions<Setup>): Plan;
/**
 * Creates a plan of `runs` seeded random walks through a scenario. All monitors watch each walk.
 *
 * The faults happen in `engine/schedulers/walk.ts`, at the rates in `scenario.faults`: see
 * `engine/world/fault_profile.ts`.
 */
export declare function planWalks(name: string, scenario: Scenario, runs: number): Plan;
/**
 * Lets a node that collects its work in batches begin with it, unless its last step has sent something.
 * A node that is known to be slow gets all of its time.
 */
export declare function awaitReaction(world: World, node: number): void;
/** Returns clients that send only these commands, once the cluster has recovered: see `Progress`. */
export declare function sendLast(...commands: readonly ClientCommand[]): Clients;
/** Creates a plan with one run, given as a script: see `script.ts`. */
export declare function scriptedPlan(name: string, scenario: Scenario, script: ScenarioScript): ScriptedPlan;
/** Maximum duration of the outages that every run may have. */
export declare const SHORT_OUTAGE_MS_MAX = 2500;
/**
 * Draws a whole number from `min` to `max`, so that 10 to 20 is about as likely as 100 to 200. Uses
 * no logarithms, whose last digits differ between platforms.
 */
export declare function drawByMagnitude(random: Random, min: number, max: number): number;
/** Number of commands from which they follow each other closely, so that the run stays short. */
export declare const MANY_COMMANDS_MIN = 16;
/**
 * Node ids that break programs with fixed-size tables. Each index is one larger than a common table
 * size (10, 16, 32, 64, ...), and some ids share a prefix. None is so large that a growing array
 * would run out of fuel.
 */
export declare const ADVERSARIAL_NODE_IDS: readonly (readonly string[])[];
/**
 * Returns another instance of a node's program, with top-level variables of its own. It is for nodes
 * that run several copies. Outside a world, as in a search, it returns the same instance.
 */
export declare function instantiateAgain(program: Exports, random: () => number): Exports;
/**
 * Declares that a node is the exercise's code, such as a client or a wrapper around the learner's
 * object. Call it when the node is created. All other nodes count as the learner's.
 */
export declare function markProvided<Node extends object>(node: Node, code?: ProvidedCode): Node;
/** A message that a scripted peer sends. */
export interface ScriptedMessage {
	readonly to: NodeId;
	readonly message: Data;
}
/**
 * A node that sends one message of a script per command, and ignores what it receives. Scripted
 * peers around one real node allow unit tests of its handlers.
 */
export declare class ScriptedPeer implements Node {
	readonly context: Context;
	constructor(context: Context);
	onCommand(command: Command): void;
}
/**
 * Returns script lines in which a scripted peer sends a message, and the node receives and answers
 * it.
 */
export declare function scriptPeerMessage(from: NodeId, to: NodeId, message: Data): string;
type MessageAction = Pick<Extract<Action, {
	message: MessageName;
}>, "kind" | "atMs"> & {
	readonly torn?: number;
};
/** Delivers, drops or duplicates a message in flight if that is possible. Returns whether it was. */
export declare function performOnMessage(world: World, action: MessageAction, message: PendingEvent): boolean;
declare class HoldingNetwork {
	#private;
	readonly world: World;
	readonly random: Random;
	readonly lateMax: number;
	readonly nodes: readonly number[];
	/** Messages and timers that wait for the end of an outage. */
	protected readonly waiting: PendingEvent[];
	/** Messages that arrive only when the scheduler says so. */
	protected readonly late: Set<PendingEvent>;
	constructor(world: World, random: Random, lateMax?: number);
	/** Returns the messages in flight from any of these nodes to any of those, held or not. */
	listMessages(from: readonly number[], to: readonly number[]): PendingEvent[];
	/** Draws a node and just enough others for a majority, as far as possible among `preferred`. */
	drawQuorum(node: number, preferred?: readonly number[]): number[];
	/**
	 * Keeps the first few late messages, and an even sample of the others. Returns the message for
	 * which there is no room, if any.
	 */
	protected keepLate(message: PendingEvent): PendingEvent | undefined;
	/** Removes a share of the late messages to one node, or to all, and returns them. */
	protected takeLate(node?: number, share?: number): PendingEvent[];
	/** Puts everything back into the world's queue, where a replay of the run has it, too. */
	returnAll(): void;
}
/** The probabilities of faults for a message that is due. Default: 0. */
export interface FaultShares {
	readonly lost?: number;
	/** The message waits for `deliverLate`. */
	readonly late?: number;
	/** The message arrives, and a copy waits for `deliverLate`. */
	readonly copied?: number;
	/** The receiver crashes inside its handler, and restarts at once. */
	readonly torn?: number;
}
type NodeKey = NodeId | number;
/**
 * A network that a scenario's `walk` steers: see `docs/suites.md`. Its methods do nothing once the
 * run is over. A node that crashes must restart before the next event.
 */
export declare class SteeredNetwork extends HoldingNetwork {
	#private;
	shares: FaultShares;
	/** Handles events in order of time, for up to `forMs`. The clock stops at the last one. */
	run(forMs: number, isDone?: () => boolean): void;
	/** Holds the messages on a one-way link until `unblock`. */
	block(from: NodeKey, to: NodeKey): void;
	/** Runs until more than `count` messages have been on a link, late ones aside. Then blocks it. */
	blockAfter(from: NodeKey, to: NodeKey, { count, withinMs }: {
		count: number;
		withinMs: number;
	}): void;
	/** Opens all links. The waiting messages arrive now, in any order, or late, or never. */
	unblock(fate: "arrive" | "late" | "lost"): void;
	/** Makes a message late. If there are more than `lateMax`, one of them is lost. */
	holdBack(message: PendingEvent): void;
	/** Delivers a share of the late messages to one node, or to all, even over blocked links. */
	deliverLate(node?: NodeKey, share?: number): void;
	/** Delivers the chosen messages from a node to a group, and back. Returns whether any came back. */
	exchange(node: number, group: readonly number[], isChosen: MessageChoice["isChosen"]): boolean;
	/** Sends a client's command to a node, unless that is paused. */
	command(node: NodeKey, body: Data, id?: string): void;
	/** Fires a node's timer, if it is set. Time passes until it is due. */
	fire(node: NodeKey, name: string): void;
	/** Crashes a node, and starts it again at once. */
	restart(node: NodeKey): void;
	/** Ends all faults, as `World.settle` does. Everything that was held back happens now. */
	settle(forMs: number): void;
	protected canAct(node: NodeKey): boolean;
	/** Returns whether a timer fires only through `fire` and `settle`. */
	protected isManual(_timer: PendingEvent): boolean;
	protected sharesOf(_message: PendingEvent): FaultShares;
	protected isBlocked({ from, node }: PendingEvent): boolean;
	/** Decides what happens to a message or a timer that is due. */
	protected handle(event: PendingEvent): void;
}
/** Returns the type of a message or command: the one that it names, or else its JSON type. */
export declare function findType(data: unknown): string;
/**
 * Serializes a value so that equal data gives equal text: ignores the order of keys and entries,
 * drops undefined fields, and writes -0 as 0. Expects output of `copyData`.
 */
export declare function canonicalText(value: Data): string;
/** Shortens a canonical text for a violation's message, in the language of the program under test. */
export declare function formatValue(text: string): string;
/** Formats a duration for a message: "500 ms", "1 second", "12 seconds". */
export declare function formatMs(ms: number): string;
/**
 * Copies plain data, so that sender and receiver, memory and disk share nothing. For a message of a
 * few fields, it is about six times as fast as structuredClone. Class instances become plain
 * objects with their own fields, or the result of their `toJSON`. Symbol keys are dropped.
 *
 * @param name the value's name in error messages: `message`, as in `message.vote`.
 * @throws TypeError if the value contains a function, a symbol, a typed array or a cycle,
 * RangeError if it is too large or too deep: see `markAsDataLimit`.
 */
export declare function copyData(value: Data, name?: string): Data;
/**
 * Serializes a value so that two values get the same text exactly if no program can distinguish
 * them: types, the order of keys, entries and elements, -0 and NaN all count. Exhaustive search
 * uses it to compare states. Equal texts must therefore mean equal futures, so Map and Set keep
 * their order here. Expects output of `copyData`.
 */
export declare function encode(value: Data): string;
/** Returns a 32-bit hash of a value, to find a message again after its ordinal has changed. */
export declare function digest(value: Data): number;
/**
 * Formats a value for a sentence, in the language of the program under test. For TypeScript, that is
 * like a browser's console: `Map {"n3": 1}`. Values that a program could distinguish get different
 * texts. Expects output of `copyData`.
 */
export declare function formatData(value: Data): string;
/** Describes an operation for a sentence: `n1 wrote "x" (steps 3 to 7)`. */
export declare function describeOperation(operation: ClientOperation): string;
/** Returns the steps of all calls, retries and answers, in order. */
export declare function listOperationSteps(operations: readonly ClientOperation[]): number[];
/** Something that the nodes had to do and have not done. */
export interface OpenTask {
	/** Beginning of a sentence that says what is missing: "n2 never answered c1 (step 3)". */
	readonly words: string;
	/** The step at which it was requested. */
	readonly step: number;
	/** The nodes that `words` names: see `Violation.nodes`. */
	readonly nodes?: readonly NodeId[];
	/** A short phrase for what is missing: "command never answered". */
	readonly label?: string;
	/** The node that should have done it. Default: the first one that `words` names. */
	readonly node?: NodeId;
	/** The call that would have done it. Default: at `node`, from `step` on. */
	readonly awaited?: AwaitedCallOptions;
	/** The step that made it impossible, if `words` names one: see `Violation.harmStep`. */
	readonly harmStep?: number;
}
/** Records what the nodes have to do, and what they have done. */
export interface TaskLog {
	observe(moment: Moment, observation: Observation): void;
	/** Returns the oldest task that is not done. */
	findOpenTask(): OpenTask | undefined;
	/**
	 * Returns whether the nodes have a task at the moment. Needed if `findOpenTask` reports only tasks
	 * with a certain cause. Default: whether it finds one.
	 */
	hasTask?(): boolean;
	/** Returns the time that `allDoneWithin` adds for the current backlog. Default: 0. */
	countExtraMs?(): number;
	/** Creates the clients that send a new command at the end of a run: see `Progress`. */
	createClients?(context: EndingContext): Clients;
	/** Has no effect: a task always keeps its deadline while further commands arrive. */
	readonly keepsDeadlines?: boolean;
}
/**
 * Checks that each task is done `withinMs` after the faults have ended, or after its command if that
 * came later. Further commands don't postpone that deadline. `condition` says what was fair about the
 * time that the nodes had.
 */
export declare function allDoneWithin(log: TaskLog, withinMs: number, condition?: string): Monitor;
/** A command that waits for its answer. */
export interface OpenCommand {
	readonly id: string;
	readonly body: Data;
	readonly node: NodeId;
	readonly step: number;
}
/**
 * Lists the commands that wait for a `reply`, as tasks for `allDoneWithin`. A crash of its node ends a
 * command's wait.
 */
export declare class OpenCommands implements TaskLog {
	readonly excusedNodes: readonly NodeId[];
	readonly open: Map<string, OpenCommand>;
	/** @param excusedNodes nodes that owe no answers, since they may be down for good. */
	constructor(excusedNodes?: readonly NodeId[]);
	observe({ node, step }: Moment, observation: Observation): void;
	findOpenTask(): OpenTask | undefined;
	/** Says what is missing. Override it to use the words of your task. */
	protected describe({ id, node, step }: OpenCommand): Omit<OpenTask, "step">;
}
/** Checks that no command is answered twice. A node that crashes may repeat its answers. */
export declare function answeredOnce(): Monitor;
interface ApplyOptions {
	/**
	 * True if the state machine survives a crash: a restarted node continues after the last entry.
	 * False: it starts empty and applies everything again, from 1 (Raft, figure 2).
	 */
	readonly isDurable?: boolean;
}
/**
 * Checks that every node applies the log's entries in order, each exactly once, from 1 without gaps
 * (Raft, section 5.3).
 */
export declare function applyInOrder(options?: ApplyOptions): Monitor;
type ContainsBroadcast = (message: Data, id: string) => boolean;
interface Receipt {
	readonly node: NodeId;
	readonly step: number;
	readonly message: Data;
	readonly previous: Receipt | undefined;
}
/** Records which messages reached which node, to explain why a delivery is missing. */
export declare class ReceiptLog {
	readonly containsBroadcast: ContainsBroadcast;
	/**
	 * Returns the latest receipt, which links to the earlier ones. A function, because a search
	 * compares and copies all other fields of a monitor.
	 */
	getLatest: () => Receipt | undefined;
	constructor(containsBroadcast: ContainsBroadcast);
	observe({ node, step }: Moment, observation: Observation): void;
	/** Returns the step at which a node first received a broadcast message, if it did. */
	findReceivedStep(node: NodeId, id: string): number | undefined;
}
/** A broadcast or delivery by the program. Ids are unique within a run. */
export type BroadcastEvent = {
	readonly kind: "broadcast";
	readonly id: string;
} | {
	readonly kind: "deliver";
	readonly id: string;
};
interface CausalDeliveryOptions {
	/**
	 * Returns the broadcast or delivery in an observation, if any. "Delivered" means handed to the
	 * application, not received from the network.
	 */
	readonly read: (observation: Observation) => BroadcastEvent | undefined;
	/**
	 * Returns whether a network message contains a broadcast message. With it, a violation's message
	 * also says when the missing message had reached the node.
	 */
	readonly containsBroadcast?: ContainsBroadcast;
}
/**
 * Causal delivery: if the broadcast of one message happened before that of another, every node
 * delivers them in that order (Birman, Schiper and Stephenson, "Lightweight causal and atomic group
 * multicast", ACM TOCS 9(3), 1991, section 3).
 *
 * What a node has broadcast or delivered so far is the causal past of what it broadcasts next. A
 * node's own messages count as delivered to it, since not every program delivers them to itself.
 */
export declare function causalDelivery(options: CausalDeliveryOptions): Monitor;
interface EarlyDelivery {
	readonly node: NodeId;
	readonly step: number;
	readonly id: string;
	/** The id of the message that had to come first. It may never be delivered. */
	readonly missing: string;
	readonly reason: string;
	/** The node that `reason` names. */
	readonly author?: NodeId;
}
/** Describes a delivery that is too early, and when the missing message had arrived. */
export declare function reportEarlyDelivery({ node, step, id, missing, reason, author }: EarlyDelivery, receipts: ReceiptLog, steps: readonly number[]): Violation;
/** Combines several monitors into one, which reports their first violation. */
export declare function combineMonitors(...factories: readonly MonitorFactory[]): MonitorFactory;
interface ConvergenceOptions {
	/** Returns the node's value if the observation shows it, and undefined otherwise. */
	readonly read: (observation: Observation) => Data | undefined;
}
/**
 * Strong eventual consistency: replicas that have received the same updates have the same value
 * (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data types", SSS 2011).
 * Compares the last value of each node at the end of a run that settled, when every update has
 * reached every replica. `read` must return equal data for values that mean the same.
 */
export declare function convergence(options: ConvergenceOptions): Monitor;
interface DurabilityOptions {
	/** Returns the operation's id if the observation is a reply that confirms the operation. */
	readonly readPromise: (observation: Observation) => string | undefined;
	/** Returns the operation's id if the observation shows its effect on a node. */
	readonly readEffect: (observation: Observation) => string | undefined;
	/** True if effects survive a crash. Default: false. */
	readonly isDurable?: boolean;
}
/**
 * Durability: an acknowledged operation survives later crashes. At the end of a run that settled
 * for long enough to recover, at least one node shows its effect. Whether all nodes agree is
 * checked by State Machine Safety or convergence.
 */
export declare function durability(options: DurabilityOptions): Monitor;
interface EventuallyOptions {
	/** The expected event, as the end of a sentence: "a command is applied". */
	readonly what: string;
	/** Deadline in virtual time. Use a multiple of the longest timeout. */
	readonly withinMs: number;
	/** The deadline in words: "20 election timeouts". */
	readonly withinWords: string;
	/** Returns true for the expected event. */
	readonly isGood: (observation: Observation, moment: Moment) => boolean;
	/**
	 * Returns true for the event from which `withinMs` counts, once all faults have ended. Default:
	 * it counts from the end of the faults. Shrinking removes whatever it can, so choose an event
	 * that no correct program may ignore: a follower, for example, may drop a command. If this selects
	 * commands, the event must happen again after each later one.
	 */
	readonly isAsked?: (observation: Observation, moment: Moment) => boolean;
	/** The call that causes the expected event. Default: at any node, from the start of the wait. */
	readonly awaited?: AwaitedCallOptions;
}
/**
 * Progress: after all faults have ended and the network is fair, the expected event happens within
 * the deadline. No protocol can promise this any earlier (Fischer, Lynch and Paterson, JACM 1985).
 */
export declare function eventually(options: EventuallyOptions): Monitor;
interface ExactlyOnceOptions {
	/** Returns the operation's id if the observation is its effect on a node. */
	readonly read: (observation: Observation) => string | undefined;
	/** Verb for what a node does with an operation, in the past tense. Default: "applied". */
	readonly verb?: string;
	/** True if effects survive a crash. Default: false. */
	readonly isDurable?: boolean;
}
/**
 * Exactly-once semantics: however often a client retries, its operation takes effect only once on
 * each replica (Ongaro's dissertation, section 6.3). `durability` checks that it takes effect at
 * all.
 */
export declare function exactlyOnce(options: ExactlyOnceOptions): Monitor;
type Answer<Output> = {
	readonly kind: "done";
	readonly output: Output;
}
/** The operation was rejected and can no longer take effect. */
 | {
	readonly kind: "refused";
};
interface LinearizableOptions<State, Input, Output> {
	readonly model: Model<State, Input, Output>;
	/** Returns undefined for a command that is not an operation of the model. */
	readonly readCommand: (command: Command) => Input | undefined;
	/**
	 * Describes an operation at a node: `wrote "x"`. `output` is undefined without an answer.
	 * Default: the client's command and answer as data.
	 */
	readonly describe?: (input: Input, output: Output | undefined) => string;
	/** Returns undefined if the reply leaves open whether the operation takes effect. */
	readonly readAnswer: (result: Data, input: Input) => Answer<Output> | undefined;
}
/**
 * Linearizability: the replies that clients get can be explained by executing the operations one
 * after another, each at some instant between its command and its reply (see
 * `checkLinearizability`). Commands with the same id are retries of one operation, which ends with
 * the first reply. A further reply to a read may have any value since the first command.
 */
export declare function linearizable<State, Input, Output>(options: LinearizableOptions<State, Input, Output>): Monitor;
/** An older write that a client sent again, after the write that a read has missed. */
export interface RetriedWrite {
	/** Such as `the command "b" (put seats = 7)`. */
	readonly description: string;
	readonly answeredStep: number;
	readonly retryStep: number;
}
/**
 * Adds a retry to the finding about a missed write. The answers alone cannot tell whether the newer
 * write was lost, or the older one took effect twice.
 */
export declare function mentionRetry(missed: Violation, retried: RetriedWrite | undefined): Violation;
interface SeenVersion {
	readonly session: string;
	readonly key: string;
	/** Grows with every update of the key. */
	readonly version: number;
}
interface MonotonicReadsOptions {
	readonly read: (observation: Observation) => SeenVersion | undefined;
}
/**
 * Monotonic reads: once a session has seen a version of some data, it never sees an older one
 * (Terry et al., "Session guarantees for weakly consistent replicated data", PDIS 1994, section 2).
 */
export declare function monotonicReads(options: MonotonicReadsOptions): Monitor;

export {};
