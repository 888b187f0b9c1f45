// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answers_in_capitals: {
    fails: "answers",
    why: `It returns "CONCURRENT" in capitals, which is not one of the four results.`,
    edits: [[
      `if (isAhead && isBehind) return "concurrent";`,
      `if (isAhead && isBehind) return "CONCURRENT" as Order;`,
    ]],
  },
  changes_clocks_in_place: {
    fails: "arguments-untouched",
    why: "Incrementing and merging both change the given clock instead of a copy.",
    edits: [
      [
        "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
        "return Object.assign(clock, { [node]: (clock[node] ?? 0) + 1 });",
      ],
      [
        "const merged: Record<NodeId, number> = { ...one };",
        "const merged: Record<NodeId, number> = one;",
      ],
    ],
  },
  compare_as_text: {
    fails: "happens-before",
    why: "Counts are compared as text, where 10 is smaller than 9.",
    edits: [[
      `    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;`,
      `    const [left, right] = [String(one[node] ?? 0), String(other[node] ?? 0)];
    if (left > right) isAhead = true;
    if (left < right) isBehind = true;`,
    ]],
  },
  compare_changes_clock: {
    fails: "arguments-kept",
    why: "Comparing adds missing names with the count 0 to the first clock.",
    edits: [[
      "export function compare(one: Clock, other: Clock): Order {",
      `export function compare(one: Clock, other: Clock): Order {
  for (const node of Object.keys(other)) (one as Record<NodeId, number>)[node] ??= 0;`,
    ]],
  },
  compare_totals: {
    fails: "concurrent",
    why: "It compares the total number of events, and not which replicas they belong to.",
    edits: [[
      `  let isAhead = false;
  let isBehind = false;
  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }`,
      `  const total = (clock: Clock) => Object.values(clock).reduce((sum, count) => sum + count, 0);
  const isAhead = total(one) > total(other);
  const isBehind = total(one) < total(other);`,
    ]],
  },
  concurrent_is_after: {
    fails: "concurrent",
    why: `If each clock is ahead in some count, it returns "after" instead of "concurrent".`,
    edits: [[
      `  if (isAhead && isBehind) return "concurrent";
`,
      "",
    ]],
  },
  concurrent_is_before: {
    fails: "concurrent",
    why: `If each clock is ahead in some count, it returns "before" instead of "concurrent".`,
    edits: [[
      `  if (isAhead && isBehind) return "concurrent";
  if (isAhead) return "after";`,
      `  if (isAhead && !isBehind) return "after";`,
    ]],
  },
  concurrent_is_equal: {
    fails: "concurrent",
    why: `If each clock is ahead in some count, it returns "equal" instead of "concurrent".`,
    edits: [[
      `if (isAhead && isBehind) return "concurrent";`,
      `if (isAhead && isBehind) return "equal";`,
    ]],
  },
  count_kept_in_sixteen_bits: {
    fails: "runs-on",
    why: "A count is limited to 16 bits, so after 65,535 events the clock stands still.",
    of: "variants/ranking_by_count",
    edits: [
      [
        "function byRank([oneNode, oneCount]: Row, [otherNode, otherCount]: Row): number {",
        `const MAX_COUNT = 0xffff;

function byRank([oneNode, oneCount]: Row, [otherNode, otherCount]: Row): number {`,
      ],
      [
        "return merge(clock, [[node, count + 1]]);",
        "return merge(clock, [[node, Math.min(count + 1, MAX_COUNT)]]);",
      ],
    ],
  },
  counted_place_is_leaf: {
    fails: "concurrent",
    why: "The comparison stops where one clock is ahead, and misses longer names below.",
    of: "variants/tree_of_characters",
    edits: [[
      "if (one.count > other.count) return false;",
      "if (one.count !== other.count) return one.count < other.count;",
    ]],
  },
  counts_in_sixteen_bits: {
    fails: "runs-on",
    why: "The counts have 16 bits.",
    edits: [["(clock[node] ?? 0) + 1 }", "((clock[node] ?? 0) + 1) & 0xffff }"]],
  },
  equal_count_is_ahead: {
    fails: "irreflexive",
    why: "An equal count counts as larger, since it uses >= where it needs >.",
    edits: [["if (difference > 0) isAhead = true;", "if (difference >= 0) isAhead = true;"]],
  },
  equal_count_is_behind: {
    fails: "irreflexive",
    why: "An equal count counts as smaller, since it uses <= where it needs <.",
    edits: [["if (difference < 0) isBehind = true;", "if (difference <= 0) isBehind = true;"]],
  },
  equal_counts_conflict: {
    fails: "irreflexive",
    why:
      "An equal count makes two clocks concurrent, since it uses >= and <= where it needs > and <.",
    edits: [[
      `    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;`,
      `    if (difference >= 0) isAhead = true;
    if (difference <= 0) isBehind = true;`,
    ]],
  },
  longer_name_resets_shorter: {
    fails: "happens-before",
    why: "An increment clears the counts on its path, so an event at n11 erases those of n1.",
    of: "variants/tree_of_characters",
    edits: [[
      "return { count: clock.count, branches: { ...clock.branches, [node[0]]: branch } };",
      "return { ...create(), branches: { ...clock.branches, [node[0]]: branch } };",
    ]],
  },
  merge_their_keys_only: {
    fails: "merge-covers",
    why: "Merging ignores names that are missing in the second clock.",
    edits: [
      [
        "const merged: Record<NodeId, number> = { ...one };",
        "const merged: Record<NodeId, number> = {};",
      ],
      [
        "merged[node] = Math.max(merged[node] ?? 0, count);",
        "merged[node] = Math.max(one[node] ?? 0, count);",
      ],
    ],
  },
  one_count_is_enough: {
    fails: "concurrent",
    why: "A clock counts as not larger as soon as one of its counts is, instead of all of them.",
    edits: [[
      `  let isAhead = false;
  let isBehind = false;
  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }`,
      `  const isCovered = (clock: Clock, by: Clock) =>
    Object.entries(clock).some(([node, count]) => count <= (by[node] ?? 0));
  const isAhead = !isCovered(one, other);
  const isBehind = !isCovered(other, one);`,
    ]],
  },
  other_keys_only: {
    fails: "concurrent",
    why: "It compares only the names in the second clock.",
    edits: [[
      "for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {",
      "for (const node of Object.keys(other)) {",
    ]],
  },
  empty_is_concurrent: {
    fails: "own-step",
    why: "An empty clock counts as concurrent with every other clock.",
    edits: [[
      "  if (isAhead && isBehind)",
      `  if (isBehind && Object.keys(one).length === 0) return "concurrent";
  if (isAhead && isBehind)`,
    ]],
  },
  equal_is_before: {
    fails: "irreflexive",
    why: `It returns "before" for equal clocks, so an event comes before itself.`,
    edits: [[
      `  if (isAhead) return "after";
  return isBehind ? "before" : "equal";`,
      `  return isAhead ? "after" : "before";`,
    ]],
  },
  equal_is_concurrent: {
    fails: "irreflexive",
    why: `It returns "concurrent" for equal clocks.`,
    edits: [[
      `return isBehind ? "before" : "equal";`,
      `return isBehind ? "before" : "concurrent";`,
    ]],
  },
  equal_when_written_alike: {
    fails: "merge-commutative",
    why:
      "Clocks are equal only if their names are in the same order, which depends on the order of merging.",
    edits: [[
      `  let isAhead = false;
  let isBehind = false;
  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }
  if (isAhead && isBehind) return "concurrent";
  if (isAhead) return "after";
  return isBehind ? "before" : "equal";`,
      `  if (JSON.stringify(one) === JSON.stringify(other)) return "equal";
  const isWithin = (left: Clock, right: Clock) =>
    Object.keys(left).every((node) => left[node] <= (right[node] ?? 0));
  if (isWithin(one, other)) return "before";
  return isWithin(other, one) ? "after" : "concurrent";`,
    ]],
  },
  fewer_names_means_before: {
    fails: "concurrent",
    why:
      "compare takes a clock with fewer names for the older one after checking only the shared names, so some concurrent events are ordered.",
    of: "variants/order_from_merge",
    edits: [[
      "  const both = merge(one, other);",
      `  const [left, right] = [parse(one), parse(other)];
  const shared = [...left].filter(([node]) => right.has(node));
  const agrees = shared.length > 0 && shared.every(([node, count]) => right.get(node) === count);
  if (agrees && left.size !== right.size) return left.size < right.size ? "before" : "after";
  const both = merge(one, other);`,
    ]],
  },
  first_difference_decides: {
    fails: "concurrent",
    why: "It compares only the first count that differs.",
    edits: [[
      "    if (difference < 0) isBehind = true;",
      `    if (difference < 0) isBehind = true;
    if (difference !== 0) break;`,
    ]],
  },
  increment_changes_argument: {
    fails: "arguments-untouched",
    why: "Incrementing changes the given clock instead of a copy.",
    edits: [[
      "  return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      `  const next = clock as Record<NodeId, number>;
  next[node] = (next[node] ?? 0) + 1;
  return next;`,
    ]],
  },
  increment_does_nothing: {
    fails: "own-step",
    why: "Incrementing changes no count.",
    edits: [["return { ...clock, [node]: (clock[node] ?? 0) + 1 };", "return { ...clock };"]],
  },
  increment_everybody: {
    fails: "concurrent",
    why: "Incrementing increases the counts of all replicas in the clock.",
    edits: [[
      "  return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      `  const next: Record<NodeId, number> = { [node]: 1 };
  for (const name of Object.keys(clock)) next[name] = clock[name] + 1;
  return next;`,
    ]],
  },
  increment_forgets_others: {
    fails: "happens-before",
    why: "Incrementing drops the counts of all other replicas.",
    edits: [[
      "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "return { [node]: (clock[node] ?? 0) + 1 };",
    ]],
  },
  increment_prunes: {
    fails: "knows-everybody",
    why: "An increment keeps only the last 20 replicas of a clock.",
    edits: [[
      "  return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "  return { ...Object.fromEntries(Object.entries(clock).slice(-20)), [node]: (clock[node] ?? 0) + 1 };",
    ]],
  },
  increment_starts_at_zero: {
    fails: "own-step",
    why: "A replica's first event sets its count to 0 instead of 1.",
    edits: [[
      "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "return { ...clock, [node]: node in clock ? clock[node] + 1 : 0 };",
    ]],
  },
  increment_stops_at_nine: {
    fails: "own-step",
    why: "Counts never exceed nine.",
    edits: [[
      "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "return { ...clock, [node]: Math.min(9, (clock[node] ?? 0) + 1) };",
    ]],
  },
  keeps_last_200_events: {
    fails: "merge-covers",
    why: "merge keeps at most 200 event names, so long histories lose events.",
    of: "variants/event_names",
    edits: [
      [
        "function eventName(node: string, position: number): string {",
        `const MAX_EVENTS = 200;

function eventName(node: string, position: number): string {`,
      ],
      [
        "return new Set([...one, ...other].sort());",
        "return new Set([...one, ...other].sort().slice(-MAX_EVENTS));",
      ],
    ],
  },
  lamport_clock: {
    fails: "concurrent",
    why: "It is a Lamport clock with a single number, so it also orders concurrent events.",
    edits: [[
      "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "return { time: (clock.time ?? 0) + 1 };",
    ]],
  },
  largest_count_decides: {
    fails: "concurrent",
    why: "It compares only the largest count of each clock.",
    edits: [[
      `  let isAhead = false;
  let isBehind = false;
  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }
  if (isAhead && isBehind) return "concurrent";
  if (isAhead) return "after";
  return isBehind ? "before" : "equal";`,
      `  const largest = (clock: Clock) => Math.max(0, ...Object.values(clock));
  if (largest(one) === largest(other)) return one === other ? "equal" : "concurrent";
  return largest(one) < largest(other) ? "before" : "after";`,
    ]],
  },
  merge_adds: {
    fails: "merge-idempotent",
    why: "Merging adds the counts, so events that both clocks know count twice.",
    edits: [[
      "merged[node] = Math.max(merged[node] ?? 0, count);",
      "merged[node] = (merged[node] ?? 0) + count;",
    ]],
  },
  merge_changes_first: {
    fails: "arguments-untouched",
    why: "Merging writes the larger counts into the first clock.",
    edits: [[
      "const merged: Record<NodeId, number> = { ...one };",
      "const merged = one as Record<NodeId, number>;",
    ]],
  },
  merge_counts_what_is_equal: {
    fails: "merge-idempotent",
    why: "If both clocks have the same count, merging adds 1 to it.",
    edits: [[
      "merged[node] = Math.max(merged[node] ?? 0, count);",
      "merged[node] = merged[node] === count ? count + 1 : Math.max(merged[node] ?? 0, count);",
    ]],
  },
  merge_distrusts_large_jumps: {
    fails: "merge-covers",
    why: "Merging ignores a count that is 100 or more ahead.",
    edits: [[
      "merged[node] = Math.max(merged[node] ?? 0, count);",
      "if (count < (merged[node] ?? 0) + 100) merged[node] = Math.max(merged[node] ?? 0, count);",
    ]],
  },
  merge_keeps_mine: {
    fails: "merge-covers",
    why: "Merging ignores the second clock.",
    edits: [[
      `  const merged: Record<NodeId, number> = { ...one };
  for (const [node, count] of Object.entries(other)) {
    merged[node] = Math.max(merged[node] ?? 0, count);
  }
  return merged;`,
      "  return { ...one };",
    ]],
  },
  merge_levels_everything: {
    fails: "merge-adds-nothing",
    why: "Merging sets all counts to the largest one.",
    edits: [[
      "  return merged;",
      `  const most = Math.max(0, ...Object.values(merged));
  for (const node of Object.keys(merged)) merged[node] = most;
  return merged;`,
    ]],
  },
  merge_loses_last: {
    fails: "merge-covers",
    why: "A merged clock has at most three names, so a fourth one pushes another out.",
    edits: [[
      `  }
  return merged;`,
      `  }
  if (Object.keys(merged).length > 3) delete merged[Object.keys(merged).sort()[0]];
  return merged;`,
    ]],
  },
  merge_own_keys_only: {
    fails: "merge-covers",
    why: "Merging ignores names that are missing in the first clock.",
    edits: [[
      "merged[node] = Math.max(merged[node] ?? 0, count);",
      "if (node in merged) merged[node] = Math.max(merged[node] ?? 0, count);",
    ]],
  },
  merge_prefers_mine: {
    fails: "happens-before",
    why:
      "If both clocks have a name, merging keeps the count of the first one, even if it is smaller.",
    edits: [[
      `  const merged: Record<NodeId, number> = { ...one };
  for (const [node, count] of Object.entries(other)) {
    merged[node] = Math.max(merged[node] ?? 0, count);
  }
  return merged;`,
      "  return { ...other, ...one };",
    ]],
  },
  merge_takes_smaller: {
    fails: "merge-covers",
    why: "Merging keeps the smaller count.",
    edits: [[
      "merged[node] = Math.max(merged[node] ?? 0, count);",
      "merged[node] = Math.min(merged[node] ?? count, count);",
    ]],
  },
  merge_takes_theirs: {
    fails: "merge-commutative",
    why:
      "If both clocks have a name, merging keeps the count of the second one, even if it is smaller.",
    edits: [[
      `  const merged: Record<NodeId, number> = { ...one };
  for (const [node, count] of Object.entries(other)) {
    merged[node] = Math.max(merged[node] ?? 0, count);
  }
  return merged;`,
      "  return { ...one, ...other };",
    ]],
  },
  merge_ticks: {
    fails: "merge-idempotent",
    why: "Merging adds 1 to the count of every replica in the second clock.",
    edits: [[
      `  }
  return merged;`,
      `  }
  for (const node of Object.keys(other)) merged[node]++;
  return merged;`,
    ]],
  },
  missing_is_nan: {
    fails: "happens-before",
    why:
      "The count of a missing name is undefined, and comparing that with a number is always false.",
    edits: [[
      "const difference = (one[node] ?? 0) - (other[node] ?? 0);",
      "const difference = one[node] - other[node];",
    ]],
  },
  names_hashed_to_slots: {
    fails: "knows-everybody",
    why: "It hashes names into 211 slots, so some replicas share a count.",
    edits: [[
      "  return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      `  const slot = [...node].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 211, 0);
  return { ...clock, [slot]: (clock[slot] ?? 0) + 1 };`,
    ]],
  },
  names_of_the_longer: {
    fails: "concurrent",
    why: "It compares only the names in the longer clock.",
    edits: [[
      "  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {",
      `  const [left, right] = [Object.keys(one), Object.keys(other)];
  for (const node of left.length > right.length ? left : right) {`,
    ]],
  },
  names_run_together: {
    fails: "concurrent",
    why: "Event names have no separator, so event 11 of n1 is also event 1 of n11.",
    of: "variants/event_names",
    edits: [["return `${node}:${position}`;", "return `${node}${position}`;"]],
  },
  new_name_sorted_by_number: {
    fails: "happens-before",
    why:
      "A new name is inserted in numeric order while the zipper expects text order, so equal names are not paired.",
    of: "variants/sorted_pairs_zipper",
    edits: [[
      "  return merge(clock, [[node, count + 1]]);",
      `  if (count > 0) return merge(clock, [[node, count + 1]]);
  const first: Entry = [node, 1];
  return [...clock, first].sort(([a], [b]) => Number(a.slice(1)) - Number(b.slice(1)));`,
    ]],
  },
  numbers_its_own_events: {
    fails: "nothing-shared",
    why: "The number of the last event is a variable of the module, so all clocks share it.",
    edits: [[
      `export function increment(clock: Clock, node: NodeId): Clock {
  return { ...clock, [node]: (clock[node] ?? 0) + 1 };`,
      `let events = 0;

export function increment(clock: Clock, node: NodeId): Clock {
  events++;
  return { ...clock, [node]: events };`,
    ]],
  },
  one_buffer_for_all: {
    fails: "nothing-shared",
    why: "Merging always returns the same object, so each merge changes earlier results.",
    edits: [[
      `export function merge(one: Clock, other: Clock): Clock {
  const merged: Record<NodeId, number> = { ...one };`,
      `const merged: Record<NodeId, number> = {};

export function merge(one: Clock, other: Clock): Clock {
  for (const node of Object.keys(merged)) delete merged[node];
  Object.assign(merged, one);`,
    ]],
  },
  one_clock_for_all: {
    fails: "arguments-untouched",
    why: "All clocks start as the same object, and incrementing changes it.",
    edits: [
      [
        `export function create(): Clock {
  return {};`,
        `const shared: Record<NodeId, number> = {};

export function create(): Clock {
  return shared;`,
      ],
      [
        "  return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
        `  const next = clock as Record<NodeId, number>;
  next[node] = (next[node] ?? 0) + 1;
  return next;`,
      ],
    ],
  },
  one_digit_names: {
    fails: "concurrent",
    why: "Names are cut to their first digit, so n1 and n12 share a count.",
    edits: [[
      "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "return { ...clock, [node.slice(0, 2)]: (clock[node.slice(0, 2)] ?? 0) + 1 };",
    ]],
  },
  own_keys_only: {
    fails: "concurrent",
    why: "It compares only the names in the first clock.",
    edits: [[
      "for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {",
      "for (const node of Object.keys(one)) {",
    ]],
  },
  prunes_quietest_replicas: {
    fails: "knows-everybody",
    why: "The ranking is cut after 128 rows, so the quietest replicas are forgotten.",
    of: "variants/ranking_by_count",
    edits: [
      [
        "function byRank([oneNode, oneCount]: Row, [otherNode, otherCount]: Row): number {",
        `const MAX_ROWS = 128;

function byRank([oneNode, oneCount]: Row, [otherNode, otherCount]: Row): number {`,
      ],
      ["return ranking;", "return ranking.slice(0, MAX_ROWS);"],
    ],
  },
  remembers_every_merge: {
    fails: "merge-adds-nothing",
    why: "Merging also adds everything that was ever merged before.",
    edits: [
      [
        `export function merge(one: Clock, other: Clock): Clock {
  const merged: Record<NodeId, number> = { ...one };`,
        `let known: Clock = {};

export function merge(one: Clock, other: Clock): Clock {
  const merged: Record<NodeId, number> = { ...known };
  for (const [node, count] of Object.entries(one)) {
    merged[node] = Math.max(merged[node] ?? 0, count);
  }`,
      ],
      [
        `  }
  return merged;`,
        `  }
  known = { ...merged };
  return merged;`,
      ],
    ],
  },
  room_for_sixteen: {
    fails: "concurrent",
    why: "A clock has only sixteen counts, so n17 shares one with n1.",
    edits: [
      [`import type { NodeId, Order } from "./api.ts";`, "const SLOTS = 16;"],
      [
        `/** How many events of each replica are known. A replica that is missing here counts as 0. */
export type Clock = Readonly<Record<NodeId, number>>;`,
        `/** How many events of each replica are known. */
export type Clock = readonly number[];`,
      ],
      ["return {};", "return Array(SLOTS).fill(0);"],
      [
        `export function increment(clock: Clock, node: NodeId): Clock {
  return { ...clock, [node]: (clock[node] ?? 0) + 1 };`,
        `export function increment(clock: Clock, node: string): Clock {
  const slot = Number(node.slice(1)) % SLOTS;
  return clock.with(slot, clock[slot] + 1);`,
      ],
      [
        `  const merged: Record<NodeId, number> = { ...one };
  for (const [node, count] of Object.entries(other)) {
    merged[node] = Math.max(merged[node] ?? 0, count);
  }
  return merged;`,
        "  return one.map((count, slot) => Math.max(count, other[slot]));",
      ],
      [
        `export function compare(one: Clock, other: Clock): Order {
  let isAhead = false;
  let isBehind = false;
  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }`,
        `export function compare(one: Clock, other: Clock): "before" | "after" | "equal" | "concurrent" {
  const isAhead = one.some((count, slot) => count > other[slot]);
  const isBehind = one.some((count, slot) => count < other[slot]);`,
      ],
    ],
  },
  same_object_is_equal: {
    fails: "irreflexive",
    why: "A clock is equal only to itself, and not to a copy with the same counts.",
    edits: [[
      `  return isBehind ? "before" : "equal";`,
      `  if (isBehind) return "before";
  return one === other ? "equal" : "concurrent";`,
    ]],
  },
  same_text_means_equal: {
    fails: "concurrent",
    why: "A shortcut joins names and counts without a separator, so different clocks look equal.",
    of: "variants/sorted_pairs_zipped",
    edits: [[
      "export function compare(one: Clock, other: Clock): Order {",
      `export function compare(one: Clock, other: Clock): Order {
  if (one.flat().join("") === other.flat().join("")) return "equal";`,
    ]],
  },
  shared_keys_only: {
    fails: "happens-before",
    why: "It compares only the names that both clocks have.",
    edits: [[
      "for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {",
      "for (const node of Object.keys(one).filter((name) => name in other)) {",
    ]],
  },
  strangers_are_concurrent: {
    fails: "concurrent",
    why:
      "Clocks are concurrent only if they have no name in common. Otherwise it compares their sums.",
    edits: [[
      `  let isAhead = false;
  let isBehind = false;
  for (const node of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = (one[node] ?? 0) - (other[node] ?? 0);
    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }
  if (isAhead && isBehind) return "concurrent";
  if (isAhead) return "after";
  return isBehind ? "before" : "equal";`,
      `  const sum = (clock: Clock) => Object.values(clock).reduce((total, count) => total + count, 0);
  const isStrange = Object.keys(one).every((node) => !(node in other));
  if (isStrange && sum(one) + sum(other) > 0) return "concurrent";
  if (sum(one) === sum(other)) return "equal";
  return sum(one) < sum(other) ? "before" : "after";`,
    ]],
  },
  strictly_less_everywhere: {
    fails: "happens-before",
    why:
      `It returns "before" only if every count is smaller, although one smaller count is enough.`,
    edits: [
      [
        "  let isBehind = false;",
        `  let isBehind = false;
  let isEqual = true;`,
      ],
      [
        `    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;
  }`,
        `    if (difference >= 0) isAhead = true;
    if (difference <= 0) isBehind = true;
    if (difference !== 0) isEqual = false;
  }
  if (isEqual) return "equal";`,
      ],
      [`return isBehind ? "before" : "equal";`, `return isBehind ? "before" : "concurrent";`],
    ],
  },
  swapped: {
    fails: "happens-before",
    why: `It returns "before" instead of "after", and the other way around.`,
    edits: [[
      `    if (difference > 0) isAhead = true;
    if (difference < 0) isBehind = true;`,
      `    if (difference < 0) isAhead = true;
    if (difference > 0) isBehind = true;`,
    ]],
  },
  throws_on_an_unknown_node: {
    fails: "no-exception",
    why: "Merging assumes that both clocks know the same nodes.",
    edits: [["Math.max(merged[node] ?? 0, count)", "Math.max(merged[node].valueOf(), count)"]],
  },
  two_digit_padding: {
    fails: "runs-on",
    why:
      "It pads counts to two digits and compares them as texts, so a count of 1,296 is smaller than 1,295.",
    of: "variants/order_from_merge",
    edits: [[
      `  if (one.length !== other.length) return one.length > other.length ? one : other;
  return one > other ? one : other;`,
      `  return one.padStart(2, "0") > other.padStart(2, "0") ? one : other;`,
    ]],
  },
  reports_conflicts_once: {
    fails: "nothing-shared",
    why:
      "compare remembers the conflicts that it has reported, and calls them equal the next time.",
    edits: [
      [
        "export function create()",
        "const reported = new Set<string>();\n\nexport function create()",
      ],
      [
        `  if (isAhead && isBehind) return "concurrent";`,
        `  if (isAhead && isBehind) {
    const conflict = JSON.stringify([one, other]);
    if (reported.has(conflict)) return "equal";
    reported.add(conflict);
    return "concurrent";
  }`,
      ],
    ],
  },
  two_large_counts_are_ordered: {
    fails: "runs-on",
    why: "Clocks with two counts above 200 are never concurrent.",
    edits: [[
      `  if (isAhead && isBehind) return "concurrent";`,
      `  const isLarge = Object.values(one).filter((count) => count > 200).length > 1;
  if (isAhead && isBehind && !isLarge) return "concurrent";`,
    ]],
  },
  unequal_sizes_are_concurrent: {
    fails: "happens-before",
    why: "Clocks with different numbers of names are always concurrent.",
    edits: [[
      `  if (isAhead && isBehind) return "concurrent";`,
      `  const length = (clock: Clock) => Object.keys(clock).length;
  if ((isAhead && isBehind) || length(one) !== length(other)) return "concurrent";`,
    ]],
  },
  wall_clock: {
    fails: "own-step",
    why: "It uses the wall clock, which differs between replicas and stands still here.",
    edits: [[
      "return { ...clock, [node]: (clock[node] ?? 0) + 1 };",
      "return { ...clock, [node]: Date.now() };",
    ]],
  },
  large_counts_never_tie: {
    fails: "runs-on",
    why:
      "Equal counts above 256 count as different, as with `is` in Python, so such a clock is before its own copy.",
    edits: [[
      "if (difference < 0)",
      "if (difference < 0 || (difference === 0 && one[node] > 256))",
    ]],
  },
} satisfies Mutants;
