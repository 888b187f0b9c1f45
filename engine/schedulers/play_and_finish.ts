import type { World } from "../world/world.ts";
import { ScriptError } from "./script.ts";

/**
 * Plays the scripts of a run. If the program does not do what one of them expects, the run still gets
 * its end, and is judged.
 */
export function playAndFinish(world: World, play: () => void): void {
  try {
    play();
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
  }
  world.finish();
}
