/** The text of the course, as readers without JavaScript get it. Requires `deno task build`. */
import assert from "node:assert/strict";
import MiniSearch from "minisearch";
import { listCorrectAnswers } from "@/components/question_texts.ts";
import { TRACKS } from "@/content/course_plan.ts";
import { FORMER_SECTIONS } from "@/lib/former_sections.ts";
import { anchorOfTask, listSteps, type Stop } from "@/lib/path.ts";
import { toParagraphId } from "@/lib/search/passage.ts";
import { listRecipes } from "@/lib/stages/recipes.ts";
import { loadSearchIndex } from "@/server/chapter/search_index.ts";
import { listSections, listTerms } from "@/server/chapter/sections.ts";
import { listExercises, readExercise } from "@/server/exercises/exercises.ts";
import { withFakeSite } from "../server/with_fake_site.ts";
import { removeIslandProps } from "../support/remove_island_props.ts";

/** Runs a test with a site that has all exercises. `read` returns the text at a path. */
function withCourse(body: (read: (path: string) => Promise<string>) => Promise<void>) {
  return withFakeSite(async ({ get, grading }) => {
    const exercises = await listExercises(Deno.cwd());
    grading.exercises = () => Promise.resolve(exercises);
    grading.exercise = (slug) => readExercise(Deno.cwd(), slug);
    await body(async (path) => {
      const response = await get(path);
      assert.equal(response.status, 200, path);
      return removeIslandProps(await response.text());
    });
  });
}

/** Returns the part of a page from one text up to the next occurrence of another. */
function cut(html: string, start: string, end: string): string {
  assert.ok(html.includes(start), `the page has no ${start}`);
  const index = html.indexOf(start);
  return html.slice(index, html.indexOf(end, index));
}

function listLinks(html: string): string[] {
  return [...html.matchAll(/<a [^>]*?href="([^"]+)"/g)].map(([, href]) => href);
}

function listDeadAnchors(html: string, page: string): string[] {
  // A fragment with "=" holds the state of a figure.
  return listLinks(html).filter((href) => /^#[^=]+$/.test(href))
    .filter((href) => !page.includes(` id="${decodeURIComponent(href.slice(1))}"`));
}

Deno.test("every section has its text, its anchors, and the answers to its questions", () =>
  withCourse(async (read) => {
    const stops: Stop[] = JSON.parse(await read("/api/path")).stops;
    for (const { slug, headings, questions } of await listSections()) {
      const html = await read(`/chapter/${slug}`);
      const body = cut(html, "section-body", "</main>");

      const words = body.replace(/<script.*?<\/script>|<[^>]*>/gs, " ").split(/\s+/).length;
      assert.ok(words > 150, `${slug} has ${words} words`);
      assert.deepEqual(listDeadAnchors(body, html), [], slug);
      for (const { id } of headings) {
        assert.match(body, new RegExp(`<h[2-4] id="${id}"[^>]*><a [^>]*href="#${id}"`), slug);
      }
      for (const { href } of stops.filter(({ href }) => href.startsWith(`/chapter/${slug}#`))) {
        assert.ok(html.includes(` id="${href.split("#")[1]}"`), `${href} leads nowhere`);
      }
      for (const question of questions) {
        const card = cut(body, `id="question-${question.key.split("/")[1]}"`, "</section>");
        const answer = cut(card, " answer</summary>", "</details>");
        const texts = [question.model, ...listCorrectAnswers(question)];
        assert.ok(texts.every((text) => answer.includes(text)), `${question.key}: ${answer}`);
        assert.doesNotMatch(card, /<button/, question.key);
      }
    }
  }));

Deno.test("the contents list every stop once, in the order of the path", () =>
  withCourse(async (read) => {
    const stops: Stop[] = JSON.parse(await read("/api/path")).stops;
    const contents = cut(await read("/chapter"), 'id="core"', "Print version");

    const links = [...contents.matchAll(/<li[^>]*><a href="([^"]+)"/g)].map(([, href]) => href);

    assert.deepEqual(links, stops.map(({ href }) => href));
  }));

Deno.test("each track says what it builds, takes and needs, and its end has its programs", () =>
  withCourse(async (read) => {
    const stops: Stop[] = JSON.parse(await read("/api/path")).stops;
    const contents = await read("/chapter");
    for (const { id, goal } of TRACKS) {
      const pitch = cut(contents, `data-track="${id}"`, "<details");
      const end = cut(
        await read(`/progress/tracks/${id}`),
        "What you built and broke",
        "</section>",
      );

      assert.match(pitch, new RegExp(`>\\d h.*${goal}.*First you need <a`));
      assert.equal(listLinks(pitch).includes("/exercises/raft-kv"), id === "transactions");
      const own = listSteps(stops, id).filter(({ kind }) => kind === "exercise");
      assert.deepEqual(listLinks(end), own.map(({ href }) => href));
    }
  }));

Deno.test("a lesson links to all its tasks, and is labeled Play only if it has a figure", () =>
  withCourse(async (read) => {
    const stops: Stop[] = JSON.parse(await read("/api/path")).stops;
    for (const { href, section, label, track } of stops.filter(({ kind }) => kind === "section")) {
      const html = await read(href);

      const expected = track && /<figure[^>]* id="figure-/.test(html) ? "Play" : "Read";
      assert.equal(label, href === "/chapter/run-it-for-real" ? "Run" : expected, href);
      for (const task of stops.filter((stop) => stop.section === section && stop.href !== href)) {
        assert.ok(html.includes(` id="${anchorOfTask(task.id)}"`), `${href} lacks ${task.id}`);
      }
    }
  }));

Deno.test("a section names its track, and lists the steps of its part", () =>
  withCourse(async (read) => {
    const [paxos, failover] = [await read("/chapter/paxos"), await read("/chapter/failover")];
    const cutPart = (html: string) => cut(html, 'aria-label="In this part"', "</nav>");

    assert.match(paxos, /href="\/chapter#consensus"[^>]*>Consensus and its limits, part 1 of 2</);
    assert.deepEqual(listLinks(cutPart(paxos)), [
      "/chapter/paxos",
      "/exercises/paxos",
      "/chapter/flp",
    ]);
    assert.match(cutPart(paxos), /href="\/chapter\/paxos" aria-current="page"/);

    assert.match(failover, /href="\/chapter#core-3"[^>]*>The core, part 3 of 4</);
    assert.match(cut(await read("/chapter"), 'id="core-3"', "</ol>"), /Electing a leader/);
    assert.match(cutPart(failover), /A vote after a restart/);
  }));

Deno.test("every released link into the course still finds its anchor", () =>
  withCourse(async (read) => {
    const lost = [];
    for (
      const line of (await Deno.readTextFile("tests/routes/released_anchors.txt")).trim().split(
        "\n",
      )
    ) {
      const [path, ...ids] = line.split(" ");
      const successor = FORMER_SECTIONS.get(path.replace("/chapter/", ""));
      assert.equal(successor?.heading, undefined, `${path}: its redirect drops a link's anchor`);
      const html = await read(successor ? `/chapter/${successor.slug}` : path);
      lost.push(...ids.filter((id) => !html.includes(` id="${id}"`)).map((id) => `${path}#${id}`));
    }

    assert.deepEqual(lost, []);
  }));

Deno.test("the print page has every section and describes its figures, and its links stay on it", () =>
  withCourse(async (read) => {
    const main = cut(await read("/chapter/print"), "<main", "</main>");
    const sections = [...main.matchAll(/aria-labelledby="([^"]+)" class="printed-section/g)];
    const ids = [...main.matchAll(/<\w[^<>]* id="([^"]+)"/g)].map(([, id]) => id);

    assert.deepEqual(
      sections.map(([, id]) => id),
      [...(await listSections()).map(({ slug }) => slug), "glossary"],
    );
    assert.match(main, /Who could have known\?.*Ana, Ben and Cem each have a line/s);
    assert.equal(main.match(/<(?:input|button|fieldset|svg)\b/)?.[0], undefined);
    assert.deepEqual(ids.filter((id, index) => ids.indexOf(id) !== index), []);
    assert.deepEqual(listDeadAnchors(main, main), []);
    assert.deepEqual(listLinks(main).filter((href) => href.startsWith("/chapter/")), []);
  }));

