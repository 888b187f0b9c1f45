// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  late_reads_are_answered: {
    why: "The storage answers every read, and refuses only writes.",
    of: "variants/longer_leases",
    edits: [
      [
        `    this.context.setTimer("over", 1_200);
  }`,
        `    this.context.setTimer("over", 1_000);
  }`,
      ],
      [
        `      this.context.setTimer("over", 1_200);`,
        `      this.context.setTimer("over", 1_000);`,
      ],
      [
        `export class Storage {
  constructor(private readonly context: Context) {}`,
        `export class Storage {
  private seen = 0;

  constructor(private readonly context: Context) {}`,
      ],
      [
        `  onMessage(worker: NodeId, { type, token, lines }: StorageRequest): void {
    const { context } = this;
    const largest = (context.load("largest") ?? 0) as number;
    if (token < largest) return context.send(worker, { type: "refused", token });
    context.save("largest", token);
    if (type === "write") {
      context.save("lines", lines);
      context.send(worker, { type: "written", token });
    } else context.send(worker, { type: "content", token, lines: context.load("lines") ?? [] });`,
        `  onStart(): void {
    this.seen = Number(this.context.load("seen") ?? 0);
  }

  onMessage(worker: NodeId, { type, token, lines }: StorageRequest): void {
    if (token > this.seen) this.context.save("seen", this.seen = token);
    if (type === "read") {
      const file = this.context.load("file") ?? [];
      this.context.send(worker, { type: "content", token, lines: file });
    } else if (token === this.seen) {
      this.context.save("file", lines);
      this.context.send(worker, { type: "written", token });
    } else this.context.send(worker, { type: "refused", token });`,
      ],
    ],
  },
  remembers_its_writes: {
    why:
      `The storage keeps the token of each write. If a late request repeats one of them, it confirms
that again.`,
    of: "variants/longer_leases",
    edits: [
      [
        `    this.context.setTimer("over", 1_200);
  }`,
        `    this.context.setTimer("over", 1_000);
  }`,
      ],
      [
        `      this.context.setTimer("over", 1_200);`,
        `      this.context.setTimer("over", 1_000);`,
      ],
      [
        "export class Storage {",
        `export class Storage {
  private log: readonly { readonly token: number; readonly lines: readonly string[] }[] = [];
  private seen = 0;
`,
      ],
      [
        `
  onMessage(worker: NodeId, { type, token, lines }: StorageRequest): void {
    const { context } = this;
    const largest = (context.load("largest") ?? 0) as number;
    if (token < largest) return context.send(worker, { type: "refused", token });
    context.save("largest", token);
    if (type === "write") {
      context.save("lines", lines);
      context.send(worker, { type: "written", token });
    } else context.send(worker, { type: "content", token, lines: context.load("lines") ?? [] });`,
        `
  onStart(): void {
    this.log = (this.context.load("log") ?? []) as typeof this.log;
    this.seen = (this.context.load("seen") ?? 0) as number;
  }

  onMessage(worker: NodeId, { type, token, lines }: StorageRequest): void {
    const isDone = this.log.some((write) => write.token === token);
    if (type === "write" && isDone) return this.context.send(worker, { type: "written", token });
    if (token < this.seen) return this.context.send(worker, { type: "refused", token });
    this.seen = token;
    this.context.save("seen", token);
    if (type === "read") {
      const content = this.log.at(-1)?.lines ?? [];
      return this.context.send(worker, { type: "content", token, lines: content });
    }
    this.log = [...this.log, { token, lines: lines! }];
    this.context.save("log", this.log);
    this.context.send(worker, { type: "written", token });`,
      ],
    ],
  },
  storage_works_in_batches: {
    why:
      "The storage collects requests, and answers them every 30 ms in the order in which they came.",
    of: "variants/longer_leases",
    edits: [
      [
        `    this.context.setTimer("over", 1_200);
  }`,
        `    this.context.setTimer("over", 1_000);
  }`,
      ],
      [
        `      this.context.setTimer("over", 1_200);`,
        `      this.context.setTimer("over", 1_000);`,
      ],
      [
        `export class Storage {
  constructor(private readonly context: Context) {}`,
        `export class Storage {
  private waiting: (readonly [NodeId, StorageRequest])[] = [];

  constructor(private readonly context: Context) {}`,
      ],
      [
        `  onMessage(worker: NodeId, { type, token, lines }: StorageRequest): void {
    const { context } = this;
    const largest = (context.load("largest") ?? 0) as number;
    if (token < largest) return context.send(worker, { type: "refused", token });
    context.save("largest", token);
    if (type === "write") {
      context.save("lines", lines);
      context.send(worker, { type: "written", token });
    } else context.send(worker, { type: "content", token, lines: context.load("lines") ?? [] });
  }`,
        `  onMessage(worker: NodeId, request: StorageRequest): void {
    if (this.waiting.length === 0) this.context.setTimer("batch", 30);
    this.waiting.push([worker, request]);
  }

  onTimer(): void {
    let { largest, lines } = (this.context.load("disk") ?? { largest: 0, lines: [] }) as {
      largest: number;
      lines: readonly string[];
    };
    const answers: (readonly [NodeId, unknown])[] = [];
    for (const [worker, request] of this.waiting) {
      const { type, token } = request;
      if (token < largest) answers.push([worker, { type: "refused", token }]);
      else {
        largest = token;
        if (type === "write") lines = request.lines!;
        answers.push([
          worker,
          type === "write" ? { type: "written", token } : {
            type: "content",
            token,
            lines,
          },
        ]);
      }
    }
    this.waiting = [];
    this.context.save("disk", { largest, lines });
    for (const [worker, answer] of answers) this.context.send(worker, answer);
  }`,
      ],
    ],
  },
  tokens_with_gaps: {
    why: "Tokens grow by random amounts, and are not whole numbers.",
    of: "variants/longer_leases",
    edits: [
      [
        "  setTimer(name: string, delayMs: number): void;",
        `  setTimer(name: string, delayMs: number): void;
  random(): number;`,
      ],
      [
        `    this.context.setTimer("over", 1_200);
  }`,
        `    this.context.setTimer("over", 1_000);
  }`,
      ],
      [
        `        this.context.save("token", ++this.token);`,
        `        this.token += 0.001 + this.context.random() * 1_000;
        this.context.save("token", this.token);`,
      ],
      [
        `      this.context.setTimer("over", 1_200);`,
        `      this.context.setTimer("over", 1_000);`,
      ],
    ],
  },
  waits_after_a_restart: {
    why:
      "The lock service saves no lease. After a restart, it gives nobody the lock for one second.",
    of: "variants/longer_leases",
    edits: [
      ["private holder: NodeId | undefined;", `private holder: NodeId | undefined = "unknown";`],
      [
        `    this.token = (this.context.load("token") ?? 0) as number;
    this.holder = this.context.load("holder") as NodeId | undefined;
    this.context.setTimer("over", 1_200);`,
        `    const saved = this.context.load("token") as number | undefined;
    if (saved === undefined) this.holder = undefined;
    else this.context.setTimer("lease", 1_000);
    this.token = saved ?? 0;`,
      ],
      [
        `    if (type === "release") {
      if (token === this.token) this.onTimer();
    } else if (this.holder === undefined || this.holder === worker) {
      if (this.holder === undefined) {
        this.holder = worker;
        this.context.save("token", ++this.token);
        this.context.save("holder", worker);
      }
      this.context.setTimer("over", 1_200);`,
        `    if (type === "release" && token === this.token) this.holder = undefined;
    if (type === "acquire" && this.holder === undefined) {
      this.holder = worker;
      this.context.save("token", ++this.token);
      this.context.setTimer("lease", 1_000);`,
      ],
      [
        `    this.context.save("holder", undefined);
`,
        "",
      ],
    ],
  },
  workers_queue: {
    why: "The lock service keeps a queue, in which each new worker goes ahead of all that wait.",
    of: "variants/new_token_for_each_request",
    edits: [
      [
        "  private lease: readonly [worker: NodeId | null, token: number] = [null, 0];",
        `  private token = 0;
  /** The first one has the lock. */
  private queue: readonly NodeId[] = [];`,
      ],
      [
        `    this.lease = (this.context.load("lease") ?? this.lease) as typeof this.lease;
    this.context.setTimer("lease", 1_000);`,
        `    const saved = this.context.load("state") as [number, readonly NodeId[]] | undefined;
    if (saved === undefined) return;
    [this.token, this.queue] = saved;
    if (this.queue.length > 0) this.grant();`,
      ],
      [
        `    const [holder, last] = this.lease;
    if (type === "release") return token === last ? this.onTimer() : undefined;
    if (holder !== null && holder !== worker) return;
    this.set([worker, last + 1]);
    this.context.setTimer("lease", 1_000);
    this.context.send(worker, { type: "granted", token: last + 1 });`,
        `    if (type === "release") {
      if (token === this.token) this.next();
    } else if (!this.queue.includes(worker)) {
      this.queue = this.queue.toSpliced(1, 0, worker);
      if (this.queue.length === 1) this.grant();
      else this.save();
    } else if (this.queue[0] === worker) {
      this.context.send(worker, { type: "granted", token: this.token });
    }`,
      ],
      ["this.set([null, this.lease[1]]);", "this.next();"],
      [
        `  private set(lease: typeof this.lease): void {
    this.lease = lease;
    this.context.save("lease", lease);
  }`,
        `  private next(): void {
    this.queue = this.queue.slice(1);
    if (this.queue.length > 0) this.grant();
    else this.save();
  }

  private grant(): void {
    this.token += 1;
    this.save();
    this.context.send(this.queue[0], { type: "granted", token: this.token });
    this.context.setTimer("lease", 1_000);
  }

  private save(): void {
    this.context.save("state", [this.token, this.queue]);
  }`,
      ],
    ],
  },
  tiny_tokens_and_long_leases: {
    why: "Tokens are the smallest positive numbers, and a lease takes most of the deadline.",
    edits: [["token + 1", "token + Number.MIN_VALUE"], ["1_000", "7_000"]],
  },
  huge_tokens: {
    why: "Tokens are far beyond the safe integers.",
    edits: [["token + 1", "token + 1e300"]],
  },
} satisfies Variants;
