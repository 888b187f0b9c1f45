// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const ORDER = "const order = `order ${number} of ${shop}`;";
const HEAD = "observe({ kind, shop, number }: Event)";
const ADD = `if (kind === "charge") this.charged.add(order);`;
const TWICE = `if (kind === "charge" && isCharged)`;
const EARLY = `if (kind === "confirm" && !isCharged)`;

export default {
  audits_by_amount: {
    fails: "retries",
    why: "A double charge is found by the amount paid, so a free order can be charged twice.",
    of: "variants/audits_order_file",
    edits: [[
      `if (charges > 1) return "is charged twice";`,
      `if (charges * event.cents > event.cents) return "is charged twice";`,
    ]],
  },
  clears_after_advance: {
    fails: "retries",
    why:
      "The set is cleared whenever the watermark moves, so a charge beyond a second gap is forgotten.",
    of: "variants/watermark_and_gaps",
    edits: [[
      "    while (this.above.delete(this.watermark + 1)) this.watermark += 1;",
      `    if (order !== this.watermark + 1) return;
    while (this.above.has(this.watermark + 1)) this.watermark += 1;
    this.above.clear();`,
    ]],
  },
  closes_confirmed_orders: {
    fails: "retries",
    why:
      "A confirmed order is closed and its later events are skipped, so a second charge after the confirmation is missed.",
    of: "variants/watermark_and_gaps",
    edits: [
      [
        "  private readonly ledgers = new Map<string, Ledger>();",
        `  private readonly ledgers = new Map<string, Ledger>();
  private readonly closed = new Set<string>();`,
      ],
      [
        "    const ledger = this.ledgers.get(shop) ?? new Ledger();",
        `    if (this.closed.has(\`\${shop}:\${number}\`)) return undefined;
    if (kind === "confirm") this.closed.add(\`\${shop}:\${number}\`);
    const ledger = this.ledgers.get(shop) ?? new Ledger();`,
      ],
    ],
  },
  confirm_moves_watermark: {
    fails: "confirmed-again",
    why: "A confirmation moves the watermark up to its order, so earlier orders count as charged.",
    of: "variants/watermark_and_gaps",
    edits: [
      [
        "  charge(order: number): void {",
        `  settle(order: number): void {
    this.watermark = Math.max(this.watermark, order);
  }

  charge(order: number): void {`,
      ],
      [
        `    }
    if (kind === "charge") {`,
        `    }
    if (kind === "confirm") ledger.settle(number);
    if (kind === "charge") {`,
      ],
    ],
  },
  file_holds_32_events: {
    fails: "retries",
    why: "A file keeps its last 32 events, so many retries push the charge out.",
    of: "variants/audits_order_file",
    edits: [
      [
        "export class Monitor {",
        `const MAX_EVENTS = 32;

export class Monitor {`,
      ],
      [
        "const file = [...(this.files.get(order) ?? []), { ...event }];",
        "const file = [...(this.files.get(order) ?? []), { ...event }].slice(-MAX_EVENTS);",
      ],
    ],
  },
  free_order_needs_no_charge: {
    fails: "retries",
    why: "An order of 0 cents may be confirmed without a charge.",
    of: "variants/highest_and_gaps",
    edits: [[
      `if (kind === "confirm" && !book.isCharged(number)) {`,
      `if (kind === "confirm" && event.cents > 0 && !book.isCharged(number)) {`,
    ]],
  },
  gives_up_on_old_gap: {
    fails: "retries",
    why: "After 128 later charges the mark skips a gap, so that order counts as charged.",
    of: "variants/watermark_and_islands",
    edits: [
      [
        "class Charges {",
        `const MAX_ABOVE = 128;

class Charges {`,
      ],
      [
        "    this.above.add(number);",
        `    this.above.add(number);
    if (this.above.size > MAX_ABOVE) this.mark += 1;`,
      ],
    ],
  },
  late_charge_lowers_highest: {
    fails: "retries",
    why: "A late charge sets the highest number back, so later orders count as uncharged again.",
    of: "variants/highest_and_gaps",
    edits: [["this.highest = Math.max(this.highest, number);", "this.highest = number;"]],
  },
  number_is_enough: {
    fails: "two-shops",
    why: "It treats orders with the same number as one, although they come from different shops.",
    edits: [[ORDER, "const order = `order ${number}`;"]],
  },
  one_confirm_between_charges: {
    fails: "confirmed-again",
    why:
      "The pattern allows at most one confirmation between two charges, so a double charge after two confirmations is missed.",
    of: "variants/story_as_pattern",
    edits: [[`const CHARGED_TWICE = /\\$.*\\$/;`, `const CHARGED_TWICE = /\\$r*!?r*\\$/;`]],
  },
  only_one_gap_per_jump: {
    fails: "confirmed-again",
    why:
      "A charge that jumps ahead marks only the order just below it as a gap, so the other skipped orders count as charged.",
    of: "variants/watermark_and_stragglers",
    edits: [[
      "for (let skipped = book.highest + 1; skipped < number; skipped += 1) book.gaps.add(skipped);",
      "if (number > book.highest + 1) book.gaps.add(number - 1);",
    ]],
  },
  price_is_enough: {
    fails: "same-price",
    why: "It treats a shop's orders with the same price as one.",
    edits: [[HEAD, "observe({ kind, shop, cents: number }: Event)"]],
  },
  requests_are_charges: {
    fails: "retries",
    why: "It reports a request that arrives again.",
    edits: [
      [ADD, `if (kind === "request") this.charged.add(order);`],
      [TWICE, `if (kind === "request" && isCharged)`],
    ],
  },
  confirmed_once: {
    fails: "confirmed-again",
    why: "It reports a shop that confirms an order again.",
    edits: [[
      EARLY,
      `const wasConfirmed = this.charged.has(order + "?");
    if (kind === "confirm") this.charged.add(order + "?");
    if (kind === "confirm" && (!isCharged || wasConfirmed))`,
    ]],
  },
  done_means_forgotten: {
    fails: "late-request",
    why: "It forgets an order once it is confirmed, so it misses a later second charge.",
    edits: [[
      EARLY,
      `if (kind === "confirm") this.charged.delete(order);\n    ${EARLY}`,
    ]],
  },
  double_charges_only: {
    fails: "too-early",
    why: "It ignores confirmations.",
    edits: [[EARLY, `if (kind === "order" && isCharged)`]],
  },
  confirmations_only: {
    fails: "after-a-crash",
    why: "It ignores a second charge.",
    edits: [[TWICE, `if (kind === "order" && isCharged)`]],
  },
  ordered_is_charged: {
    fails: "too-early",
    why: "It accepts the confirmation of any order that exists, even if it was never charged.",
    edits: [
      [
        EARLY,
        `if (kind === "order") this.charged.add(order + "!");
    if (kind === "confirm" && !this.charged.has(order + "!"))`,
      ],
    ],
  },
  compares_sums: {
    fails: "same-price",
    why:
      "It only counts. It reports more charges than orders, and confirmations before the first charge.",
    edits: [
      [
        "private readonly charged = new Set<string>();",
        "private orders = 0;\n  private charges = 0;",
      ],
      [ORDER, `if (kind === "order") this.orders++;`],
      ["const isCharged = this.charged.has(order);", `if (kind === "charge") this.charges++;`],
      [ADD, `const order = number;`],
      [TWICE, "if (this.charges > this.orders)"],
      [EARLY, `if (kind === "confirm" && this.charges === 0)`],
    ],
  },
  shop_by_first_digit: {
    fails: "retries",
    why: "Identifies a shop by the first digit of its name, so it mixes up n11 and n100.",
    of: "variants/highest_and_gaps",
    edits: [
      [
        "private readonly books = new Map<string, Book>();",
        "private readonly books = new Map<number, Book>();",
      ],
      [
        `    const book = this.books.get(shop) ?? new Book();
    this.books.set(shop, book);`,
        `    const shopNumber = Number(shop[1]);
    const book = this.books.get(shopNumber) ?? new Book();
    this.books.set(shopNumber, book);`,
      ],
    ],
  },
  throws_without_its_set: {
    fails: "no-exception",
    why: "It declares the set of charged orders, but never creates it.",
    edits: [["charged = new Set<string>()", "charged!: Set<string>"]],
  },
  unconfirmed_charges: {
    fails: "retries",
    why: "It reports a second order that is charged before the first one is confirmed.",
    edits: [
      [
        TWICE,
        `if (kind === "confirm") this.charged.delete("open");
    const isOpen = this.charged.has("open");
    if (kind === "charge") this.charged.add("open");
    if (kind === "charge" && (isCharged || isOpen))`,
      ],
    ],
  },
  no_separator: {
    fails: "retries",
    why: "It joins shop and number without a separator, so it mixes up orders of n2 and n21.",
    edits: [[ORDER, "const order = shop + number;"]],
  },
  remembers_twenty_orders: {
    fails: "retries",
    why: "It forgets the oldest order when it has more than 20.",
    edits: [[
      ADD,
      `${ADD}\n    if (this.charged.size > 20) this.charged.delete([...this.charged][0]);`,
    ]],
  },
  high_numbers_never_repeat: {
    fails: "retries",
    why:
      "Equal order numbers above 256 count as different, as with `is` in Python, so a second charge is missed there.",
    edits: [[`kind === "charge" && isCharged`, `kind === "charge" && isCharged && number <= 256`]],
  },
} satisfies Mutants;
