// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_fractions: {
    fails: "refuses",
    why: "The check isFinite also accepts fractions.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isFinite(amount) || amount < 0) {",
    ]],
  },
  accepts_negative: {
    fails: "refuses",
    why: "It accepts negative amounts, which reduce a count that must only grow.",
    edits: [[
      "if (!Number.isSafeInteger(amount) || amount < 0) {",
      "if (!Number.isSafeInteger(amount)) {",
    ]],
  },
  cancels_large_counts: {
    fails: "counts-all",
    why:
      "It subtracts the smaller of its two counts from both once they are large, so they go down.",
    edits: [[
      "    add(this.down, this.id, amount);",
      `    add(this.down, this.id, amount);
    const common = Math.min(this.up[this.id] ?? 0, this.down[this.id]);
    if (common < 2 ** 20) return;
    this.up[this.id] -= common;
    this.down[this.id] -= common;`,
    ]],
  },
  counts_and_then_refuses: {
    fails: "refuses",
    why: "It counts the amount before it checks it.",
    edits: [
      [
        "function add(counts: Counts, id: string, amount: number): void {",
        `function add(counts: Counts, id: string, amount: number): void {
  counts[id] = (counts[id] ?? 0) + amount;`,
      ],
      [
        `  counts[id] = (counts[id] ?? 0) + amount;
`,
        "",
      ],
    ],
  },
  decrement_replaces_count: {
    fails: "counts-all",
    why: "A decrement replaces the replica's earlier decrements instead of adding to them.",
    edits: [[
      "    add(this.down, this.id, amount);",
      `    add(this.down, this.id, amount);
    this.down[this.id] = amount;`,
    ]],
  },
  decrements_adopted: {
    fails: "nothing-shared",
    why:
      "A replica without decrements keeps the object with those of the other, and then both change it.",
    edits: [
      ["private readonly down: Counts = {};", "private down: Counts = {};"],
      [
        "return { up: { ...this.up }, down: { ...this.down } };",
        "return { up: { ...this.up }, down: this.down };",
      ],
      [
        "    keepLarger(this.up, state.up);",
        `    keepLarger(this.up, state.up);
    if (Object.keys(this.down).length === 0) this.down = state.down;`,
      ],
    ],
  },
  decrements_negated_twice: {
    fails: "counts-alone",
    why: "Decrements are stored as negative numbers, and the value subtracts them again.",
    edits: [[
      `  decrement(amount: number): void {
    add(this.down, this.id, amount);`,
      `  decrement(amount: number): void {
    const before = this.down[this.id] ?? 0;
    add(this.down, this.id, amount);
    this.down[this.id] = before - amount;`,
    ]],
  },
  decrements_not_merged: {
    fails: "counts-all",
    why: "Merging ignores the decrements, so a replica never learns those of others.",
    edits: [[
      `    keepLarger(this.down, state.down);
`,
      "",
    ]],
  },
  decrements_of_strangers_dropped: {
    fails: "counts-all",
    why: "Merging ignores the decrements of a replica that has no increments yet.",
    edits: [[
      "    keepLarger(this.down, state.down);",
      `    for (const node of Object.keys(this.up)) {
      this.down[node] = Math.max(this.down[node] ?? 0, state.down[node] ?? 0);
    }`,
    ]],
  },
  difference_wins: {
    fails: "merge-commutative",
    why:
      "For each replica, merging keeps the two counts with the larger difference, which may be older.",
    edits: [[
      `    keepLarger(this.up, state.up);
    keepLarger(this.down, state.down);`,
      `    for (const node of new Set([...Object.keys(state.up), ...Object.keys(state.down)])) {
      const [up, down] = [state.up[node] ?? 0, state.down[node] ?? 0];
      if (Math.abs(up - down) < Math.abs((this.up[node] ?? 0) - (this.down[node] ?? 0))) continue;
      this.up[node] = up;
      this.down[node] = down;
    }`,
    ]],
  },
  distance_from_zero: {
    fails: "counts-alone",
    why: "The value has no sign, so -3 is shown as 3.",
    edits: [[
      "return sum(this.up) - sum(this.down);",
      "return Math.abs(sum(this.up) - sum(this.down));",
    ]],
  },
  distance_not_restored: {
    fails: "counts-all",
    why:
      "The own distance is kept in a field that merge does not restore, so updates after a restart look old.",
    of: "variants/balance_and_distance",
    edits: [
      [
        "  private readonly accounts = new Map<string, Account>();",
        `  private readonly accounts = new Map<string, Account>();
  private distance = 0n;`,
      ],
      [
        "    const { balance, distance } = this.accounts.get(this.id) ?? UNUSED;",
        `    this.distance += BigInt(amount);
    const { balance } = this.accounts.get(this.id) ?? UNUSED;`,
      ],
      ["distance: distance + BigInt(amount),", "distance: this.distance,"],
    ],
  },
  fifteen_digits: {
    fails: "counts-all",
    why: "The parser reads at most 15 digits, but a safe integer can have 16.",
    of: "variants/line_of_text",
    edits: [[
      `for (const [, label, digits] of line.matchAll(/(\\w+[+-])(\\d+)/g)) {`,
      `for (const [, label, digits] of line.matchAll(/(\\w+[+-])(\\d{1,15})/g)) {`,
    ]],
  },
  floor_in_decrement: {
    fails: "below-zero",
    why:
      "A decrement that would lead below zero is reduced, which depends on what this replica knows.",
    edits: [[
      "add(this.down, this.id, amount);",
      "add(this.down, this.id, Math.min(amount, this.value()));",
    ]],
  },
  floor_in_merge: {
    fails: "below-zero",
    why: "Merging forgets decrements that would lead below zero.",
    edits: [[
      `    keepLarger(this.down, state.down);
  }`,
      `    keepLarger(this.down, state.down);
    const missing = -this.value();
    if (missing > 0) this.down[this.id] = (this.down[this.id] ?? 0) - missing;
  }`,
    ]],
  },
  floor_in_value: {
    fails: "below-zero",
    why: "The value is never below zero, although the real difference may be.",
    edits: [[
      "return sum(this.up) - sum(this.down);",
      "return Math.max(0, sum(this.up) - sum(this.down));",
    ]],
  },
  floor_throws: {
    fails: "no-exception",
    why:
      "It rejects a decrement below zero, although other replicas may have increments that this one does not know.",
    edits: [[
      "  decrement(amount: number): void {",
      `  decrement(amount: number): void {
    if (amount > this.value()) throw new RangeError("Nothing is left");`,
    ]],
  },
  increments_wrap: {
    fails: "counts-alone",
    why: "The sum of the increments is cut to 32 bits.",
    edits: [[
      "return sum(this.up) - sum(this.down);",
      "return (sum(this.up) >>> 0) - sum(this.down);",
    ]],
  },
  keeps_few_decrementers: {
    fails: "merge-inflationary",
    why: "It keeps the decrements of at most 32 replicas.",
    edits: [[
      "    keepLarger(this.down, state.down);",
      `    keepLarger(this.down, state.down);
    for (const node of Object.keys(this.down).slice(32)) delete this.down[node];`,
    ]],
  },
  merge_adds: {
    fails: "merge-idempotent",
    why: "Merging adds the counts, so a state that arrives twice counts twice.",
    edits: [[
      "mine[node] = Math.max(mine[node] ?? 0, count);",
      "mine[node] = (mine[node] ?? 0) + count;",
    ]],
  },
  merge_adds_decrements: {
    fails: "merge-idempotent",
    why: "Merging adds the decrements, so a state that arrives twice subtracts them twice.",
    edits: [[
      "    keepLarger(this.down, state.down);",
      `    for (const [node, count] of Object.entries(state.down)) {
      this.down[node] = (this.down[node] ?? 0) + count;
    }`,
    ]],
  },
  merge_takes_fewer_decrements: {
    fails: "counts-all",
    why: "Merging keeps the smaller count of decrements, which is 0 for a new name.",
    edits: [[
      "    keepLarger(this.down, state.down);",
      `    for (const node of Object.keys({ ...state.up, ...state.down })) {
      this.down[node] = Math.min(this.down[node] ?? 0, state.down[node] ?? 0);
    }`,
    ]],
  },
  merge_takes_their_decrements: {
    fails: "counts-all",
    why: "Merging takes the decrements that arrived last, so an old state undoes later ones.",
    edits: [["keepLarger(this.down, state.down);", "Object.assign(this.down, state.down);"]],
  },
  merge_takes_theirs: {
    fails: "counts-all",
    why: "Merging takes the counts that arrived last, so an old state undoes later updates.",
    edits: [["mine[node] = Math.max(mine[node] ?? 0, count);", "mine[node] = count;"]],
  },
  merged_decrements_wrap: {
    fails: "counts-all",
    why: "Merged decrements are cut to 32 bits.",
    edits: [[
      "    keepLarger(this.down, state.down);",
      `    const down = Object.entries(state.down).map(([node, count]) => [node, count >>> 0] as const);
    keepLarger(this.down, Object.fromEntries(down));`,
    ]],
  },
  missing_is_nan: {
    fails: "counts-all",
    why: "The count of an unknown replica is undefined, so merging it gives NaN.",
    edits: [[
      "mine[node] = Math.max(mine[node] ?? 0, count);",
      "mine[node] = Math.max(mine[node], count);",
    ]],
  },
  negative_turns_round: {
    fails: "refuses",
    why: "A negative decrement counts as an increment instead of being rejected.",
    edits: [[
      "  decrement(amount: number): void {",
      `  decrement(amount: number): void {
    if (amount < 0) return this.increment(-amount);`,
    ]],
  },
  net_of_larger_size: {
    fails: "counts-all",
    why:
      "Each replica has a single count, and merging keeps the one farther from zero, which may be older.",
    edits: [
      [
        "    add(this.down, this.id, amount);",
        `    add({}, this.id, amount);
    this.up[this.id] = (this.up[this.id] ?? 0) - amount;`,
      ],
      [
        "mine[node] = Math.max(mine[node] ?? 0, count);",
        "if (Math.abs(count) > Math.abs(mine[node] ?? 0)) mine[node] = count;",
      ],
    ],
  },
  omits_settled_accounts: {
    fails: "counts-all",
    why: "The state omits other replicas whose balance is 0, so an old balance survives.",
    of: "variants/newer_balance_wins",
    edits: [[
      "    return [...this.accounts].map(([node, account]) => [node, { ...account }]);",
      `    return [...this.accounts]
      .filter(([node, { balance }]) => node === this.id || balance !== 0)
      .map(([node, account]) => [node, { ...account }]);`,
    ]],
  },
  omits_zero_balances: {
    fails: "counts-all",
    why: "The state leaves out balances of zero, so other replicas keep an older balance.",
    of: "variants/balance_and_distance",
    edits: [[
      "    return new Map([...this.accounts].map(([node, account]) => [node, { ...account }]));",
      `    const open = [...this.accounts].filter(([, { balance }]) => balance !== 0n);
    return new Map(open.map(([node, account]) => [node, { ...account }]));`,
    ]],
  },
  one_net_count: {
    fails: "counts-all",
    why:
      "Each replica has a single count, which decrements reduce. Merging keeps the larger one, which undoes them.",
    edits: [[
      "    add(this.down, this.id, amount);",
      `    add({}, this.id, amount);
    this.up[this.id] = (this.up[this.id] ?? 0) - amount;`,
    ]],
  },
  one_table_each_for_all: {
    fails: "nothing-shared",
    why: "The decrements are a variable of the module, so all replicas in a process share them.",
    edits: [
      [
        "export class PNCounter {",
        `const everybody: Counts = {};

export class PNCounter {`,
      ],
      ["private readonly down: Counts = {};", "private readonly down: Counts = everybody;"],
    ],
  },
  only_increments_refuse: {
    fails: "refuses",
    why: "It rejects invalid amounts in increments, but accepts them in decrements.",
    edits: [[
      "add(this.down, this.id, amount);",
      "this.down[this.id] = (this.down[this.id] ?? 0) + amount;",
    ]],
  },
  own_counts_not_merged: {
    fails: "survives-restart",
    why: "Merging skips the replica's own counts, so they start at 0 again after a crash.",
    edits: [[
      `    keepLarger(this.up, state.up);
    keepLarger(this.down, state.down);`,
      `    keepLarger(this.up, { ...state.up, [this.id]: 0 });
    keepLarger(this.down, { ...state.down, [this.id]: 0 });`,
    ]],
  },
  own_decrements_not_merged: {
    fails: "survives-restart",
    why: "Merging skips the replica's own decrements, so they are gone after a crash.",
    edits: [[
      "    keepLarger(this.down, state.down);",
      `    const { [this.id]: _, ...others } = state.down;
    keepLarger(this.down, others);`,
    ]],
  },
  prefix_means_known: {
    fails: "counts-all",
    why: "A state that begins with the own line is taken to add only new entries at its end.",
    of: "variants/line_of_text",
    edits: [[
      `  merge(state: State): void {
    const totals = parse(this.line);`,
      `  merge(state: State): void {
    if (state.startsWith(this.line)) {
      this.line = format(parse(\`\${this.line} \${state.slice(this.line.length)}\`));
      return;
    }
    const totals = parse(this.line);`,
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
  same_balance_is_no_news: {
    fails: "merge-commutative",
    why:
      "merge skips an account with an unchanged balance, so it keeps an old distance and later accepts a stale state.",
    of: "variants/balance_and_distance",
    edits: [[
      "      const known = this.accounts.get(node) ?? UNUSED;",
      `      const known = this.accounts.get(node) ?? UNUSED;
      if (account.balance === known.balance) continue;`,
    ]],
  },
  same_balance_not_stored: {
    fails: "counts-all",
    why:
      "It skips an account whose balance has not changed and keeps the old turnover, so a late state takes the value back.",
    of: "variants/balance_and_turnover",
    edits: [[
      "      const ours = this.accounts.get(node) ?? UNUSED;",
      `      const ours = this.accounts.get(node) ?? UNUSED;
      if (ours !== UNUSED && theirs.balance === ours.balance) continue;`,
    ]],
  },
  saves_room: {
    fails: "merge-inflationary",
    why:
      "To save space, it subtracts from both counts what cancels out. An older state brings that back.",
    edits: [[
      "    add(this.down, this.id, amount);",
      `    add(this.down, this.id, amount);
    const both = Math.min(this.up[this.id] ?? 0, this.down[this.id]);
    if (both > 0) this.up[this.id] -= both;
    this.down[this.id] -= both;`,
    ]],
  },
  sends_recent_updates_only: {
    fails: "merge-inflationary",
    why:
      "The state holds only the newest 1,024 updates, so a new or restarted replica misses the older ones.",
    of: "variants/set_of_tagged_updates",
    edits: [
      [
        "export class PNCounter {",
        `const MAX_UPDATES = 1_024;

export class PNCounter {`,
      ],
      ["return new Map(this.updates);", "return new Map([...this.updates].slice(-MAX_UPDATES));"],
    ],
  },
  slots_by_remainder: {
    fails: "counts-all",
    why:
      "It has only sixteen pairs of counts, so n17 shares one with n1, and merging keeps only the larger counts.",
    edits: [
      [
        `/** How much each replica has counted, one way. A replica that is missing here counts as 0. */
type Counts = Record<string, number>;`,
        "const SLOTS = 16;",
      ],
      [
        `/** Two counters that only grow. */
export interface State {
  readonly up: Counts;
  readonly down: Counts;`,
        `interface State {
  readonly up: number[];
  readonly down: number[];`,
      ],
      [
        `  private readonly up: Counts = {};
  private readonly down: Counts = {};`,
        `  private up: number[] = Array(SLOTS).fill(0);
  private down: number[] = Array(SLOTS).fill(0);
  private readonly slot: number;`,
      ],
      [
        "  constructor(private readonly id: string) {}",
        `  constructor(id: string) {
    this.slot = Number(id.slice(1)) % SLOTS;
  }`,
      ],
      ["add(this.up, this.id, amount);", "this.up[this.slot] += checked(amount);"],
      ["add(this.down, this.id, amount);", "this.down[this.slot] += checked(amount);"],
      [
        "return sum(this.up) - sum(this.down);",
        "return this.up.reduce((sum, count, slot) => sum + count - this.down[slot], 0);",
      ],
      [
        "return { up: { ...this.up }, down: { ...this.down } };",
        "return { up: [...this.up], down: [...this.down] };",
      ],
      [
        `    keepLarger(this.up, state.up);
    keepLarger(this.down, state.down);`,
        `    this.up = this.up.map((count, slot) => Math.max(count, state.up[slot]));
    this.down = this.down.map((count, slot) => Math.max(count, state.down[slot]));`,
      ],
      [
        `function add(counts: Counts, id: string, amount: number): void {
  if (!Number.isSafeInteger(amount) || amount < 0) {
    throw new RangeError(\`Cannot count \${amount}: expected a whole number from 0\`);
  }
  counts[id] = (counts[id] ?? 0) + amount;`,
        `function checked(amount: number): number {
  if (Number.isSafeInteger(amount) && amount >= 0) return amount;
  throw new RangeError(\`Cannot count \${amount}: expected a whole number from 0\`);`,
      ],
      [
        `
function sum(counts: Counts): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

function keepLarger(mine: Counts, theirs: Counts): void {
  for (const [node, count] of Object.entries(theirs)) {
    mine[node] = Math.max(mine[node] ?? 0, count);
  }
}
`,
        "",
      ],
    ],
  },
  smaller_decrement_wins: {
    fails: "merge-inflationary",
    why:
      "Decrements are stored as a negative number, and merging keeps the larger one, which is older.",
    edits: [
      [
        "    add(this.down, this.id, amount);",
        `    add({}, this.id, amount);
    this.down[this.id] = (this.down[this.id] ?? 0) - amount;`,
      ],
      ["return sum(this.up) - sum(this.down);", "return sum(this.up) + sum(this.down);"],
      [
        "    keepLarger(this.down, state.down);",
        `    for (const [node, count] of Object.entries(state.down)) {
      this.down[node] = Math.max(this.down[node] ?? count, count);
    }`,
      ],
    ],
  },
  state_empties_decrements: {
    fails: "reading",
    why: "state() hands the decrements over, and the replica forgets them.",
    edits: [
      ["private readonly down", "private down"],
      [
        "return { up: { ...this.up }, down: { ...this.down } };",
        "const { down } = this;\n    this.down = {};\n    return { up: { ...this.up }, down };",
      ],
    ],
  },
  state_without_decrements: {
    fails: "counts-all",
    why: "The state contains no decrements.",
    edits: [[
      "return { up: { ...this.up }, down: { ...this.down } };",
      "return { up: { ...this.up }, down: {} };",
    ]],
  },
  tables_crossed: {
    fails: "counts-all",
    why: "Merging swaps increments and decrements.",
    edits: [[
      `    keepLarger(this.up, state.up);
    keepLarger(this.down, state.down);`,
      `    keepLarger(this.up, state.down);
    keepLarger(this.down, state.up);`,
    ]],
  },
  tag_without_separator: {
    fails: "counts-all",
    why: "Tags join name and number directly, so update 11 of n1 and update 1 of n11 are the same.",
    of: "variants/set_of_tagged_updates",
    edits: [
      [
        `/** Signed amounts, by tags such as "n1/3": the third update of n1. */`,
        `/** Signed amounts, by tags such as "n13": the third update of n1. */`,
      ],
      ["return `${this.id}/${this.serial}`;", "return `${this.id}${this.serial}`;"],
    ],
  },
  unknown_nodes_dropped: {
    fails: "counts-all",
    why: "Merging updates only the replicas that this one already knows, and ignores all others.",
    edits: [
      [
        "  constructor(private readonly id: string) {}",
        `  constructor(private readonly id: string) {
    this.up[id] = this.down[id] = 0;
  }`,
      ],
      [
        "mine[node] = Math.max(mine[node] ?? 0, count);",
        "if (node in mine) mine[node] = Math.max(mine[node], count);",
      ],
    ],
  },
  updates_replace_count: {
    fails: "counts-alone",
    why: "An update replaces the replica's count with the amount.",
    edits: [["counts[id] = (counts[id] ?? 0) + amount;", "counts[id] = amount;"]],
  },
  value_adds_decrements: {
    fails: "counts-alone",
    why: "The value adds the decrements instead of subtracting them.",
    edits: [["return sum(this.up) - sum(this.down);", "return sum(this.up) + sum(this.down);"]],
  },
  value_has_wrong_sign: {
    fails: "counts-alone",
    why: "The value is the decrements minus the increments.",
    edits: [["return sum(this.up) - sum(this.down);", "return sum(this.down) - sum(this.up);"]],
  },
  value_is_own_count: {
    fails: "counts-all",
    why: "The value contains only the updates at this replica.",
    edits: [[
      "return sum(this.up) - sum(this.down);",
      "return (this.up[this.id] ?? 0) - (this.down[this.id] ?? 0);",
    ]],
  },
  value_is_remembered: {
    fails: "counts-all",
    why: "The value changes only with this replica's own updates, and not when it merges others.",
    edits: [
      [
        "  private readonly down: Counts = {};",
        `  private readonly down: Counts = {};
  private total = 0;`,
      ],
      [
        "    add(this.up, this.id, amount);",
        `    add(this.up, this.id, amount);
    this.total += amount;`,
      ],
      [
        "    add(this.down, this.id, amount);",
        `    add(this.down, this.id, amount);
    this.total -= amount;`,
      ],
      ["return sum(this.up) - sum(this.down);", "return this.total;"],
    ],
  },
  version_is_turnover: {
    fails: "counts-all",
    why: "The version adds up all amounts, so beyond 2^53 a small update does not raise it.",
    of: "variants/versioned_balances",
    edits: [[
      "    this.accounts.set(this.id, { version: version + 1, balance: balance + change });",
      `    this.accounts.set(this.id, {
      version: version + Math.abs(change),
      balance: balance + change,
    });`,
    ]],
  },
  version_wraps_at_1024: {
    fails: "merge-inflationary",
    why: "The version is kept in ten bits and wraps, so newer balances look older.",
    of: "variants/newer_balance_wins",
    edits: [
      [
        `
const UNUSED: Account = { version: 0, balance: 0 };`,
        `
const VERSIONS = 1024;
const UNUSED: Account = { version: 0, balance: 0 };`,
      ],
      [
        "    this.accounts.set(this.id, { version: version + 1, balance: balance + sign * amount });",
        `    const next = (version + 1) % VERSIONS;
    this.accounts.set(this.id, { version: next, balance: balance + sign * amount });`,
      ],
    ],
  },
  versions_in_a_byte: {
    fails: "counts-all",
    why:
      "Each replica has a single count with a version number. After 255 the version starts at 0 again, so newer counts look older.",
    edits: [
      [
        `/** How much each replica has counted, one way. A replica that is missing here counts as 0. */
type Counts = Record<string, number>;`,
        `function requireAmount(amount: number): void {
  if (Number.isSafeInteger(amount) && amount >= 0) return;
  throw new RangeError(\`Cannot count \${amount}\`);
}`,
      ],
      [
        `/** Two counters that only grow. */
export interface State {
  readonly up: Counts;
  readonly down: Counts;`,
        `interface Slot {
  readonly net: number;
  readonly version: number;`,
      ],
      [
        `  private readonly up: Counts = {};
  private readonly down: Counts = {};`,
        "  private readonly slots = new Map<string, Slot>();",
      ],
      [
        "    add(this.up, this.id, amount);",
        `    requireAmount(amount);
    this.move(amount);`,
      ],
      [
        "    add(this.down, this.id, amount);",
        `    requireAmount(amount);
    this.move(-amount);`,
      ],
      [
        "return sum(this.up) - sum(this.down);",
        "return [...this.slots.values()].reduce((sum, { net }) => sum + net, 0);",
      ],
      [
        `  state(): State {
    return { up: { ...this.up }, down: { ...this.down } };`,
        `  state(): [string, Slot][] {
    return [...this.slots];`,
      ],
      [
        `  merge(state: State): void {
    keepLarger(this.up, state.up);
    keepLarger(this.down, state.down);
  }
}`,
        `  merge(state: [string, Slot][]): void {
    for (const [node, slot] of state) {
      if (slot.version > (this.slots.get(node)?.version ?? 0)) this.slots.set(node, slot);
    }
  }`,
      ],
      [
        `function add(counts: Counts, id: string, amount: number): void {
  if (!Number.isSafeInteger(amount) || amount < 0) {
    throw new RangeError(\`Cannot count \${amount}: expected a whole number from 0\`);`,
        `  private move(by: number): void {
    const { net, version } = this.slots.get(this.id) ?? { net: 0, version: 0 };
    this.slots.set(this.id, { net: net + by, version: (version + 1) & 0xff });`,
      ],
      [
        `  counts[id] = (counts[id] ?? 0) + amount;
`,
        "",
      ],
      [
        `
function sum(counts: Counts): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

function keepLarger(mine: Counts, theirs: Counts): void {
  for (const [node, count] of Object.entries(theirs)) {
    mine[node] = Math.max(mine[node] ?? 0, count);
  }
}
`,
        "",
      ],
    ],
  },
} satisfies Mutants;
