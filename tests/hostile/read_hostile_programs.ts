import { listFolder } from "@/files/hash_files.ts";

/** A hostile program, and its expected verdicts. */
export interface HostileProgram {
  /** Folder and file name, such as `escaping/eval_by_name`. */
  readonly name: string;
  /** Description of the attack. */
  readonly attack: string;
  /** Accepted verdicts, with the failed check if it matters, such as `failed: answers`. */
  readonly ends: readonly string[];
  /** Text that the learner must get. */
  readonly says: RegExp | undefined;
  readonly source: string;
}

/** Reads all programs below a folder, sorted by name. */
export async function readHostilePrograms(root: string): Promise<HostileProgram[]> {
  const programs: HostileProgram[] = [];
  for (const folder of listFolder(root)) {
    for (const file of listFolder(`${root}/${folder.name}`)) {
      const path = `${folder.name}/${file.name}`;
      programs.push(parseProgram(root, path, await Deno.readTextFile(`${root}/${path}`)));
    }
  }
  return programs.sort((one, other) => one.name < other.name ? -1 : 1);
}

function parseProgram(root: string, path: string, source: string): HostileProgram {
  const header = (key: string) => new RegExp(`^(?://|#) ${key}: (.*)$`, "m").exec(source)?.[1];
  const attack = header("TRIES");
  const ends = header("ENDS");
  const says = header("SAYS");
  if (attack === undefined || ends === undefined) {
    throw new Error(`${root}/${path}: begin it with the comments TRIES: and ENDS:`);
  }
  return {
    name: path.replace(/\.txt$/, ""),
    attack: attack,
    ends: ends.split("|"),
    says: says === undefined ? undefined : new RegExp(says),
    source,
  };
}
