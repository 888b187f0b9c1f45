import assert from "node:assert/strict";
import { matchesGlob } from "node:path";
import { type Diagnostic, PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";
import { listProject, readSource } from "@/tools/sources/list_sources.ts";

const RUNTIME_LINE_LENGTH = 100;
const LINES = (await readSource("ruff.toml")).split("\n").filter((line) => /^[^#]/.test(line));

/**
 * Returns a file's settings. This build of Ruff cannot read `ruff.toml`, and knows no paths. Each
 * value must be one line of JSON.
 */
function readSettings(path: string): Record<string, unknown> {
  const settings: Record<string, unknown> = {};
  for (const line of LINES) {
    const [, name, glob, json] = line.match(/^(.+?)(?:\."(.+)")? = (.+)$/)!;
    const value = JSON.parse(json);
    if (glob !== undefined && !matchesGlob(path, glob)) continue;
    if (name === "lint.per-file-ignores") settings.lint = { ignore: value };
    else settings[name.replace("per-file-", "")] = value;
  }
  if (/^(?:languages|project)\//.test(path)) settings["line-length"] = RUNTIME_LINE_LENGTH;
  return settings;
}

function listComplaints(path: string, source: string): string[] {
  const settings = readSettings(path);
  using ruff = new Workspace(settings, PositionEncoding.Utf16);
  const complaints = (ruff.check(source) as Diagnostic[])
    .map(({ start_location, code, message }) =>
      `${path}:${start_location.row}: ${code} ${message}`
    );
  if (ruff.format(source) === source) return complaints;
  return [...complaints, `run: ruff format --line-length ${settings["line-length"]} ${path}`];
}

Deno.test("all Python files follow Ruff's rules and format", async () => {
  const paths = (await listProject()).filter((path) => path.endsWith(".py"));
  const complaints: string[] = [];

  for (const path of paths) complaints.push(...listComplaints(path, await readSource(path)));

  assert.ok(paths.length > 0);
  assert.deepEqual(complaints, []);
});

Deno.test("Ruff holds the files that learners get to Python 3.10, and only those", () => {
  const newSources = [
    "type NodeId = str\n",
    "class Node[Message]:\n    pass\n",
    "class Node:\n    def copy(self) -> Node: ...\n",
  ];
  const paths = ["exercises/a/python/api.py", "solutions/a/python/solution.py"];

  for (const source of newSources) {
    for (const path of paths) assert.notDeepEqual(listComplaints(path, source), [], source);
    assert.deepEqual(listComplaints("solutions/a/python/variants/b.py", source), []);
  }
});
