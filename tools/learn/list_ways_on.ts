import type { LanguageName } from "@/languages/languages.ts";
import { FINALE_ARGUMENTS, REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import { canRunInLab, locateOwnProgram } from "@/lib/raft_lab/runs_in_lab.ts";
import { listWithSlugs, type SiteExercises } from "./site_exercises.ts";

interface Pass {
  readonly slug: string;
  readonly language: LanguageName;
  readonly siteUrl: string;
  readonly commandName: string;
}

/** Lists what a learner can do with a program that has passed, each with its command or link. */
export function listWaysOn(
  exercises: SiteExercises,
  { slug, language, siteUrl, commandName }: Pass,
): string[] {
  const ways: string[] = [];
  const addCommand = (text: string, args: string) =>
    ways.push(`${text}:\n  ${commandName} ${args}`);
  const next = listWithSlugs(exercises).find(({ continues }) => continues === slug);
  if (next !== undefined) addCommand(`Extend your program in “${next.title}”`, next.slug);
  if (canRunInLab({ ...exercises[slug], slug })) {
    ways.push(`Try to break it in the lab:\n  ${siteUrl}${locateOwnProgram(slug)}`);
  }
  if (REAL_RAFT_SLUGS.includes(slug)) {
    addCommand(
      "To run your Raft for real, you need a store. If you have none, write it first",
      `${STORE_SLUG} --language ${language}`,
    );
    addCommand("Then start both as three processes, and kill the leader", FINALE_ARGUMENTS);
  }
  if (slug === STORE_SLUG) {
    addCommand(
      `If you have passed ${REAL_RAFT_SLUGS[0]}, run your store on your own Raft`,
      FINALE_ARGUMENTS,
    );
    addCommand("Or run it on ours", "real --raft ours");
  }
  if (slug === STORE_SLUG || REAL_RAFT_SLUGS.includes(slug)) {
    ways.push(
      `Once both have passed in the same language, take them home:\n  ${siteUrl}/progress/tracks/raft#project`,
    );
  }
  return ways;
}
