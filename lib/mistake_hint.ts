/**
 * The hint that names a failed submission's likely mistake. "waiting": it may still get one.
 * "closed": it has one, which the learner has not opened.
 */
export type MistakeHintState =
  | { readonly state: "none" | "waiting" | "closed" }
  | { readonly state: "open"; readonly text: string };
