import { ROOT } from "@/files/root.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { readBooleanSetting } from "@/server/site/settings.ts";
import { type Grader, openGrader } from "@/server/submissions/grader/grader.ts";
import { describeSandboxGap } from "./describe_sandbox_gap.ts";

/** Opens the grader of one exercise for a command, and reports any missing layers of its sandbox. */
export async function openLocalGrader(
  slug: string,
  notify: (notice: string) => void,
): Promise<Grader> {
  const grader = await openGrader({
    root: ROOT,
    slugs: [slug],
    requiresOsSandbox: readBooleanSetting("GRADER_REQUIRE_OS_SANDBOX"),
    log: ({ reason }) => console.error(escapeControlCharacters(`The grader failed: ${reason}`)),
  });
  const sandboxGap = describeSandboxGap(grader);
  if (sandboxGap !== undefined) notify(sandboxGap);
  return grader;
}
