/** Released paths and names keep working. `list_exports.ts` writes the list of each release. */
import assert from "node:assert/strict";
import { readSource } from "@/tools/sources/list_sources.ts";
import releases from "@/tools/pack/releases.json" with { type: "json" };

/** Returns a statement that fails to compile or to load unless a module exports all its names. */
function formatImport(line: string, lineIndex: number): string {
  const [path, ...names] = line.split(" ");
  if (path.endsWith(".json")) return `import "@/${path}" with { type: "json" };`;
  const list = names.map((name, index) =>
    `${name.replace(":", "type ")} as name${lineIndex}_${index}`
  );
  return `export { ${list.join(", ")} } from "@/${path}";`;
}

Deno.test("every public module of a release still exports all its names", async () => {
  const lists = await Promise.all(
    Object.keys(releases).map((version) => readSource(`tests/releases/${version}.txt`)),
  );
  const program = lists.join("").trim().split("\n").map(formatImport).join("\n");

  const child = new Deno.Command(Deno.execPath(), {
    args: ["run", "--check", "--quiet", "--cached-only", "-"],
    stdin: "piped",
    stderr: "piped",
  }).spawn();
  await new Blob([program]).stream().pipeTo(child.stdin);
  const { success, stderr } = await child.output();

  assert.ok(
    success,
    `${
      new TextDecoder().decode(stderr)
    }\nKeep the old path or name: see engine/deprecated/moved_files.ts`,
  );
});
