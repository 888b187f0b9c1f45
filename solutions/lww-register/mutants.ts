// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  a_word_marks_deletes: {
    fails: "values-kept",
    why: `A delete writes the text "__deleted__", which a user may also write.`,
    edits: [
      [
        "export class LWWRegister {",
        `const DELETED = "__deleted__";

export class LWWRegister {`,
      ],
      ["this.write(undefined, now);", "this.write(DELETED, now);"],
      [
        "return this.written.value;",
        "return this.written.value === DELETED ? undefined : this.written.value;",
      ],
    ],
  },
  after_own_writes_only: {
    fails: "overwrites-what-was-seen",
    why:
      "A write is later than this replica's own writes, but may be earlier than a value that it has read.",
    edits: [
      [
        `  private written: State = { value: undefined, time: 0, writer: "" };`,
        `  private written: State = { value: undefined, time: 0, writer: "" };
  private latest = 0;`,
      ],
      [
        "    const time = Math.max(now, this.written.time + 1);",
        `    const time = Math.max(now, this.latest + 1);
    this.latest = time;`,
      ],
    ],
  },
  clock_lost_in_a_crash: {
    fails: "survives-restart",
    why:
      "The latest time is not part of the state. After a crash, a write may be earlier than a value that was read before.",
    edits: [
      [
        `  private written: State = { value: undefined, time: 0, writer: "" };`,
        `  private written: State = { value: undefined, time: 0, writer: "" };
  private latest = 0;`,
      ],
      [
        "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
        `    // The first merge of a new replica brings back what it saved: that is nothing to learn from.
    if (writer !== "") this.latest = Math.max(this.latest, state.time);
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
      ],
      [
        "    const time = Math.max(now, this.written.time + 1);",
        `    const time = Math.max(now, this.latest + 1);
    this.latest = time;`,
      ],
    ],
  },
  clock_never_goes_far_back: {
    fails: "overwrites-what-was-seen",
    why:
      "If the current value's time is far ahead of the clock, a new write ignores it and gets an earlier time.",
    edits: [[
      "    const time = Math.max(now, this.written.time + 1);",
      `    const isSane = this.written.time < now + 1_000;
    const time = isSane ? Math.max(now, this.written.time + 1) : now;`,
    ]],
  },
  count_wraps: {
    fails: "overwrites-what-was-seen",
    why:
      "The logical count is kept in one byte, so the 256th write behind a fast clock loses to the writes it replaced.",
    of: "variants/value_breaks_ties",
    edits: [[
      "    this.winner = now > time ? { time: now, count: 0, value } : { time, count: count + 1, value };",
      `    const next = (count + 1) & 0xff;
    this.winner = now > time ? { time: now, count: 0, value } : { time, count: next, value };`,
    ]],
  },
  cut_at_a_separator: {
    fails: "values-kept",
    why: `The state is text with the separator "|", so a value that contains one is cut off there.`,
    edits: [
      [
        `/** A write: what, when, and by whom. Of two writes the later one wins, or the larger name. */
export interface State {
  readonly value: string | undefined;
  readonly time: number;
  readonly writer: string;
}

`,
        "",
      ],
      [
        `  private written: State = { value: undefined, time: 0, writer: "" };`,
        `  private value: string | undefined;
  private time = 0;
  private writer = "";`,
      ],
      ["return this.written.value;", "return this.value;"],
      [
        `  state(): State {
    return this.written;`,
        `  state(): string {
    const kind = this.value === undefined ? "deleted" : "set";
    return [this.time, this.writer, kind, this.value ?? ""].join("|");`,
      ],
      [
        `  merge(state: State): void {
    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
        `  merge(state: string): void {
    const [time, writer, kind, value] = state.split("|");
    const isLater = Number(time) > this.time;
    if (!isLater && !(Number(time) === this.time && writer > this.writer)) return;
    this.time = Number(time);
    this.writer = writer;
    this.value = kind === "set" ? value : undefined;`,
      ],
      [
        `    // Later than what was read, however the clock stands.
    const time = Math.max(now, this.written.time + 1);
    this.written = { value, time, writer: this.id };`,
        `    this.time = Math.max(now, this.time + 1);
    this.writer = this.id;
    this.value = value;`,
      ],
    ],
  },
  delete_keeps_old_time: {
    fails: "deletes",
    why:
      "A delete keeps the time of the write that it deletes, so it does not win against that write.",
    edits: [[
      `  delete(now: number): void {
    this.write(undefined, now);`,
      `  delete(_now: number): void {
    this.written = { ...this.written, value: undefined };`,
    ]],
  },
  delete_ties_with_null_text: {
    fails: "converges",
    why: `Ties compare String(value), so a delete and the text "null" never beat each other.`,
    of: "variants/hybrid_clock_value_ties",
    edits: [[
      `  if (one.value === null || other.value === null) return one.value === null;
  return one.value > other.value;`,
      "  return String(one.value) > String(other.value);",
    ]],
  },
  delete_trusts_the_clock: {
    fails: "deletes",
    why:
      "A delete gets the time of the clock, so a slow clock never deletes a value from a fast one.",
    edits: [[
      "const time = Math.max(now, this.written.time + 1);",
      "const time = value === undefined ? now : Math.max(now, this.written.time + 1);",
    ]],
  },
  delete_wins_ties_one_way: {
    fails: "converges",
    why: "A delete beats any write of the same time, so a tie depends on merge order.",
    of: "variants/picks_winner_when_asked",
    edits: [[
      "function beats(one: Write, other: Write): boolean {",
      `function beats(one: Write, other: Write): boolean {
  if (one.time === other.time && one.value === null) return true;`,
    ]],
  },
  delete_without_time: {
    fails: "deletes",
    why: "A delete stores no time, so any old value replaces it.",
    edits: [[
      `  delete(now: number): void {
    this.write(undefined, now);`,
      `  delete(_now: number): void {
    this.written = { value: undefined, time: 0, writer: "" };`,
    ]],
  },
  deletes_are_for_ever: {
    fails: "deletes",
    why: "After a delete, the register ignores all later writes.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if (this.written.writer !== "" && this.written.value === undefined) return;`,
    ]],
  },
  deletes_are_not_merged: {
    fails: "converges",
    why: "Merging ignores a state without a value, so deletes never reach the other replicas.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if (state.value === undefined) return;`,
    ]],
  },
  distrusts_next_year: {
    fails: "overwrites-what-was-seen",
    why:
      "A write does not adopt a timestamp that is more than a year ahead of its clock, so the value that it replaced comes back.",
    of: "variants/one_sortable_text",
    edits: [
      [
        "const TURN_DIGITS = 12;",
        `const TURN_DIGITS = 12;
const MAX_SKEW_MS = 365 * 24 * 3_600_000;`,
      ],
      [
        "const time = Math.max(now, seenTime);",
        "const time = seenTime - now > MAX_SKEW_MS ? now : Math.max(now, seenTime);",
      ],
    ],
  },
  empty_text_is_nothing: {
    fails: "writes-alone",
    why: "It returns undefined if the value is an empty text.",
    edits: [["return this.written.value;", "return this.written.value || undefined;"]],
  },
  equal_time_resets_turn: {
    fails: "overwrites-what-was-seen",
    why: "A write in the same millisecond restarts the turn, so it can lose to what it replaced.",
    of: "variants/sortable_text_key",
    edits: [[
      "const key = now > time ? makeKey(now, 0, this.id) : makeKey(time, turn + 1, this.id);",
      "const key = now >= time ? makeKey(now, 0, this.id) : makeKey(time, turn + 1, this.id);",
    ]],
  },
  equal_times_clear_the_value: {
    fails: "merge-idempotent",
    why: "It treats equal times as a conflict and clears the value, so a duplicate deletes it.",
    edits: [[
      "if (state.time > time ||",
      "if (state.time === time) this.written = { value: undefined, time, writer };\n    else if (state.time > time ||",
    ]],
  },
  fields_merged_apart: {
    fails: "converges",
    why: "Merging takes the larger time and the larger name, which may belong to different writes.",
    edits: [[
      `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
      `    const { value, time, writer } = this.written;
    this.written = {
      value: state.time > time ? state.value : value,
      time: Math.max(time, state.time),
      writer: state.writer > writer ? state.writer : writer,
    };`,
    ]],
  },
  first_writer_wins: {
    fails: "later-wins",
    why: "Merging keeps the earlier of two writes.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (time === 0 || (state.time > 0 && state.time < time)) this.written = state;
    else if (state.time === time && state.writer > writer) this.written = state;`,
    ]],
  },
  larger_value_wins: {
    fails: "later-wins",
    why: "Merging compares the values and keeps the larger text, whenever it was written.",
    edits: [[
      `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
      `    const { time } = this.written;
    const [mine, theirs] = [this.written.value ?? "", state.value ?? ""];
    if (time === 0 || theirs > mine || (theirs === mine && state.time > time)) this.written = state;`,
    ]],
  },
  latest_clock_wins_reads: {
    fails: "reading",
    why: "Reading a value gives it a later time, so it wins against newer writes.",
    edits: [[
      "  get(): string | undefined {",
      `  get(): string | undefined {
    this.written = { ...this.written, time: this.written.time + 1 };`,
    ]],
  },
  merge_compares_backwards: {
    fails: "later-wins",
    why: "Merging takes a write only if it is earlier, so a new replica never takes any.",
    edits: [[
      "if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      "if (state.time < time || (state.time === time && state.writer < writer)) this.written = state;",
    ]],
  },
  merge_keeps_old_time: {
    fails: "later-wins",
    why: "Merging takes the winning value and its writer, but not its time.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (state.time > time || (state.time === time && state.writer > writer)) {
      this.written = { ...state, time };
    }`,
    ]],
  },
  merge_keeps_old_writer: {
    fails: "converges",
    why:
      "Merging takes the winning value and its time, but not its writer, who decides the next tie.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (state.time > time || (state.time === time && state.writer > writer)) {
      this.written = { ...state, writer };
    }`,
    ]],
  },
  merge_takes_theirs: {
    fails: "merge-commutative",
    why: "The state that was merged last wins, however old it is.",
    edits: [[
      `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
      "    this.written = state;",
    ]],
  },
  merge_takes_value_only: {
    fails: "later-wins",
    why: "Merging takes the winning value, but neither its time nor its writer.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (state.time > time || (state.time === time && state.writer > writer)) {
      this.written = { value: state.value, time, writer };
    }`,
    ]],
  },
  merger_signs: {
    fails: "converges",
    why:
      "Merging replaces the writer's name with that of this replica, so replicas decide ties differently.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (state.time > time || (state.time === time && state.writer > writer)) {
      this.written = { ...state, writer: this.id };
    }`,
    ]],
  },
  merging_counts_as_writing: {
    fails: "converges",
    why:
      "Merging gives a value a later time, so it gets newer each time that a replica passes it on.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (state.time > time || (state.time === time && state.writer > writer)) {
      this.written = { ...state, time: state.time + 1 };
    }`,
    ]],
  },
  name_before_time: {
    fails: "later-wins",
    why: "Merging compares the names of the writers before the times.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (state.writer > writer || (state.writer === writer && state.time > time)) {
      this.written = state;
    }`,
    ]],
  },
  name_behind_the_point: {
    fails: "later-wins",
    why:
      "The writer's number is added to the time in thousandths, so for n1025 it is more than one.",
    edits: [
      [
        `/** A write: what, when, and by whom. Of two writes the later one wins, or the larger name. */
export interface State {`,
        `interface State {
  readonly stamp: number;`,
      ],
      [
        `  readonly time: number;
  readonly writer: string;
`,
        "",
      ],
      [
        `private written: State = { value: undefined, time: 0, writer: "" };`,
        "private written: State = { stamp: 0, value: undefined };",
      ],
      [
        `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
        "    if (state.stamp > this.written.stamp) this.written = state;",
      ],
      [
        `    // Later than what was read, however the clock stands.
    const time = Math.max(now, this.written.time + 1);
    this.written = { value, time, writer: this.id };`,
        `    const time = Math.max(now, Math.floor(this.written.stamp) + 1);
    this.written = { stamp: time + Number(this.id.slice(1)) / 1000, value };`,
      ],
    ],
  },
  name_decides_without_tie: {
    fails: "later-wins",
    why: "The larger name wins even if its write is earlier.",
    edits: [[
      "if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      "if (state.time > time || state.writer > writer) this.written = state;",
    ]],
  },
  no_clock_at_all: {
    fails: "later-wins",
    why:
      "It uses only a logical clock, which cannot tell which of two concurrent writes came later.",
    edits: [
      [
        "private write(value: string | undefined, now: number): void {",
        "private write(value: string | undefined, _now: number): void {",
      ],
      ["const time = Math.max(now, this.written.time + 1);", "const time = this.written.time + 1;"],
    ],
  },
  not_after_but_at: {
    fails: "overwrites-what-was-seen",
    why:
      "A write can get the same time as the value that it overwrites, and may then lose the tie.",
    edits: [[
      "const time = Math.max(now, this.written.time + 1);",
      "const time = Math.max(now, this.written.time);",
    ]],
  },
  one_register_for_all: {
    fails: "nothing-shared",
    why: "The value is a variable of the module, so all replicas in a process share it.",
    edits: [
      [
        `export class LWWRegister {
  private written: State = { value: undefined, time: 0, writer: "" };
`,
        `let written: State = { value: undefined, time: 0, writer: "" };

export class LWWRegister {`,
      ],
      ["return this.written.value;", "return written.value;"],
      ["return this.written;", "return written;"],
      [
        `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
        `    const { time, writer } = written;
    if (state.time > time || (state.time === time && state.writer > writer)) written = state;`,
      ],
      [
        `    const time = Math.max(now, this.written.time + 1);
    this.written = { value, time, writer: this.id };`,
        `    const time = Math.max(now, written.time + 1);
    written = { value, time, writer: this.id };`,
      ],
    ],
  },
  own_value_is_no_write: {
    fails: "later-wins",
    why: "It skips a write of the value that it has written itself, so the timestamp stays old.",
    edits: [[
      "    this.write(value, now);",
      "    if (value !== this.written.value || this.written.writer !== this.id) this.write(value, now);",
    ]],
  },
  refuses_the_future: {
    fails: "overwrites-what-was-seen",
    why: "Merging ignores a write that is more than a day later than the current value.",
    edits: [
      [
        "export class LWWRegister {",
        `const DAY_MS = 86_400_000;

export class LWWRegister {`,
      ],
      [
        "  merge(state: State): void {",
        `  merge(state: State): void {
    if (this.written.time > 0 && state.time > this.written.time + DAY_MS) return;`,
      ],
    ],
  },
  room_for_a_line: {
    fails: "values-kept",
    why: "Values are cut to eighty characters.",
    edits: [["this.write(value, now);", "this.write(value.slice(0, 80), now);"]],
  },
  same_value_is_no_write: {
    fails: "later-wins",
    why: "Writing the current value again is ignored, so the value does not get the later time.",
    edits: [[
      "    // Later than what was read, however the clock stands.",
      `    // Later than what was read, however the clock stands.
    if (value === this.written.value && this.written.writer !== "") return;`,
    ]],
  },
  second_delete_skipped: {
    fails: "later-wins",
    why:
      "A delete on top of a delete is skipped, so it does not beat a concurrent write between the two.",
    of: "variants/one_sortable_text",
    edits: [[
      `    this.write("x", now);`,
      `    const isDeleted = this.winner !== "" && this.get() === undefined;
    if (!isDeleted) this.write("x", now);`,
    ]],
  },
  second_write_in_a_tick_dropped: {
    fails: "writes-alone",
    why: "It ignores a second write in the same millisecond.",
    edits: [[
      "    // Later than what was read, however the clock stands.",
      `    // Later than what was read, however the clock stands.
    if (now <= this.written.time && this.written.writer === this.id) return;`,
    ]],
  },
  set_trusts_the_clock: {
    fails: "overwrites-what-was-seen",
    why:
      "Only a delete is later than the value that it replaces. Other writes get the time of the clock.",
    edits: [[
      "const time = Math.max(now, this.written.time + 1);",
      "const time = value !== undefined ? now : Math.max(now, this.written.time + 1);",
    ]],
  },
  stale_write_dropped: {
    fails: "overwrites-what-was-seen",
    why: "It ignores a write if its clock is behind the time of the current value.",
    edits: [[
      "    const time = Math.max(now, this.written.time + 1);",
      `    if (now <= this.written.time) return;
    const time = now;`,
    ]],
  },
  state_has_own_name: {
    fails: "merge-commutative",
    why:
      "The state names this replica as the writer, so a write that is passed on changes its rank in ties.",
    edits: [["return this.written;", "return { ...this.written, writer: this.id };"]],
  },
  step_lost_in_rounding: {
    fails: "overwrites-what-was-seen",
    why: "The timestamp is raised by 0.0001 ms, which is rounded away at real dates.",
    of: "variants/last_write_of_everyone",
    edits: [["const STEP_MS = 1;", "const STEP_MS = 0.0001;"]],
  },
  ten_digits: {
    fails: "later-wins",
    why:
      "Times are compared as text with ten digits, which is enough for seconds, but not for milliseconds.",
    edits: [
      [
        `/** A write: what, when, and by whom. Of two writes the later one wins, or the larger name. */
export interface State {`,
        `/** Time and writer as one text, and the value; undefined for a delete. */
export interface State {
  readonly stamp: string;`,
      ],
      [
        `  readonly time: number;
  readonly writer: string;
`,
        "",
      ],
      [
        `export class LWWRegister {
  private written: State = { value: undefined, time: 0, writer: "" };`,
        `const DIGITS = 10;

export class LWWRegister {
  private written: State = { stamp: "", value: undefined };`,
      ],
      [
        `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
        "    if (state.stamp > this.written.stamp) this.written = state;",
      ],
      [
        `    // Later than what was read, however the clock stands.
    const time = Math.max(now, this.written.time + 1);
    this.written = { value, time, writer: this.id };`,
        `    const seen = Number(this.written.stamp.split(" ")[0]);
    const time = String(Math.max(now, seen + 1)).padStart(DIGITS, "0");
    this.written = { stamp: \`\${time} \${this.id}\`, value };`,
      ],
    ],
  },
  thirty_two_bits: {
    fails: "later-wins",
    why: "Times are cut to 32 bits, but milliseconds since 1970 need 41.",
    edits: [[
      "const time = Math.max(now, this.written.time + 1);",
      "const time = Math.max(now | 0, this.written.time + 1);",
    ]],
  },
  three_digit_turn: {
    fails: "merge-inflationary",
    why:
      "The turn is padded to three digits, so turn 1000 sorts before turn 999 and a replaced value returns.",
    of: "variants/one_sortable_text",
    edits: [["const TURN_DIGITS = 12;", "const TURN_DIGITS = 3;"]],
  },
  throws_on_a_delete: {
    fails: "no-exception",
    why: "It converts each value to a string, but a delete has no value.",
    edits: [["this.written = { value, time,", "this.written = { value: value!.toString(), time,"]],
  },
  tidies_values: {
    fails: "values-kept",
    why: "It removes spaces at the start and end of a value.",
    edits: [["this.write(value, now);", "this.write(value.trim(), now);"]],
  },
  tie_by_first_digit: {
    fails: "merge-commutative",
    why: "The first digit of the writer's name decides ties, and n10 and n11 have the same one.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    if (
      state.time > time || (state.time === time && state.writer.slice(0, 2) > writer.slice(0, 2))
    ) this.written = state;`,
    ]],
  },
  tie_by_own_name: {
    fails: "converges",
    why: "Ties depend on the name of the replica that merges, so replicas decide them differently.",
    edits: [[
      "if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      "if (state.time > time || (state.time === time && state.writer > this.id)) this.written = state;",
    ]],
  },
  tie_by_value_without_deletes: {
    fails: "converges",
    why: "It breaks ties by the value, and a delete ties with the empty string.",
    edits: [[
      "if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `const isLarger = (state.value ?? "") > (this.written.value ?? "");
    if (state.time > time || (state.time === time && isLarger)) this.written = state;`,
    ]],
  },
  tie_keeps_mine: {
    fails: "converges",
    why: "If the times are equal, every replica keeps its own value, so they differ forever.",
    edits: [[
      `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
      "    if (state.time > this.written.time) this.written = state;",
    ]],
  },
  tie_takes_theirs: {
    fails: "converges",
    why: "If the times are equal, every replica takes the other's value, so they only swap.",
    edits: [[
      `    const { time, writer } = this.written;
    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;`,
      "    if (state.time >= this.written.time) this.written = state;",
    ]],
  },
  time_in_forty_one_bits: {
    fails: "later-wins",
    why: "The time has 41 bits, which last until 2039.",
    edits: [[
      "Math.max(now, this.written.time + 1)",
      "Math.max(now % 2 ** 41, this.written.time + 1)",
    ]],
  },
  times_as_text: {
    fails: "later-wins",
    why: "Times are compared as text, where 9 comes after 10.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    const [mine, theirs] = [String(time), String(state.time)];
    if (theirs > mine || (theirs === mine && state.writer > writer)) this.written = state;`,
    ]],
  },
  trusts_the_clock: {
    fails: "overwrites-what-was-seen",
    why:
      "A write gets the time of the clock, so a slow clock never overwrites a value from a fast one.",
    edits: [["const time = Math.max(now, this.written.time + 1);", "const time = now;"]],
  },
  twelve_digit_time: {
    fails: "later-wins",
    why:
      "The time is padded to twelve digits, so a time of thirteen digits loses against most of twelve.",
    of: "variants/one_sortable_text",
    edits: [["const TIME_DIGITS = 16;", "const TIME_DIGITS = 12;"]],
  },
  values_beat_deletes: {
    fails: "overwrites-what-was-seen",
    why: "Any value wins against a delete, however old it is.",
    edits: [[
      "    if (state.time > time || (state.time === time && state.writer > writer)) this.written = state;",
      `    const isBetter = this.written.value === undefined && state.value !== undefined;
    if (isBetter || state.time > time || (state.time === time && state.writer > writer)) {
      this.written = state;
    }`,
    ]],
  },
  whole_seconds: {
    fails: "later-wins",
    why:
      "Times are cut to whole seconds, so the writer's name decides between writes in the same second.",
    edits: [[
      "const time = Math.max(now, this.written.time + 1);",
      "const time = Math.max(Math.floor(now / 1000), this.written.time + 1);",
    ]],
  },
  writes_into_what_it_was_given: {
    fails: "arguments-untouched",
    why: "Merging keeps the object that it gets, and the next write changes that object.",
    edits: [
      [
        `  readonly value: string | undefined;
  readonly time: number;
  readonly writer: string;`,
        `  value: string | undefined;
  time: number;
  writer: string;`,
      ],
      [
        "this.written = { value, time, writer: this.id };",
        "Object.assign(this.written, { value, time, writer: this.id });",
      ],
    ],
  },
  steps_of_twenty_one: {
    fails: "later-wins",
    why: "A write is 21 ms ahead of the one that it replaces, 1 ms more than the task allows.",
    edits: [["this.written.time + 1", "this.written.time && this.written.time + 21"]],
  },
} satisfies Mutants;
