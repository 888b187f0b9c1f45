import { sha256 } from "@/files/hash_files.ts";
import { NOBODY } from "@/lib/page_owner.ts";
import type { Learner } from "./request_context.ts";

/**
 * Returns an id for a learner, which the pages loaded for them send with every request. The site
 * can then reject pages that were loaded for somebody else. Does not reveal the learner's own id.
 */
export async function createPageOwnerId(
  learner: Pick<Learner, "id" | "hasAccount"> | undefined,
): Promise<string> {
  if (learner === undefined) return NOBODY;
  const hash = await sha256(`owner ${learner.id}`);
  return `${learner.hasAccount ? "account" : "visitor"}-${hash.slice(0, 16)}`;
}
