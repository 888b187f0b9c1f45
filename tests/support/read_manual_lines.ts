import assert from "node:assert/strict";

/** Returns the block of commands that contains a text, from a section of a page. */
export function readManualLines(page: string, heading: string, text: string): string {
  const section = Deno.readTextFileSync(page).split(/^#+ /m)
    .find((each) => each.startsWith(`${heading}\n`));
  const blocks = (section?.match(/(?:^ {4}.*\n)+/gm) ?? []).filter((block) => block.includes(text));
  assert.equal(blocks.length, 1, `"${heading}" must have one block of commands with "${text}"`);
  return blocks[0].replace(/^ {4}/gm, "");
}
