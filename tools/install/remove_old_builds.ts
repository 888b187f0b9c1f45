/**
 * Deletes the unused builds in the folder that is its argument. The installed program runs it without
 * packages and without an import map.
 */
import { removeUnusedBuilds } from "../../server/assets/remove_unused_builds.ts";

await removeUnusedBuilds(Deno.args[0]);
