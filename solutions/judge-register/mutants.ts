// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const FILTER = ".filter(({ results }) => results.get(id) === value)";
const NEXT = 'const next = call.op === "write" ? call.value : value;';
const SKIP = "if (results.has(id)) continue;";
const START = "this.stories.forEach(visit);";

export default {
  accepts_all: {
    fails: "own-copies",
    why: "It ignores the values that reads return.",
    edits: [[FILTER, ".filter(({ results }) => results.has(id))"]],
  },
  eager_same_value_write: {
    fails: "no-answer",
    why: "A write of the current value is taken at once too, though it may be needed later.",
    of: "variants/eager_reads",
    edits: [[
      "const read = ready.find((command) => !command.isWrite && command.value === value);",
      "const read = ready.find((command) => command.value === value);",
    ]],
  },
  first_fit_source: {
    fails: "correct",
    why: "A read keeps the first write that fits, though a later read may need it to pick another.",
    of: "variants/reads_pick_their_write",
    edits: [
      ["return sources.some((source) => {", "for (const source of sources) {"],
      [
        `    return !others.some((other) => clash(grown, other)) && canAssign(rest, [...others, grown]);
  });`,
        `    if (!others.some((other) => clash(grown, other))) return canAssign(rest, [...others, grown]);
  }
  return false;`,
      ],
    ],
  },
  memo_forgets_value: {
    fails: "overlap",
    why: "Dead ends are remembered without the value, so a valid order of writes is skipped.",
    of: "variants/eager_reads",
    edits: [[
      "const key = JSON.stringify([value, left.map(({ id }) => id)]);",
      "const key = JSON.stringify(left.map(({ id }) => id));",
    ]],
  },
  node_keeps_call_order: {
    fails: "correct",
    why:
      "Commands of one node must take effect in call order, though a node may have several open.",
    of: "variants/table_of_subsets_too",
    edits: [
      [
        "interface Command {",
        `interface Command {
  readonly node: string;`,
      ],
      [
        "    ({ calledAt }) => maskOf(commands, ({ answeredAt }) => answeredAt < calledAt),",
        `    ({ node, calledAt }) =>
      maskOf(
        commands,
        (other) => (other.node === node ? other.calledAt : other.answeredAt) < calledAt,
      ),`,
      ],
      [
        "      this.commands.set(event.id, {",
        `      this.commands.set(event.id, {
        node: event.node,`,
      ],
    ],
  },
  node_keeps_call_order_too: {
    fails: "correct",
    why: "Writes at one node are assumed to take effect in the order of their calls.",
    of: "variants/subsets_in_a_table",
    edits: [
      [
        "  private readonly commands = new Map<string, Command>();",
        `  private readonly commands = new Map<string, Command>();
  private readonly writesByNode = new Map<string, number>();`,
      ],
      [
        "      this.commands.set(event.id, { bit, after: this.answered, isWrite, value });",
        `      const earlierWrites = this.writesByNode.get(event.node) ?? 0;
      if (isWrite) this.writesByNode.set(event.node, earlierWrites | bit);
      const after = this.answered | (isWrite ? earlierWrites : 0);
      this.commands.set(event.id, { bit, after, isWrite, value });`,
      ],
    ],
  },
  open_write_applies_twice: {
    fails: "two-writes",
    why:
      "An unanswered write may take effect more than once, so a value that comes back is accepted.",
    of: "variants/possible_worlds",
    edits: [[
      "if (world.results.has(id)) continue;",
      "if (written === undefined && world.results.has(id)) continue;",
    ]],
  },
  open_write_cannot_wait: {
    fails: "correct",
    why:
      "An unanswered write can take effect only before the next command of its node, as if each node had a single client.",
    of: "variants/table_of_subsets",
    edits: [
      [
        "  readonly bit: number;",
        `  readonly bit: number;
  readonly node: string;`,
      ],
      [
        "        bit: 1 << this.commands.size,",
        `        bit: 1 << this.commands.size,
        node: event.node,`,
      ],
      [
        "for (const { bit, after, isWrite, value } of this.commands.values()) {",
        "for (const { bit, node, after, isWrite, value } of this.commands.values()) {",
      ],
      [
        "        if (!isWrite && !values.has(value)) continue;",
        `        const isAbandoned = [...this.commands.values()].some(
          (next) => next.node === node && next.bit > bit && (done & next.bit) !== 0,
        );
        if (isAbandoned && (this.answered & bit) === 0) continue;
        if (!isWrite && !values.has(value)) continue;`,
      ],
    ],
  },
  read_keeps_all_values: {
    fails: "two-writes",
    why:
      "A read passes on all values that were possible before it, so it does not settle the order of two writes.",
    of: "variants/table_of_subsets",
    edits: [[
      "        valuesAfter.set(done | bit, (valuesAfter.get(done | bit) ?? new Set<string>()).add(value));",
      `        const known = valuesAfter.get(done | bit) ?? [];
        valuesAfter.set(done | bit, new Set([...known, ...(isWrite ? [value] : values)]));`,
    ]],
  },
  table_one_row_short: {
    fails: "correct",
    why: "The table has 255 rows, so the subset of all eight commands is never reached.",
    of: "variants/table_of_subsets_too",
    edits: [[
      "for (let done = 0; done < 1 << commands.length; done++) {",
      "for (let done = 0; done < 0xff; done++) {",
    ]],
  },
  three_values_per_subset: {
    fails: "overlap",
    why:
      "The table keeps at most three values for each subset, so with four overlapping writes one winner is ruled out.",
    of: "variants/table_of_subsets",
    edits: [
      [
        "export class Monitor {",
        `const MAX_VALUES = 3;

export class Monitor {`,
      ],
      [
        "        if (!isWrite && !values.has(value)) continue;",
        `        if (!isWrite && !values.has(value)) continue;
        if ((valuesAfter.get(done | bit)?.size ?? 0) >= MAX_VALUES) continue;`,
      ],
    ],
  },
  throws_on_a_missing_result: {
    fails: "no-exception",
    why: "It assumes that every story has a result for the operation.",
    edits: [["results.get(id) === value", "results.get(id)!.toString() === value"]],
  },
  worlds_ignore_read_results: {
    fails: "correct",
    why:
      "Worlds that differ only in what an open read saw are merged, so a valid answer is reported.",
    of: "variants/possible_worlds",
    edits: [[
      "return JSON.stringify([value, [...results].sort(([one], [other]) => (one < other ? -1 : 1))]);",
      "return JSON.stringify([value, [...results.keys()].sort()]);",
    ]],
  },
  writes_only_when_answered: {
    fails: "overlap",
    why:
      "It assumes that a write takes effect with its answer, so it reports reads that see it earlier.",
    edits: [
      [
        "const { node, id, value } = event;",
        "const { node, id, value } = event;\n    this.answered = id;",
      ],
      [SKIP, `if (results.has(id) || call.op === "write" && id !== this.answered) continue;`],
      [
        "private readonly open =",
        `private answered = "";\n  private readonly open =`,
      ],
    ],
  },
  writes_at_once: {
    fails: "overlap",
    why:
      "It assumes that a write takes effect with its call, so it reports concurrent reads that miss it.",
    edits: [[
      SKIP,
      `${SKIP}
        const isEarly = [...this.open].some(([other, { op }]) =>
          other !== id && op === "write" && !results.has(other)
        );
        if (call.op === "read" && isEarly) continue;`,
    ]],
  },
  in_order_of_calls: {
    fails: "overlap",
    why: "It assumes that open commands take effect in the order of their calls.",
    edits: [[
      SKIP,
      `${SKIP}\n        if ([...this.open.keys()].find((other) => !results.has(other)) !== id) continue;`,
    ]],
  },
  no_answer_no_effect: {
    fails: "no-answer",
    why:
      "When a write is called, it ignores the unanswered writes of other nodes, which may still take effect.",
    edits: [[
      "this.open.set(event.id, event);",
      `for (const [id, { op }] of this.open) {
        if (op === "write" && event.op === "write" && event.node !== this.open.get(id)!.node) {
          this.open.delete(id);
        }
      }
      this.open.set(event.id, event);`,
    ]],
  },
  any_earlier_value: {
    fails: "own-copies",
    why: "It accepts any value that the register has ever had.",
    edits: [
      [
        "private stories: readonly Story[] =",
        "private readonly past: Story[] = [];\n  private stories: readonly Story[] =",
      ],
      [START, "this.past.push(...this.stories);\n    this.past.forEach(visit);"],
      [
        "return new Map([...results].filter(([other]) => other !== id));",
        "return results.has(id) ? results : new Map();",
      ],
    ],
  },
  reads_leave_no_trace: {
    fails: "back-again",
    why: "It checks each read alone, so two reads may contradict each other.",
    edits: [
      ["    this.stories = this.continueAll()", "    const left = this.continueAll()"],
      [
        "    this.open.delete(id);",
        `    const isRead = this.open.get(id)?.op === "read";
    if (!isRead || left.length === 0) this.stories = left;
    this.open.delete(id);`,
      ],
    ],
  },
  empty_at_first: {
    fails: "correct",
    why: `It expects an empty text before the first write, instead of "nobody".`,
    edits: [['value: "nobody", results', 'value: "", results']],
  },
  writes_take_effect_twice: {
    fails: "carried-out-again",
    why: "It allows a write to take effect again after its answer.",
    edits: [[
      "    this.open.delete(id);",
      `    if (this.open.get(id)?.op === "read") this.open.delete(id);`,
    ]],
  },
  reads_write: {
    fails: "own-copies",
    why: "It assumes that a read writes the value that it returns.",
    edits: [
      [NEXT, `const next = call.op === "write" ? call.value : this.last;`],
      [
        "const { node, id, value } = event;",
        "const { node, id, value } = event;\n    this.last = value;",
      ],
      ["private readonly open =", `private last = "";\n  private readonly open =`],
    ],
  },
  empty_name_is_no_write: {
    fails: "correct",
    why: "It takes a write of an empty name for a read.",
    edits: [[NEXT, 'const next = call.op === "write" && call.value || value;']],
  },
  one_open_write_per_name: {
    fails: "no-answer",
    why: "It lets only one of the unanswered writes of a name take effect.",
    edits: [[
      "visit({ value: next,",
      `const isRepeated = [...results].some(([other, result]) =>
          this.open.get(other)!.op === "write" && result === next
        );
        if (call.op === "write" && isRepeated) continue;
        visit({ value: next,`,
    ]],
  },
  written_nobody_hides_initial: {
    fails: "correct",
    why: `Once somebody writes "nobody", the initial value is no longer a source for reads.`,
    of: "variants/reads_pick_their_write",
    edits: [[
      "  const groups = [INITIAL, ...commands.filter(({ isWrite }) => isWrite)].map(",
      `  const isRewritten = commands.some(({ isWrite, value }) => isWrite && value === INITIAL.value);
  const initial = isRewritten ? [] : [INITIAL];
  const groups = [...initial, ...commands.filter(({ isWrite }) => isWrite)].map(`,
    ]],
  },
} satisfies Mutants;
