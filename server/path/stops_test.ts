/** The real plan, with the real sections, games and exercises. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { CORE, TRACKS } from "@/content/course_plan.ts";
import { finishIdOf, PLACES } from "@/content/places.ts";
import { ROOT } from "@/files/root.ts";
import { NO_PROGRESS } from "@/islands/chapter/progress.ts";
import { addBrowserMarks } from "@/islands/path/browser_marks.ts";
import {
  ADDED_TRACK,
  findNextStop,
  isInCore,
  isStep,
  isTrackFinished,
  listSteps,
  sumMinutes,
} from "@/lib/path.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { placeSection } from "./place_section.ts";
import { arrangeStops, listStops } from "./stops.ts";
import { outlineTrack } from "./track_outlines.ts";

const sections = await listSections();
const exercises = await listExercises(ROOT);
const stops = (await listStops(exercises)).map((stop) => ({ ...stop, isDone: false }));
const core = stops.filter(isInCore);

const listIds = (stops) => stops.map(({ id }) => id);
const findStop = (id) => stops.find((each) => each.id === id);
const findStepBefore = (stop) => stops.slice(0, stops.indexOf(stop)).findLast(isStep);
const findSection = (slug) => sections.find((each) => each.slug === slug);

/** Lists what a stop needs by its own files: sections, exercises, and a task's lesson. */
function listNeeds(id) {
  if (id === "finish") return listIds(listSteps(stops, CORE.id));
  const [kind, slug] = id.split("/");
  if (kind === "finish") return [];
  if (kind === "section") return findSection(slug).needs.map((need) => `section/${need}`);
  const { section, heading } = PLACES.get(id);
  const standsAlone = findSection(section).headings.some(({ id }) => id === heading);
  const lessons = standsAlone ? [] : [`section/${section}`];
  if (kind !== "exercise") return lessons;
  const { needs, continues = [] } = exercises.find((each) => each.slug === slug);
  return [...lessons, ...needs.concat(continues).map((need) => `exercise/${need}`)];
}

/** Returns whether an exercise's introduction links to one that it needs from another track. */
function asksFor(id, need) {
  if (!id.startsWith("exercise/") || PLACES.get(id).track === PLACES.get(need).track) return false;
  const task = Deno.readTextFileSync(`${ROOT}/exercises/${id.split("/")[1]}/README.md`);
  return task.split("\n## ")[0].includes(`](/${need.replace("exercise/", "exercises/")})`);
}

/** Returns whether the card of a track says that one of its stops needs another track's. */
function isOnCard(track, id, need) {
  return outlineTrack(track, stops).laterNeeds.some(({ neededBy, href }) =>
    neededBy === findStop(id).title && href === findStop(need).href
  );
}

/** Does one stop after another up to a finish, also after leaving the site in between. */
function followContinue(path, firstId) {
  const visited = [firstId];
  while (!visited.at(-1).startsWith("finish") && visited.length < path.length) {
    path = path.map((stop) =>
      stop.id === visited.at(-1)
        ? { ...stop, isDone: true, doneAt: new Date(visited.length).toISOString() }
        : stop
    );
    const next = findNextStop(path, visited.at(-1));
    assert.equal(findNextStop(path)?.id, next.id, `coming back after ${visited.at(-1)}`);
    visited.push(next.id);
  }
  return visited;
}

Deno.test("the plan names only what exists, and places every task exactly once", () => {
  const planned = [CORE, ...TRACKS].flatMap(({ parts }) => parts).flatMap(({ lessons }) => lessons)
    .flatMap(({ tasks = [], practice = [] }) => [...tasks, ...practice]);
  const tasks = stops.filter(({ kind }) => kind !== "section" && kind !== "finish");

  assert.deepEqual(listIds(stops.filter(({ track }) => track !== ADDED_TRACK.id)), [
    ...PLACES.keys(),
  ]);
  assert.deepEqual(planned, listIds(tasks));
});

Deno.test("sections and exercises are listed in the order of the path", () => {
  for (const [kind, list] of Object.entries({ section: sections, exercise: exercises })) {
    assert.deepEqual(
      list.map(({ slug }) => `${kind}/${slug}`),
      listIds(stops.filter((stop) => stop.kind === kind)),
    );
  }
});

