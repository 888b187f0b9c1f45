// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  amount_identifies_the_order: {
    fails: "charged",
    why: "The bank treats two orders with the same amount as one.",
    edits: [[
      "this.charged.some(({ number }) => number === order.number)",
      "this.charged.some(({ cents }) => cents === order.cents)",
    ]],
  },
  another_charge_after_350_orders: {
    fails: "charged-once",
    why: "The bank looks for duplicates only in its last 350 lines, but a request may be older.",
    edits: [["this.charged.some(", "this.charged.slice(-350).some("]],
  },
  answer_before_save: {
    fails: "charged",
    why: "The bank confirms an order before it saves it, and may crash in between.",
    edits: [
      [
        '      this.context.save("charged", this.charged);\n' +
        "      this.context.apply(this.charged.length, order);\n",
        "      this.context.send(shop, order.number);\n" +
        '      this.context.save("charged", this.charged);\n' +
        "      this.context.apply(this.charged.length, order);\n" +
        "      return;\n",
      ],
    ],
  },
  answers_new_orders_only: {
    fails: "confirmed",
    why:
      "The bank answers only the first request. If that answer is lost, the shop never gets one.",
    edits: [[
      "      this.context.apply(this.charged.length, order);\n    }",
      "      this.context.apply(this.charged.length, order);\n    } else return;",
    ]],
  },
  any_answer_confirms_the_oldest: {
    fails: "paid-means-charged",
    why: "The shop assumes that each answer belongs to its oldest open order.",
    edits: [
      ["this.open.find(({ body }) => body.number === number)", "this.open[0]"],
      ["onMessage(_from: NodeId, number: string)", "onMessage(_from: NodeId, _number: string)"],
    ],
  },
  bank_confirms: {
    fails: "confirmed",
    why: "The bank replies to the customer directly, and the shop never does.",
    edits: [
      ["    this.context.reply(paid.id);\n", ""],
      [
        "for (const { body } of this.open) this.context.send(BANK, body);",
        "for (const command of this.open) this.context.send(BANK, command);",
      ],
      [
        "onMessage(shop: NodeId, order: Order)",
        "onMessage(shop: NodeId, { id, body: order }: Command)",
      ],
      [
        "    this.context.send(shop, order.number);",
        "    this.context.reply(id);\n    this.context.send(shop, order.number);",
      ],
    ],
  },
  bank_forgets: {
    fails: "charged-once",
    why: "The bank keeps the list in memory only, so a retry after a crash is charged again.",
    edits: [
      [`      this.context.save("charged", this.charged);\n`, ""],
      [
        `    this.charged = (this.context.load("charged") ?? []) as Order[];
    // The last one may have been saved, but not written into the books.
    this.charged.forEach((order, index) => this.context.apply(index + 1, order));`,
        `    this.lines = (this.context.load("lines") ?? 0) as number;`,
      ],
      [
        "  private charged: readonly Order[] = [];",
        "  private charged: readonly Order[] = [];\n  private lines = 0;",
      ],
      [
        "      this.context.apply(this.charged.length, order);",
        `      this.context.save("lines", ++this.lines);
      this.context.apply(this.lines, order);`,
      ],
    ],
  },
  bank_recognizes_the_last_only: {
    fails: "charged-once",
    why: "The bank compares a request only with the last order, but old requests may arrive late.",
    edits: [[
      "this.charged.some(({ number }) => number === order.number)",
      "this.charged.slice(-1).some(({ number }) => number === order.number)",
    ]],
  },
  charge_sent_before_line_is_saved: {
    fails: "charged-once",
    why:
      "The shop sends the charge before it saves the reserved line, so after a crash it reserves a second line.",
    of: "variants/reserve_a_blank_line",
    edits: [[
      `      payment.line = message.line;
      this.persist();
      this.ask(message.id, payment);`,
      `      payment.line = message.line;
      this.ask(message.id, payment);
      this.persist();`,
    ]],
  },
  charges_every_request: {
    fails: "charged-once",
    why: "The bank treats each retry as a new order.",
    edits: [["!this.charged.some(({ number }) => number === order.number)", "order.cents > 0"]],
  },
  charges_before_it_saves: {
    fails: "right-lines",
    why:
      "The bank charges an order before it saves it. After a crash in between, it uses the same line again.",
    edits: [[
      '      this.context.save("charged", this.charged);\n' +
      "      this.context.apply(this.charged.length, order);\n",
      "      this.context.apply(this.charged.length, order);\n" +
      '      this.context.save("charged", this.charged);\n',
    ]],
  },
  confirms_at_once: {
    fails: "paid-means-charged",
    why: "The shop tells its customer that the order is paid before it has asked the bank.",
    edits: [[
      "    this.open = [...this.open, command];",
      "    this.context.reply(command.id);\n    this.open = [...this.open, command];",
    ]],
  },
  confirms_what_it_sent: {
    fails: "paid-means-charged",
    why: "After sending a request twice, the shop assumes that it has arrived.",
    edits: [[
      `  onTimer(): void {
`,
      `  onTimer(): void {
    for (const { id } of this.open) this.context.reply(id);
`,
    ]],
  },
  does_not_resume: {
    fails: "charged",
    why:
      "After a restart, the shop does not send its open orders again until the next customer comes.",
    edits: [[
      "as Command[];\n    this.sendAll();",
      "as Command[];",
    ]],
  },
  empty_outbox_restarts_at_zero: {
    fails: "paid-means-charged",
    why:
      "A shop ignores a saved outbox that is empty and so loses its offset, and the bank takes its next order for a repeat.",
    of: "variants/stream_with_cumulative_acks",
    edits: [[
      "if (saved !== undefined) this.outbox = saved;",
      "if (saved?.commands.length) this.outbox = saved;",
    ]],
  },
  gives_up_after_250_attempts: {
    fails: "charged",
    why:
      "A shop stops asking after 250 attempts, so an order is never charged after an outage of four minutes.",
    of: "variants/bank_settles_journal_on_timer",
    edits: [
      [
        "const MAX_RETRY_MS = 900;",
        `const MAX_RETRY_MS = 900;
const MAX_ATTEMPTS = 250;`,
      ],
      [
        "    const attempt = this.attempts.get(number) ?? 0;",
        `    const attempt = this.attempts.get(number) ?? 0;
    if (attempt >= MAX_ATTEMPTS) return;`,
      ],
    ],
  },
  gives_up_after_five_tries: {
    fails: "charged",
    why: "The shop stops asking after five tries, although the bank may be away for longer.",
    edits: [
      [
        "  private open: readonly Command[] = [];",
        "  private open: readonly Command[] = [];\n  private tries = 0;",
      ],
      [
        "  onTimer(): void {\n    this.sendAll();",
        "  onTimer(): void {\n    if (++this.tries < 5) this.sendAll();",
      ],
      [
        "    this.open = [...this.open, command];",
        "    this.open = [...this.open, command];\n    this.tries = 0;",
      ],
    ],
  },
  idle_shop_expires: {
    fails: "charged-once",
    why:
      "The bank drops the counter of a shop that was silent for four minutes, so a later retry is charged again.",
    of: "variants/stream_with_cumulative_acks",
    edits: [
      [
        "const RETRY_MS = 200;",
        `const RETRY_MS = 200;
const SESSION_MS = 240_000;`,
      ],
      [
        "const known = this.books.chargedByShop.get(shop) ?? 0;",
        "const known = this.books.chargedByShop.get(shop) ?? offset;",
      ],
      [
        "    this.context.send(shop, { charged });",
        `    this.context.send(shop, { charged });
    this.context.setTimer(shop, SESSION_MS);`,
      ],
      [
        "  private chargeLastBatch(): void {",
        `  onTimer(shop: string): void {
    this.books.chargedByShop.delete(shop);
  }

  private chargeLastBatch(): void {`,
      ],
    ],
  },
  journaled_order_counts_as_charged: {
    fails: "paid-means-charged",
    why:
      "The bank confirms a journaled order at once unless it is in the current batch, although a crash may have lost the batch before it was charged.",
    of: "variants/bank_settles_journal_on_timer",
    edits: [[
      "      this.context.save(key, entry);",
      `      this.context.save(key, entry);
    } else if (!this.batch.has(order.number)) {
      this.context.send(shop, order.number);
      return;`,
    ]],
  },
  line_from_digits_of_shop_id: {
    fails: "right-lines",
    why:
      "The bank takes a shop's offset from the digits of its id, so two shops share lines when an id is above n9.",
    of: "variants/shops_own_interleaved_lines",
    edits: [
      [
        "const RETRY_MS = 300;",
        `const RETRY_MS = 300;
const MAX_NODES = 9;`,
      ],
      [
        `    const shops = this.context.peers;
    return serial * shops.length + shops.indexOf(shop) + 1;`,
        "    return serial * MAX_NODES + Number(shop.slice(1));",
      ],
    ],
  },
  never_asks_again: {
    fails: "charged",
    why: "The shop sends each request only once.",
    edits: [["  onTimer(): void {\n    this.sendAll();\n  }", "  onTimer(): void {}"]],
  },
  new_number_for_each_try: {
    fails: "right-lines",
    why: "Each retry has a new number, so the bank cannot recognize it.",
    edits: [
      [
        "  private open: readonly Command[] = [];",
        "  private open: readonly Command[] = [];\n  private tries = 0;",
      ],
      [
        "    for (const { body } of this.open) this.context.send(BANK, body);",
        `    for (const { body } of this.open) {
      this.context.send(BANK, { ...body, number: \`\${body.number}-\${++this.tries}\` });
    }`,
      ],
      [
        "body.number === number",
        "number.startsWith(`${body.number}-`)",
      ],
    ],
  },
  new_orders_postpone_retries: {
    fails: "charged",
    why: "Each new order sets the retry timer again, so a busy shop never repeats a lost request.",
    edits: [[
      'this.context.save("open", this.open);\n    this.sendAll();',
      'this.context.save("open", this.open);\n    this.context.send(BANK, command.body);\n' +
      '    this.context.setTimer("retry", RETRY_MS);',
    ]],
  },
  next_customer_replaces_the_last: {
    fails: "charged",
    why: "The shop remembers only one open order.",
    edits: [["    this.open = [...this.open, command];", "    this.open = [command];"]],
  },
  offset_and_queue_saved_apart: {
    fails: "paid-means-charged",
    why:
      "The shop saves its queue and its offset in two steps, so a crash renumbers the waiting orders.",
    of: "variants/numbered_stream_with_redo_batch",
    edits: [
      [
        `    this.outbox = (this.context.load("outbox") as Outbox | undefined) ?? this.outbox;`,
        `    this.outbox = {
      offset: (this.context.load("offset") as number | undefined) ?? 0,
      waiting: (this.context.load("waiting") as Command[] | undefined) ?? [],
    };`,
      ],
      [
        `    this.context.save("outbox", this.outbox);`,
        `    this.context.save("waiting", this.outbox.waiting);
    this.context.save("offset", this.outbox.offset);`,
      ],
    ],
  },
  one_order_for_each_shop: {
    fails: "charged",
    why: "The bank charges only the first order of each shop.",
    edits: [
      [
        "  private charged: readonly Order[] = [];",
        "  private charged: readonly Order[] = [];\n  private readonly shops = new Set<NodeId>();",
      ],
      [
        "    if (!this.charged.some(({ number }) => number === order.number)) {",
        "    if (!this.shops.has(shop)) {\n      this.shops.add(shop);",
      ],
    ],
  },
  only_first_page_is_saved: {
    fails: "right-lines",
    why:
      "The bank saves the size of a page instead of its end, so a restart after the first page reuses lines.",
    of: "variants/reserve_a_blank_line",
    edits: [[
      `this.context.save("endOfPage", this.endOfPage);`,
      `this.context.save("endOfPage", LINES_PER_PAGE);`,
    ]],
  },
  positions_restart_when_idle: {
    fails: "paid-means-charged",
    why:
      "A shop that restarts with an empty outbox counts from zero, so an old receipt fits a new order.",
    of: "variants/outbox_with_cumulative_receipts",
    edits: [[
      `    this.outbox = (this.context.load("outbox") as Outbox | undefined) ?? this.outbox;`,
      `    const saved = this.context.load("outbox") as Outbox | undefined;
    if (saved === undefined || saved.clicks.length === 0) return;
    this.outbox = saved;`,
    ]],
  },
  recovers_only_last_line: {
    fails: "paid-means-charged",
    why:
      "After a crash the bank charges only its last line again, although it saves whole batches.",
    of: "variants/outbox_with_cumulative_receipts",
    edits: [["this.chargeAfter(0);", "this.chargeAfter(Math.max(0, this.books.length - 1));"]],
  },
  recovery_off_by_one: {
    fails: "paid-means-charged",
    why:
      `The recovery treats line 1 as "no lines", so a crash during the very first charge loses it.`,
    of: "variants/bank_collects_and_settles",
    edits: [
      ["let line = 0;", "let line = 1;"],
      [
        "if (line > 0) this.context.apply(line, this.context.load(`line ${line}`) as Order);",
        "if (line > 1) this.context.apply(line, this.context.load(`line ${line}`) as Order);",
      ],
    ],
  },
  recovery_redoes_only_last_line: {
    fails: "paid-means-charged",
    why:
      "After a restart the bank rewrites only its last line, so the rest of an interrupted batch is never charged.",
    of: "variants/stream_with_cumulative_acks",
    edits: [[
      `    this.books = (this.context.load("books") as Books | undefined) ?? this.books;
    this.chargeLastBatch();`,
      `    this.books = (this.context.load("books") as Books | undefined) ?? this.books;
    const { lines, lastBatch } = this.books;
    if (lines > 0) this.context.apply(lines, lastBatch[lastBatch.length - 1]);`,
    ]],
  },
  recovery_saves_order_by_order: {
    fails: "confirmed",
    why:
      "At a restart, the shop places its open orders again one by one. Each saves the list so far, so another crash loses the rest.",
    edits: [[
      `    this.open = (this.context.load("open") ?? []) as Command[];
    this.sendAll();`,
      `    for (const command of (this.context.load("open") ?? []) as Command[]) this.onCommand(command);`,
    ]],
  },
  restart_reuses_end_of_block: {
    fails: "right-lines",
    why:
      "After a restart the bank continues at the last line of its block, which may already be in use.",
    of: "variants/shop_reserves_a_line_first",
    edits: [["this.nextLine = this.blockEnd + 1;", "this.nextLine = Math.max(this.blockEnd, 1);"]],
  },
  restart_with_empty_outbox_resets_serial: {
    fails: "right-lines",
    why:
      "A restarted shop restores its outbox only if it has open tickets, so after an idle crash it uses old serials again.",
    of: "variants/shops_own_interleaved_lines",
    edits: [[
      `    this.outbox = (this.context.load("outbox") as Outbox | undefined) ?? this.outbox;`,
      `    const saved = this.context.load("outbox") as Outbox | undefined;
    if (saved === undefined || saved.tickets.length === 0) return;
    this.outbox = saved;`,
    ]],
  },
  saves_before_it_replies: {
    fails: "confirmed",
    why:
      "The shop closes an order before it replies. After a crash in between, the customer gets no reply.",
    edits: [
      [
        `    // A crash before the save repeats the reply. The other way around, it would be lost.
    this.context.reply(paid.id);
`,
        "",
      ],
      [
        `    this.open = this.open.filter((command) => command !== paid);
    this.context.save("open", this.open);`,
        `    this.open = this.open.filter((command) => command !== paid);
    this.context.save("open", this.open);
    this.context.reply(paid.id);`,
      ],
    ],
  },
  saves_but_does_not_charge: {
    fails: "charged",
    why: "If the bank crashes between saving and charging, the order is never charged.",
    edits: [[
      `    // The last one may have been saved, but not written into the books.
    this.charged.forEach((order, index) => this.context.apply(index + 1, order));
`,
      "",
    ]],
  },
  shop_forgets: {
    fails: "charged",
    why: "The shop does not save its open orders, so a crash loses them.",
    edits: [[
      `    this.open = [...this.open, command];
    this.context.save("open", this.open);`,
      "    this.open = [...this.open, command];",
    ]],
  },
  throws_on_a_second_answer: {
    fails: "no-exception",
    why: "The shop assumes that the bank answers each order only once.",
    edits: [["=== number);\n    if (paid === undefined) return;", "=== number)!;"]],
  },
  timer_only_for_the_first: {
    fails: "charged",
    why:
      "The shop sets its timer only if a single order is open, so it does not repeat the requests for several.",
    edits: [
      [
        "    if (this.open.length > 0) this.context.setTimer",
        "    if (this.open.length === 1) this.context.setTimer",
      ],
    ],
  },
  finds_numbers_in_a_text: {
    fails: "paid-means-charged",
    why: "The bank takes order A1 for charged once it has charged A10.",
    edits: [["number === order.number", "number.includes(order.number)"]],
  },
  free_order_looks_new: {
    fails: "charged-once",
    why: "The bank looks up the price of an order, and takes 0 cents for no entry.",
    edits: [[
      "this.charged.some(({ number }) => number === order.number)",
      "this.charged.find(({ number }) => number === order.number)?.cents",
    ]],
  },
  waits_longer_and_longer: {
    fails: "charged",
    why: "The shop doubles its timeout each time, so it is late after a long outage.",
    edits: [
      [
        "  private open: readonly Command[] = [];",
        "  private open: readonly Command[] = [];\n  private waitMs = RETRY_MS;",
      ],
      ["[...this.open, command];", "[...this.open, command];\n    this.waitMs = RETRY_MS;"],
      [`"retry", RETRY_MS)`, `"retry", this.waitMs = Math.min(60_000, 2 * this.waitMs))`],
    ],
  },
  shop_charges: {
    fails: "right-lines",
    why: "The shop writes into the bank's books itself.",
    edits: [
      [
        "this.context.reply(paid.id);",
        "this.context.apply(1_000 + Math.floor(1e9 * this.context.random()), paid.body);",
      ],
      ["  load(key: string): unknown;", "  load(key: string): unknown;\n  random(): number;"],
    ],
  },
  journal_is_cleared_first: {
    fails: "right-lines",
    why:
      "After every eight orders, the bank moves its journal into an archive. It clears the journal first, so a crash in between loses them.",
    edits: [
      [
        '    this.charged = (this.context.load("charged") ?? []) as Order[];\n',
        `    const parts = ["archive", "journal"].map((key) => this.context.load(key) ?? []);
    this.charged = parts.flat() as Order[];
`,
      ],
      [
        '      this.context.save("charged", this.charged);\n',
        `      const { length } = this.charged;
      this.context.save("journal", this.charged.slice(length - length % 8));
      if (length % 8 === 0) this.context.save("archive", this.charged);
`,
      ],
    ],
  },
  remembers_two_thousand_requests: {
    fails: "charged-once",
    why: "The bank forgets an order after 2,000 requests, even if all its answers were lost.",
    edits: [
      ["readonly Order[] = [];", "readonly Order[] = [];\n  private requestCount = 0;"],
      ["if (!this.charged.some(", "if (++this.requestCount === 2_000 || !this.charged.some("],
    ],
  },
} satisfies Mutants;
