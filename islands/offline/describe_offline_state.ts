import type { Abilities } from "./read_abilities.ts";

export interface OfflineState extends Abilities {
  readonly connectivity: "no network" | "no answer" | "reachable";
}

const TITLES = {
  "no network": "No network.",
  "no answer": "The server is not answering.",
  "reachable": "The server is answering again.",
};

const COVERAGE_TEXTS = {
  "nothing": "This browser has no offline copy of the course.",
  "some pages": "Only visited lessons work offline.",
  "course": "All lessons work offline.",
};

const COPY_TEXT = "This is an offline copy, without your account or due times.";

/** Returns the banner's words. They promise only what the state shows. */
export function describeOfflineState(
  { connectivity, page, coverage, run, canSave }: OfflineState,
): { readonly title: string; readonly text: string } {
  const title = TITLES[connectivity];
  if (connectivity === "reachable") return { title, text: page === "copy" ? COPY_TEXT : "" };
  const sentences = [COVERAGE_TEXTS[coverage]];
  // A learner who has a network expects the real page.
  if (page === "copy" && connectivity === "no answer") sentences.unshift(COPY_TEXT);
  if (page === "not kept") sentences.push("Keep this page open: it would not load again.");
  if (run?.isKept) sentences.push(`Run works in ${run.language}.`);
  else if (run !== undefined) sentences.push(`Run in ${run.language} needs the server.`);
  if (!canSave) sentences.push("This browser cannot save your work.");
  else if (page !== "substitute") sentences.push("Your work is saved in this browser.");
  return { title, text: sentences.join(" ") };
}
