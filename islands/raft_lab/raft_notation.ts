import { PythonNotation } from "@/languages/python/notation.ts";
import { translateText } from "@/languages/python/translate.ts";
import { toSnakeCase } from "@/languages/python/spell_data.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";

/** The keys of Raft's messages that Python spells differently. Other keys are the program's own. */
const API_KEYS = new Set([
  ...["candidateId", "lastLogIndex", "lastLogTerm", "voteGranted"],
  ...["leaderId", "prevLogIndex", "prevLogTerm", "leaderCommit"],
  ...["lastIncludedIndex", "lastIncludedTerm"],
]);
/** The classes of Raft's APIs that have no `type`, by their keys. */
const CLASSES_BY_KEYS = new Map([["command,term", "Entry"], ["body,client,id", "Command"]]);

/** Writes Raft's messages as Python. The lab's page has neither the program nor its API. */
export const RAFT_NOTATION = new PythonNotation({
  findClass(object) {
    const keys = Object.keys(object);
    const constants = ["class", "type"].filter((key) =>
      typeof Object(object)[key] === "string" && /^[A-Z]\w{0,60}$/.test(Object(object)[key])
    );
    const name = Object(object)[constants[0]] ?? CLASSES_BY_KEYS.get(keys.toSorted().join());
    const names = new Map(keys.map((key) => [key, translateKey(key)]));
    return name === undefined ? undefined : { name, constants, names };
  },
});

/** The names of the API that a sentence of the lab can contain. */
const HANDLER_NAMES = "on_start on_message on_timer on_command";

/** Makes the lab describe the run of a recorded program in Python's words. */
export function describeInPython(setup: SceneSetup): SceneSetup {
  return {
    ...setup,
    guest: () => ({ ...setup.guest!(), notation: RAFT_NOTATION }),
    describe: (simulation) => translateText(setup.describe(simulation), HANDLER_NAMES),
  };
}

/** Returns Python's name for a key of a message. */
export function translateKey(key: string): string {
  return API_KEYS.has(key) ? toSnakeCase(key) : key;
}
