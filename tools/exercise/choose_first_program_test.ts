import assert from "node:assert/strict";
import { chooseFirstProgram } from "./choose_first_program.ts";
import { writeExerciseFolder } from "./exercise_folder.ts";

const earlier = { slug: "one", title: "One" };
const PASS = { ...earlier, programs: [{ language: "python", source: "# pass", hasPassed: true }] };

/** Starts part two beside these folders. Returns its program, and the labels that were offered. */
async function begin({ folders = [], part, isSignedIn = part !== undefined, answer, ...rest }) {
  const root = await Deno.makeTempDir();
  const labels = [];
  try {
    for (const each of folders) await writeExerciseFolder(each, `${root}/${each.slug}`);
    const first = await chooseFirstProgram({
      ...{
        folder: `${root}/two`,
        languages: ["typescript", "python"],
        earlier,
        commandName: "learn",
      },
      readStarter: () => "# starter",
      site: {
        fetchIfSignedIn: () => isSignedIn ? part : undefined,
        signInAndFetch: () => part,
        fetchBegun: () => rest.begun,
      },
      isTerminal: false,
      ask(_, options) {
        labels.push(options.at(-1)[1]);
        return answer;
      },
      ...rest,
    });
    return first && [first.language, first.carried?.source, ...labels];
  } finally {
    await Deno.remove(root, { recursive: true });
  }
}

const folder = (slug, source, carried) => ({ slug, files: { "program.py": source }, carried });

Deno.test("a new part takes the pass from the site, or else the program beside it, with its language", async () => {
  const folders = [folder("one", "# mine")];

  assert.deepEqual(await begin({ folders, part: PASS }), ["python", "# pass"]);
  assert.deepEqual(await begin({ folders }), ["python", "# mine"]);
  assert.deepEqual(await begin({ folders: [folder("two", "# draft")], part: PASS }), [
    "python",
    undefined,
  ]);
});

Deno.test("a learner without a program for the earlier part is asked", async () => {
  const ours = ["typescript", undefined, "Start from ours"];
  const copy = folder("one", "# starter", { source: "# older", origin: "zero" });
  const graded = {
    ...earlier,
    programs: [{ ...PASS.programs[0], hasPassed: false }],
    gradedPart: earlier,
  };

  assert.deepEqual(await begin({ folders: [folder("one", "# starter")], answer: "start" }), ours);
  assert.deepEqual(await begin({ folders: [copy], answer: "start" }), ours);
  assert.deepEqual(
    await begin({ part: PASS, languageOption: "typescript", answer: "start" }),
    ours,
  );
  assert.equal(
    (await begin({ part: graded, answer: "start" }))[2],
    "Start from your latest attempt",
  );
  assert.equal((await begin({ part: PASS, isSignedIn: false, answer: "fetch" }))[1], "# pass");
  assert.equal(await begin({ answer: "earlier" }), undefined);
});

Deno.test("a terminal is offered a begun program and a waiting one, and a script neither", async () => {
  const begun = { language: "python", source: "# begun" };
  const waiting = { ...earlier, programs: [{ ...PASS.programs[0], waitingSource: "# waiting" }] };
  const accept = { isTerminal: true, answer: true };

  assert.equal((await begin({ ...accept, part: PASS, begun }))[1], "# begun");
  assert.equal((await begin({ ...accept, part: waiting }))[1], "# waiting");
  assert.equal((await begin({ ...accept, part: waiting, begun, answer: false }))[1], "# pass");
  assert.deepEqual(await begin({ part: waiting, begun }), ["python", "# pass"]);
  const folders = [folder("two", "# draft")];
  assert.deepEqual(await begin({ ...accept, folders, begun }), ["python", undefined]);
});
