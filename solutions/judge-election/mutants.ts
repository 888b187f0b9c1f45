// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const IGNORES_OTHERS = `if (message.type !== "AppendEntries") return undefined;`;
const PASSES_CLAIM = "this.onLeader(from, message.term)";
const SETS_LEADER = "this.leaders.set(term, leader);";
const REPORTS =
  "return leader === node ? undefined : `${leader} and ${node} both lead term ${term}`;";

export default {
  candidate_gives_up_reign: {
    fails: "correct",
    why: "A node that campaigns again for a term it led loses that reign, so a rival passes.",
    of: "variants/reigns_as_ranges_too",
    edits: [[
      "  observe({ from, message: { type, term } }: Event): string | undefined {",
      `  observe({ from, message: { type, term } }: Event): string | undefined {
    if (type === "RequestVote") {
      this.reigns = this.reigns.filter(({ leader, first }) => leader !== from || first < term);
    }`,
    ]],
  },
  forgets_deposed_leader: {
    fails: "old-term",
    why:
      "A leader that accepts another leader's entries loses its record, so a later rival in its term is missed.",
    of: "variants/terms_of_each_node",
    edits: [
      [
        "readonly message: { readonly type: string; readonly term: number };",
        "readonly message: { readonly type: string; readonly term: number; readonly success?: boolean };",
      ],
      [
        "  observe({ from, message }: Event): string | undefined {",
        `  observe({ from, message }: Event): string | undefined {
    if (message.success) this.termsLed.delete(from);`,
      ],
    ],
  },
  keeps_128_reigns: {
    fails: "correct",
    why: "Only the newest 128 reigns are kept, so a second leader of an old term passes.",
    of: "variants/reigns_as_ranges_too",
    edits: [
      [
        "export class Monitor {",
        `const MAX_REIGNS = 128;

export class Monitor {`,
      ],
      [
        "else this.reigns = [{ leader, first: term, last: term }, ...this.reigns];",
        "else this.reigns = [{ leader, first: term, last: term }, ...this.reigns].slice(0, MAX_REIGNS);",
      ],
    ],
  },
  keeps_eight_spans: {
    fails: "correct",
    why: "Only the eight newest spans are kept, so a second leader of an old term is missed.",
    of: "variants/spans_of_terms",
    edits: [
      [
        "export class Monitor {",
        `const MAX_SPANS = 8;

export class Monitor {`,
      ],
      [
        "    else this.spans.push({ leader: from, first: term, last: term });",
        `    else this.spans.push({ leader: from, first: term, last: term });
    if (this.spans.length > MAX_SPANS) this.spans.shift();`,
      ],
    ],
  },
  keeps_two_words: {
    fails: "correct",
    why: "Each node keeps only its two newest words, so terms that it led long ago are forgotten.",
    of: "variants/bitmap_per_node",
    edits: [[
      "    this.led.set(from, own.set(word, (own.get(word) ?? 0) | bit));",
      `    this.led.set(from, own.set(word, (own.get(word) ?? 0) | bit));
    if (own.size > 2) own.delete(Math.min(...own.keys()));`,
    ]],
  },
  old_term_is_not_recorded: {
    fails: "correct",
    why: "A term below the sender's own newest reign is not recorded, so its second leader passes.",
    of: "variants/reigns_as_ranges_too",
    edits: [[
      "  private record(leader: string, term: number): void {",
      `  private record(leader: string, term: number): void {
    if (this.reigns.some((reign) => reign.leader === leader && reign.last > term)) return;`,
    ]],
  },
  reign_spans_skipped_terms: {
    fails: "correct",
    why: "A re-elected leader's range grows over terms that it never led.",
    of: "variants/reigns_as_ranges",
    edits: [[
      `    const previous = this.reigns.find(({ last }) => last === term - 1);
    if (previous?.leader === from) previous.last = term;`,
      `    const previous = this.reigns.find(({ last }) => this.reigns.every((it) => it.last <= last));
    if (previous?.leader === from && previous.last < term) previous.last = term;`,
    ]],
  },
  reset_when_term_goes_back: {
    fails: "correct",
    why:
      "It takes a node that leads an older term than before for a fresh one and forgets which terms it has led.",
    of: "variants/bitmap_per_node",
    edits: [
      [
        "  private readonly led = new Map<string, Map<number, number>>();",
        `  private readonly led = new Map<string, Map<number, number>>();
  private readonly lastTerm = new Map<string, number>();`,
      ],
      [
        "    const own = this.led.get(from) ?? new Map<number, number>();",
        `    if (term < (this.lastTerm.get(from) ?? 0)) this.led.delete(from);
    this.lastTerm.set(from, term);
    const own = this.led.get(from) ?? new Map<number, number>();`,
      ],
    ],
  },
  says_nothing: {
    fails: "votes-for-all",
    why: "It never reports anything.",
    edits: [[REPORTS, "return undefined;"]],
  },
  one_leader_for_ever: {
    fails: "next-leader",
    why: "It remembers a single leader instead of one for each term.",
    edits: [[PASSES_CLAIM, "this.onLeader(from, 1)"]],
  },
  one_leader_at_a_time: {
    fails: "old-leader",
    why: "It reports the leader of an older term, although that one may not know the new term yet.",
    edits: [[
      REPORTS,
      "return leader === node && term >= Math.max(...this.leaders.keys()) ? undefined : node;",
    ]],
  },
  candidates_are_leaders: {
    fails: "candidates",
    why: "It treats a node that asks for votes as a leader.",
    edits: [[
      IGNORES_OTHERS,
      `if (!["AppendEntries", "RequestVote"].includes(message.type)) return undefined;`,
    ]],
  },
  any_message_is_a_leaders: {
    fails: "next-leader",
    why: "It looks only at the term of a message, and not at its type.",
    edits: [[IGNORES_OTHERS, ""]],
  },
  once_is_enough: {
    fails: "long-term",
    why: "It reports a leader that repeats its message.",
    edits: [
      ["this.leaders.get(term) ?? node", "this.leaders.get(term)"],
      [SETS_LEADER, "this.leaders.set(term, node);"],
      [REPORTS, "return leader === undefined ? undefined : node;"],
    ],
  },
  sign_bit_missed: {
    fails: "correct",
    why:
      `It tests a bit with "above 0", which fails for the sign bit, so terms 31, 63 and so on are not checked.`,
    of: "variants/bitmap_per_node",
    edits: [[
      "const hasLed = ((words.get(word) ?? 0) & bit) !== 0;",
      "const hasLed = ((words.get(word) ?? 0) & bit) > 0;",
    ]],
  },
  throws_on_a_new_term: {
    fails: "no-exception",
    why: "It assumes that it already knows the leader of every term.",
    edits: [["this.leaders.get(term) ?? node", "this.leaders.get(term)!.toString()"]],
  },
  votes_count: {
    fails: "votes-twice",
    why: "It reports a node that votes for two candidates, even if only one of them leads.",
    edits: [
      [IGNORES_OTHERS, `if (message.type !== "RequestVoteReply" || !message.voteGranted) return;`],
      ["observe({ from, message }: Event)", "observe({ from, to, message }: Event)"],
      [PASSES_CLAIM, "this.onLeader(to, 1000 * message.term + Number(from.slice(1)))"],
    ],
  },
  newest_term_only: {
    fails: "old-term",
    why: "It forgets the leaders of old terms when a new term has one.",
    edits: [[
      SETS_LEADER,
      "if (!this.leaders.has(term)) this.leaders.clear();\n    this.leaders.set(term, leader);",
    ]],
  },
  terms_in_a_row: {
    fails: "correct",
    why: "It reports a term whose predecessor had no leader.",
    edits: [[
      REPORTS,
      "return leader === node && (term === 1 || this.leaders.has(term - 1)) ? undefined : node;",
    ]],
  },
  newest_term_of_each_node: {
    fails: "old-term",
    why: "It remembers only the newest term of each node.",
    edits: [
      ["new Map<number, NodeId>()", "new Map<NodeId, number>()"],
      [
        "this.leaders.get(term) ?? node",
        "[...this.leaders].find(([other, led]) => other !== node && led === term)?.[0] ?? node",
      ],
      [SETS_LEADER, "this.leaders.set(node, term);"],
    ],
  },
  forgets_after_an_election: {
    fails: "old-term",
    why: "It forgets all leaders whenever a node asks for votes.",
    edits: [[
      IGNORES_OTHERS,
      `if (message.type === "RequestVote") this.leaders.clear();\n    ${IGNORES_OTHERS}`,
    ]],
  },
  reports_the_second_message: {
    fails: "votes-for-all",
    why: "It reports two leaders of a term only when the sender has changed twice.",
    edits: [
      [SETS_LEADER, "this.leaders.set(term, node);"],
      [REPORTS, "return leader === node || ++this.changes < 2 ? undefined : node;"],
      [
        "private readonly leaders =",
        "private changes = 0;\n  private readonly leaders =",
      ],
    ],
  },
  waits_for_three: {
    fails: "half",
    why: "It reports a term only when three nodes have led it.",
    edits: [
      ["new Map<number, NodeId>()", "new Map<number, Set<NodeId>>()"],
      ["this.leaders.get(term) ?? node", "this.leaders.get(term) ?? new Set()"],
      [SETS_LEADER, "this.leaders.set(term, leader.add(node));"],
      [REPORTS, "return leader.size < 3 ? undefined : node;"],
    ],
  },
  by_receiver: {
    fails: "old-term",
    why: "It remembers the receiver of a message instead of the sender.",
    edits: [["observe({ from, message }: Event)", "observe({ to: from, message }: Event)"]],
  },
  one_receiver_at_a_time: {
    fails: "forgets-vote",
    why:
      "It compares only leaders that write to the same node, so it reports a later message of the second leader.",
    edits: [
      ["observe({ from, message }: Event)", "observe({ from, to, message }: Event)"],
      [PASSES_CLAIM, "this.onLeader(from, 1000 * message.term + Number(to.slice(1)))"],
    ],
  },
  one_digit_per_node: {
    fails: "correct",
    why: "It compares the first digits of node ids, so it takes n1 and n11 for one node.",
    edits: [["leader === node ?", "leader[1] === node[1] ?"]],
  },
  word_index_in_a_byte: {
    fails: "correct",
    why: "The index of a word is cut to one byte, so terms that are 8,192 apart share a bit.",
    of: "variants/bitmap_per_node",
    edits: [["const word = Math.floor(term / 32);", "const word = (term >> 5) & 0xff;"]],
  },
} satisfies Mutants;
