// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_fractions: {
    fails: "refuses",
    why: "The check isFinite also accepts fractions, so half a click is counted.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isFinite(amount) || amount < 0) {",
    ]],
  },
  accepts_negative: {
    fails: "refuses",
    why: "It accepts negative amounts, which disappear again when an older state is merged.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isSafeInteger(amount)) {",
    ]],
  },
  accepts_unsafe: {
    fails: "refuses",
    why: "The check isInteger also accepts numbers above 2^53, where adding 1 changes nothing.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isInteger(amount) || amount < 0) {",
    ]],
  },
  adds_before_subtracting: {
    fails: "counts-all",
    why: "The new count is added before the old one is taken off, which rounds large totals.",
    of: "variants/running_total_and_text",
    edits: [["this.total += count - known;", "this.total = this.total + count - known;"]],
  },
  adopts_merged_receipt: {
    fails: "arguments-untouched",
    why: "A merge keeps the list of its argument, and a restarted replica then appends to it.",
    of: "variants/longest_receipt_wins",
    edits: [[
      "if (receipt.length > knownLength) this.receipts.set(node, [...receipt]);",
      "if (receipt.length > knownLength) this.receipts.set(node, receipt);",
    ]],
  },
  closed_slots_not_updated: {
    fails: "counts-all",
    why:
      "It takes a known slot as final once a newer one exists, so the last clicks before a crash never arrive.",
    of: "variants/slot_per_life",
    edits: [[
      "      theirs.forEach((count, slot) => {",
      `      theirs.forEach((count, slot) => {
        if (slot < ours.length && slot < theirs.length - 1) return;`,
    ]],
  },
  compacts_long_receipt: {
    fails: "merge-inflationary",
    why:
      "It replaces a long text by its sum, which then loses every merge against an older, longer text.",
    of: "variants/receipts_in_text",
    edits: [
      [
        "export class GCounter {",
        `const MAX_LENGTH = 1_000;

export class GCounter {`,
      ],
      [
        `    this.receipts[this.id] = \`\${this.receipts[this.id] ?? ""}+\${amount}\`;`,
        `    const receipt = \`\${this.receipts[this.id] ?? ""}+\${amount}\`;
    this.receipts[this.id] = receipt.length > MAX_LENGTH ? \`+\${total(receipt)}\` : receipt;`,
      ],
    ],
  },
  compares_as_text: {
    fails: "counts-all",
    why: `Counts are compared as text, where "9" is larger than "10".`,
    edits: [[
      "      this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      `      const mine = String(this.counts[node] ?? 0);
      if (String(count) > mine) this.counts[node] = count;`,
    ]],
  },
  counts_and_then_refuses: {
    fails: "refuses",
    why: "It counts the amount before it checks it.",
    edits: [
      [
        "  increment(amount: number): void {",
        `  increment(amount: number): void {
    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;`,
      ],
      [
        `    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;
`,
        "",
      ],
    ],
  },
  counts_when_asked: {
    fails: "reading",
    why:
      "Increments are counted only when somebody asks for the state. Until then, the value is too small.",
    edits: [
      [
        "  private counts: State = {};",
        `  private counts: State = {};
  private waiting = 0;`,
      ],
      ["this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;", "this.waiting += amount;"],
      [
        "    return { ...this.counts };",
        `    this.counts[this.id] = (this.counts[this.id] ?? 0) + this.waiting;
    this.waiting = 0;
    return { ...this.counts };`,
      ],
    ],
  },
  distrusts_large_jumps: {
    fails: "counts-all",
    why: "It ignores a count that is far above the one it knows.",
    edits: [[
      `      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
      `      if (count - this.counts[node] > 1e12) continue;
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
    ]],
  },
  duplicate_by_values_only: {
    fails: "merge-associative",
    why:
      "It skips a state whose texts equal those of the last merged one without looking at the names, so equal clicks of another replica are lost.",
    of: "variants/receipts_in_text",
    edits: [
      [
        "  private readonly receipts: State = {};",
        `  private readonly receipts: State = {};
  private lastMerged = "";`,
      ],
      [
        "  merge(state: State): void {",
        `  merge(state: State): void {
    const fingerprint = Object.values(state).join();
    if (fingerprint === this.lastMerged) return;
    this.lastMerged = fingerprint;`,
      ],
    ],
  },
  eight_replicas_at_most: {
    fails: "counts-all",
    why: "Merging ignores a state with more than eight replicas.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if (Object.keys(state).length > 8) return;`,
    ]],
  },
  fifteen_digits: {
    fails: "counts-all",
    why: "Counts in a state are rounded to fifteen digits.",
    edits: [[
      "    return { ...this.counts };",
      `    const counts = Object.entries(this.counts);
    return Object.fromEntries(counts.map(([node, count]) => [node, +count.toPrecision(15)]));`,
    ]],
  },
  first_digit_only: {
    fails: "counts-all",
    why: "Counts are stored under the first digit of the replica's name, so n1 and n10 share one.",
    edits: [[
      "    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      `    const slot = this.id.slice(0, 2);
    this.counts[slot] = (this.counts[slot] ?? 0) + amount;`,
    ]],
  },
  folds_long_receipt: {
    fails: "counts-all",
    why: "A long list is folded into its sum, which then loses against older, longer lists.",
    of: "variants/longest_receipt_wins",
    edits: [
      [
        "export class GCounter {",
        `const MAX_LINES = 256;

export class GCounter {`,
      ],
      [
        "    receipt.push(amount);",
        `    receipt.push(amount);
    if (receipt.length > MAX_LINES) receipt.push(receipt.splice(0).reduce((sum, n) => sum + n));`,
      ],
    ],
  },
  folds_slots_after_four_lives: {
    fails: "merge-inflationary",
    why:
      "It folds its slots into one at the fifth life, so replicas that hold the old slots count those clicks twice.",
    of: "variants/slot_per_life",
    edits: [
      [
        "export class GCounter {",
        `const MAX_LIVES = 4;

export class GCounter {`,
      ],
      [
        "    const counts = this.countsOf(this.id);",
        `    const counts = this.countsOf(this.id);
    if (this.slot === undefined && counts.length >= MAX_LIVES) {
      counts.push(counts.splice(0).reduce((sum, count) => sum + count, 0));
    }`,
      ],
    ],
  },
  forgets_silent_replicas: {
    fails: "merge-inflationary",
    why: "It drops the count of a replica that has not changed for 500 merges.",
    edits: [[
      "  private counts: State = {};",
      `  private counts: State = {};
  private merges = 0;
  private changes: State = {};`,
    ], [
      `      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
      `      if (count > (this.counts[node] ?? 0)) this.changes[node] = this.merges;
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }
    this.merges++;
    for (const [node, merges] of Object.entries(this.changes)) {
      if (node !== this.id && this.merges - merges > 500) delete this.counts[node];
    }`,
    ]],
  },
  id_never_stored: {
    fails: "counts-alone",
    why:
      "The constructor does not store the name, so the first increment adds a number to undefined.",
    edits: [
      ["constructor(private readonly id: string) {}", "private id!: string;"],
      [
        "  increment(amount: number): void {",
        `  constructor(_id: string) {}

  increment(amount: number): void {`,
      ],
      [
        "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        "this.counts[this.id] = this.counts[this.id] + amount;",
      ],
    ],
  },
  ignores_strange_amounts: {
    fails: "refuses",
    why: "It ignores invalid amounts without an error, so the caller never learns of the mistake.",
    edits: [[
      "throw new RangeError(`Cannot count ${amount}: expected a whole number from 0`);",
      "return;",
    ]],
  },
  increment_adds_one: {
    fails: "counts-alone",
    why: "An increment adds 1, whatever the amount.",
    edits: [[
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + 1;",
    ]],
  },
  increment_replaces_count: {
    fails: "counts-alone",
    why: "An increment replaces the replica's count with the amount.",
    edits: [[
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      "this.counts[this.id] = amount;",
    ]],
  },
  increment_starts_from_total: {
    fails: "counts-all",
    why: "An increment adds to the total of all replicas, so their clicks are counted twice.",
    edits: [[
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      "this.counts[this.id] = this.value() + amount;",
    ]],
  },
  larger_total_wins: {
    fails: "counts-all",
    why: "Merging keeps the state with the larger total, and loses the counts of the other one.",
    edits: [[
      `    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
      `    const total = Object.values(state).reduce((sum, count) => sum + count, 0);
    if (total > this.value()) this.counts = { ...state };`,
    ]],
  },
  merge_adds: {
    fails: "merge-idempotent",
    why: "Merging adds the counts, so a state that arrives twice counts twice.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "this.counts[node] = (this.counts[node] ?? 0) + count;",
    ]],
  },
  merge_adds_larger: {
    fails: "counts-all",
    why: "Merging adds a larger count to the known one instead of replacing it.",
    edits: [[
      "      this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      `      const known = this.counts[node] ?? 0;
      if (count > known) this.counts[node] = known + count;`,
    ]],
  },
  merge_adds_others: {
    fails: "merge-idempotent",
    why: "Merging adds the counts of other replicas, and skips the own one.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "if (node !== this.id) this.counts[node] = (this.counts[node] ?? 0) + count;",
    ]],
  },
  merge_adopts_argument: {
    fails: "arguments-untouched",
    why:
      "An empty replica keeps the object that it merges, and its next increment changes that object.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if (Object.keys(this.counts).length === 0) this.counts = state;`,
    ]],
  },
  merge_keeps_first_count: {
    fails: "counts-all",
    why: "Merging takes only the counts of new names, and never updates a known one.",
    edits: [
      [
        "  constructor(private readonly id: string) {}",
        `  constructor(private readonly id: string) {
    this.counts[id] = 0;
  }`,
      ],
      [
        "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
        "this.counts[node] ??= count;",
      ],
    ],
  },
  merge_replaces_all: {
    fails: "counts-all",
    why: "Merging replaces everything that the replica knew.",
    edits: [[
      `    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
      "    this.counts = { ...state };",
    ]],
  },
  merge_takes_others: {
    fails: "merge-commutative",
    why: "Merging takes the other replicas' counts that arrived last, and skips the own one.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "if (node !== this.id) this.counts[node] = count;",
    ]],
  },
  merge_takes_smaller: {
    fails: "merge-inflationary",
    why: "Merging keeps the smaller count, so clicks are lost.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "this.counts[node] = Math.min(this.counts[node] ?? count, count);",
    ]],
  },
  merge_takes_theirs: {
    fails: "monotone",
    why:
      "Merging takes the count that arrived last, so an old state that arrives late removes clicks.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "this.counts[node] = count;",
    ]],
  },
  merge_wraps: {
    fails: "counts-all",
    why: "Merged counts are cut to 32 bits, so large ones become too small.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count >>> 0);",
    ]],
  },
  merges_equal_length_only: {
    fails: "merge-associative",
    why: "Merging ignores a state that contains fewer replicas, although its counts may be newer.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if (Object.keys(state).length < Object.keys(this.counts).length) return;`,
    ]],
  },
  merges_own_name_only: {
    fails: "counts-all",
    why:
      "Merging loops over the names that the replica already has, and it starts with only its own.",
    edits: [
      [
        "  constructor(private readonly id: string) {}",
        `  constructor(private readonly id: string) {
    this.counts[id] = 0;
  }`,
      ],
      [
        `    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);`,
        `    for (const [node, count] of Object.entries(this.counts)) {
      this.counts[node] = Math.max(count, state[node] ?? 0);`,
      ],
    ],
  },
  missing_is_nan: {
    fails: "counts-all",
    why: "The count of an unknown replica is undefined, and the larger of undefined and 5 is NaN.",
    edits: [[
      "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
      "this.counts[node] = Math.max(this.counts[node], count);",
    ]],
  },
  name_and_number_glued: {
    fails: "counts-all",
    why:
      "Increments are stored under name and number without a separator, so the eleventh of n1 has the same key as the first of n11.",
    of: "variants/log_of_increments",
    edits: [
      [
        `  state(): Set<Entry> {
    return new Set(this.entries.values());`,
        `  state(): Entry[] {
    return [...this.entries.values()];`,
      ],
      ["merge(state: Set<Entry>): void {", "merge(state: Entry[]): void {"],
      [
        "this.entries.set(`${entry.node} ${entry.number}`, entry);",
        "this.entries.set(`${entry.node}${entry.number}`, entry);",
      ],
    ],
  },
  names_of_three_letters: {
    fails: "counts-all",
    why: "Only three characters of a replica's name are used, so n101 and n1001 share a count.",
    edits: [
      ["constructor(private readonly id: string) {}", "private readonly id: string;"],
      [
        "  increment(amount: number): void {",
        `  constructor(id: string) {
    this.id = id.slice(0, 3);
  }

  increment(amount: number): void {`,
      ],
    ],
  },
  one_slot_for_all: {
    fails: "counts-all",
    why:
      "All replicas use the same count. Merging keeps the larger one, so concurrent clicks are lost.",
    edits: [
      ["constructor(private readonly id: string) {}", "constructor(_id: string) {}"],
      [
        "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        "this.counts.all = (this.counts.all ?? 0) + amount;",
      ],
    ],
  },
  one_table_for_all: {
    fails: "nothing-shared",
    why: "The counts are a variable of the module, so all replicas in a process share them.",
    edits: [
      [
        `export class GCounter {
  private counts: State = {};
`,
        `const counts: State = {};

export class GCounter {`,
      ],
      [
        "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        "counts[this.id] = (counts[this.id] ?? 0) + amount;",
      ],
      [
        "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
        "return Object.values(counts).reduce((sum, count) => sum + count, 0);",
      ],
      ["return { ...this.counts };", "return { ...counts };"],
      [
        "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
        "counts[node] = Math.max(counts[node] ?? 0, count);",
      ],
    ],
  },
  other_names_are_nan: {
    fails: "counts-all",
    why: "Only the replica's own count starts at 0, so merging any other name gives NaN.",
    edits: [
      [
        "  constructor(private readonly id: string) {}",
        `  constructor(private readonly id: string) {
    this.counts[id] = 0;
  }`,
      ],
      [
        "this.counts[node] = Math.max(this.counts[node] ?? 0, count);",
        "this.counts[node] = Math.max(this.counts[node], count);",
      ],
    ],
  },
  own_count_not_merged: {
    fails: "survives-restart",
    why: "Merging skips the replica's own count, so it starts at 0 again after a crash.",
    edits: [[
      "    for (const [node, count] of Object.entries(state)) {",
      `    for (const [node, count] of Object.entries(state)) {
      if (node === this.id) continue;`,
    ]],
  },
  own_list_only_when_empty: {
    fails: "counts-all",
    why: "The own list is restored only if the total is 0 at that point of the merge.",
    of: "variants/ledger_of_amounts",
    edits: [[
      "    for (const [node, amounts] of state) {",
      `    for (const [node, amounts] of state) {
      if (node === this.id && this.total > 0) continue;`,
    ]],
  },
  prunes_above_fifty: {
    fails: "merge-inflationary",
    why: "It keeps the counts of 50 replicas, and drops the oldest when more appear.",
    edits: [[
      `      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
      `      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }
    for (const node of Object.keys(this.counts).slice(0, -50)) delete this.counts[node];`,
    ]],
  },
  reading_compacts: {
    fails: "reading",
    why:
      "Reading the value adds the counts of others to the replica's own, so the next merge counts them twice.",
    edits: [[
      "    return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
      `    const sum = Object.values(this.counts).reduce((sum, count) => sum + count, 0);
    this.counts = { [this.id]: sum };
    return sum;`,
    ]],
  },
  refuses_largest_amount: {
    fails: "no-exception",
    why: "It rejects the largest safe integer, which is a valid amount.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isSafeInteger(amount) || amount < 0 || amount >= Number.MAX_SAFE_INTEGER) {",
    ]],
  },
  refuses_with_type_error: {
    fails: "refuses",
    why: "It rejects invalid amounts with a TypeError instead of a RangeError.",
    edits: [[
      "throw new RangeError(`Cannot count ${amount}: expected a whole number from 0`);",
      "throw new TypeError(`Cannot count ${amount}: expected a whole number from 0`);",
    ]],
  },
  refuses_zero: {
    fails: "no-exception",
    why: "It rejects 0, which is a valid amount.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isSafeInteger(amount) || amount <= 0) {",
    ]],
  },
  remembers_a_hundred: {
    fails: "counts-all",
    why:
      "The state is a list of increments, which is cut to a hundred entries. The others are lost.",
    of: "variants/log_of_increments",
    edits: [
      [
        "export class GCounter {",
        `const ENTRIES_MAX = 100;

export class GCounter {`,
      ],
      [
        "this.add({ node: this.id, number: mine.length + 1, amount });",
        "this.add({ node: this.id, number: 1 + (mine.at(-1)?.number ?? 0), amount });",
      ],
      [
        `  state(): Set<Entry> {
    return new Set(this.entries.values());`,
        `  state(): Entry[] {
    return [...this.entries.values()];`,
      ],
      ["merge(state: Set<Entry>): void {", "merge(state: Entry[]): void {"],
      [
        "    this.entries.set(`${entry.node} ${entry.number}`, entry);",
        `    this.entries.set(\`\${entry.node} \${entry.number}\`, entry);
    for (const key of this.entries.keys()) {
      if (this.entries.size > ENTRIES_MAX) this.entries.delete(key);
    }`,
      ],
    ],
  },
  restores_only_own_count: {
    fails: "counts-all",
    why:
      "A state that names a new replica's own id is taken as its saved count only, so the other counts are lost at a restart.",
    of: "variants/text_and_running_total",
    edits: [
      [
        "  merge(state: State): void {",
        `  merge(state: State): void {
    const isRestart = this.counts.size === 0 && state.includes(\`\${this.id}=\`);`,
      ],
      [
        "this.raise(node, BigInt(digits));",
        "if (!isRestart || node === this.id) this.raise(node, BigInt(digits));",
      ],
    ],
  },
  rounds_to_single_precision: {
    fails: "counts-alone",
    why: "Amounts are rounded to single precision, so large ones change.",
    edits: [[
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + Math.fround(amount);",
    ]],
  },
  skips_state_of_same_shape: {
    fails: "counts-all",
    why: "A state with the same replicas and total is taken for a known one and skipped.",
    of: "variants/ledger_of_amounts",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    const theirTotal = [...state.values()].flat().reduce((sum, amount) => sum + amount, 0);
    const hasSameNodes = [...state.keys()].every((node) => this.ledgers.has(node));
    if (hasSameNodes && theirTotal === this.total) return;`,
    ]],
  },
  skips_text_it_contains: {
    fails: "counts-all",
    why:
      "merge skips a state that is a substring of its own, which also matches the end of a longer name.",
    of: "variants/text_and_running_total",
    edits: [
      [
        `/** Counts by replica, such as "n1=5;n2=3". */`,
        `/** Counts by replica, such as "1=5;2=3". */`,
      ],
      [
        `return [...this.counts].map(([node, count]) => \`\${node}=\${count}\`).sort().join(";");`,
        `return [...this.counts].map(([node, count]) => \`\${node.slice(1)}=\${count}\`).sort().join(";");`,
      ],
      [
        "  merge(state: State): void {",
        `  merge(state: State): void {
    if (this.state().includes(state)) return;`,
      ],
      ["this.raise(node, BigInt(digits));", "this.raise(`n${node}`, BigInt(digits));"],
    ],
  },
  slots_by_remainder: {
    fails: "counts-all",
    why:
      "It has only sixteen counts, so n17 shares one with n1, and merging keeps only the larger.",
    edits: [
      [
        `/** How much each replica has counted. A replica that is missing here counts as 0. */
export type State = Record<string, number>;`,
        "const SLOTS = 16;",
      ],
      [
        "  private counts: State = {};",
        `  private slots: number[] = Array(SLOTS).fill(0);
  private readonly slot: number;`,
      ],
      [
        "  constructor(private readonly id: string) {}",
        `  constructor(id: string) {
    this.slot = Number(id.slice(1)) % SLOTS;
  }`,
      ],
      [
        "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        "this.slots[this.slot] += amount;",
      ],
      [
        "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
        "return this.slots.reduce((sum, count) => sum + count, 0);",
      ],
      [
        `  state(): State {
    return { ...this.counts };`,
        `  state(): number[] {
    return [...this.slots];`,
      ],
      [
        `  merge(state: State): void {
    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
        `  merge(slots: number[]): void {
    this.slots = this.slots.map((count, slot) => Math.max(count, slots[slot]));`,
      ],
    ],
  },
  slots_handed_over: {
    fails: "nothing-shared",
    why:
      "Counts are objects, and merging keeps the other replica's object, so both replicas change it.",
    edits: [
      [
        "export type State = Record<string, number>;",
        "export type State = Record<string, { count: number }>;",
      ],
      [
        "    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        `    this.counts[this.id] ??= { count: 0 };
    this.counts[this.id].count += amount;`,
      ],
      [
        "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
        "return Object.values(this.counts).reduce((sum, { count }) => sum + count, 0);",
      ],
      [
        `    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);`,
        `    for (const [node, slot] of Object.entries(state)) {
      if (slot.count > (this.counts[node]?.count ?? -1)) this.counts[node] = slot;`,
      ],
    ],
  },
  stale_cached_state: {
    fails: "counts-all",
    why:
      "The cached text is cleared only by local increments and new names, so newer counts of known replicas are not saved or passed on.",
    of: "variants/text_and_running_total",
    edits: [
      [
        "  private total = 0n;",
        `  private total = 0n;
  private text: State | undefined;`,
      ],
      [
        `    return [...this.counts].map(([node, count]) => \`\${node}=\${count}\`).sort().join(";");`,
        `    this.text ??= [...this.counts].map(([node, count]) => \`\${node}=\${count}\`).sort().join(";");
    return this.text;`,
      ],
      [
        "    if (gain <= 0n) return;",
        `    if (gain <= 0n) return;
    if (node === this.id || !this.counts.has(node)) this.text = undefined;`,
      ],
    ],
  },
  state_is_own_count: {
    fails: "counts-all",
    why:
      "The state has only the replica's own count, so those of others are not saved or passed on.",
    edits: [["return { ...this.counts };", "return { [this.id]: this.counts[this.id] ?? 0 };"]],
  },
  state_sends_last_thousand: {
    fails: "merge-inflationary",
    why: "state() returns only the last 1,000 amounts of a list, so older clicks are lost.",
    of: "variants/ledger_of_amounts",
    edits: [[
      "return new Map([...this.ledgers].map(([node, amounts]) => [node, amounts.slice()]));",
      "return new Map([...this.ledgers].map(([node, amounts]) => [node, amounts.slice(-1000)]));",
    ]],
  },
  stays_locked: {
    fails: "refuses",
    why: "After an invalid amount, it stays locked and ignores the next increment.",
    edits: [[
      "  private counts: State = {};",
      `  private counts: State = {};
  private isBusy = false;`,
    ], [
      "  increment(amount: number): void {",
      `  increment(amount: number): void {
    const wasBusy = this.isBusy;
    this.isBusy = true;`,
    ], [
      "    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      `    if (!wasBusy) this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;
    this.isBusy = false;`,
    ]],
  },
  sum_wraps: {
    fails: "counts-alone",
    why: "The sum is cut to 32 bits, so 0 follows 4,294,967,295.",
    edits: [[
      "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
      "return Object.values(this.counts).reduce((sum, count) => sum + count, 0) >>> 0;",
    ]],
  },
  tells_news_only_once: {
    fails: "reading",
    why:
      "A state contains only the changes since the last one. If that one is lost, so are its clicks.",
    edits: [
      [
        "  private counts: State = {};",
        `  private counts: State = {};
  private news: State = {};`,
      ],
      [
        "    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        `    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;
    this.news[this.id] = this.counts[this.id];`,
      ],
      [
        "    return { ...this.counts };",
        `    const state = this.news;
    this.news = {};
    return state;`,
      ],
    ],
  },
  thirty_two_bits: {
    fails: "counts-alone",
    why: "Counts are cut to 32 bits, so large ones become negative.",
    edits: [[
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
      "this.counts[this.id] = (this.counts[this.id] ?? 0) + amount | 0;",
    ]],
  },
  tolerates_tiny_fractions: {
    fails: "refuses",
    why: "It accepts an amount that is almost a whole number.",
    edits: [[
      "!Number.isSafeInteger(amount) ||",
      "!(Math.abs(amount - Math.round(amount)) < 1e-6) || amount > Number.MAX_SAFE_INTEGER ||",
    ]],
  },
  total_in_the_state: {
    fails: "counts-all",
    why: "The state is only the total, and merging keeps the larger of two totals.",
    edits: [
      [
        `/** How much each replica has counted. A replica that is missing here counts as 0. */
export type State = Record<string, number>;

`,
        "",
      ],
      ["private counts: State = {};", "private total = 0;"],
      ["constructor(private readonly id: string) {}", "constructor(_id: string) {}"],
      ["this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;", "this.total += amount;"],
      [
        "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
        "return this.total;",
      ],
      [
        `  state(): State {
    return { ...this.counts };`,
        `  state(): number {
    return this.total;`,
      ],
      [
        `  merge(state: State): void {
    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);
    }`,
        `  merge(state: number): void {
    this.total = Math.max(this.total, state);`,
      ],
    ],
  },
  total_must_stay_below_max: {
    fails: "no-exception",
    why: "An overflow guard uses >=, so a valid amount that reaches the limit is rejected.",
    of: "variants/ledger_of_amounts",
    edits: [[
      `    }
    if (amount > 0) this.append(this.id, amount);`,
      `    }
    if (this.total > 0 && this.total + amount >= Number.MAX_SAFE_INTEGER) {
      throw new RangeError("The counter is full");
    }
    if (amount > 0) this.append(this.id, amount);`,
    ]],
  },
  unknown_nodes_dropped: {
    fails: "counts-all",
    why: "Merging updates only the replicas that this one already knows, and ignores all others.",
    edits: [[
      `    for (const [node, count] of Object.entries(state)) {
      this.counts[node] = Math.max(this.counts[node] ?? 0, count);`,
      `    for (const node of Object.keys(this.counts)) {
      this.counts[node] = Math.max(this.counts[node], state[node] ?? 0);`,
    ]],
  },
  value_is_largest_count: {
    fails: "counts-all",
    why: "The value is the largest count instead of the sum.",
    edits: [[
      "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
      "return Math.max(0, ...Object.values(this.counts));",
    ]],
  },
  value_is_own_count: {
    fails: "counts-all",
    why: "The value contains only the clicks at this replica.",
    edits: [[
      "return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
      "return this.counts[this.id] ?? 0;",
    ]],
  },
  value_is_remembered: {
    fails: "counts-all",
    why: "The sum is cached, and merging does not clear the cache.",
    edits: [
      [
        "  private counts: State = {};",
        `  private counts: State = {};
  private sum: number | undefined;`,
      ],
      [
        "    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;",
        `    this.counts[this.id] = (this.counts[this.id] ?? 0) + amount;
    this.sum = undefined;`,
      ],
      [
        "    return Object.values(this.counts).reduce((sum, count) => sum + count, 0);",
        `    this.sum ??= Object.values(this.counts).reduce((sum, count) => sum + count, 0);
    return this.sum;`,
      ],
    ],
  },
} satisfies Mutants;
