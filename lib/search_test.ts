import assert from "node:assert/strict";
import MiniSearch from "minisearch";
import { cutSnippet, findHits, HITS_MAX, INDEX_OPTIONS } from "./search.ts";

const flat = (pieces: ReturnType<typeof cutSnippet>) =>
  pieces.map(({ text, isMatch }) => isMatch ? `<${text}>` : text).join("");

Deno.test("cutSnippet() marks whole words, in any case", () => {
  assert.equal(
    flat(cutSnippet("A quorum. Quorums, and two Quorum leases.", ["quorum"])),
    "A <quorum>. Quorums, and two <Quorum> leases.",
  );
});

Deno.test("cutSnippet() cuts between words, and marks the cut", () => {
  const text = `${"before ".repeat(30)}needle ${"after ".repeat(60)}`.trim();
  const snippet = flat(cutSnippet(text, ["needle"]));

  assert.match(snippet, /^… (?:before )+<needle> (?:after )+…$/);
  assert.ok(snippet.length < 200, String(snippet.length));
});

Deno.test("cutSnippet() starts at the beginning if only a heading contains the words", () => {
  assert.equal(flat(cutSnippet("Short text.", ["needle"])), "Short text.");
  assert.equal(flat(cutSnippet("", ["needle"])), "");
});

Deno.test("cutSnippet() marks no word at the cut", () => {
  const pieces = cutSnippet(`needle ${"x".repeat(170)} needle needle`, ["needle"]);

  assert.equal(flat(pieces), `<needle> ${"x".repeat(170)} …`);
  assert.ok(pieces.every(({ text }) => text !== ""));
});

function createIndex(passages) {
  const index = new MiniSearch(INDEX_OPTIONS);
  index.addAll(passages.map((passage) => ({ title: "", heading: "", text: "", ...passage })));
  return index;
}

const index = createIndex([
  { id: "/chapter/lease", title: "Leases", text: "A fencing token keeps a sleeper out." },
  { id: "/chapter/lock", title: "Fencing", text: "What a lock promises." },
  {
    id: "/chapter/log#state",
    text: "Raft has a log.\nIts commit index grows.\nSo does `lastApplied`.",
  },
  { id: "/chapter/vote", text: "Two-phase commit needs no election. 3f + 1 nodes are enough." },
  {
    id: "/glossary#two-phase-commit",
    heading: "two-phase commit",
    also: ["2PC"],
    see: "/chapter/vote",
  },
]);
const findPaths = (query) => findHits(index, query).map(({ path }) => path);

Deno.test("findHits() ranks a title above a text, and all words above some", () => {
  assert.deepEqual(findPaths("fencing"), ["/chapter/lock", "/chapter/lease"]);
  assert.deepEqual(findPaths("fencing token sleeper"), ["/chapter/lease", "/chapter/lock"]);
});

Deno.test("findHits() gives the same results however a query is phrased or spelled", () => {
  for (
    const [plain, ...others] of [
      ["fencing token", "The purpose of a fencing token?", "fenced tokens", "fencing tok"],
      ["fencing token", "fensing token", "fecning token", "fencing tokn", "fencing token zyzzyva"],
      ["election", "elected", "elction", "electio"],
      ["commit index", "commitIndex", "commit_index"],
      ["last applied", "lastApplied", "last_applied"],
      ["3f + 1", "3f+1"],
    ]
  ) {
    assert.notDeepEqual(findPaths(plain), []);
    for (const query of others) assert.deepEqual(findPaths(query), findPaths(plain), query);
  }
  assert.deepEqual(findPaths("lot"), []);
  assert.deepEqual(findPaths("?"), []);
});

Deno.test("findHits() knows the glossary's synonyms", () => {
  const section = findHits(index, "does 2pc need anything").find(({ path }) =>
    path === "/chapter/vote"
  );

  assert.match(flat(section.snippet), /^<Two>-<phase> <commit> <needs>/);
});

Deno.test("findHits() answers a glossary term with the section that explains it, and its entry", () => {
  const skews = createIndex([
    { id: "/chapter/clocks", title: "Clock skew", text: "With skew, a later write loses." },
    { id: "/chapter/past#anomalies", text: "This is write skew." },
    { id: "/glossary#write-skew", heading: "write skew", also: [], see: "/chapter/past" },
  ]);

  assert.deepEqual(findHits(skews, "what is write skew?").map(({ path }) => path), [
    "/chapter/past#anomalies",
    "/glossary#write-skew",
    "/chapter/clocks",
  ]);
  assert.equal(findHits(skews, "skew of a later write")[0].path, "/chapter/clocks");
});

Deno.test("a hit opens and quotes the paragraph that matches best", () => {
  const [hit] = findHits(index, "does Raft's commitIndex grow?");

  assert.equal(hit.href, "/chapter/log#state-paragraph-2");
  assert.equal(flat(hit.snippet), "Its <commit> <index> <grows>.");
  assert.equal(findHits(index, "raft")[0].href, "/chapter/log#state");
});

Deno.test("findHits() keeps a long task from crowding out a section, and limits its results", () => {
  const stages = Array.from(
    { length: 20 },
    (_, n) => ({ id: `/exercises/a#${n}`, text: "vote vote" }),
  );
  const hits = findHits(
    createIndex([...stages, { id: "/chapter/b", text: "a vote counts" }]),
    "vote",
  );

  assert.equal(hits.length, HITS_MAX);
  assert.ok(hits.slice(0, 2).some(({ path }) => path === "/chapter/b"));
});
