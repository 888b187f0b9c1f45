import assert from "node:assert/strict";
import { HIDDEN_LINE } from "@/lib/hidden_program.ts";
import { hashGraders, removeCommentLines } from "./hash_graders.ts";
import { hashScoredFiles } from "../grader_score/score.ts";

const SLUG = "gcounter";

/** Copies all hashed files of one exercise to a folder, calls `change`, and returns the hashes. */
async function hashesAfter(change: (root: string) => Promise<void> | void) {
  const root = await Deno.makeTempDir();
  try {
    for (const folder of [`exercises/${SLUG}`, `graders/${SLUG}`, `solutions/${SLUG}`]) {
      await Deno.mkdir(`${root}/${folder}`, { recursive: true });
      for await (const { name, isFile } of Deno.readDir(folder)) {
        if (isFile) await Deno.copyFile(`${folder}/${name}`, `${root}/${folder}/${name}`);
      }
    }
    for (const name of ["deno.json", "deno.lock", "package.json"]) {
      await Deno.copyFile(name, `${root}/${name}`);
    }
    await change(root);
    const { graders } = await hashGraders(root, [SLUG]);
    const { programs } = (await hashScoredFiles(root)).get(SLUG)!;
    return { grader: graders.get(SLUG)!, programs };
  } finally {
    await Deno.remove(root, { recursive: true });
  }
}

const append = (path: string, text = "\nexport {};\n") => (root: string) =>
  Deno.writeTextFile(`${root}/${path}`, text, { append: true });

Deno.test("hashGraders() ignores the files that learners read, and covers those that decide the verdict", async () => {
  const before = await hashesAfter(() => {});

  for (const name of ["README.md", "hints.md", "api.ts", "starter.ts", "exercise.ts"]) {
    const after = await hashesAfter(append(`exercises/${SLUG}/${name}`));
    assert.equal(after.grader, before.grader, name);
  }
  const filesAffectingVerdicts = [`graders/${SLUG}/grader.ts`, "examples.ts", "replica.ts"];
  for (const name of filesAffectingVerdicts) {
    const path = name.includes("/") ? name : `exercises/${SLUG}/${name}`;
    const after = await hashesAfter(append(path));
    assert.notEqual(after.grader, before.grader, path);
    assert.equal(after.programs, before.programs, path);
  }
});

Deno.test("hashGraders() ignores comments, since no verdict depends on them", async () => {
  const before = await hashesAfter(() => {});
  const comments = "  // One line.\n/** Another. */\n/**\n * Several\n * lines.\n */\n";
  const after = await hashesAfter(append(`graders/${SLUG}/grader.ts`, comments));

  assert.equal(after.grader, before.grader);
});

Deno.test("removeCommentLines() keeps code that follows a comment in the same line", () => {
  const code = "/* One. */ one();\ntwo();\n";

  assert.equal(removeCommentLines(`${code}/** Three. */\n`), code);
});

Deno.test("hashGraders() covers the exercise's unit, which determines the CPU limit", async () => {
  const before = await hashesAfter(() => {});
  const after = await hashesAfter(async (root) => {
    const path = `${root}/exercises/${SLUG}/exercise.ts`;
    const text = await Deno.readTextFile(path);
    await Deno.writeTextFile(path, text.replace('unit: "CRDTs"', 'unit: "Raft"'));
  });

  assert.notEqual(after.grader, before.grader);
});

Deno.test("hashScoredFiles() covers the starter, since it is graded too", async () => {
  const before = await hashesAfter(() => {});
  const after = await hashesAfter(append(`exercises/${SLUG}/starter.ts`));

  assert.notEqual(after.programs, before.programs);
});

Deno.test("hashScoredFiles() does not depend on whether a variant is stored as edits", async () => {
  const folder = `solutions/${SLUG}`;
  const solution = `${HIDDEN_LINE}\nadd(1);\n`;
  const replaceVariant = (name: string, text: string) => async (root: string) => {
    await Deno.writeTextFile(`${root}/${folder}/solution.ts`, solution);
    await Deno.mkdir(`${root}/${folder}/variants`);
    await Deno.writeTextFile(`${root}/${folder}/${name}.ts`, text);
  };
  const asEdits = (search: string) =>
    `export default { two: { why: "Adds two.", edits: [["${search}", "2"]] } };`;

  const file = await hashesAfter(
    replaceVariant("variants/two", `${HIDDEN_LINE}\n// Adds two.\nadd(2);\n`),
  );
  const edits = await hashesAfter(replaceVariant("variants", asEdits("1")));
  const changedVariant = await hashesAfter(replaceVariant("variants", asEdits("add")));

  assert.equal(edits.programs, file.programs);
  assert.notEqual(changedVariant.programs, file.programs);
});

Deno.test("hashGraders() covers the graders from which a Raft exercise inherits checks", async () => {
  const hashWithElectionFile = (path: string) =>
    hashesAfter(async (root) => {
      const metadata = `${root}/exercises/${SLUG}/exercise.ts`;
      const text = await Deno.readTextFile(metadata);
      await Deno.writeTextFile(metadata, text.replace('unit: "CRDTs"', 'unit: "Raft"'));
      await Deno.mkdir(`${root}/graders/raft-election`);
      await append(`graders/raft-election/${path}`)(root);
    });

  const [one, other] = [await hashWithElectionFile("a.ts"), await hashWithElectionFile("b.ts")];

  assert.notEqual(one.grader, other.grader);
});
