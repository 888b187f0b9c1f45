/** One Raft from the election to real processes, with the learner's command on Node. */
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { FINALE_ARGUMENTS } from "@/lib/learn_command.ts";
import { growRaft, RAFT_PARTS } from "@/tests/exercises/grown_raft/grow_raft.ts";
import { collectOutput, startSite } from "@/tests/server/start_site.ts";

/** Long enough to grade a Raft in Python on a slow machine. */
const COMMAND_MS_MAX = 9 * 60_000;

/** Returns a function that runs the command as a new learner, until it ends or prints `until`. */
async function createLearner(url: string, home: string) {
  const body = new URLSearchParams({ name: "laptop" });
  const page = await (await fetch(`${url}/account/tokens`, { method: "POST", body })).text();
  const [token] = page.match(/truthlab_[\w-]{43}/);
  return async (args: string[], until?: RegExp) => {
    await using child = new Deno.Command("node", {
      args: [resolve("_fresh/learn/program.mjs"), ...args],
      cwd: home,
      env: { HOME: home, XDG_CACHE_HOME: home, TRUTHLAB_TOKEN: token, TRUTHLAB_SITE: url },
      ...{ stdin: "null", stdout: "piped", stderr: "piped" },
      signal: AbortSignal.timeout(COMMAND_MS_MAX),
    }).spawn();
    const output = collectOutput(child);
    if (until !== undefined) await output.find(until).then(() => child.kill());
    await output.ended;
    if (until === undefined) assert.equal((await child.status).code, 0, output.text());
    return output.text();
  };
}

for (const language of LANGUAGES) {
  Deno.test(`a Raft in ${language.title} is carried through all parts, and runs for real`, async (test) => {
    const [site, home] = [await startSite(), await Deno.makeTempDir()];
    try {
      const learn = await createLearner(site.url, home);
      for (const [index, slug] of RAFT_PARTS.entries()) {
        await test.step(slug, async () => {
          const path = `${home}/${slug}/program${language.extension}`;
          const output = await learn(
            index === 0 ? [slug, "--language", language.name] : [slug],
            /Stage 4 {2}/,
          );
          if (index > 0) {
            assert.equal(
              await Deno.readTextFile(path),
              growRaft(language.name, RAFT_PARTS[index - 1]),
            );
          }
          assert.equal(output.includes("Your earlier work pays off"), slug === "raft-persistence");

          await Deno.writeTextFile(path, growRaft(language.name, slug));
          const verdict = await learn(["submit", slug]);
          assert.ok(
            verdict.includes(`learn.tgz ${RAFT_PARTS[index + 1] ?? FINALE_ARGUMENTS}`),
            verdict,
          );
          // As on another computer, only the site has the program now.
          await Deno.remove(path);
        });
      }
      const store = resolve(locateFiles("raft-kv", language).solution);

      const output = await learn([...FINALE_ARGUMENTS.split(" "), "--store", store]);

      assert.match(
        output,
        /your last pass of raft-snapshots[^]*Killed all nodes[^]*\nLinearizable/,
      );
    } finally {
      await site.stop();
      await Deno.remove(home, { recursive: true });
    }
  });
}
