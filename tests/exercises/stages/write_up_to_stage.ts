import type { Edit } from "@/engine/exercise_files.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import election from "./walkthroughs/raft_election.ts";

/** How a learner gets through an exercise, stage by stage. */
export type Walkthrough = readonly {
  /** The edits that the stage's text asks for, and no others. */
  readonly edits: readonly Edit[];
  /** For each instruction, one or more further edits that break it. */
  readonly slips: Readonly<Record<string, Edit | readonly Edit[] | undefined>>;
}[];

export async function readWalkthrough(slug: string): Promise<Walkthrough> {
  return (await import(`./walkthroughs/${slug.replaceAll("-", "_")}.ts`)).default;
}

/** Returns an exercise's starter with the first `count` stages written. */
export function writeUpToStage(
  count: number,
  slug = "raft-election",
  walkthrough: Walkthrough = election,
): string {
  const starter = Deno.readTextFileSync(`exercises/${slug}/starter.ts`);
  return applyInTurn(starter, walkthrough.slice(0, count).flatMap(({ edits }) => edits));
}

export function applyInTurn(source: string, edits: Edit | readonly Edit[] = []): string {
  const list = (typeof edits[0] === "string" ? [edits] : edits) as readonly Edit[];
  return list.reduce((text, edit) => applyEdits(text, [edit]), source);
}
