import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { EncodingError } from "./encoding_error.ts";
import { readRoster } from "./read_roster.ts";

const JOERG = { name: "Jörg Weiß", email: "jweiss@uni.example", studentNumber: null };
const SIOBHAN = { name: "Siobhán O'Neill", email: "soneill@uni.example", studentNumber: null };

const encode = (text: string) => new TextEncoder().encode(text);
const read = (text: string) => readRoster(encode(text));
/** Encodes text whose characters all have codes below 256. */
const latin1 = (text: string) => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
const utf16 = (text: string) => Buffer.from(text, "utf16le");

const CSV = `Name;E-Mail\r\n${JOERG.name};${JOERG.email}\r\n${SIOBHAN.name};${SIOBHAN.email}\r\n`;

/** Returns the message of a file that needs another encoding, and its cells in each of them. */
async function askForEncoding(bytes: Uint8Array, encoding?: string) {
  const error = await readRoster(bytes, { encoding }).catch((error) => error);
  assert.ok(error instanceof EncodingError);
  const previews = new Map(error.previews.map(({ encoding, cells }) => [encoding, cells]));
  return { message: error.message, previews };
}

Deno.test("readRoster() reads UTF-8, and follows a byte-order mark whatever was chosen", async () => {
  const marked = `\ufeff${CSV.replaceAll(";", "\t")}`;

  assert.deepEqual((await read(CSV)).entries, [JOERG, SIOBHAN]);
  for (const bytes of [encode(marked), utf16(marked), utf16(marked).swap16()]) {
    for (const encoding of [undefined, "windows-1252"]) {
      assert.deepEqual((await readRoster(bytes, { encoding })).entries, [JOERG, SIOBHAN]);
    }
  }
});

Deno.test("readRoster() guesses no encoding, and previews those that fit", async () => {
  const { message, previews } = await askForEncoding(latin1(CSV));

  assert.equal(message, "Line 2 of this file is not valid text in UTF-8.");
  assert.deepEqual(previews.get("windows-1252"), [JOERG.name, SIOBHAN.name]);
  assert.deepEqual(previews.get("windows-1251"), ["Jцrg WeiЯ", "Siobhбn O'Neill"]);
  assert.ok(!previews.has("utf-8") && !previews.has("windows-1255"));
  const { entries } = await readRoster(latin1(CSV), { encoding: "windows-1252" });
  assert.deepEqual(entries, [JOERG, SIOBHAN]);
  assert.match((await askForEncoding(latin1(CSV), "windows-1255")).message, /in Windows-1255/);
});

Deno.test("readRoster() does not take UTF-16 without a mark for UTF-8", async () => {
  // Both are valid UTF-8, and the second has only one NUL.
  for (
    const [text, cells] of [["Ada\nBob", ["Ada", "Bob"]], ["山田\n山本", ["山田", "山本"]]] as const
  ) {
    const { message, previews } = await askForEncoding(utf16(text));

    assert.match(message, /control character \(U\+0000\)/);
    assert.deepEqual([...previews.keys()], ["utf-16le", "utf-16be"]);
    assert.deepEqual(previews.get("utf-16le"), cells);
    const { entries } = await readRoster(utf16(text), { encoding: "utf-16le" });
    assert.deepEqual(entries.map(({ name }) => name), cells);
  }
});

Deno.test("readRoster() finds only the students in a Canvas gradebook", async () => {
  const { entries, skipped, errors } = await read(
    "\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Quiz 1 (10311),Current Score\r\n" +
      "    Points Possible,,,,,10.00,(read only)\r\n" +
      '"Weiß, Jörg",48213,s0017,jweiss@uni.example,DS-01,8.00,80.00\r\n' +
      '"Student, Test",48299,,1f2e,DS-01,,\r\n',
  );

  assert.deepEqual(entries, [{
    ...JOERG,
    name: "Weiß, Jörg",
    studentNumber: "s0017",
    section: "DS-01",
  }]);
  assert.deepEqual(skipped.map(({ line }) => line), [2, 4]);
  assert.deepEqual(errors, []);
});

Deno.test("readRoster() joins first and last names, with titles in several languages", async () => {
  const titles = [
    ["First name", "Last name", "ID number", "Email address"],
    ["Vorname", "Nachname", "ID-Nummer", "E-Mail-Adresse"],
    ["Vorname", "Name", "Matrikel-Nr.", "E-Mail"],
    ["Prénom", "Nom", "Numéro d’étudiant", "Adresse de courriel"],
    ["Nombre", "Apellido(s)", "Número de ID", "Dirección de correo"],
    ["Nome", "Cognome", "Matricola", "Indirizzo email"],
    ["Имя", "Фамилия", "Student ID", "Адрес электронной почты"],
  ];
  for (const row of titles) {
    const quoted = row.map((title) => `"${title}"`).join(",");
    const { entries } = await read(
      `${quoted},Groups\r\nJörg,Weiß,s0017,jweiss@uni.example,"A"\r\n`,
    );
    assert.deepEqual(entries, [{ ...JOERG, studentNumber: "s0017", section: "A" }], quoted);
  }
});

