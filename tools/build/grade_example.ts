import { listPermissions } from "../permissions.ts";
import type { BuildStep } from "./build.ts";

/**
 * Grades a wrong program, and writes its failure to `_fresh/example/failure.json` for the home page.
 * That takes another process, since a program only runs where all built-in objects are frozen.
 */
export const gradeExample: BuildStep = {
  name: "example",
  sources: [
    "engine",
    "exercises",
    "graders",
    "languages",
    "lib",
    "sandbox",
    "server/exercises",
    "solutions",
  ],

  async run(root) {
    const { success, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
      args: ["run", ...await listPermissions("build"), "tools/build/print_example_failure.ts"],
      stdin: "null",
    }).output();
    if (!success) {
      throw new Error(`Cannot grade the home page's example: ${new TextDecoder().decode(stderr)}`);
    }
    await Deno.writeFile(`${root}/_fresh/example/failure.json`, stdout);
    return {};
  },
};
