/** Returns the file of a new section, by path. The section is added at the end of the chapter. */
export function scaffoldSection(slug: string): Record<string, string> {
  const title = slug.replaceAll("-", " ").replace(/^./, (letter) => letter.toUpperCase());
  return {
    [`content/${slug.replaceAll("-", "_")}.mdx`]: `---
title: ${title}
minutes: 10
summary: One sentence for the table of contents.
objectives:
  - say in one line what readers can do afterwards
needs: []
sources: [lamport-1978]
questions:
  - id: what-was-new
    kind: choose
    ask: What is this question for?
    options:
      - text: To show how a question is written
        right: true
      - text: To be left as it is
    because: It is an example. Change it until it is yours.
---

Start with something that goes wrong, in a few lines. Cite a source for each claim [@lamport-1978].

## What this is about
{/* answers: Which questions does this part answer? How would a newcomer type them into the search? */}

A figure is a component of \`islands/figures/\`: add its tag to show it. Until it exists, a comment
announces it.

{/* figure: ${
  title.replace(/(?:^| )(.)/g, (_, letter) => letter.toUpperCase())
} what it shows, and what readers learn from it */}

<Question id="what-was-new" />
`,
  };
}
