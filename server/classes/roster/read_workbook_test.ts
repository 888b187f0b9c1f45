import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { strToU8, zipSync } from "fflate";
import { writeXlsx } from "hucre/xlsx";
import { readRoster } from "./read_roster.ts";
import { UNPACKED_BYTES_MAX } from "./unzip_workbook.ts";

/** Returns an export of Moodle 5.0, or the .xls file that SheetJS wrote. */
const readFixture = (name: string) => Deno.readFile(`${import.meta.dirname}/fixtures/${name}`);

const zip = (parts: Record<string, string>) =>
  zipSync(Object.fromEntries(Object.entries(parts).map(([name, text]) => [name, strToU8(text)])));

const createOds = (rows: string) =>
  zip({
    "mimetype": "application/vnd.oasis.opendocument.spreadsheet",
    "content.xml": "<office:document-content><office:body><office:spreadsheet>" +
      `<table:table table:name="List">${rows}</table:table>` +
      "</office:spreadsheet></office:body></office:document-content>",
  });
const row = (cells: string, repeat = 1) =>
  `<table:table-row table:number-rows-repeated="${repeat}">${cells}</table:table-row>`;
const cell = (text: string, attributes = 'office:value-type="string"') =>
  `<table:table-cell ${attributes}><text:p>${text}</text:p></table:table-cell>`;

Deno.test("readRoster() reads Moodle's workbooks and old Excel files", async () => {
  const ada = { name: "Ada Birch", email: "s10@uni.example", studentNumber: "0041010" };
  const mira = { name: "Mira Holm", email: "mira.holm@uni.example", studentNumber: "700101" };
  const cases = [
    ["moodle_grades.xlsx", 57, ada],
    ["moodle_grades.ods", 57, ada],
    ["moodle_participants.xlsx", 62, { ...ada, studentNumber: null, section: "Tuesday, late" }],
    ["participants.xls", 3, mira],
  ] as const;
  for (const [name, count, first] of cases) {
    const { entries, errors } = await readRoster(await readFixture(name));
    assert.deepEqual([entries.length, entries[0], errors], [count, first, []], name);
  }
});

Deno.test("readRoster() keeps leading zeros and long numbers in .xlsx files", async () => {
  const rows = [["Name", "Student ID"], ["Ada", 17], ["Bob", 123456789012345], ["Cy", 1.2e17]];
  const cells = new Map([["1,1", { style: { numFmt: "0000000" } }]]);

  const { entries, errors } = await readRoster(
    await writeXlsx({ sheets: [{ name: "List", rows, cells }] }),
  );

  assert.deepEqual(entries.map(({ studentNumber }) => studentNumber), [
    "0000017",
    "123456789012345",
  ]);
  assert.match(errors[0].message, /has rounded the student number/);
});

Deno.test("readRoster() reads the sheet with the students, and names the others", async () => {
  const bytes = await writeXlsx({
    sheets: [
      { name: "Notes", rows: [["Read me"], ["Autumn term"]] },
      { name: "Old", rows: [["Name", "Email"], ["Eve", "eve@x.example"]], hidden: true },
      { name: "Monday", rows: [["Name", "Email"], ["Ada", "ada@x.example"]] },
      { name: "Friday", rows: [["Name", "Email"], ["Bob", "bob@x.example"]] },
    ],
  });

  const { entries, warnings } = await readRoster(bytes);

  assert.deepEqual(entries.map(({ name }) => name), ["Ada"]);
  assert.match(warnings.join(), /"Monday" was read, not "Notes", "Friday".*hidden sheet "Old"/);
  assert.equal((await readRoster(bytes, { sheet: 2 })).entries[0].name, "Bob");
});

Deno.test("readRoster() reads an .ods file with grouped rows and a million empty ones", async () => {
  const empty = '<table:table-cell table:style-name="ce1" table:number-columns-repeated="16384"/>';
  const number = cell("0017", 'office:value-type="float" office:value="17"');
  const titles = row(cell("Name") + cell("Student ID") + empty);

  const { entries, entryLines, errors } = await readRoster(createOds(
    `<table:table-header-rows>${titles}</table:table-header-rows>${row(empty, 3)}` +
      `<table:table-row-group>${row(cell("Ada") + number + empty)}</table:table-row-group>` +
      row(empty, 1_048_000),
  ));

  assert.deepEqual(entries, [{ name: "Ada", email: null, studentNumber: "0017" }]);
  assert.deepEqual([entryLines, errors], [[5], []]);
});

Deno.test("readRoster() keeps the line numbers of a long .ods file with repeated rows", async () => {
  const people = Array.from({ length: 3_000 }, (_, index) => row(cell(`Student ${index}`)));

  const { entries, errors } = await readRoster(
    createOds(row(cell("Name")) + people.join("") + row(cell("Ada"), 2)),
  );

  assert.equal(entries.length, 3_001);
  assert.deepEqual(errors, [{ line: 3_003, message: "It is the same as line 3002." }]);
});

Deno.test("readRoster() refuses an .ods file that repeats a cell billions of times", async () => {
  const wide = cell("x", 'table:number-columns-repeated="16384"');

  await assert.rejects(readRoster(createOds(row(wide, 1_000_000))), /limit is 5,000,000 cells/);
});

Deno.test("readRoster() measures a workbook instead of trusting its declared size", async () => {
  const name = "xl/sharedStrings.xml";
  const archive = Buffer.from(zipSync({ [name]: new Uint8Array(UNPACKED_BYTES_MAX + 1) }));
  // The unpacked size stands in the local header and in the central directory.
  archive.writeUInt32LE(100, 22);
  archive.writeUInt32LE(100, archive.lastIndexOf("PK\x01\x02") + 24);

  await assert.rejects(readRoster(archive), /limit is 32 MiB when unpacked/);
});

Deno.test("readRoster() names the files that it cannot read", async () => {
  const latin1 = (text: string) => Buffer.from(text, "latin1");
  const compound = (stream: string) =>
    Buffer.concat([latin1("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"), Buffer.from(stream, "utf16le")]);
  const cases: [Uint8Array, RegExp][] = [
    [latin1("%PDF-1.7\n"), /is a PDF document/],
    [latin1("\x89PNG\r\n\x1a\n"), /is a picture/],
    [zip({ "word/document.xml": "<w/>" }), /is a Word document/],
    [compound("WordDocument"), /is a Word document/],
    [compound("EncryptedPackage"), /is encrypted/],
    [zip({ "META-INF/manifest.xml": "<manifest:encryption-data/>" }), /is encrypted/],
    [zip({ "roster.csv": "Ada" }), /is a ZIP archive/],
    [latin1("<html><table>"), /is a web page/],
    [latin1("<html><table>Jörg"), /is a web page/],
    [Uint8Array.from({ length: 256 }, (_, index) => index), /is binary data/],
    [(await readFixture("moodle_grades.xlsx")).subarray(0, 4_000), /it is damaged/],
    [createOds(""), /is empty/],
  ];
  for (const [bytes, message] of cases) await assert.rejects(readRoster(bytes), message);
});
