/** Every task of deno.json has a help text and is documented. */
import assert from "node:assert/strict";

const pages = [
  "README.md",
  "CONTRIBUTING.md",
  ...Array.from(Deno.readDirSync("docs"), ({ name }) => `docs/${name}`),
];
const MANUAL = pages.filter((path) => path.endsWith(".md")).map((path) =>
  Deno.readTextFileSync(path)
)
  .join("\n");
const { tasks } = JSON.parse(await Deno.readTextFile("deno.json")) as {
  readonly tasks: Readonly<Record<string, string>>;
};

/** Runs a task's program with an argument, with permission to read but not to write. */
async function runTask(command: string, arg: string) {
  const program = command.match(/\S+\.ts$/)![0];
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", "--cached-only", "--allow-read", "--allow-env", program, arg],
    env: { NO_COLOR: "1" },
    stdin: "null",
  }).output();
  const [output, errorOutput] = [stdout, stderr].map((each) =>
    new TextDecoder().decode(each).trim()
  );
  return { code, output, errorOutput };
}

for (const [name, command] of Object.entries(tasks)) {
  Deno.test(`deno task ${name} prints its help, and the documentation mentions it`, async () => {
    const { code, output, errorOutput } = await runTask(command, "--help");

    assert.deepEqual([code, errorOutput], [0, ""]);
    assert.match(output, new RegExp(`^  .*deno task ${name}\\b`, "m"));
    assert.ok(MANUAL.includes(`deno task ${name}`), "no page of the manual mentions it");
  });

  Deno.test(`deno task ${name} rejects unknown options in one line`, async () => {
    const { code, output, errorOutput } = await runTask(command, "--no-such-option");

    assert.deepEqual([code, output], [name === "start" ? 1 : 64, ""]);
    assert.match(errorOutput, /^.*"?'?--no-such-option'?"?: see --help$/);
  });
}
