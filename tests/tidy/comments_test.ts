import assert from "node:assert/strict";
import { listProject, listSources, readSource } from "@/tools/sources/list_sources.ts";

const COMMENTS_AND_TITLES =
  /\/\*[\s\S]*?\*\/|(?<![:"'`])\/\/.*|Deno\.test\(\s*(?:"[^"\n]*"|`[^`]*`)/g;
const FUNCTION = /(?<![\w.])[A-Za-z]\w*(?:\.\w+)*(?=\(\))/g;
const FILE = /(?<![\w/.])(?:[a-z]+\/)+[\w.-]+\.(?:tsx?|json|md|yaml)\b/g;

Deno.test("comments and test titles name only functions and files that exist", async () => {
  const files = new Set(await listProject());
  const folders = new Set(Array.from(files, (path) => path.split("/")[0]));
  const sources = await Promise.all((await listSources()).map(readSource));
  const words = new Set(
    sources.flatMap((source) => source.replaceAll(COMMENTS_AND_TITLES, "").match(/\w+/g) ?? []),
  );
  const texts = sources.flatMap((source) => source.match(COMMENTS_AND_TITLES) ?? []);

  const unknown = texts.flatMap((text) => [
    ...(text.match(FUNCTION) ?? []).filter((name) =>
      !name.split(".").every((each) => words.has(each))
    ),
    ...(text.match(FILE) ?? []).filter((path) =>
      folders.has(path.split("/")[0]) && !files.has(path)
    ),
  ]);
  assert.deepEqual(unknown, []);
});
