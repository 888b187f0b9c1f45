// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const STORE = `if (kind === "broadcast") this.causes.set(post, new Set(seen));`;
const CAUSES = "const causes = [...this.causes.get(post) ?? []];";
const SEE = "this.seen.set(node, seen.add(post));";
const MISSING = "const missing = causes.find((cause) => !seen.has(cause));";

export default {
  adds_bit_twice: {
    fails: "correct",
    why:
      "It adds the bit of a post instead of setting it, so a second delivery carries over into another post.",
    of: "variants/bit_per_post",
    edits: [[
      "this.seenBy.set(node, seen | this.bitOf(post));",
      "this.seenBy.set(node, seen + this.bitOf(post));",
    ]],
  },
  causes_in_64_bits: {
    fails: "correct",
    why:
      "The causes of a post are cut to 64 bits, so a missing cause after the 64th post goes unnoticed.",
    of: "variants/bit_per_post",
    edits: [[
      `if (kind === "broadcast") this.causesOf.set(post, seen);`,
      `if (kind === "broadcast") this.causesOf.set(post, BigInt.asUintN(64, seen));`,
    ]],
  },
  counts_every_delivery: {
    fails: "again",
    why: "Each delivery from another node raises the count, so a duplicate hides a missing post.",
    of: "variants/counts_per_author",
    edits: [[
      "counts.set(origin.author, Math.max(counts.get(origin.author) ?? 0, origin.position));",
      "if (origin.author !== node) counts.set(origin.author, (counts.get(origin.author) ?? 0) + 1);",
    ]],
  },
  duplicate_rewinds_count: {
    fails: "again",
    why: "A late duplicate lowers the count of its author, so a correct delivery is reported.",
    of: "variants/counts_per_author",
    edits: [[
      "counts.set(origin.author, Math.max(counts.get(origin.author) ?? 0, origin.position));",
      "counts.set(origin.author, origin.position);",
    ]],
  },
  echo_refreshes_causes: {
    fails: "again",
    why:
      "It records the causes again when the author gets its own post, so posts seen after writing count as causes.",
    of: "variants/bit_per_post",
    edits: [
      [
        "  private readonly seenBy = new Map<string, bigint>();",
        `  private readonly seenBy = new Map<string, bigint>();
  private readonly authors = new Map<string, string>();`,
      ],
      [
        `    if (kind === "broadcast") this.causesOf.set(post, seen);`,
        `    if (kind === "broadcast") this.authors.set(post, node);
    if (this.authors.get(post) === node) this.causesOf.set(post, seen & ~this.bitOf(post));`,
      ],
    ],
  },
  forgets_when_all_known_have_it: {
    fails: "correct",
    why:
      "It forgets the causes of a post once every node that it has heard of has seen it, so a node that was silent so far is not checked.",
    of: "variants/bit_per_post",
    edits: [[
      "    return undefined;",
      `    const isEverywhere = [...this.seenBy.values()].every((bits) => bits & this.bitOf(post));
    if (this.seenBy.size > 1 && isEverywhere) this.causesOf.delete(post);
    return undefined;`,
    ]],
  },
  last_64_causes: {
    fails: "correct",
    why: "Only the last 64 entries before a post are checked, so an old missing cause passes.",
    of: "variants/reads_authors_diary",
    edits: [
      [
        "export class Monitor {",
        `const LOOK_BACK = 64;

export class Monitor {`,
      ],
      [
        "return diary.slice(0, diary.indexOf(post));",
        "return diary.slice(0, diary.indexOf(post)).slice(-LOOK_BACK);",
      ],
    ],
  },
  no_copy: {
    fails: "read-later",
    why:
      "It stores the author's set of posts without copying it, so posts that the author reads later become causes, too.",
    edits: [[STORE, `if (kind === "broadcast") this.causes.set(post, seen);`]],
  },
  own_posts_unknown: {
    fails: "correct",
    why: "It forgets that users know the posts they wrote themselves.",
    edits: [[SEE, `this.seen.set(node, kind === "deliver" ? seen.add(post) : seen);`]],
  },
  author_order_only: {
    fails: "two-causes",
    why: "It checks only that posts of one author are delivered in order.",
    edits: [
      [
        "/** By node: the posts that its user has written or read. */",
        "private readonly written = new Map<NodeId, Set<string>>();",
      ],
      [
        STORE,
        `const own = this.written.get(node) ?? new Set();
    if (kind === "broadcast") {
      this.causes.set(post, new Set(own));
      this.written.set(node, own.add(post));
    }`,
      ],
    ],
  },
  newest_cause_only: {
    fails: "two-causes",
    why: "It checks only the post that the author had seen last.",
    edits: [[CAUSES, "const causes = [...this.causes.get(post) ?? []].slice(-1);"]],
  },
  oldest_cause_only: {
    fails: "two-causes",
    why: "It checks only the post that the author had seen first.",
    edits: [[CAUSES, "const causes = [...this.causes.get(post) ?? []].slice(0, 1);"]],
  },
  one_order_for_all: {
    fails: "concurrent",
    why: "It expects all nodes to deliver all posts in the order of writing.",
    edits: [[
      STORE,
      `if (kind === "broadcast") this.causes.set(post, new Set(this.causes.keys()));`,
    ]],
  },
  repeat_moves_to_end: {
    fails: "again",
    why: "A repeated post moves to the diary's end, which shifts other posts before old bookmarks.",
    of: "variants/bookmarks_in_diaries",
    edits: [[
      "    if (!diary.includes(post)) diary.push(post);",
      `    if (diary.includes(post)) diary.splice(diary.indexOf(post), 1);
    diary.push(post);`,
    ]],
  },
  repeat_moves_to_end_too: {
    fails: "correct",
    why: "A repeated delivery moves a post to the diary's end, so it stops being a cause.",
    of: "variants/reads_authors_diary",
    edits: [[
      "    this.diaries.set(node, [...diary, post]);",
      `    if (kind === "deliver" && this.authors.get(post) === node) return undefined;
    this.diaries.set(node, [...diary.filter((entry) => entry !== post), post]);`,
    ]],
  },
  stops_at_previous_own_post: {
    fails: "again",
    why: "Causes are checked back to the author's last post, whose echo hides what came before.",
    of: "variants/reads_authors_diary",
    edits: [[
      "    return diary.slice(0, diary.indexOf(post));",
      `    const past = diary.slice(0, diary.indexOf(post));
    const authors = past.map((entry) => this.authors.get(entry));
    return past.slice(Math.max(0, authors.lastIndexOf(this.authors.get(post))));`,
    ]],
  },
  throws_on_a_new_node: {
    fails: "no-exception",
    why: "It creates no set for a node's first event.",
    edits: [["this.seen.get(node) ?? new Set()", "this.seen.get(node)!"]],
  },
  twice_is_wrong: {
    fails: "again",
    why: "It reports a post that a node delivers again.",
    edits: [[
      MISSING,
      "const missing = seen.has(post) ? post : causes.find((cause) => !seen.has(cause));",
    ]],
  },
  any_cause_is_enough: {
    fails: "two-causes",
    why: "It accepts a delivery if the reader has seen at least one of the causes.",
    edits: [[
      MISSING,
      "const missing = causes.some((cause) => seen.has(cause)) ? undefined : causes[0];",
    ]],
  },
  somebody_has_seen_it: {
    fails: "answer-first",
    why: "It accepts a delivery if any reader has seen the causes.",
    edits: [[
      MISSING,
      `const all = [...this.seen.values()];
    const missing = causes.find((cause) => !all.some((each) => each.has(cause)));`,
    ]],
  },
  reads_count_only: {
    fails: "author-order",
    why:
      "It treats only the posts that an author has read as causes, and not the author's own posts.",
    edits: [
      [
        "/** By node: the posts that its user has written or read. */",
        "private readonly read = new Map<NodeId, Set<string>>();",
      ],
      [
        STORE,
        `const read = this.read.get(node) ?? new Set();
    if (kind === "broadcast") this.causes.set(post, new Set(read));
    else this.read.set(node, read.add(post));`,
      ],
    ],
  },
  searches_a_text: {
    fails: "correct",
    why: "It searches for an id in a text of all ids, so it finds p1 in p10.",
    edits: [[
      MISSING,
      "const missing = causes.find((cause) => ![...seen].join().includes(cause));",
    ]],
  },
  delivered_is_written: {
    fails: "again",
    why: "It takes the delivery of a user's own post for the moment at which she wrote it.",
    of: "variants/direct_causes",
    edits: [["if (!seen.includes(post)) ", ""]],
  },
} satisfies Mutants;
