import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import type { ExpectedFailure } from "@/tools/gate/find_catching_plan.ts";
import lastPlans from "@/tools/gate/plans.json" with { type: "json" };

/** A later Raft exercise, which must catch the mistakes of an earlier one. */
interface Inheritance {
  readonly earlier: string;
  readonly later: string;
  /** The file that turns a program for the earlier exercise into one for the later. */
  readonly layer: string;
  /** True if the layer does not solve the later exercise, so that only mutants are tried. */
  readonly isLayerPartial?: boolean;
  /** The later exercise's names for checks that are called differently there. */
  readonly checkNames?: Readonly<Record<string, string>>;
  /** By mutant: the check that fails there, if it is another one. */
  readonly otherChecks?: Readonly<Record<string, string>>;
  /** By reason: the mutants that are correct programs there. */
  readonly harmless?: Readonly<Record<string, readonly string[]>>;
}

const FROM_ELECTION = {
  earlier: "raft-election",
  layer: "log_layer.ts",
  otherChecks: { adopts_the_next_term: "progress", leader_without_timer: "stands-in-silence" },
  harmless: {
    "Clocks do not jump.": [
      "leader_contact_by_wall_clock",
      "loyalty_by_the_clock",
      "waits_by_the_clock",
    ],
    "A cluster has at least two nodes.": ["lone_node_never_leads", "lone_node_with_a_pair_on_disk"],
  },
};

export const INHERITANCES: readonly Inheritance[] = [
  {
    ...FROM_ELECTION,
    later: "raft-replication",
    harmless: {
      ...FROM_ELECTION.harmless,
      "Nodes do not crash.": [
        "answers_then_saves",
        "candidacy_not_saved",
        "clears_its_disk_now_and_then",
        "forgets_term_in_crash",
        "forgets_vote_in_crash",
        "higher_term_not_saved",
        "higher_term_saved_with_vote_only",
        "loads_term_only",
        "loses_vote_in_second_crash",
        "own_vote_not_saved",
        "recovery_saves_the_term_first",
        "repeated_vote_is_not_synced",
        "request_ids_repeat",
        "restart_drops_own_vote",
        "restart_withdraws_own_vote",
        "saves_later",
        "saves_nothing",
        "saves_under_first_term",
        "still_leads_after_crash",
        "syncs_only_new_terms",
        "terms_sorted_as_text",
        "trusts_the_cache_after_restart",
        "vote_alone_is_not_synced",
        "vote_saved_before_term",
        "written_not_synced",
      ],
    },
  },
  { ...FROM_ELECTION, later: "raft-persistence" },
  { ...FROM_ELECTION, later: "raft-snapshots", isLayerPartial: true },
  {
    earlier: "raft-replication",
    later: "raft-persistence",
    layer: "disk_layer.ts",
    checkNames: { "catches-up": "goes-on" },
    otherChecks: { new_entry_has_next_term: "commit-by-majority" },
  },
];

/**
 * Lists the solution and the mutants of an earlier Raft exercise as programs for a later one. A
 * mutant is left out only if it is listed as harmless.
 *
 * @throws Error if a list names a mutant that does not exist
 */
export async function listInheritedPrograms(
  inheritance: Inheritance,
): Promise<(TestProgram & ExpectedFailure)[]> {
  const { earlier, later, layer, checkNames = {}, otherChecks = {}, harmless = {} } = inheritance;
  const [folders] = await readExerciseFolders([earlier]);
  const harmlessNames = Object.values(harmless).flat();
  const unknown = [...harmlessNames, ...Object.keys(otherChecks)]
    .filter((name) => !Object.hasOwn(folders.mutants, name));
  if (unknown.length > 0) throw new Error(`${earlier} has no mutant ${unknown}: remove it here`);
  const layerSource = (await Deno.readTextFile(new URL(layer, import.meta.url)))
    .replace(/^declare class [^]*?^}$/m, "");
  return listTestPrograms(folders).flatMap(({ path, source, kind, fails }) => {
    const name = path.split(" ").at(-1)!;
    if (kind === "starter" || kind === "variant" || harmlessNames.includes(name)) return [];
    if (kind === "solution" && inheritance.isLayerPartial) return [];
    return {
      path: `${path} in ${later}`,
      slug: later,
      source: source.replace("export class RaftNode", "class EarlierNode") + layerSource,
      kind,
      fails: fails && (otherChecks[name] ?? checkNames[fails] ?? fails),
      // An inherited plan keeps its name.
      lastPlan: lastPlans[earlier][name],
    };
  });
}