Deno.test("readRoster() skips lines above the column titles, and reports them", async () => {
  const { entries, skipped, titleLine } = await read(
    "Distributed Systems WS 2026/27;\r\n;\r\nName;E-Mail\r\nJörg Weiß;jweiss@uni.example\r\n",
  );

  assert.deepEqual(entries, [JOERG]);
  assert.deepEqual(
    [titleLine, skipped],
    [3, [{
      line: 1,
      message: "It is above the row of titles.",
    }]],
  );
});

Deno.test("readRoster() accepts all kinds of line breaks, also mixed", async () => {
  const { entries } = await read("name,email\r\nAda,a@x.example\r\nBob,b@x.example\nCy,\rDan,\n");

  assert.deepEqual(entries.map(({ name }) => name), ["Ada", "Bob", "Cy", "Dan"]);
});

Deno.test("readRoster() recognizes columns without known titles by their contents", async () => {
  const joerg = { ...JOERG, studentNumber: "1234567" };
  const cases: [string, typeof joerg | typeof JOERG][] = [
    ["1234567;Jörg Weiß;jweiss@uni.example\n", joerg],
    ["1234567;Jörg;Weiß;jweiss@uni.example\n", joerg],
    ["Bezeichnung;Anschrift\nJörg Weiß;jweiss@uni.example\n", JOERG],
    ["Jörg Weiß,jweiss@uni.example,Student\nBob Ray,b@uni.example,Student\n", JOERG],
  ];
  for (const [text, expected] of cases) {
    assert.deepEqual((await read(text)).entries[0], expected, text);
  }
});

Deno.test("readRoster() uses the columns that the instructor has chosen", async () => {
  const text = encode("Login,Who,Nick\nAda Byron,s1,al@uni.example\n");

  const { entries } = await readRoster(text, {
    titleLine: 1,
    columns: { name: 0, studentNumber: 1 },
  });

  assert.deepEqual(entries, [{ name: "Ada Byron", email: null, studentNumber: "s1" }]);
});

Deno.test("readRoster() reads cells in the notations of spreadsheet programs", async () => {
  const { entries, errors } = await read(
    'sep=;\nname;email;student number\nAda "Al" Byron;;="0017"\n\'=Eve;;0018\nBob;;1,23E+11\n',
  );

  assert.deepEqual(entries.map(({ name, studentNumber }) => [name, studentNumber]), [
    ['Ada "Al" Byron', "0017"],
    ["=Eve", "0018"],
  ]);
  assert.match(errors[0].message, /A spreadsheet has rounded the student number to 1,23E\+11/);
});

Deno.test("readRoster() names the line with invalid bytes in a file that has a mark", async () => {
  const bytes = Buffer.concat([encode(`\ufeff${CSV}`), latin1("Zoé Ray;\n")]);

  await assert.rejects(readRoster(bytes), /Line 4 .* in UTF-8. Correct that line/);
});

Deno.test("readRoster() names the line with a NUL, even if the file could be UTF-16", async () => {
  for (const name of ["Cy\0 Young", "Cy\0 Younge"]) {
    await assert.rejects(read(`${CSV}${name};\n`), /Line 4 .* a control character/);
  }
});

Deno.test("readRoster() reads the rest of a file with damaged letters", async () => {
  const { entries, errors } = await read(`${CSV}Zo\ufffd Ray;\nCy\x01 Young;\n`);

  assert.deepEqual(entries, [JOERG, SIOBHAN]);
  assert.deepEqual(errors.map(({ line }) => line), [4, 5]);
});

Deno.test("readRoster() reports the line of each mistake, and reads the other lines", async () => {
  const { entries, errors } = await read(
    "name,email\nAda,ada@example.org\n,nobody@example.org\nBob,bob\nADA,Ada@Example.org\nCy,\n",
  );

  assert.deepEqual(entries.map(({ name }) => name), ["Ada", "Cy"]);
  assert.deepEqual(errors, [
    { line: 3, message: "The name is missing." },
    { line: 4, message: '"bob" is not an e-mail address.' },
    { line: 5, message: "It is the same as line 2." },
  ]);
  const unclosed = await read('name\nBob\n"Ada\nCy\n');
  assert.deepEqual(
    [unclosed.entries.length, unclosed.errors.length, unclosed.errors[0].line],
    [1, 1, 3],
  );
  assert.match(unclosed.errors[0].message, /quotation mark opens here and is never closed/);
});

Deno.test("readRoster() reads a gradebook of several megabytes", async () => {
  const points = ",8.00".repeat(300);
  const row = (index: number) =>
    `"Ray, Bob ${index}",${index},s${index},b${index}@x.example${points}\n`;
  const people = Array.from({ length: 1_000 }, (_, index) => row(index + 1));

  const { entries, errors } = await read(
    `Student,ID,SIS User ID,SIS Login ID${",Quiz".repeat(300)}\n${people.join("")}`,
  );

  assert.deepEqual([entries.length, errors], [1_000, []]);
});

Deno.test("readRoster() reads sections, and points out combined and unusable ones", async () => {
  for (const title of ["Section", "Sections", "Groups", "Child Course ID"]) {
    const { entries, doubts } = await read(
      `Name,Section 2 quiz,${title}\nAda Ng,1,A\nBo Li,2,A and B\nCy Ho,3,${"x".repeat(121)}\n`,
    );
    assert.deepEqual(entries.map(({ section }) => section), ["A", "A and B", undefined]);
    assert.deepEqual(doubts.map(({ line }) => line).toSorted(), [3, 4]);
  }
});
