/** What the search finds in the real course. Requires `deno task build`. */
import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { findHits } from "@/lib/search.ts";
import { loadSearchIndex } from "@/server/chapter/search_index.ts";
import { listTerms } from "@/server/chapter/sections.ts";

const INDEX_BYTES_MAX = 210_000;

const index = await loadSearchIndex();
const findPages = (query) => findHits(index, query).map(({ path }) => path.split("#")[0]);

Deno.test("a plain question opens the lesson on its subject", () => {
  const lessons = {
    "why do we need an odd number of servers": "raft-members",
    "what went wrong at github": "split-brain",
    "how do I split data over many machines": "sharding",
    "how many traitors can be tolerated": "byzantine-generals",
    "how do I avoid charging a customer twice": "unknown-outcome",
    "my order vanished after the standby took over": "failover",
    "why do deleted things keep coming back": "crdt-operations",
    "What is the purpose of a fencing token?": "leader-reads",
    "how does Lifeguard work": "gossip-membership",
  };

  for (const [question, slug] of Object.entries(lessons)) {
    assert.equal(findPages(question)[0], `/chapter/${slug}`, question);
  }
});

Deno.test("every name in the glossary finds its entry among the first two hits", async () => {
  const missed = (await listTerms()).flatMap(({ id, term, also }) =>
    [term, ...also].filter((name) =>
      !findHits(index, name).slice(0, 2).some(({ path }) => path === `/glossary#${id}`)
    )
  );

  assert.deepEqual(missed, []);
});

Deno.test(`the index has at most ${INDEX_BYTES_MAX} bytes, gzipped`, async () => {
  const { length } = gzipSync(await Deno.readFile("_fresh/content/search.json"));

  assert.ok(length <= INDEX_BYTES_MAX, `${length} bytes`);
});
