// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  clock_starts_anew_after_sending: {
    fails: "one-node",
    why: "The counter starts at 0 again after each message that the node sends.",
    edits: [[
      `  send(): Stamp {
    return this.tick();
  }`,
      `  send(): Stamp {
    const stamp = this.tick();
    this.time = 0;
    return stamp;
  }`,
    ]],
  },
  compare_as_json: {
    fails: "one-node",
    why: "Timestamps are compared as JSON, where 10 comes before 9.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  const [left, right] = [JSON.stringify(one), JSON.stringify(other)];
  if (left === right) return 0;
  return left < right ? -1 : 1;`,
    ]],
  },
  compare_changes_stamps: {
    fails: "stamps-kept",
    why: "Comparing two timestamps adds a field to them.",
    edits: [[
      "export function compare(one: Stamp, other: Stamp): number {",
      `export function compare(one: Stamp, other: Stamp): number {
  for (const stamp of [one, other] as { seen?: boolean }[]) stamp.seen = true;`,
    ]],
  },
  compare_is_boolean: {
    fails: "answers",
    why:
      "It returns true or false instead of a number, so sorting never finds a smaller timestamp.",
    edits: [[
      `export function compare(one: Stamp, other: Stamp): number {
  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `export function compare(one: Stamp, other: Stamp): boolean {
  if (one.time !== other.time) return one.time < other.time;
  return one.node < other.node;`,
    ]],
  },
  compare_newest_first: {
    fails: "one-node",
    why: "It returns the opposite order: later timestamps come first.",
    edits: [[
      "if (one.time !== other.time) return one.time - other.time;",
      "if (one.time !== other.time) return other.time - one.time;",
    ]],
  },
  compare_node_first: {
    fails: "one-message",
    why: "It compares the nodes before the times, so all events of n1 come before those of n2.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  if (one.node !== other.node) return one.node < other.node ? -1 : 1;
  return one.time - other.time;`,
    ]],
  },
  compare_times_as_text: {
    fails: "one-node",
    why: `Times are compared as text, where "10" comes before "9".`,
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  const text = ({ time, node }: Stamp) => \`\${time} \${node}\`;
  if (text(one) === text(other)) return 0;
  return text(one) < text(other) ? -1 : 1;`,
    ]],
  },
  counts_to_nine: {
    fails: "one-node",
    why: "The counter has a single digit, so 0 follows 9.",
    edits: [["this.time += 1;", "this.time = (this.time + 1) % 10;"]],
  },
  counts_to_ninety_nine: {
    fails: "runs-on",
    why: "The time in a timestamp is text with two digits, so 100 comes before 99.",
    edits: [
      [
        `export interface Stamp {
  readonly time: number;
  readonly node: NodeId;
}`,
        `/** The time in two digits, and then the node. */
export type Stamp = string;`,
      ],
      [
        "return { time: this.time, node: this.node };",
        `return \`\${String(this.time).padStart(2, "0")}\${this.node}\`;`,
      ],
      [
        "this.time = Math.max(this.time, stamp.time);",
        "this.time = Math.max(this.time, parseInt(stamp));",
      ],
      [
        `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
        `  if (one === other) return 0;
  return one < other ? -1 : 1;`,
      ],
    ],
  },
  differences_in_a_byte: {
    fails: "runs-on",
    why:
      "The difference of two times is cut to eight bits, so times that are far apart get the wrong order.",
    edits: [[
      "if (one.time !== other.time) return one.time - other.time;",
      "if (one.time !== other.time) return ((one.time - other.time) << 24) >> 24;",
    ]],
  },
  distrusts_large_jumps: {
    fails: "one-message",
    why: "The clock ignores a received timestamp that is 100 or more ahead.",
    edits: [[
      "this.time = Math.max(this.time, stamp.time);",
      "if (stamp.time < this.time + 100) this.time = Math.max(this.time, stamp.time);",
    ]],
  },
  duplicate_returns_latest: {
    fails: "one-node",
    why: "An immediate duplicate is skipped, so two receipts get the same timestamp.",
    of: "variants/sortable_text",
    edits: [
      [
        "  private latest: Stamp;",
        `  private latest: Stamp;
  private justReceived: Stamp | undefined;`,
      ],
      [
        "  tick(): Stamp {",
        `  tick(): Stamp {
    this.justReceived = undefined;`,
      ],
      [
        `  receive(stamp: Stamp): Stamp {
    if (compare(stamp, this.latest) > 0) this.latest = stamp;
    return this.tick();
  }`,
        `  receive(stamp: Stamp): Stamp {
    if (stamp === this.justReceived) return this.latest;
    if (compare(stamp, this.latest) > 0) this.latest = stamp;
    const receipt = this.tick();
    this.justReceived = stamp;
    return receipt;
  }`,
      ],
    ],
  },
  first_wins_ties: {
    fails: "antisymmetric",
    why: "If two times are equal, the first argument always comes first.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return one.node === other.node ? 0 : -1;",
    ]],
  },
  hands_out_its_own_stamp: {
    fails: "stamps-kept",
    why: "The clock always returns the same object, so the next event changes earlier timestamps.",
    edits: [
      ["private time = 0;", "private stamp: { time: number; node: NodeId };"],
      [
        "  constructor(private readonly node: NodeId) {}",
        `  constructor(node: NodeId) {
    this.stamp = { time: 0, node };
  }`,
      ],
      [
        `    this.time += 1;
    return { time: this.time, node: this.node };`,
        `    this.stamp.time += 1;
    return this.stamp;`,
      ],
      [
        "this.time = Math.max(this.time, stamp.time);",
        "this.stamp.time = Math.max(this.stamp.time, stamp.time);",
      ],
    ],
  },
  jumps_are_limited: {
    fails: "one-message",
    why: "A received timestamp moves the clock by five at most.",
    edits: [[
      "this.time = Math.max(this.time, stamp.time);",
      "this.time = Math.min(Math.max(this.time, stamp.time), this.time + 5);",
    ]],
  },
  later_page_keeps_own_line: {
    fails: "one-message",
    why: "A later page is adopted without its line, so a receipt can precede its send.",
    of: "variants/pages_and_lines",
    edits: [[
      `      this.line = stamp.line;
`,
      "",
    ]],
  },
  limits_leap_ahead: {
    fails: "clock-condition",
    why: "A guard against runaway clocks limits a leap, so a receipt can precede its send.",
    of: "variants/pages_and_lines",
    edits: [
      [
        "const LINES_PER_PAGE = 512;",
        `const LINES_PER_PAGE = 512;
const MAX_LEAP_PAGES = 64;`,
      ],
      ["this.page = stamp.page;", "this.page = Math.min(stamp.page, this.page + MAX_LEAP_PAGES);"],
    ],
  },
  limits_round_jump: {
    fails: "clock-condition",
    why: "A receipt advances at most 32 rounds, so it can precede its sending.",
    of: "variants/rounds_and_steps",
    edits: [
      [
        "export class LamportClock {",
        `const MAX_JUMP = 32;

export class LamportClock {`,
      ],
      ["this.round = round + 1;", "this.round = Math.min(round + 1, this.round + MAX_JUMP);"],
    ],
  },
  local_events_do_not_tick: {
    fails: "one-node",
    why: "Local events do not increase the counter, so several have the same time.",
    edits: [
      [
        `    this.time += 1;
`,
        "",
      ],
      [
        `  send(): Stamp {
    return this.tick();`,
        `  send(): Stamp {
    this.time += 1;
    return { time: this.time, node: this.node };`,
      ],
      [
        `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
        `    this.time = Math.max(this.time, stamp.time) + 1;
    return { time: this.time, node: this.node };`,
      ],
    ],
  },
  near_times_tie: {
    fails: "one-node",
    why: "Times that differ by one count as equal, and the node decides.",
    edits: [[
      "if (one.time !== other.time) return one.time - other.time;",
      "if (Math.abs(one.time - other.time) > 1) return one.time - other.time;",
    ]],
  },
  never_the_same: {
    fails: "same-is-same",
    why: "A timestamp comes after itself.",
    edits: [[
      `  if (one.node === other.node) return 0;
`,
      "",
    ]],
  },
  no_answer_where_equal: {
    fails: "answers",
    why: "It returns undefined instead of 0 for equal timestamps.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  if (one.time < other.time) return -1;
  if (one.time > other.time) return 1;
  if (one.node < other.node) return -1;
  if (one.node > other.node) return 1;
  return undefined as unknown as number;`,
    ]],
  },
  no_tie_break: {
    fails: "no-ties",
    why: "It treats events of two nodes as equal if their times are equal.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return one.time - other.time;",
    ]],
  },
  node_and_time_in_one_number: {
    fails: "no-ties",
    why:
      "It compares 10 times the time plus the node's number, so n11 at time 1 equals n1 at time 2.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  const rank = ({ time, node }: Stamp) => time * 10 + Number(node.slice(1));
  return rank(one) - rank(other);`,
    ]],
  },
  one_message_of_each_sender: {
    fails: "one-message",
    why: "Only the first message of each node moves the clock.",
    edits: [
      [
        "  private time = 0;",
        `  private time = 0;
  private readonly met = new Set<NodeId>();`,
      ],
      [
        "    this.time = Math.max(this.time, stamp.time);",
        `    if (!this.met.has(stamp.node)) this.time = Math.max(this.time, stamp.time);
    this.met.add(stamp.node);`,
      ],
    ],
  },
  one_name_for_all: {
    fails: "clocks-apart",
    why: "The node's name is a variable of the module, so each new clock renames all others.",
    edits: [
      [
        "export class LamportClock {",
        `let me: NodeId;

export class LamportClock {`,
      ],
      [
        "  constructor(private readonly node: NodeId) {}",
        `  constructor(node: NodeId) {
    me = node;
  }`,
      ],
      ["return { time: this.time, node: this.node };", "return { time: this.time, node: me };"],
    ],
  },
  own_echo_by_substring: {
    fails: "one-message",
    why:
      "It recognizes its own messages by a substring, so n1 ignores the time in messages of n11.",
    of: "variants/self_sorting_text",
    edits: [[
      "    this.time = Math.max(this.time, timeOf(stamp));",
      `    const isOwn = stamp.includes(\`@\${this.node}\`);
    if (!isOwn) this.time = Math.max(this.time, timeOf(stamp));`,
    ]],
  },
  pool_of_stamps: {
    fails: "stamps-kept",
    why: "It reuses 16 timestamp objects in turn.",
    edits: [[
      "  private time = 0;",
      `  private time = 0;
  private count = 0;
  private readonly pool: { time: number; node: NodeId }[] = [];`,
    ], [
      "    return { time: this.time, node: this.node };",
      `    const stamp = this.pool[this.count++ % 16] ??= { time: 0, node: this.node };
    stamp.time = this.time;
    return stamp;`,
    ]],
  },
  receipt_bears_the_senders_name: {
    fails: "no-ties",
    why:
      "The timestamp of a receipt has the sender's name, so two receipts of one broadcast can be equal.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    this.time = Math.max(this.time, stamp.time) + 1;
    return { time: this.time, node: stamp.node };`,
    ]],
  },
  receipt_does_not_turn_page: {
    fails: "clock-condition",
    why: "A receipt wraps the line without turning the page, so time goes back.",
    of: "variants/pages_and_lines",
    edits: [[
      `    }
    return this.tick();`,
      `    }
    this.line = (this.line + 1) % LINES_PER_PAGE;
    return { page: this.page, line: this.line, node: this.node };`,
    ]],
  },
  receipt_is_one_too_low: {
    fails: "one-message",
    why: "The clock moves on, but the timestamp of the receipt is one too low.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    this.time = Math.max(this.time, stamp.time) + 1;
    return { time: this.time - 1, node: this.node };`,
    ]],
  },
  receipt_only_passes_the_sender: {
    fails: "one-node",
    why: "A receipt is later than the sending, but may have the same time as the event before it.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    this.time = Math.max(this.time, stamp.time + 1);
    return { time: this.time, node: this.node };`,
    ]],
  },
  receive_at_equal_time_stays: {
    fails: "one-node",
    why:
      "If the received time equals the clock's, the clock does not move, so two events have the same time.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    if (stamp.time > this.time) this.time = stamp.time + 1;
    else if (stamp.time < this.time) this.time += 1;
    return { time: this.time, node: this.node };`,
    ]],
  },
  receive_changes_message: {
    fails: "stamps-kept",
    why: "It writes the time of the receipt into the timestamp that it received.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    this.time = Math.max(this.time, stamp.time) + 1;
    return Object.assign(stamp, { time: this.time, node: this.node });`,
    ]],
  },
  receive_copies_time: {
    fails: "clock-condition",
    why:
      "A receipt gets the time in the message, even if the clock is ahead, and nothing is added.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    this.time = stamp.time;
    return { time: this.time, node: this.node };`,
    ]],
  },
  receive_ignores_message: {
    fails: "one-message",
    why: "It ignores the received timestamp.",
    edits: [[
      `  receive(stamp: Stamp): Stamp {
    this.time = Math.max(this.time, stamp.time);`,
      "  receive(_stamp: Stamp): Stamp {",
    ]],
  },
  receive_moves_and_forgets: {
    fails: "one-node",
    why: "The receipt gets the right time, but the clock does not store it.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      "    return { time: Math.max(this.time, stamp.time) + 1, node: this.node };",
    ]],
  },
  receive_moves_only_forward: {
    fails: "clock-condition",
    why: "A receipt moves the clock only if the message has a larger time.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    if (stamp.time > this.time) this.time = stamp.time + 1;
    return { time: this.time, node: this.node };`,
    ]],
  },
  receive_takes_smaller: {
    fails: "clock-condition",
    why: "Receiving takes the smaller of the two times.",
    edits: [[
      "this.time = Math.max(this.time, stamp.time);",
      "this.time = Math.min(this.time, stamp.time);",
    ]],
  },
  receive_takes_theirs: {
    fails: "one-node",
    why: "A message from a node that is behind sets the clock back.",
    edits: [["this.time = Math.max(this.time, stamp.time);", "this.time = stamp.time;"]],
  },
  receive_ticks_before_merging: {
    fails: "one-message",
    why:
      "It adds 1 before it takes the larger time, so a receipt can have the same time as its sending.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    this.time = Math.max(this.time + 1, stamp.time);
    return { time: this.time, node: this.node };`,
    ]],
  },
  receive_ticks_only_when_behind: {
    fails: "one-node",
    why:
      "If the received time is older, the clock does not move, so two events have the same time.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();`,
      `    if (stamp.time > this.time) this.time = stamp.time + 1;
    else if (stamp.time === this.time) this.time += 1;
    return { time: this.time, node: this.node };`,
    ]],
  },
  receive_without_tick: {
    fails: "one-message",
    why:
      "Receiving does not increase the counter, so a receipt can have the same time as its sending.",
    edits: [[
      `    this.time = Math.max(this.time, stamp.time);
    return this.tick();
  }`,
      `    this.time = Math.max(this.time, stamp.time);
    return { time: this.time, node: this.node };
  }`,
    ]],
  },
  resets_for_old_messages: {
    fails: "clock-condition",
    why: "It takes a timestamp that is far behind as a sign that its own clock is wrong.",
    edits: [[
      "    this.time = Math.max(this.time, stamp.time);",
      "    this.time = this.time - stamp.time > 1000 ? stamp.time : Math.max(this.time, stamp.time);",
    ]],
  },
  round_and_step_folded: {
    fails: "clock-condition",
    why: "compare gives a round room for 10,000 steps, so a long round overtakes the next one.",
    of: "variants/news_opens_a_round",
    edits: [[
      "  return one[0] - other[0] || one[1] - other[1] || compareNodes(one[2], other[2]);",
      `  const position = ([round, step]: Stamp): number => round * 10_000 + step;
  return position(one) - position(other) || compareNodes(one[2], other[2]);`,
    ]],
  },
  second_copy_is_no_event: {
    fails: "one-node",
    why:
      "A duplicated message gets the timestamp of its first receipt, although it is a new event.",
    edits: [
      [
        "  private time = 0;",
        `  private time = 0;
  private readonly receipts = new Map<string, Stamp>();`,
      ],
      [
        `  receive(stamp: Stamp): Stamp {
    this.time = Math.max(this.time, stamp.time);
    return this.tick();
  }`,
        `  receive(stamp: Stamp): Stamp {
    const name = \`\${stamp.node} \${stamp.time}\`;
    const known = this.receipts.get(name);
    if (known !== undefined) return known;
    this.time = Math.max(this.time, stamp.time);
    const receipt = this.tick();
    this.receipts.set(name, receipt);
    return receipt;
  }`,
      ],
    ],
  },
  send_does_not_tick: {
    fails: "one-node",
    why: "Sending does not increase the counter.",
    edits: [[
      `  send(): Stamp {
    return this.tick();
  }`,
      `  send(): Stamp {
    return { time: this.time, node: this.node };
  }`,
    ]],
  },
  send_stamps_before_ticking: {
    fails: "one-node",
    why:
      "A message gets the time of the event before it, since the counter increases only afterward.",
    edits: [[
      `  send(): Stamp {
    return this.tick();
  }`,
      `  send(): Stamp {
    const stamp = { time: this.time, node: this.node };
    this.time += 1;
    return stamp;
  }`,
    ]],
  },
  shorter_name_first_one_way: {
    fails: "antisymmetric",
    why: "A shorter name comes first, but the reverse case is missing, so both may come first.",
    of: "variants/news_opens_a_round",
    edits: [[
      "return one < other ? -1 : 1;",
      "return one.length < other.length || one < other ? -1 : 1;",
    ]],
  },
  smaller_or_not: {
    fails: "antisymmetric",
    why: "It never returns 0, so if two times are equal, each timestamp comes after the other.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return one.time < other.time ? -1 : 1;",
    ]],
  },
  static_counter: {
    fails: "clocks-apart",
    why: "The counter is static, so all clocks share it.",
    edits: [
      ["private time = 0;", "private static time = 0;"],
      [
        `    this.time += 1;
    return { time: this.time, node: this.node };`,
        `    LamportClock.time += 1;
    return { time: LamportClock.time, node: this.node };`,
      ],
      [
        "this.time = Math.max(this.time, stamp.time);",
        "LamportClock.time = Math.max(LamportClock.time, stamp.time);",
      ],
    ],
  },
  step_in_one_byte: {
    fails: "one-message",
    why:
      "Round and step are compared as one number with 8 bits for the step, so long rounds overtake later ones.",
    of: "variants/rounds_and_steps",
    edits: [[
      "  return one[0] - other[0] || one[1] - other[1] || compareNames(one[2], other[2]);",
      `  const time = ([round, step]: Stamp): number => (round << 8) + step;
  return time(one) - time(other) || compareNames(one[2], other[2]);`,
    ]],
  },
  sums_up: {
    fails: "same-is-same",
    why:
      "It adds a fraction for the node to the time, but never returns 0, so a timestamp comes after itself.",
    edits: [[
      `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  const left = one.time + Number(\`0.\${one.node.slice(1)}1\`);
  const right = other.time + Number(\`0.\${other.node.slice(1)}1\`);
  return left < right ? -1 : 1;`,
    ]],
  },
  thousand_nodes_at_most: {
    fails: "no-ties",
    why: "Time and node share one number, which has room for only a thousand nodes.",
    edits: [
      [
        `export interface Stamp {
  readonly time: number;
  readonly node: NodeId;
}`,
        "export type Stamp = number;",
      ],
      [
        "return { time: this.time, node: this.node };",
        "return 1000 * this.time + Number(this.node.slice(1));",
      ],
      [
        "this.time = Math.max(this.time, stamp.time);",
        "this.time = Math.max(this.time, Math.floor(stamp / 1000));",
      ],
      [
        `  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
        "  return one - other;",
      ],
    ],
  },
  throws_on_an_old_stamp: {
    fails: "no-exception",
    why: "It rejects a timestamp that is behind its own clock.",
    edits: [[
      "this.time = Math.max(this.time, stamp.time);",
      'if (stamp.time < this.time) throw new Error("Time went backward");\n    this.time = stamp.time;',
    ]],
  },
  tie_break_by_first_digit: {
    fails: "no-ties",
    why: "The first digit of the name decides ties, so n1 and n12 stay equal.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return one.node.charCodeAt(1) - other.node.charCodeAt(1);",
    ]],
  },
  tie_break_by_hash: {
    fails: "runs-on",
    why: "It breaks ties by a short hash of the name.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  const hash = (node: NodeId) =>
    [...node].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 1009, 7);
  return hash(one.node) - hash(other.node);`,
    ]],
  },
  tie_break_by_last_digit: {
    fails: "no-ties",
    why: "The last digit of the name decides ties, so n2 and n12 stay equal.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return Number(one.node.at(-1)) - Number(other.node.at(-1));",
    ]],
  },
  tie_break_by_length: {
    fails: "no-ties",
    why: "The length of the name decides ties, so n1 and n2 stay equal.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return one.node.length - other.node.length;",
    ]],
  },
  tie_break_by_sum_of_letters: {
    fails: "no-ties",
    why: "The sum of the characters decides ties, so n12 and n21 stay equal.",
    edits: [
      [
        "export function compare(one: Stamp, other: Stamp): number {",
        `export function compare(one: Stamp, other: Stamp): number {
  const sum = (node: NodeId) => [...node].reduce((total, char) => total + char.charCodeAt(0), 0);`,
      ],
      [
        `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
        "  return sum(one.node) - sum(other.node);",
      ],
    ],
  },
  tie_break_in_circles: {
    fails: "transitive",
    why: "Ties are decided in a circle: n1 comes before n2, n2 before n3, and n3 before n1.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      `  const number = (node: NodeId) => Number(node.slice(1));
  const ahead = (number(other.node) - number(one.node)) % 3;
  if (one.node === other.node) return 0;
  if (ahead === 0) return one.node < other.node ? -1 : 1;
  return ahead === 1 || ahead === -2 ? -1 : 1;`,
    ]],
  },
  tie_break_subtracts_names: {
    fails: "answers",
    why: "It subtracts one name from the other, but the difference of two texts is NaN.",
    edits: [[
      `  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
      "  return (one.node as unknown as number) - (other.node as unknown as number);",
    ]],
  },
  time_in_sixteen_bits: {
    fails: "runs-on",
    why: "The counter has 16 bits.",
    edits: [["this.time += 1;", "this.time = (this.time + 1) & 0xffff;"]],
  },
  time_is_never_set: {
    fails: "answers",
    why: "The counter starts as undefined, and undefined plus one is NaN.",
    edits: [["private time = 0;", "private time!: number;"]],
  },
  two_character_names: {
    fails: "runs-on",
    why:
      "The timestamp keeps only the last two characters of the name, so two nodes can share a timestamp.",
    of: "variants/sortable_text",
    edits: [[
      "return `${lengthLetter}${digits}@${node}`;",
      "return `${lengthLetter}${digits}@${node.slice(-2)}`;",
    ]],
  },
  wall_clock: {
    fails: "one-node",
    why: "It uses the wall clock, which differs between nodes and stands still here.",
    edits: [["this.time += 1;", "this.time = Date.now();"]],
  },
  what_is_named_first_is_earlier: {
    fails: "remembers-nothing",
    why: "There is no clock. Comparing makes up an order, and remembers it for the next time.",
    edits: [
      [
        `type NodeId = string;

export interface Stamp {
  readonly time: number;
  readonly node: NodeId;`,
        `interface Stamp {
  readonly node: string;
  readonly number: number;`,
      ],
      ["private time = 0;", "private number = 0;"],
      [
        "constructor(private readonly node: NodeId) {}",
        "constructor(private readonly node: string) {}",
      ],
      [
        `    this.time += 1;
    return { time: this.time, node: this.node };`,
        `    this.number += 1;
    return { node: this.node, number: this.number };`,
      ],
      [
        `  receive(stamp: Stamp): Stamp {
    this.time = Math.max(this.time, stamp.time);`,
        "  receive(_stamp: Stamp): Stamp {",
      ],
      [
        `
export function compare(one: Stamp, other: Stamp): number {
  if (one.time !== other.time) return one.time - other.time;
  if (one.node === other.node) return 0;
  return one.node < other.node ? -1 : 1;`,
        `
/** All stamps that were ever compared, in the order that was made up for them. */
const order: string[] = [];

export function compare(one: Stamp, other: Stamp): number {
  const [first, second] = [one, other].map(({ node, number }) => \`\${node} \${number}\`);
  if (first === second) return 0;
  const [place, otherPlace] = [order.indexOf(first), order.indexOf(second)];
  if (place >= 0 && otherPlace >= 0) return place - otherPlace;
  if (otherPlace >= 0) order.splice(otherPlace, 0, first);
  else if (place >= 0) order.push(second);
  else order.push(first, second);
  return -1;`,
      ],
    ],
  },
  large_times_tie: {
    fails: "no-ties",
    why:
      "Equal times above 256 count as different, as with `is` in Python, so the names break no tie there.",
    edits: [[
      "if (one.time !== other.time) return",
      "if (one.time !== other.time || one.time > 256) return",
    ]],
  },
} satisfies Mutants;
