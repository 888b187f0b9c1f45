import assert from "node:assert/strict";
import * as fc from "fast-check";
import {
  createDraft,
  type Draft,
  editDraft,
  fingerprintDraft,
  isDraft,
  joinDrafts,
  mergeDrafts,
  NO_DRAFT,
  NUMBERED_WRITER,
} from "./draft.ts";

const listTexts = ({ versions }: Draft) => versions.map(({ text }) => text);
const typeOver = (draft: Draft, writer: string, text: string) =>
  editDraft(draft, { writer, text, replaced: [draft.versions[0]?.text] });
const numbered = (counter: number, text: string) =>
  createDraft({ writer: NUMBERED_WRITER, counter, text });

/** Each step is an edit of one of three copies, or a merge of another copy into it. */
const steps = fc.array(fc.tuple(fc.nat(2), fc.option(fc.nat(2), { freq: 2 })), { maxLength: 30 });

Deno.test("copies agree in any order of merges, on exactly the texts that nobody typed over", async () => {
  await fc.assert(fc.property(steps, (history) => {
    const copies = [NO_DRAFT, NO_DRAFT, NO_DRAFT];
    const [typed, replaced] = [new Set(), new Set()];
    for (const [step, [at, from]] of history.entries()) {
      if (from === null) {
        replaced.add(listTexts(copies[at])[0]);
        typed.add(`text ${step}`);
        copies[at] = typeOver(copies[at], `w${at}`, `text ${step}`);
      } else copies[at] = mergeDrafts(copies[at], copies[from]);
    }
    const [a, b, c] = copies;
    const merged = [a, b, c].reduce(mergeDrafts);

    assert.deepEqual(new Set(listTexts(merged)), typed.difference(replaced));
    assert.equal(fingerprintDraft([c, a, b, c, a].reduce(mergeDrafts)), fingerprintDraft(merged));
    assert.ok(isDraft(merged));
  }));
});

Deno.test("an edit of the first version stays the first beside a rival", () => {
  const stored = mergeDrafts(typeOver(NO_DRAFT, "a", "first"), typeOver(NO_DRAFT, "b", "rival"));

  assert.deepEqual(listTexts(mergeDrafts(stored, typeOver(stored, "c", "edited"))), [
    "edited",
    "rival",
  ]);
});

Deno.test("a draft forgets old writers, but none whose version it still has", () => {
  let draft = createDraft({ writer: "rival", counter: 1, text: "rival" });
  for (let page = 0; page < 600; page++) {
    const edit = { writer: `w${page}`, text: `${page}`, replaced: [`${page - 1}`] };
    draft = mergeDrafts(editDraft(draft, edit), draft);
  }

  assert.deepEqual(listTexts(draft), ["599", "rival"]);
  assert.ok(Object.keys(draft.seen).length <= 502 && isDraft(draft));
});

Deno.test("numbers order the versions of one learner, and not those of two", () => {
  assert.deepEqual(listTexts(mergeDrafts(numbered(5, "new"), numbered(3, "old"))), ["new"]);
  assert.deepEqual(listTexts(mergeDrafts(numbered(3, "one"), numbered(3, "two"))), ["one", "two"]);
  assert.deepEqual(listTexts(joinDrafts(numbered(5, "own"), numbered(3, "guest"))), [
    "own",
    "guest",
  ]);
  assert.deepEqual(listTexts(joinDrafts(numbered(3, "own"), numbered(5, "guest"))), [
    "own",
    "guest",
  ]);
});

Deno.test("isDraft() refuses anything that a merge could not handle", () => {
  const version = { writer: "a", counter: 2, text: "" };
  for (
    const value of [
      null,
      { versions: [null], seen: {} },
      { versions: [version], seen: null },
      { versions: [version], seen: { a: 1 } },
      { versions: [{ ...version, text: 1 }], seen: { a: 2 } },
      { versions: [], seen: { a: "2" } },
      { versions: [], seen: { constructor: 2 } },
    ]
  ) assert.equal(isDraft(value), false, JSON.stringify(value));
});