Deno.test("the glossary lists all terms, each with the section that explains it", () =>
  withCourse(async (read) => {
    const glossary = await read("/glossary");

    for (const { id, see } of await listTerms()) {
      const entry = cut(glossary, `<div id="${id}"`, "</dd>");
      assert.equal(listLinks(entry).at(-1), `/chapter/${see}`, id);
    }
  }));

Deno.test("a link leads to a form that searches the course", () =>
  withCourse(async (read) => {
    assert.ok(listLinks(await read("/glossary")).includes("/search"));
    assert.match(
      await read("/search"),
      /<form action="\/search"[^>]*><input type="search" name="q"/,
    );

    const firstHit = cut(await read("/search?q=fencing+token"), " results</p>", "</a>");

    assert.match(firstHit.replace(/<[^>]*>/g, ""), /fencing token/i);
    assert.match(listLinks(firstHit)[0], /^\/(?:chapter|glossary|exercises)\b/);
  }));

const listPassages = async () => (await loadSearchIndex()).search(MiniSearch.wildcard);

Deno.test("every place that a search result can open exists", () =>
  withCourse(async (read) => {
    const byPage = Map.groupBy(await listPassages(), ({ id }) => id.split("#")[0]);
    const missing = [];
    for (const [path, passages] of byPage) {
      if (!/^\/(?:chapter|glossary|exercises)/.test(path)) continue;
      const html = await read(path);
      const ids = passages.flatMap(({ id, text }) => {
        const [, heading = ""] = id.split("#");
        const lines = path.startsWith("/chapter/") ? text.split("\n") : [""];
        return lines.map((_, line) => line === 0 ? heading : toParagraphId(heading, line));
      });
      missing.push(
        ...ids.filter((id) => id && !html.includes(` id="${id}"`)).map((id) => `${path}#${id}`),
      );
    }

    assert.ok(byPage.has("/exercises/raft-election"));
    assert.deepEqual(missing, []);
  }));

Deno.test("the search index has no comment, recipe or hint of any exercise", async () => {
  const toLetters = (text) => text.replace(/\W/g, "");
  const texts = (await listPassages()).filter(({ id }) => id.startsWith("/exercises/"))
    .map(({ text }) => text).join(" ");
  const hidden = (await listExercises(Deno.cwd())).flatMap(({ slug }) => {
    const [task, hints] = ["README", "hints"]
      .map((name) => Deno.readTextFileSync(`exercises/${slug}/${name}.md`));
    return [
      ...task.match(/<!--.*?-->/gs) ?? [],
      ...listRecipes(task).map(({ text }) => text),
      hints,
    ];
  }).flatMap((text) => text.split("\n\n")).filter((text) => toLetters(text).length > 60);
  const indexed = toLetters(texts);

  assert.ok(hidden.length > 100);
  assert.doesNotMatch(texts, /<!--/);
  assert.deepEqual(hidden.filter((text) => indexed.includes(toLetters(text))), []);
});
