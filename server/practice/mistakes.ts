import { ROOT } from "@/files/root.ts";
import type { MistakeGroup } from "./mistake_task.ts";
import type { RaftMistake } from "./raft_mistake.ts";

let mistakeGroups: Promise<readonly MistakeGroup[]> | undefined;
let raftMistakes: Promise<readonly RaftMistake[]> | undefined;

/** Lists the programs of "Find it" with their mistakes, as compiled by the build. */
export function listMistakeGroups(): Promise<readonly MistakeGroup[]> {
  return mistakeGroups ??= readCompiledList<MistakeGroup>("groups");
}

/** Lists the programs for the task of the day, as compiled by the build. */
export function listRaftMistakes(): Promise<readonly RaftMistake[]> {
  return raftMistakes ??= readCompiledList<RaftMistake>("raft");
}

async function readCompiledList<Item>(name: string): Promise<readonly Item[]> {
  return JSON.parse(await Deno.readTextFile(`${ROOT}/_fresh/mistakes/${name}.json`));
}
