import assert from "node:assert/strict";
import { REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import { type Choices, findPrograms } from "./find_programs.ts";

const [RAFT_SLUG] = REAL_RAFT_SLUGS;

/** Returns the sources of store and Raft, given the programs in folders and on the site. */
async function find(
  local: Record<string, string>,
  onSite: Record<string, string>,
  choices: Choices = {},
) {
  const cwd = await Deno.makeTempDir();
  const fetchProgram = (slug: string) =>
    Promise.resolve(
      slug in onSite
        ? { source: onSite[slug], language: "typescript", origin: "" } as const
        : undefined,
    );
  try {
    for (const [slug, source] of Object.entries(local)) {
      await Deno.mkdir(`${cwd}/${slug}`);
      await Deno.writeTextFile(`${cwd}/${slug}/program.ts`, source);
    }
    const { store, raft } = await findPrograms(choices, {
      cwd,
      readStarter: () => Promise.resolve("starter"),
      site: { fetchLatest: fetchProgram, fetchPassed: ([slug]) => fetchProgram(slug) },
    });
    return [store.source, raft.source];
  } finally {
    await Deno.remove(cwd, { recursive: true });
  }
}

const LOCAL = { [STORE_SLUG]: "store", [RAFT_SLUG]: "raft" };
const ON_SITE = { [STORE_SLUG]: "site store", [RAFT_SLUG]: "site raft" };

Deno.test("programs come from their folders, or else from the site", async () => {
  const starters = { [STORE_SLUG]: "starter", [RAFT_SLUG]: "starter" };

  assert.deepEqual(await find(LOCAL, ON_SITE), ["store", "raft"]);
  assert.deepEqual(await find(starters, ON_SITE), ["site store", "site raft"]);
  assert.deepEqual(await find({}, { [STORE_SLUG]: "site store" }), ["site store", undefined]);
  await assert.rejects(find({}, {}), /no store yet/);
});

Deno.test("each program has the language of its file, and a starter beside it does not count", async () => {
  const cwd = await Deno.makeTempDir();
  const places = { cwd, readStarter: () => Promise.resolve("starter") };
  const write = async (slug: string, name: string, source: string) => {
    await Deno.mkdir(`${cwd}/${slug}`, { recursive: true });
    await Deno.writeTextFile(`${cwd}/${slug}/${name}`, source);
  };
  try {
    await write(STORE_SLUG, "program.ts", "starter");
    await write(STORE_SLUG, "program.py", "store");
    await write(RAFT_SLUG, "program.ts", "raft");

    assert.deepEqual(await findPrograms({}, places), {
      store: { source: "store", language: "python", origin: `yours, from raft-kv/program.py` },
      raft: {
        source: "raft",
        language: "typescript",
        origin: `yours, from ${RAFT_SLUG}/program.ts`,
      },
    });

    await write(RAFT_SLUG, "program.py", "another raft");
    await assert.rejects(
      findPrograms({}, places),
      /You have both .*: name one of them with --raft/,
    );
  } finally {
    await Deno.remove(cwd, { recursive: true });
  }
});

Deno.test("a local store needs no sign-in, unless the learner asks for the site's Raft", async () => {
  const storeOnly = { [STORE_SLUG]: "store" };

  assert.deepEqual(await find(storeOnly, ON_SITE), ["store", undefined]);
  assert.deepEqual(await find(LOCAL, ON_SITE, { raft: "site" }), ["store", "site raft"]);
  assert.deepEqual(await find(LOCAL, ON_SITE, { raft: "ours" }), ["store", undefined]);
  await assert.rejects(find(LOCAL, {}, { raft: "site" }), /not passed raft-persistence/);
});
