/** Requires `deno task build`. */
import assert from "node:assert/strict";
import { withFakeSite } from "../server/with_fake_site.ts";

const PAGES = ["docs/engine.md", "docs/check.md", "docs/suites.md"];

/** Other sites may link to these. */
const RELEASED_ANCHORS = [
  "a-first-check",
  "properties",
  "nodes",
  "faults",
  "eventually",
  "linearizability",
  "random-runs",
  "what-else-makes-a-check-throw",
  "suites",
  "observations",
  "ready-made-monitors",
  "entry-points",
  "violations",
  "provided-nodes",
  "scripts",
  "a-hidden-suite",
  "progress-after-the-faults",
  "steering-a-run",
];

Deno.test("/about/engine shows the whole guide, and no link on it leads nowhere", () =>
  withFakeSite(async ({ get }) => {
    const source = PAGES.map((path) => Deno.readTextFileSync(path)).join("\n");
    const html = await (await get("/about/engine")).text();
    const guide = html.slice(html.indexOf("<h1"), html.indexOf("</main>"));
    const links = [...guide.matchAll(/ href="([^"]*)"/g)].map(([, href]) => href);

    assert.equal(guide.match(/<h1/g)?.length, 1);
    assert.equal(guide.match(/<h[12]/g)?.length, source.match(/^##? /gm)!.length);
    assert.deepEqual(RELEASED_ANCHORS.filter((id) => !guide.includes(` id="${id}"`)), []);
    assert.deepEqual(PAGES.filter((path) => guide.includes(path)), []);
    assert.deepEqual(links.filter((href) => !guide.includes(` id="${href.slice(1)}"`)), []);
    assert.match(guide, /<code>docs\/writing\.md<\/code> in the source/);
    assert.doesNotMatch(guide, / style=/);
  }));
