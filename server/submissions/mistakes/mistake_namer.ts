import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { type ExerciseFamilies, readFamilies } from "./families.ts";
import { matchFamily, toPairs } from "./match_family.ts";
import { readMutants } from "./read_mutants.ts";
import { formatRefreshCommand } from "./signature_file.ts";

export interface SignatureJob {
  readonly slug: string;
  readonly source: string;
  readonly language: LanguageName;
}

export interface MistakeNamerOptions {
  readonly root: string;
  /** Runs a program in the sandbox. Returns undefined if it does not load or exceeds a limit. */
  readonly readSignature: (job: SignatureJob) => Promise<readonly ScriptFailure[] | undefined>;
  readonly log: (line: Record<string, unknown>) => void;
}

/** Finds the family of mutants that a program fails like. */
export class MistakeNamer {
  readonly #options: MistakeNamerOptions;
  /** By slug and mutant: whether it still has its stored signature. */
  readonly #isCurrent = new Map<string, boolean>();

  constructor(options: MistakeNamerOptions) {
    this.#options = options;
  }

  async name(slug: string, source: string, language: LanguageName): Promise<string | undefined> {
    const catalog = await readFamilies(slug, this.#options.root);
    if (catalog === undefined) return undefined;
    const failures = await this.#readKnownFailures(catalog, { slug, source, language });
    const match = failures && matchFamily(catalog, failures);
    if (match === undefined) return undefined;
    return await this.#confirm(catalog, slug, match.mutant) ? match.family : undefined;
  }

  /** Leaves out scripts that are newer than the stored signatures. */
  async #readKnownFailures(
    { signatures }: ExerciseFamilies,
    program: SignatureJob,
  ): Promise<ScriptFailure[] | undefined> {
    const failures = await this.#options.readSignature(program);
    const scripts = new Set(signatures.scripts);
    return failures?.filter(({ script }) => scripts.has(script));
  }

  /**
   * Runs a mutant once, to see that it still fails as stored. A hash of the engine and the grader
   * would do too, but then every change to them would outdate all signatures.
   */
  async #confirm(catalog: ExerciseFamilies, slug: string, mutant: string): Promise<boolean> {
    const key = `${slug}/${mutant}`;
    const known = this.#isCurrent.get(key);
    if (known !== undefined) return known;
    const source = (await readMutants(this.#options.root, slug, catalog.inherits)).get(mutant);
    const failures = source === undefined
      ? undefined
      : await this.#readKnownFailures(catalog, { slug, source, language: DEFAULT_LANGUAGE.name });
    const stored = toPairs(catalog.signatures.byMutant.get(mutant)!);
    const isCurrent = toPairs(failures ?? []).symmetricDifference(stored).size === 0;
    if (!isCurrent) {
      const reason = `The signature of ${mutant} is out of date: run ${formatRefreshCommand(slug)}`;
      this.#options.log({ level: "error", event: "stale-signature", slug, reason });
    }
    this.#isCurrent.set(key, isCurrent);
    return isCurrent;
  }
}
