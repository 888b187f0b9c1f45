import type { Guest } from "@/engine/world/guest.ts";
import { type Change, Changes } from "@/languages/changes.ts";
import type { CreateGuest, Program } from "@/languages/language.ts";
import type { LanguageName } from "@/languages/languages.ts";

/** The program with one change. */
export interface Mutant {
  readonly change: Change;
  /** The lines that it changes, as they were. */
  readonly code: string;
  readonly guest: Guest;
}

/** The versions of a program that experiments need. */
export interface SwitchedProgram {
  readonly unchanged: Guest;
  /** Also unchanged, but it adds each line that runs to `ranLines`. */
  readonly traced: Guest;
  readonly ranLines: Set<number>;
  readonly mutants: readonly Mutant[];
}

/** Loads a program only once: a child process has neither time nor memory for a second interpreter. */
export function loadSwitchedProgram(
  createGuest: CreateGuest,
  program: Program,
  language: LanguageName,
): SwitchedProgram {
  const changes = new Changes(program.source, language);
  const guest = createGuest({
    ...program,
    source: changes.addSwitch(),
    exports: { ...program.exports, SetChange: "class" },
  });
  const lines = program.source.split("\n");
  const ranLines = new Set<number>();
  const switchOn = (number: number): Guest => ({
    ...guest,
    instantiate(random) {
      const exports = guest.instantiate(random);
      new (exports.SetChange as new (number: number) => unknown)(number);
      return exports;
    },
  });
  return {
    unchanged: guest,
    traced: guest.withLineListener!((line) => ranLines.add(line)),
    ranLines,
    mutants: changes.all.map((change, index) => ({
      change,
      code: lines.slice(change.line - 1, change.lastLine).join("\n"),
      guest: switchOn(index + 1),
    })),
  };
}
