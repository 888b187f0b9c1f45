/** Compares the commands that the authors' guides teach with those that their readers have. */
import assert from "node:assert/strict";
import { INSTALLED_COMMANDS } from "../commands.mjs";

const forInstallations = readPages("docs", ["writing", "exercises", "mutants", "hints"]);
const forCheckouts = readPages("docs/contributing", ["graders", "course", "figures"]);
const guide = `${forInstallations}\n${forCheckouts}`;

function readPages(folder: string, names: readonly string[]): string {
  return names.map((name) => Deno.readTextFileSync(`${folder}/${name}.md`)).join("\n");
}

/** Lists the commands that follow a program's name in a text. */
function listCommands(text: string, program: string): string[] {
  const matches = text.matchAll(new RegExp(`(?<![\\w./])${program}\\s+([a-z][a-z:]*)`, "g"));
  return [...new Set(Array.from(matches, ([, name]) => name))];
}

Deno.test("the installed program has every command that the guide teaches its users", () => {
  const taught = listCommands(guide, "truthlab");

  assert.ok(taught.includes("new"));
  assert.deepEqual(taught.filter((name) => !INSTALLED_COMMANDS.includes(name)), []);
  assert.deepEqual(listCommands(forInstallations, "deno task"), []);
});

Deno.test("a checkout has every task that the guide teaches", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));
  const taught = listCommands(forCheckouts, "deno task");

  assert.ok(taught.includes("gate"));
  assert.deepEqual(taught.filter((name) => !Object.hasOwn(tasks, name)), []);
});

Deno.test("the guide sends users of the installed program to no test, which they lack", () => {
  assert.deepEqual(forInstallations.match(/\btests\/\S+|\w+_test\.ts/g), null);
});