const CORE_STATES = {
  "finished": isInCore,
  "short of one puzzle": (stop) =>
    isInCore(stop) && !["find/one-order/4", "finish"].includes(stop.id),
  "not begun": () => false,
};

for (const track of [CORE, ...TRACKS]) {
  for (const [state, isDone] of Object.entries(CORE_STATES)) {
    if (track === CORE && state !== "not begun") continue;
    Deno.test(`with the core ${state}, Continue follows “${track.title}”, prerequisites first`, () => {
      const steps = listIds(listSteps(stops, track.id));
      // Iterating over a set also visits what is added on the way.
      const known = new Set(track.needs);
      for (const id of known) listNeeds(id).forEach((need) => known.add(need));

      const visited = followContinue(
        stops.map((stop) => ({ ...stop, isDone: isDone(stop) })),
        steps[0],
      );

      assert.deepEqual(visited, [...steps, finishIdOf(track)]);
      for (const id of visited) {
        assert.deepEqual(
          listNeeds(id).filter((need) =>
            !known.has(need) && !(asksFor(id, need) && isOnCard(track, id, need))
          ),
          [],
          `${id} comes too early, or its track's card hides what it needs`,
        );
        known.add(id);
      }
    });
  }
}

Deno.test("nothing on the whole path comes before its prerequisite, practice included", () => {
  const ids = listIds(stops);
  for (const id of PLACES.keys()) {
    assert.deepEqual(listNeeds(id).filter((need) => ids.indexOf(need) > ids.indexOf(id)), [], id);
  }
});

Deno.test("the payments track begins with a payment, right after the core", () => {
  assert.equal(listSteps(stops, "transactions")[0].id, "exercise/judge-payments");
  assert.deepEqual(TRACKS.find(({ id }) => id === "transactions").needs, ["finish"]);
});

Deno.test("somebody who came for Raft goes from the election to the log", () => {
  const path = addBrowserMarks(stops, { ...NO_PROGRESS, enteredTrack: "raft" });

  const visited = followContinue(path, "section/raft-states");

  assert.deepEqual(visited.slice(3, 5), ["exercise/raft-election", "section/raft-log"]);
  assert.equal(visited.at(-1), "finish/raft");
});

Deno.test("a passed exercise skips the games that lead up to it, but not its lesson", () => {
  const start = core.slice(0, core.indexOf(findStop("section/split-brain")));
  const [lesson, exercise] = ["section/split-brain", "exercise/judge-election"].map(findStop);

  assert.equal(findNextStop(markDone([...start, exercise])).id, lesson.id);
  assert.equal(findNextStop(markDone([...start, lesson, exercise])).id, "section/clock-skew");
});

Deno.test("somebody who only wrote Raft's programs goes on to the core, not back into Raft", () => {
  const path = stops.map((stop) => ({ ...stop, isDone: stop.id.startsWith("exercise/raft-") }));
  for (const enteredTrack of ["raft", undefined]) {
    const marked = addBrowserMarks(path, { ...NO_PROGRESS, enteredTrack });

    assert.equal(findNextStop(marked, "finish/raft")?.id, core[0].id);
  }
});

Deno.test("somebody who had a look at Raft, and then read the core, stays in the core", () => {
  const lessons = core.filter(({ section }) => section !== "crdts");
  const read = Object.fromEntries(lessons.map(({ section }) => [section, true]));
  const doneStops = listIds(lessons);
  const path = addBrowserMarks(stops, { ...NO_PROGRESS, read, doneStops, enteredTrack: "raft" });

  assert.equal(findNextStop(path, "exercise/raft-election")?.id, "section/crdts");
});

/** Marks stops as done, the latest last. */
function markDone(done) {
  return stops.map((stop) =>
    done.includes(stop)
      ? { ...stop, isDone: true, doneAt: new Date(done.indexOf(stop)).toISOString() }
      : stop
  );
}

