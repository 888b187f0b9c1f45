import { transform } from "sucrase";
import { parse } from "yaml";
import type { RaftMistake } from "@/server/practice/raft_mistake.ts";
import { listPrivateSlugs } from "../list_private_slugs.ts";
import { readSolutionAndMutants } from "./read_solution_and_mutants.ts";

const DAILY_TASKS_FILE = "puzzles/task_of_the_day.yaml";

/** Reads the programs for the task of the day. Everybody sees their runs, so none is private. */
export async function readRaftMistakes(root: string): Promise<RaftMistake[]> {
  const dailyTasks = parse(await Deno.readTextFile(`${root}/${DAILY_TASKS_FILE}`)) as Readonly<
    Record<string, Omit<RaftMistake, "id" | "code">>
  >;
  const privateSlugs = await listPrivateSlugs(root);
  const mistakes = await Promise.all(
    Object.entries(dailyTasks).map(async ([id, task]) => {
      const { slug, baseSlug } = locateMutant(id);
      if (privateSlugs.includes(slug) || privateSlugs.includes(baseSlug)) return [];
      const { mutant } = await compileRaft(root, id);
      return mutant === undefined ? [] : [{ id, ...task, code: mutant }];
    }),
  );
  return mistakes.flat();
}

/**
 * Compiles a mutant and the correct program to JavaScript.
 *
 * @param id Exercise and mutant, such as `raft-persistence/forgets_term`.
 */
export async function compileRaft(
  root: string,
  id: string,
): Promise<{ readonly correct: string; readonly mutant: string | undefined }> {
  const { slug, baseSlug, name } = locateMutant(id);
  const { correct, mutate } = await readSolutionAndMutants(root, slug, baseSlug);
  const mutant = mutate(name);
  return { correct: compile(correct), mutant: mutant && compile(mutant.source) };
}

function locateMutant(id: string): { slug: string; baseSlug: string; name: string } {
  const [slug, name] = id.split("/");
  // Use the next exercise's solution for mutants of `raft-replication`. It has the same code, and
  // also survives crashes, which the lab allows.
  return { slug, baseSlug: slug === "raft-replication" ? "raft-persistence" : slug, name };
}

function compile(source: string): string {
  return transform(source, { transforms: ["typescript"] }).code.replace(/^export /gm, "");
}
