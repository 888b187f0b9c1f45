// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answer_has_no_token: {
    fails: "added",
    why:
      "The storage confirms a write without its token, so the worker cannot tell which write was confirmed.",
    edits: [[`{ type: "written", token }`, `{ type: "written" }`]],
  },
  answers_for_the_workers: {
    fails: "added",
    why:
      "The lock service tells the clients that their lines are in the file, and gives the lock to nobody.",
    edits: [[
      `      this.context.send(worker, { type: "granted", token: this.lease.token });`,
      `      for (let number = 1; number < 50; number++) this.context.reply(\`c\${number}\`, "added");`,
    ], [
      "  load(key: string): unknown;",
      `  load(key: string): unknown;
  reply(id: string, result: unknown): void;`,
    ]],
  },
  any_release_ends_restart_wait: {
    fails: "one-holder",
    why:
      "After a restart the service takes any release for that of the unknown holder, so an old release frees a running lease.",
    of: "variants/boot_count_and_ticks",
    edits: [[
      "      if (request.token === this.token) this.freeAtTick = this.tick;",
      `      const isFromHolder = this.holder === undefined || request.token === this.token;
      if (isFromHolder) this.freeAtTick = this.tick;`,
    ]],
  },
  any_release_ends_the_lease: {
    fails: "one-holder",
    why: "A release that arrives late ends the lease of the next worker.",
    edits: [["      if (request.token === this.lease.token) this.end();", "      this.end();"]],
  },
  clock_ends_the_lease: {
    fails: "one-holder",
    why:
      "The lock service compares times on its clock. If that jumps forward, the lease ends too early.",
    edits: [[
      "    if (this.lease.worker === undefined) {",
      `    if (this.lease.worker === undefined || this.context.now() > this.untilMs) {
      this.untilMs = this.context.now() + LEASE_MS;`,
    ], [
      "  private lease: Lease = { token: 0 };",
      `  private lease: Lease = { token: 0 };
  private untilMs = Infinity;`,
    ], [
      "  load(key: string): unknown;",
      `  load(key: string): unknown;
  now(): number;`,
    ]],
  },
  confirms_before_it_saves: {
    fails: "nothing-lost",
    why: "The storage confirms a write and may crash before it saves it.",
    edits: [[
      `    this.context.save("file", this.file);
`,
      "",
    ], [
      `{ type: "written", token },
    );`,
      `{ type: "written", token },
    );
    this.context.save("file", this.file);`,
    ]],
  },
  counter_overflows_into_boot_count: {
    fails: "larger-tokens",
    why:
      "Only eight bits of the token count leases, so tokens go backward when a long run ends in a crash.",
    of: "variants/boot_count_and_ticking_lease",
    edits: [["const TOKENS_PER_BOOT = 2 ** 32;", "const TOKENS_PER_BOOT = 2 ** 8;"]],
  },
  each_request_restarts_the_timer: {
    fails: "added",
    why:
      "Every request for the lock restarts the lease. Waiting workers keep asking, so it never ends.",
    edits: [[
      "    // Also if the worker has",
      `    this.context.setTimer("lease", LEASE_MS);
    // Also if the worker has`,
    ]],
  },
  each_worker_has_its_own_tokens: {
    fails: "larger-tokens",
    why: "The lock service counts the leases of each worker, so two workers get the same token.",
    edits: [[
      "  private lease: Lease = { token: 0 };",
      `  private lease: Lease = { token: 0 };
  private readonly counts = new Map<NodeId, number>();`,
    ], [
      `      this.update({ worker, token: this.lease.token + 1 });
`,
      `      const token = (this.counts.get(worker) ?? 0) + 1;
      this.counts.set(worker, token);
      this.update({ worker, token });
`,
    ]],
  },
  each_worker_is_fenced_alone: {
    fails: "fenced",
    why: "The storage compares a token with earlier ones of the same worker only.",
    edits: [[
      `    if (token < this.file.token) return this.context.send(worker, { type: "refused", token });
`,
      `    if (token < (this.seen.get(worker) ?? 0)) {
      return this.context.send(worker, { type: "refused", token });
    }
    this.seen.set(worker, token);
`,
    ], [
      `export class Storage {
`,
      `export class Storage {
  private readonly seen = new Map<NodeId, number>();
`,
    ]],
  },
  expects_the_next_token: {
    fails: "added",
    why:
      "The storage refuses a token if the previous one never arrived. The worker that had it may have crashed.",
    edits: [["token < this.file.token", "token < this.file.token || token > this.file.token + 1"]],
  },
  expired_holder_comes_first: {
    fails: "one-holder",
    why: "A worker whose lease is over gets the lock again, although the next one has it.",
    edits: [[
      "    if (this.lease.worker === worker) {",
      `    this.first ??= worker;
    if (this.lease.worker === worker || this.first === worker) {`,
    ], [
      "  private lease: Lease = { token: 0 };",
      `  private lease: Lease = { token: 0 };
  private first: NodeId | undefined;`,
    ]],
  },
  fence_saved_after_read_is_answered: {
    fails: "fenced",
    why:
      "The storage answers a read before it saves the fence, so a crash in between lets an old write in.",
    of: "variants/versioned_file_with_manifest",
    edits: [[
      `    } else if (request.type === "read") {
      this.saveManifest(token);
      this.context.send(worker, { type: "content", token, lines: this.currentLines() });`,
      `    } else if (request.type === "read") {
      this.context.send(worker, { type: "content", token, lines: this.currentLines() });
      this.saveManifest(token);`,
    ]],
  },
  file_is_not_saved: {
    fails: "nothing-lost",
    why: "The storage saves an empty file, so all lines are gone after a crash.",
    edits: [[
      `this.context.save("file", this.file);`,
      `this.context.save("file", { lines: [], token });`,
    ]],
  },
  first_tick_counts_in_full: {
    fails: "one-holder",
    why:
      "A lease lasts ten ticks although the first tick is already under way, so it can end up to 100 ms early.",
    of: "variants/boot_count_and_ticks",
    edits: [["const LEASE_TICKS = 12;", "const LEASE_TICKS = 1000 / TICK_MS;"]],
  },
  gives_it_to_everybody: {
    fails: "one-holder",
    why: "The lock service gives the lock to every worker that asks.",
    edits: [[
      "    if (this.lease.worker === undefined) {",
      "    if (this.lease.worker !== worker) {",
    ]],
  },
  grant_has_no_token: {
    fails: "added",
    why: "The lock service does not tell the worker its token.",
    edits: [[`{ type: "granted", token: this.lease.token }`, `{ type: "granted" }`]],
  },
  holder_is_not_saved: {
    fails: "one-holder",
    why: "After a crash, the lock service gives the lock away, although somebody still has it.",
    edits: [[
      `this.context.save("lease", lease);`,
      `this.context.save("lease", { token: lease.token });`,
    ]],
  },
  invents_lines: {
    fails: "nothing-lost",
    why: "The storage sends each worker the lines that it is going to add.",
    edits: [[
      `{ type: "content", token, lines }`,
      `{ type: "content", token, lines: [...lines, "tea", "milk", "rice"] }`,
    ]],
  },
  late_request_gets_no_answer: {
    fails: "added",
    why:
      "The storage does not answer a worker that is too late, so the worker repeats its request forever.",
    edits: [[`return this.context.send(worker, { type: "refused", token });`, "return;"]],
  },
  late_write_is_confirmed: {
    fails: "fenced",
    why: "The storage does not carry out a late write, but says that it did.",
    edits: [[
      `    if (token < this.file.token) return this.context.send(worker, { type: "refused", token });
`,
      `    if (token < this.file.token) {
      return this.context.send(worker, { type: type === "read" ? "refused" : "written", token });
    }
`,
    ]],
  },
  lease_is_too_short: {
    fails: "one-holder",
    why: "The lock service gives the lock away after half of the time.",
    edits: [["const LEASE_MS = 1_000;", "const LEASE_MS = 500;"]],
  },
  lease_never_ends: {
    fails: "added",
    why: "The lease has no time limit, so a worker that crashes keeps the lock forever.",
    edits: [[
      `  onTimer(): void {
    this.end();
  }`,
      "  onTimer(): void {}",
    ]],
  },
  never_gives_the_lock: {
    fails: "added",
    why: "The lock service never gives anybody the lock, so two workers never have it together.",
    edits: [[
      "    if (this.lease.worker === undefined) {",
      "    if (this.lease.worker === worker) {",
    ]],
  },
  no_timer_after_a_restart: {
    fails: "added",
    why: "After a crash, the lock service remembers the lease, but nothing ends it.",
    edits: [[
      `    if (this.lease.worker !== undefined) this.context.setTimer("lease", LEASE_MS);
`,
      "",
    ]],
  },
  old_timer_ends_the_new_lease: {
    fails: "one-holder",
    why:
      "Each lease has its own timer, which keeps running after a release and then ends the next lease.",
    edits: [[
      `before.
      this.context.setTimer("lease", LEASE_MS);`,
      `before.
      this.context.setTimer(\`lease \${this.lease.token}\`, LEASE_MS);`,
    ]],
  },
  only_reads_are_refused: {
    fails: "fenced",
    why: "The storage checks the token of a read, but not that of a write.",
    edits: [[
      "    if (token < this.file.token) return",
      `    if (type === "read" && token < this.file.token) return`,
    ]],
  },
  orphan_version_is_confirmed: {
    fails: "nothing-lost",
    why:
      "The storage takes a saved version for a completed write, even if the manifest never listed it.",
    of: "variants/versioned_file_with_manifest",
    edits: [[
      "return this.manifest.versions.includes(token);",
      "return this.context.load(`version:${token}`) !== undefined;",
    ]],
  },
  queue_is_granted_before_it_is_saved: {
    fails: "larger-tokens",
    why: "The next worker in the queue gets a token that is saved only afterward.",
    of: "variants/workers_queue",
    edits: [[
      `    this.save();
    this.context.send(this.queue[0], { type: "granted", token: this.token });`,
      `    this.context.send(this.queue[0], { type: "granted", token: this.token });
    this.save();`,
    ]],
  },
  reads_do_not_count: {
    fails: "nothing-lost",
    why:
      "The storage remembers the tokens of writes only. A late write changes the file after the next worker has read it.",
    edits: [[
      "    this.file = { lines, token };",
      `    this.file = { lines, token: type === "write" ? token : this.file.token };`,
    ]],
  },
  receipt_saved_before_file: {
    fails: "nothing-lost",
    why:
      "The storage saves the receipt before the lines, so after a crash it confirms a write that it never carried out.",
    of: "variants/timestamp_tokens_and_receipts",
    edits: [
      [
        `  lines: readonly string[];
`,
        "",
      ],
      [
        "private file: FileState = { fence: 0, lines: [], receipts: new Set() };",
        "private file: FileState = { fence: 0, receipts: new Set() };",
      ],
      [
        `      this.context.send(worker, { type: "content", token, lines: this.file.lines });`,
        `      const lines = this.context.load("lines") ?? [];
      this.context.send(worker, { type: "content", token, lines });`,
      ],
      [
        `      this.file.lines = request.lines;
`,
        "",
      ],
      [
        `      this.context.save("file", this.file);
      this.context.send(worker, { type: "written", token });`,
        `      this.context.save("file", this.file);
      this.context.save("lines", request.lines);
      this.context.send(worker, { type: "written", token });`,
      ],
    ],
  },
  receipts_as_high_water_mark: {
    fails: "fenced",
    why:
      "The storage treats every write up to its latest receipt as a duplicate, so it confirms a late write that it never carried out.",
    of: "variants/countdown_lease_and_write_receipts",
    edits: [[
      `    if (request.type === "write" && disk.receipts.includes(token)) return { type: "written" };`,
      `    const lastWritten = Math.max(0, ...disk.receipts);
    if (request.type === "write" && token <= lastWritten) return { type: "written" };`,
    ]],
  },
  recovery_saves_defaults_first: {
    fails: "larger-tokens",
    why:
      "At a restart, the lock service saves its initial state and then the one that it loaded, so a crash in between resets the tokens.",
    edits: [[
      `    this.lease = (this.context.load("lease") ?? this.lease) as Lease;
`,
      `    const saved = this.context.load("lease") as Lease | undefined;
    this.update({ token: 0 });
    if (saved !== undefined) this.update(saved);
`,
    ]],
  },
  refuses_everything: {
    fails: "added",
    why: "The storage refuses every request, so it never carries out a late write.",
    edits: [["token < this.file.token", "token > 0"]],
  },
  release_is_matched_by_worker: {
    fails: "one-holder",
    why:
      "The lock service ignores the token of a release, so a worker's old release ends its new lease.",
    edits: [["request.token === this.lease.token", "worker === this.lease.worker"]],
  },
  release_resets_the_token: {
    fails: "larger-tokens",
    why:
      "The lock service forgets the token when a lease is over, so the next lease gets the same one.",
    edits: [["    this.update({ token: this.lease.token });", "    this.update({ token: 0 });"]],
  },
  releases_are_ignored: {
    fails: "added",
    why:
      "The lock service ignores releases. Every lease lasts a full second, so the workers wait much too long.",
    edits: [[
      `      if (request.token === this.lease.token) this.end();
`,
      "",
    ]],
  },
  remembers_the_last_token: {
    fails: "fenced",
    why: "The storage remembers the last token that it has seen, which is not always the largest.",
    edits: [[
      `    if (token < this.file.token) return this.context.send(worker, { type: "refused", token });
`,
      `    if (token < this.file.token) {
      this.file = { ...this.file, token };
      return this.context.send(worker, { type: "refused", token });
    }
`,
    ]],
  },
  same_token_is_refused: {
    fails: "added",
    why: "The storage accepts each token only once, so a worker cannot write after its read.",
    edits: [["token < this.file.token", "token <= this.file.token"]],
  },
  storage_forgets_the_token: {
    fails: "fenced",
    why: "After a crash, the storage accepts every token.",
    edits: [[
      `this.context.save("file", this.file);`,
      `this.context.save("file", { lines, token: 0 });`,
    ]],
  },
  storage_ignores_tokens: {
    fails: "fenced",
    why: "The storage carries out every write, whatever its token.",
    edits: [[
      `    if (token < this.file.token) return this.context.send(worker, { type: "refused", token });
`,
      "",
    ]],
  },
  thousand_tokens_for_each_start: {
    fails: "larger-tokens",
    why: "Each start has room for a thousand tokens, so after more leases, a restart reuses some.",
    of: "variants/restarts_are_in_the_token",
    edits: [["restarts * 1_000_000", "restarts * 1_000"]],
  },
  throws_on_a_read: {
    fails: "no-exception",
    why: "The storage copies the lines of every request, but a read has none.",
    edits: [
      ["lines = this.file.lines }", "lines }"],
      ["this.file = { lines, token };", "this.file = { lines: lines!.slice(), token };"],
    ],
  },
  token_changes_on_release_only: {
    fails: "larger-tokens",
    why: "If a lease ends by itself, the next worker gets the same token.",
    edits: [[
      `  onTimer(): void {
    this.end();`,
      `  onTimer(): void {
    this.update({ token: this.lease.token - 1 });`,
    ]],
  },
  token_is_not_saved: {
    fails: "larger-tokens",
    why: "After a crash, the tokens start at 1 again.",
    edits: [[
      `    this.context.save("lease", lease);
`,
      "",
    ]],
  },
  token_is_random: {
    fails: "larger-tokens",
    why: "The tokens are random numbers. They are different, but they do not grow.",
    edits: [
      ["token: this.lease.token + 1 }", "token: 1 + this.context.random() }"],
      [
        "  load(key: string): unknown;",
        `  load(key: string): unknown;
  random(): number;`,
      ],
    ],
  },
  token_is_the_time: {
    fails: "larger-tokens",
    why: "The token is the time on the lock service's clock, which may jump back.",
    edits: [
      ["token: this.lease.token + 1 }", "token: 1 + this.context.now() }"],
      [
        "  load(key: string): unknown;",
        `  load(key: string): unknown;
  now(): number;`,
      ],
    ],
  },
  token_never_changes: {
    fails: "larger-tokens",
    why: "All leases have the same token.",
    edits: [["token: this.lease.token + 1 }", "token: 1 }"]],
  },
  token_of_a_read_is_not_saved: {
    fails: "fenced",
    why:
      "The storage saves only when it writes. After a crash, it does not know who has read the file.",
    edits: [[
      `    this.context.save("file", this.file);`,
      `    if (type === "write") this.context.save("file", this.file);`,
    ]],
  },
  token_range_per_boot_overflows: {
    fails: "added",
    why:
      "Each boot has room for only 128 tokens, so a restart after more leases goes back to smaller tokens.",
    of: "variants/boot_count_and_ticks",
    edits: [
      ["const TOKENS_PER_BOOT = 1_000_000;", "const COUNTER_BITS = 7;"],
      ["this.token = boots * TOKENS_PER_BOOT;", "this.token = boots << COUNTER_BITS;"],
    ],
  },
  tokens_sorted_as_text: {
    fails: "fenced",
    why: "The storage finds its newest token with the default sort, which puts 10 before 9.",
    of: "variants/countdown_and_versioned_file",
    edits: [[
      "const newest = Math.max(...this.versions.keys());",
      "const newest = [...this.versions.keys()].sort().pop() ?? 0;",
    ]],
  },
  writes_before_it_checks: {
    fails: "nothing-lost",
    why: "The storage changes the file before it checks the token.",
    edits: [[
      `    if (token < this.file.token) return this.context.send(worker, { type: "refused", token });
`,
      `    if (token < this.file.token) {
      this.file = { lines, token: this.file.token };
      return this.context.send(worker, { type: "refused", token });
    }
`,
    ]],
  },
  lease_counts_from_the_restart: {
    fails: "one-holder",
    why:
      "After a crash between saving a token and sending it, the lease counts from the restart, although the worker gets the token later.",
    edits: [
      [`before.\n      this.context.setTimer("lease", LEASE_MS);`, "before."],
      [
        "token: this.lease.token + 1 });",
        `token: this.lease.token + 1 });\n      this.context.setTimer("lease", LEASE_MS);`,
      ],
    ],
  },
  first_token_is_zero: {
    fails: "larger-tokens",
    why: "The first token is 0, which is not positive.",
    edits: [["Lease = { token: 0 };", "Lease = { token: -1 };"]],
  },
  tokens_are_compared_as_text: {
    fails: "added",
    why: "The storage compares tokens as text, so it takes 10 for older than 9.",
    edits: [["token < this.file.token", "String(token) < String(this.file.token)"]],
  },
  empty_lines_are_not_saved: {
    fails: "nothing-lost",
    why: "The storage drops empty lines from the file.",
    edits: [[
      "this.file = { lines, token };",
      "this.file = { lines: lines.filter(Boolean), token };",
    ]],
  },
  one_empty_line_loads_as_no_lines: {
    fails: "nothing-lost",
    why: "The storage saves its lines as one text, so a single empty line loads as an empty file.",
    edits: [
      [
        `    this.file = (this.context.load("file") ?? this.file) as typeof this.file;`,
        `    const [token, text] = (this.context.load("file") ?? [0, ""]) as [number, string];
    this.file = { lines: text === "" ? [] : text.split("\\n"), token };`,
      ],
      [`save("file", this.file);`, `save("file", [token, lines.join("\\n")]);`],
    ],
  },
  block_is_reserved_late: {
    fails: "larger-tokens",
    why:
      "It saves a limit for the next 12 tokens, but only after it has gone one past the old limit. A crash right then repeats that token.",
    edits: [
      [
        "  private lease: Lease = { token: 0 };\n",
        "  private lease: Lease = { token: 0 };\n  private limit = 0;\n",
      ],
      [
        "    // Nobody knows how much",
        "    this.limit = this.lease.token + 12;\n    // Nobody knows how much",
      ],
      [
        '    this.context.save("lease", lease);\n',
        `    if (lease.token > this.limit + 1) this.limit += 12;
    this.context.save("lease", { ...lease, token: this.limit });
`,
      ],
    ],
  },
  answers_without_a_file: {
    fails: "nothing-lost",
    why:
      "The storage saves only the token. After a restart its answers have no lines at all, so the workers wait forever.",
    edits: [['this.context.save("file", this.file);', 'this.context.save("file", { token });']],
  },
  queued_once_for_each_request: {
    fails: "added",
    why: "Each repeated request joins the queue again, but a turn removes only one of them.",
    edits: [
      ["Lease = { token: 0 };", "Lease = { token: 0 };\n  private queue: NodeId[] = [];"],
      [
        "    // Also if",
        "    if (this.lease.worker !== worker) this.queue.push(worker);\n    // Also if",
      ],
      [
        "this.update({ token: this.lease.token });",
        `this.update({ token: this.lease.token });
    if (this.queue.length > 0) this.onMessage(this.queue.shift()!, { type: "acquire" });`,
      ],
    ],
  },
} satisfies Mutants;
