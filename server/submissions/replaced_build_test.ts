import assert from "node:assert/strict";
import { relative } from "node:path";
import { listFiles } from "@/files/hash_files.ts";
import { buildChildBundle, listBundleFiles } from "@/sandbox/child_bundle.ts";
import { copyFiles } from "@/tests/support/copy_files.ts";
import { BUNDLED_FOLDERS } from "@/sandbox/child_bundle.ts";
import { openGrader } from "./grader/grader.ts";

const SLUG = "lamport-clock";

/** Copies all files of the project that a grader reads, including the build. */
async function copyProject(): Promise<string> {
  const root = await Deno.makeTempDir();
  const bundle = (await listBundleFiles(await buildChildBundle(Deno.cwd())))
    .map((path) => relative(Deno.cwd(), path));
  const folders = [...BUNDLED_FOLDERS, "graders"];
  copyFiles(["deno.json", ...bundle, ...await listFiles(Deno.cwd(), folders)], root);
  return root;
}

Deno.test("a grader keeps using its build while an upgrade replaces the files", async () => {
  const root = await copyProject();
  const grader = await openGrader({ root, warmCount: 1 });
  try {
    const file = `${root}/graders/${SLUG}/grader.ts`;
    const check = `{ name: "new-check", promise: "" }`;
    await Deno.writeTextFile(file, `export const suite = { checks: [${check}] };`);
    const source = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);

    const { verdict, checks } = await grader.grade(SLUG, source);

    assert.equal(verdict, "passed");
    assert.ok(!checks.some(({ name }) => name === "new-check"));
    await Deno.remove(`${root}/_fresh`, { recursive: true });
    // The grader throws this error, after which workers return the submission to the queue. The
    // child processes of one grading may have been started before the build was replaced.
    await assert.rejects(grader.grade(SLUG, source).then(() => grader.grade(SLUG, source)), {
      name: "GradingAbortedError",
      kind: "not started",
    });
  } finally {
    await grader.close();
    await Deno.remove(root, { recursive: true });
  }
});

Deno.test("a grader removes the old bundles in its cache", async () => {
  const cacheDir = await Deno.makeTempDir();
  for (const name of ["1", "2", "3"]) await Deno.writeTextFile(`${cacheDir}/child-${name}.js`, "");

  await (await openGrader({ root: Deno.cwd(), cacheDir })).close();

  assert.equal([...Deno.readDirSync(cacheDir)].length, 2);
});
