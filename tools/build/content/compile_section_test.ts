import assert from "node:assert/strict";
import type { Source, Term } from "@/lib/section.ts";
import { compileSection, type SectionOptions } from "./compile_section.ts";

const SOURCE: Source = {
  key: "a-2001",
  authors: "Ada Author",
  title: "A Title",
  where: "A Journal",
  checked: "primary",
};
const TERMS: readonly Term[] = [
  { id: "log", term: "log", is: "A list.", also: [], see: "one" },
  { id: "log-index", term: "log index", is: "A place.", also: ["CAP"], see: "one" },
];
const OPTIONS: SectionOptions = {
  path: "content/my_section.mdx",
  figures: ["Known"],
  shared: { sources: new Map([[SOURCE.key, SOURCE]]), glossary: TERMS },
  isPrinted: false,
};

const section = (body: string, front = "") =>
  `---\ntitle: T\nsources: [a-2001]\n${front}---\n\n${body}\n`;

const QUESTION = `questions:
  - id: which
    kind: choose
    ask: Which [@a-2001]?
    options:
      - text: This
        right: true
      - text: That
    because: See [there](/chapter/other#part).
`;

Deno.test("a citation is a numbered link with the name of its source", async () => {
  const { code } = await compileSection(section("So it is [@a-2001; @computed]."), OPTIONS);

  assert.match(code, /href: "#source-a-2001",\s*"aria-label": "Source 1: A Title"/);
  assert.doesNotMatch(code, /\[@/);
});

Deno.test("a calculated or made-up number has no note", async () => {
  const { code } = await compileSection(
    section("It takes 5 ms [@illustrative], so two take 10 ms [@computed]."),
    OPTIONS,
  );

  assert.match(code, /It takes 5 ms.*, so two take 10 ms/s);
  assert.doesNotMatch(code, /cite/);
});

Deno.test("an unknown source, figure or question is reported with the file and the fix", async () => {
  const cases: readonly [string, RegExp][] = [
    [section("Text [@b-2002]."), /^content\/my_section\.mdx: \[@b-2002\]: name the key/],
    [section("<Unknown />"), /: <Unknown> is not a figure: add islands\/figures\/Unknown\.tsx/],
    [section('<Question id="no" />', QUESTION), /: <Question id="no" \/> is not among/],
    ["no front matter", /: begin with front matter/],
    [section("").replace("a-2001", "c-2003"), /: the source c-2003 is not in content\/sources/],
  ];

  for (const [text, expected] of cases) {
    await assert.rejects(compileSection(text, OPTIONS), { message: expected });
  }
});

Deno.test("the first occurrence of each term is marked, except in code", async () => {
  const body = "## Log\n\n`log` is the log index, the logs, a log, and prologue. CAP is not a cap.";
  const { code } = await compileSection(section(body), OPTIONS);
  const marked = [...code.matchAll(/popovertarget: "([^"]*)",\s*children: "([^"]*)"/g)]
    .map(([, id, text]) => [id, text]);

  assert.deepEqual(marked, [["term-log-index", "log index"], ["term-log", "logs"]]);
});

Deno.test("questions and figures become islands, and text on the printed page", async () => {
  const body = '<Question id="which" />\n\n<Known preset="x" />\n\n## Part\n\n[On](#part)';
  const text = section(body, QUESTION);

  const code = (await compileSection(text, OPTIONS)).code;
  assert.match(code, /from "@\/server\/chapter\/LessonQuestion\.tsx"/);
  assert.match(code, /from "@\/islands\/figures\/Known\.tsx"/);
  assert.match(code, /id: "part"/);

  const printed = (await compileSection(text, { ...OPTIONS, isPrinted: true })).code;
  assert.match(printed, /from "@\/components\/PrintedQuestion\.tsx"/);
  assert.match(printed, /import \{about as aboutKnown\} from/);
  assert.match(printed, /id: "my-section-part"/);
  assert.match(printed, /href: "#my-section-part"/);
  assert.match(printed, /#other-part/);
  assert.match(printed, /#my-section-source-a-2001/);
});

Deno.test("the anchors of text that has moved lead to the paragraph that links to it", async () => {
  const text = section("Before.\n\n{/* formerly: old-heading figure-old */}\n\nSee elsewhere.");

  const { code } = await compileSection(text, OPTIONS);
  assert.match(code, /"Before\.".*id: "old-heading".*id: "figure-old".*"See elsewhere\."/s);

  const printed = await compileSection(text, { ...OPTIONS, isPrinted: true });
  assert.match(printed.code, /id: "my-section-old-heading"/);

  await assert.rejects(compileSection(section("{/* formerly: old */}\n\n## Part"), OPTIONS), {
    message: /^content\/my_section\.mdx: formerly: old: add a paragraph after it/,
  });
});

Deno.test("search passages contain text without citations and comments, with its heading and questions", async () => {
  const body = "Before{/* note */} [@a-2001].\n\n## Part\n{/* answers: Why? */}\n\n" +
    "- **one**\n- two\n\n| a | b |\n| - | - |\n| c | d |";
  const { passages } = await compileSection(section(body), OPTIONS);

  assert.deepEqual(passages, [
    {
      id: "/chapter/my-section",
      title: "T",
      heading: "",
      text: "Before.",
      bold: "",
      questions: "",
    },
    {
      id: "/chapter/my-section#part",
      title: "T",
      heading: "Part",
      text: "one\ntwo\na · b\nc · d",
      bold: "one",
      questions: " Why? ",
    },
  ]);
});

Deno.test("questions on other pages link to the section's sources, and none is open", async () => {
  const openQuestion = "  - id: why\n    kind: open\n    ask: Why?\n    model: So.\n";
  const { reusableQuestions: elsewhere } = await compileSection(
    section("", QUESTION + openQuestion),
    OPTIONS,
  );

  assert.deepEqual(elsewhere.questions.map(({ key }) => key), ["my-section/which"]);
  assert.match(elsewhere.questions[0].ask, /href="\/chapter\/my-section#source-a-2001"/);
  assert.match(elsewhere.questions[0].because, /href="\/chapter\/other#part"/);
});
