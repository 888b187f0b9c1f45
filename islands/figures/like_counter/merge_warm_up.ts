import type { WarmUp } from "../../warm_ups/warm_up.ts";
import { type Counts, PHONES } from "./counts.ts";

function isCounts(value: unknown): value is Counts {
  return value instanceof Object && Object.getPrototypeOf(value) === Object.prototype &&
    Object.entries(value).every(([name, count]) =>
      PHONES.includes(name) && typeof count === "number"
    );
}

function writeMerge(loopBody: string): string {
  return `type Counts = Record<string, number>;

export function merge(mine: Counts, theirs: Counts) {
  const merged = { ...mine };
  for (const phone of Object.keys(theirs)) {
    ${loopBody}
  }
  return merged;
}`;
}

function writePythonMerge(loopBody: string): string {
  return `Counts = dict[str, int]

def merge(mine: Counts, theirs: Counts) -> Counts:
    merged = dict(mine)
    for phone in theirs:
        ${loopBody}
    return merged`;
}

export const MERGE_WARM_UP: WarmUp<[mine: Counts, theirs: Counts], Counts> = {
  name: "merge",
  function: {
    name: "merge",
    returns: 'a number for each phone, such as {"Ana": 2, "Ben": 1}',
    isResult: isCounts,
  },
  task: 'A phone holds counts such as `{"Ana": 2, "Ben": 1}`. ' +
    "When another phone's counts arrive, it keeps what `merge` returns. " +
    "Make every like count exactly once.",
  code: {
    typescript: {
      starter: writeMerge("merged[phone] = theirs[phone];"),
      solution: writeMerge(
        "const known = mine[phone] ?? 0;\n    merged[phone] = Math.max(known, theirs[phone]);",
      ),
    },
    python: {
      starter: writePythonMerge("merged[phone] = theirs[phone]"),
      solution: writePythonMerge(
        "known = mine.get(phone, 0)\n        merged[phone] = max(known, theirs[phone])",
      ),
      api: `from typing import Protocol

class Program(Protocol):
    def merge(self, mine: dict[str, int], theirs: dict[str, int]) -> dict[str, int]: ...
`,
    },
  },
  runStarter: (mine, theirs) => ({ ...mine, ...theirs }),
  // Each has all phones, so that it does not matter whether a merge writes missing counts as 0.
  examples: [
    {
      args: [{ Ana: 2, Ben: 1, Cem: 1 }, { Ana: 1 }],
      expected: { Ana: 2, Ben: 1, Cem: 1 },
      because: "That message is old news: Ana's two likes already include her first.",
    },
    {
      args: [{ Ana: 1, Ben: 1, Cem: 1 }, { Ben: 3 }],
      expected: { Ana: 1, Ben: 3, Cem: 1 },
      because: "Ben has given two more likes, which makes three.",
    },
    {
      args: [{ Ana: 1, Ben: 1 }, { Cem: 2 }],
      expected: { Ana: 1, Ben: 1, Cem: 2 },
      because: "This phone hasn't heard of Cem yet, so `mine` has no count for Cem.",
    },
    {
      args: [{ Ana: 4, Ben: 1, Cem: 2 }, { Ana: 2, Ben: 12, Cem: 2 }],
      expected: { Ana: 4, Ben: 12, Cem: 2 },
      because: "Each side knows about likes that the other doesn't.",
    },
    {
      args: [{}, { Ana: 3, Ben: 1, Cem: 2 }],
      expected: { Ana: 3, Ben: 1, Cem: 2 },
      because: "A new phone learns all counts from one message.",
    },
  ],
  whatToTry: "Now cut a phone off in the figure, and try to make it lose a like.",
  exercise: {
    slug: "gcounter",
    exports: { GCounter: "class" },
    programName: "GCounter",
    whatToTry: "Each phone now has a `GCounter` of yours. Cut links, and try to make it miscount.",
  },
};
