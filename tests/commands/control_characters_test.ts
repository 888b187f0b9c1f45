/** A program puts control characters wherever it can, and no command passes them to a terminal. */
import assert from "node:assert/strict";
import { runTask } from "@/tests/server/run_task.ts";

const HOSTILE = "\x1b[2J\x9b2J\u202e\u2066\x7f\bmark";
const CONTROL = /[^\P{Cc}\n]|\p{Bidi_Control}/u;

/** Has the text in its source, its state, its messages and its log, and then ends as given. */
function writeCounter(valueCode: string): string {
  return `const TEXT = "${HOSTILE}"; console.log(TEXT);
    export class GCounter {
      seen: Record<string, any> = { [TEXT]: TEXT };
      increment(amount: number) { console.log(TEXT); this.seen.own = amount; } // ${HOSTILE}
      state() { return { ...this.seen, type: TEXT }; }
      merge(other: object) { Object.assign(this.seen, other); } // ${HOSTILE}
      value() { if (!this.seen.own) return 0; ${valueCode} } // ${HOSTILE}
    }`;
}

const PROGRAMS = {
  "throws": writeCounter("throw new Error(TEXT);"),
  "answers wrongly": writeCounter("return TEXT;"),
  "does not load": `throw new Error("${HOSTILE}");`,
};

for (const [name, source] of Object.entries(PROGRAMS)) {
  Deno.test(`grade and replay print no control character of a program that ${name}`, async () => {
    const folder = await Deno.makeTempDir();
    const [file, verdictFile] = [`${folder}/counter\u202e.ts`, `${folder}/verdict.json`];
    const run = async (task: string, ...args: string[]): Promise<string> => {
      const { output, stdout } = await runTask(task, args);
      assert.doesNotMatch(output, CONTROL, `${task} ${args.slice(1).join(" ")}`);
      return stdout;
    };
    try {
      await Deno.writeTextFile(file, source);
      for (const flags of [[], ["--unfold"], ["--format=gradescope"]]) {
        assert.match(await run("grade", "gcounter", file, ...flags), /mark/);
      }
      const json = await run("grade", "gcounter", file, "--json");
      assert.ok(JSON.stringify(JSON.parse(json)).includes("\x9b2J\u202e"));
      // A student can also edit the file before they hand it to an instructor.
      const editedKeys = /"(message|label|promise|coverage|text|engine|type|name)":"/g;
      await Deno.writeTextFile(verdictFile, json.replace(editedKeys, "$&\\u009b\\u001b\\u202e"));
      for (const flags of [[], ["--unfold"], ["--json"], ["--shiviz"]]) {
        await run("replay", verdictFile, ...flags);
      }
    } finally {
      await Deno.remove(folder, { recursive: true });
    }
  });
}
