// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_zero: {
    fails: "refuses",
    why: "It accepts the quantity 0.",
    edits: [
      ["1 <= quantity", "0 <= quantity"],
    ],
  },
  adopts_what_it_was_given: {
    fails: "nothing-shared",
    why:
      "A replica that has removed nothing keeps the other replica's set of removed tags, and then both change it.",
    edits: [
      ["set(self.removed)", "self.removed"],
      [
        "        self.removed |=",
        "        self.removed = self.removed or state.removed\n        self.removed |=",
      ],
    ],
  },
  merge_toggles_tombstones: {
    fails: "merge-idempotent",
    why:
      "Merging takes the symmetric difference of the removed tags, so a duplicate undoes a remove.",
    edits: [
      ["self.removed |=", "self.removed ^="],
    ],
  },
  names_as_text: {
    fails: "names-apart",
    why: 'Names are converted to text, so 1 and "1" become one article.',
    edits: [
      ["sku = added.sku", "sku = str(added.sku)"],
    ],
  },
  numbers_begin_anew: {
    fails: "survives-restart",
    why:
      "The number of the next tag starts at 1 again after a crash, so an old tombstone hides the next add.",
    edits: [
      [
        "self.id = id\n",
        `self.id = id
        self.count = 0
`,
      ],
      [
        `        # Counted from what is known, so that a restart goes on where it was.
        prefix = f"{self.id} "
        mine = sum(tag.startswith(prefix) for tag in self.added)
        self.added[f"{prefix}{mine + 1}"] = Added(sku, quantity)`,
        '        self.count += 1\n        self.added[f"{self.id} {self.count}"] = Added(sku, quantity)',
      ],
    ],
  },
  one_cart_for_all: {
    fails: "nothing-shared",
    why: "The removed tags are a variable of the module, so all replicas in a process share them.",
    edits: [
      [
        "class Cart:",
        `everywhere: set[str] = set()


class Cart:`,
      ],
      ["self.removed: set[str] = set()", "self.removed = everywhere"],
    ],
  },
  reading_tidies_up: {
    fails: "reading",
    why:
      "Reading the contents deletes removed adds and their tombstones, so an old state brings them back.",
    edits: [
      [
        "        return contents",
        `        for tag in self.removed & self.added.keys():
            del self.added[tag]
            self.removed.remove(tag)
        return contents`,
      ],
    ],
  },
  refuses_largest_quantity: {
    fails: "no-exception",
    why: "It rejects the largest valid quantity.",
    edits: [
      ["quantity <= QUANTITY_MAX", "quantity < QUANTITY_MAX"],
    ],
  },
  removed_for_ever: {
    fails: "takes-it-again",
    why:
      "It remembers removed articles by name, so they can never be added again. This is a two-phase set.",
    edits: [
      [
        `        for tag, added in self.added.items():
            if added.sku == sku:
                self.removed.add(tag)`,
        "        self.removed.add(repr(sku))",
      ],
      ["if tag not in self.removed", "if repr(added.sku) not in self.removed"],
    ],
  },
  tag_is_the_replica: {
    fails: "holds-alone",
    why: "Each replica has a single tag, so a second add overwrites the first.",
    edits: [
      [
        `        # Counted from what is known, so that a restart goes on where it was.
        prefix = f"{self.id} "
        mine = sum(tag.startswith(prefix) for tag in self.added)
        self.added[f"{prefix}{mine + 1}"] = Added(sku, quantity)`,
        "        self.added[self.id] = Added(sku, quantity)",
      ],
    ],
  },
} satisfies Mutants;
