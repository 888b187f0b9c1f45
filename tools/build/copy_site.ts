/**
 * Copies the built site to a folder of its own, and prints the path of its program. `deno task start`
 * runs that copy, so that no edit and no later build in the checkout changes a running site.
 */
import { existsSync } from "node:fs";
import { sha256 } from "@/lib/hash_files.ts";
import { removeUnusedBuilds } from "../install/remove_unused_builds.ts";
import { copyProgram } from "../pack/copy_program.ts";
import { analyzeBundle } from "./bundle_site.ts";

const COPIES_FOLDER = "_fresh/running";

// The lock of builds.
using lock = await Deno.open("_fresh/.lock", { write: true, create: true });
await lock.lock(true);
const stamps = ["_fresh/site.json", "_fresh/manifest.json"].map((path) =>
  Deno.readTextFileSync(path)
);
const copy = `${COPIES_FOLDER}/${(await sha256(stamps.join())).slice(0, 12)}`;
if (!existsSync(copy)) {
  await copyProgram(`${copy}.part`, ["_fresh/site"]);
  await Deno.rename(`${copy}.part`, copy);
}
await Deno.utime(copy, new Date(), new Date());
await removeUnusedBuilds(COPIES_FOLDER);
const program = `${copy}/_fresh/site/main.js`;
await analyzeBundle(program);
console.log(program);
