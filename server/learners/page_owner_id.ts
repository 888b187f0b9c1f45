import { sha256 } from "@/files/hash_files.ts";
import { NOBODY, TEST_STUDENT_PREFIX } from "@/lib/page_owner.ts";
import type { Learner } from "./request_context.ts";

/**
 * Returns an id for a learner, which the pages loaded for them send with every request. The site
 * can then reject pages that were loaded for somebody else. Does not reveal the learner's own id.
 */
export async function createPageOwnerId(
  learner: Pick<Learner, "id" | "hasAccount" | "isTestStudent"> | undefined,
): Promise<string> {
  if (learner === undefined) return NOBODY;
  const hash = await sha256(`owner ${learner.id}`);
  if (learner.isTestStudent) return TEST_STUDENT_PREFIX + hash.slice(0, 16);
  return `${learner.hasAccount ? "account" : "visitor"}-${hash.slice(0, 16)}`;
}
