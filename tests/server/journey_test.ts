import assert from "node:assert/strict";
import { LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { createBrowserClient } from "./create_browser_client.ts";
import { startSite } from "./start_site.ts";

const SLUG = "gcounter";

const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));

for (const language of LANGUAGES) {
  Deno.test(`a learner reads, fails with the starter, and passes in ${language.title}`, async () => {
    const request = createBrowserClient(site.url);
    const read = async (path: string) => await (await request(site.url + path)).text();
    const submit = async (path: string) => {
      const source = await Deno.readTextFile(path);
      const response = await request(`${site.url}/api/submissions`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ slug: SLUG, language: language.name, source }),
      });
      const answer = await response.json();
      assert.ok(response.ok, JSON.stringify(answer));
      return await waitUntil("the submission is graded", async () => {
        const submission = JSON.parse(await read(`/api/submissions/${answer.id}`));
        return submission.state === "done" && submission.verdict;
      });
    };
    const { starter, solution } = locateFiles(SLUG, language);

    assert.match(await read("/chapter/vector-clocks"), /happened before/);
    assert.match(await read(`/exercises/${SLUG}`), /Done means/);
    const [first, second] = [await submit(starter), await submit(solution)];

    assert.deepEqual([first.verdict, first.score], ["failed", 0]);
    assert.deepEqual([second.verdict, second.score], ["passed", 100]);
  });
}
