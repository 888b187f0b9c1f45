import assert from "node:assert/strict";
import { TOKEN_LIFETIME_MINUTES } from "@/server/accounts/instructor_token.ts";
import { COMMANDS, locateHelp } from "./commands.mjs";
import { ANY_LANGUAGE, ANY_PROGRAM_FILE } from "./exercise/program_file.ts";
import { VARIANTS_MAX } from "./gate/choose_sample.ts";
import { RUN_MINUTES_MAX, UNATTENDED_KILL_COUNT } from "./real/run_for_real.ts";

Deno.test("the table of commands and deno.json list the same tasks", async () => {
  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));

  assert.deepEqual(Object.keys(COMMANDS).sort(), Object.keys(tasks).sort());
});

Deno.test("help texts have the values that their commands use", async () => {
  const values = {
    token: [`${TOKEN_LIFETIME_MINUTES} minutes`],
    gate: [` ${VARIANTS_MAX} `],
    exercise: [ANY_LANGUAGE],
    submit: [ANY_PROGRAM_FILE],
    real: [ANY_PROGRAM_FILE, `${RUN_MINUTES_MAX} minutes`, `leader ${UNATTENDED_KILL_COUNT} times`],
  };
  for (const [name, texts] of Object.entries(values)) {
    const help = (await Deno.readTextFile(locateHelp(name))).replaceAll(/\s+/g, " ");

    assert.deepEqual(texts.filter((text) => !help.includes(text)), [], name);
  }
});
