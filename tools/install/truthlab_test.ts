/** Answers of the installed command `truthlab` that need no built program. */
import assert from "node:assert/strict";
import { COMMANDS, locateHelp } from "../commands.mjs";

/** Runs a program after `setup`, a script that simulates a system. */
async function run(args: readonly string[], setup = "", env = {}) {
  const preload = `--preload=data:text/javascript,${encodeURIComponent(setup)}`;
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", "-R", "-E", "-S", preload, ...args],
    env: { EXERCISES_DIR: "", PATH: "/nowhere", ...env },
    signal: AbortSignal.timeout(120_000),
  }).output();
  return { code, text: new TextDecoder().decode(code === 0 ? stdout : stderr) };
}

const changeDeno = (fields: object): string =>
  `Object.defineProperty(globalThis, "Deno", { value: { ...Deno, ...${JSON.stringify(fields)} } })`;
const WINDOWS = changeDeno({ build: { os: "windows" } });

const listOptions = (help: string) => [...new Set(help.match(/--[a-z]+/g))].sort();

for (const [name, { installed }] of Object.entries(COMMANDS)) {
  if (installed?.authorHelp === undefined) continue;
  const { checkoutOptions } = installed;
  Deno.test(`truthlab ${name} explains all its options without the source's packages`, async () => {
    const checkoutHelp = await Deno.readTextFile(locateHelp(name));

    const { code, text } = await run(["tools/truthlab.mjs", name, "--help"]);

    assert.equal(code, 0);
    assert.match(text, new RegExp(`^ {2}truthlab ${name} `, "m"));
    assert.deepEqual(listOptions(`${text} ${checkoutOptions}`), listOptions(checkoutHelp));
  });
}

Deno.test("both launchers print every command's help without starting a process", async () => {
  for (const [name, { installed }] of Object.entries(COMMANDS)) {
    const text = await Deno.readTextFile(locateHelp(name));

    assert.deepEqual(await run(["tools/task.ts", name, "word", "-h"]), { code: 0, text });
    if (installed === undefined) continue;
    const own = await run(["tools/truthlab.mjs", name, "--help"]);
    assert.match(own.text, new RegExp(`^ {2}.*truthlab ${name}\\b`, "m"));
  }
});

Deno.test("the installed program says which commands need a checkout or EXERCISES_DIR", async () => {
  const cases = [
    [["dev"], /"dev" needs a checkout .* "truthlab start"/],
    [["score", "--write"], /"score --write" needs a checkout/],
    [["hunt"], /set EXERCISES_DIR/],
    [["hint"], /unknown command "hint"/],
  ] as const;
  for (const [args, message] of cases) {
    const { code, text } = await run(["tools/truthlab.mjs", ...args]);

    assert.match(text, message);
    assert.equal(code, 64);
  }
});

Deno.test("the installed program reads the settings file, unless the shell overrides it", async () => {
  const XDG_CONFIG_HOME = await Deno.makeTempDir();
  await Deno.writeTextFile(`${XDG_CONFIG_HOME}/truthlab.env`, "\uFEFFDATA_DIR=/srv/our data\r\n");
  const help = async (env: object) => (await run(["tools/truthlab.mjs"], "", env)).text;

  assert.match(await help({ XDG_CONFIG_HOME }), /data is in \/srv\/our data\./);
  assert.match(await help({ XDG_CONFIG_HOME, DATA_DIR: "/other" }), /data is in \/other\./);
  await Deno.writeTextFile(`${XDG_CONFIG_HOME}/truthlab.env`, "DATA_DIR=course");
  assert.match(await help({ XDG_CONFIG_HOME, HOME: "/home/a" }), /data is in \/home\/a\/course\./);
  await Deno.writeTextFile(`${XDG_CONFIG_HOME}/truthlab.env`, "DATA_DIR=~/course");
  assert.match(await help({ XDG_CONFIG_HOME }), /write the full path in DATA_DIR/);
  await Deno.remove(XDG_CONFIG_HOME, { recursive: true });
});

Deno.test("a system without Deno gets a message that says what to do", async () => {
  const systems = [
    [WINDOWS, /not run on Windows.*WSL/],
    [`process.report.getReport = () => ({ header: {} })`, /musl.*apk add deno/],
    [`Object.defineProperty(process, "arch", { value: "s390x" })`, /no Deno for \w+-s390x/],
  ] as const;
  for (const [setup, message] of systems) {
    const { code, text } = await run(["tools/truthlab.mjs", "start"], setup);

    assert.match(text, message);
    assert.equal(code, 1);
  }
});

Deno.test("a task on Windows or an older Deno gets one line of advice, and starts nothing", async () => {
  const useVersion = (deno: string) => changeDeno({ version: { deno } });
  const systems = [
    [WINDOWS, /^.*Use WSL.*\n$/],
    [useVersion("2.8.3"), /^Truthlab needs Deno 2\.9\.11 .* 2\.8\.3.*\n$/],
    [useVersion("2.10.0"), /Requires (?:--allow-)?run/],
  ] as const;
  for (const [setup, message] of systems) {
    const { code, text } = await run(["tools/task.ts", "start"], setup);

    assert.match(text, message);
    assert.equal(code, 1);
  }
});