Deno.test("whatever was done out of order, every Continue leads to the learner's first open stop", async () => {
  const histories = fc.record({
    track: fc.constantFrom(CORE, ...TRACKS),
    doneCount: fc.integer({ min: 2, max: 20 }),
    detours: fc.shuffledSubarray(stops.filter(({ kind }) => kind !== "finish"), { maxLength: 6 }),
    pages: fc.subarray(stops, { minLength: 5, maxLength: 5 }),
  });
  const check = ({ track, doneCount, detours, pages }) => {
    const own = listSteps(stops, track.id);
    const earlier = track === CORE ? [] : core;
    // Two steps in a row or of one lesson may begin another track.
    const lone = detours.filter((stop) =>
      !detours.includes(findStepBefore(stop)) &&
      !detours.some((other) => other !== stop && other.section === stop.section)
    );
    const path = markDone([...earlier, ...own.slice(0, doneCount), ...lone]);
    const firstOpen = listSteps(path, track.id).find(({ isDone }) => !isDone);
    const hasReadLesson = own.slice(0, doneCount).some(({ kind }) => kind === "section");
    fc.pre(hasReadLesson && ![track, ...TRACKS].some(({ id }) => isTrackFinished(path, id)));
    // A passed exercise skips the games that lead up to it.
    fc.pre(!lone.some(({ kind, section }) => kind === "exercise" && section === firstOpen.section));

    assert.equal(findNextStop(path)?.id, firstOpen.id);
    for (const { id, section } of [...lone, ...pages].filter(({ id }) => id !== firstOpen.id)) {
      const next = findNextStop(path, id);
      const isInSameLesson = section !== undefined && next.section === section;
      if (!isInSameLesson) assert.equal(next.id, firstOpen.id, `at ${id}`);
    }
  };
  await fc.assert(fc.property(histories, check), { numRuns: 200 });
});

Deno.test("a learner who changes track gets the same Continue on every page", () => {
  const done = [...core, ...listSteps(stops, "raft").slice(0, 3)];
  const [first, second, third] = listSteps(stops, "one-copy");
  const path = markDone([...done, first, second]);

  assert.deepEqual([findNextStop(path).id, findNextStop(path, second.id).id], [third.id, third.id]);
});

Deno.test("an optional lesson is offered after vector clocks, and counts toward nothing", () => {
  const id = "section/consistent-snapshots";
  const place = placeSection(findSection("vector-clocks"), sections, stops);

  assert.deepEqual(listIds(place.optionalLessons), [id]);
  assert.equal(place.part.stops.at(-1).id, id);
  assert.ok(!listIds([...core, ...listSteps(stops, CORE.id)]).includes(id));
  assert.equal(findNextStop(stops, "exercise/vector-clock").id, "section/unknown-outcome");
  assert.equal(findNextStop(stops, id).id, "section/unknown-outcome");
});

Deno.test("each game and exercise of the core stands in its section's text", () => {
  const missing = core.filter(({ id, kind, section }) =>
    ["break", "find", "exercise"].includes(kind) && !findSection(section)!.tasks.includes(id)
  );

  assert.deepEqual(listIds(missing), []);
});

Deno.test("each part of the core has lessons, and then goes Break, Build", () => {
  for (const [title, own] of Map.groupBy(listSteps(stops, CORE.id), ({ part }) => part)) {
    assert.match(own.map(({ label }) => label).join(" "), /^(Play |Read )+Break Build$/, title);
  }
});

Deno.test("the core takes about four and a half hours, and the first warm-up ends within 15 minutes", () => {
  const hours = sumMinutes(core) / 60;
  const start = core.slice(0, core.findIndex(({ kind }) => kind === "warm-up") + 1);

  assert.ok(Math.abs(hours - 4.5) < 0.25, `the core takes ${hours} hours`);
  assert.ok(
    start.length > 0 && sumMinutes(start) <= 15,
    `it ends after ${sumMinutes(start)} minutes`,
  );
});

Deno.test("a site's own sections and exercises come last, each exercise beside its lesson", async () => {
  const section = {
    ...findSection("flp"),
    slug: "ours",
    part: "Week 9",
    needs: ["latency"],
    exercises: ["taught", "paxos"],
  };
  const allSections = [...sections, section];
  const added = ["loose", "taught"].map((slug) => ({ ...exercises[0], slug }));

  const path = await arrangeStops(allSections, [...exercises, ...added]);

  assert.deepEqual(path.slice(-3).map(({ id, part }) => `${part}: ${id}`), [
    "Week 9: section/ours",
    "Week 9: exercise/taught",
    "More exercises: exercise/loose",
  ]);
  assert.equal(placeSection(section, allSections, path).next?.id, "exercise/taught");
  const { deeper } = placeSection(findSection("multi-region"), allSections, path);
  assert.ok(listIds(deeper).includes("section/ours"));
});
