/** The format of `solutions/<slug>/signatures.txt`. */
import { sha256 } from "@/files/hash_files.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { HIDDEN_LINE } from "../../exercises/hidden_program.ts";

/** The failures of an exercise's mutants. */
export interface Signatures {
  /** Names of the scripts that were run. */
  readonly scripts: readonly string[];
  /** True if these are the suite's probes. A failure's check is then the program's wrong answer. */
  readonly areProbes?: boolean;
  readonly byMutant: ReadonlyMap<string, readonly ScriptFailure[]>;
}

/** Minimum length of a script's key. Keys are hashes, so a new script changes no other's key. */
const KEY_LENGTH_MIN = 2;

export function locateSignatures(slug: string): string {
  return `solutions/${slug}/signatures.txt`;
}

/** Returns the command that writes an exercise's signatures. */
export function formatRefreshCommand(slug: string): string {
  return `deno task mutant ${slug} --signatures`;
}

/** Lists the scripts with their keys, and then each mutant's failed checks with these keys. */
export async function formatSignatures(
  slug: string,
  { scripts, areProbes, byMutant }: Signatures,
): Promise<string> {
  const keys = new Map<string, string>();
  for (const script of scripts) {
    const digits = [...BigInt(`0x${await sha256(script)}`).toString(36)].reverse().join("");
    const taken = new Set(keys.values());
    let length = KEY_LENGTH_MIN;
    while (taken.has(digits.slice(0, length))) length++;
    keys.set(script, digits.slice(0, length));
  }
  const lines = [HIDDEN_LINE, `// Written by: ${formatRefreshCommand(slug)}`];
  const kind = areProbes ? "probe" : "script";
  for (const [script, key] of keys) lines.push(`${kind} ${key} ${script}`);
  for (const [mutant, failures] of byMutant) {
    lines.push(`mutant ${mutant}`);
    for (const [check, ofCheck] of Map.groupBy(failures, ({ check }) => check)) {
      lines.push(`  ${check} ${ofCheck.map(({ script }) => keys.get(script)).join(" ")}`);
    }
  }
  return `${lines.join("\n")}\n`;
}

export function parseSignatures(text: string): Signatures {
  const scripts = new Map<string, string>();
  const byMutant = new Map<string, ScriptFailure[]>();
  let failures: ScriptFailure[] = [];
  for (const line of text.split(/\r?\n/)) {
    const [kind, name, ...words] = line.replace(/^ {2}/, "check ").split(" ");
    if (kind === "script" || kind === "probe") scripts.set(name, words.join(" "));
    if (kind === "mutant") byMutant.set(name, failures = []);
    if (kind === "check") {
      failures.push(...words.map((key) => ({ script: scripts.get(key) ?? key, check: name })));
    }
  }
  return { scripts: [...scripts.values()], areProbes: /^probe /m.test(text), byMutant };
}
