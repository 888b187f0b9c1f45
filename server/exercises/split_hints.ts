const STAGE_LINE = /^## Stage \d+$/m;

/** Splits `hints.md` at lines of three dashes, and at the headings of stages. */
export function splitHints(markdown: string): string[] {
  return splitHintsByStage(markdown).flat();
}

/** Returns the hints of each stage. A file that does not begin with a stage is a single group. */
export function splitHintsByStage(markdown: string): string[][] {
  const [start, ...stages] = markdown.split(STAGE_LINE);
  return (start.trim() === "" ? stages : [markdown]).map((group) =>
    group.split(/^---$/m).map((hint) => hint.trim()).filter((hint) => hint !== "")
  );
}
