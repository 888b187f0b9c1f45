import assert from "node:assert/strict";
import { readRoster } from "./read_roster.ts";

const MIRA = "Mira Holm|mira.holm@uni.example";
const TOM = "Tom Okafor|tom.okafor@uni.example";

/** A file, its students as "name|address|number", and the lines with each kind of note. */
interface Case {
  readonly lines: readonly string[];
  readonly people: readonly string[];
  readonly errors?: readonly number[];
  readonly skipped?: readonly number[];
  readonly doubts?: readonly number[];
}

/** In the lines, MIRA@ and TOM@ stand for these two people's addresses. */
const CASES: Readonly<Record<string, Case>> = {
  "a Brightspace class list with roles": {
    lines: [
      "OrgDefinedId,Username,Last Name,First Name,Email,Role",
      "#700101,#mholm,Holm,Mira,MIRA@,Learner",
      "#900001,#pvance,Vance,Petra,pv@uni.example,Instructor",
      "#900002,#kberg,Berg,Kai,kb@uni.example,Student assistant",
      "#900003,#lroth,Roth,Lena,lr@uni.example,Auditor",
    ],
    people: [`${MIRA}|700101`],
    skipped: [3, 4, 5],
  },
  "roles and statuses in German": {
    lines: [
      "Rolle;Nachname;Vorname;Status",
      "Trainer/in;Vance;Petra;aktiv",
      "Teilnehmer/in;Holm;Mira;aktiv",
      "Teilnehmer/in;Berg;Kai;abgemeldet",
    ],
    people: ["Mira Holm"],
    skipped: [2, 4],
  },
  "a lab in several spellings, beside scores": {
    lines: [
      "Name,Lab 1,Tutorial,Lab",
      "Al Ek,1,85,lab-01",
      "Bo Ek,2,9.5,Lab 1",
      "Cy Ek,1,0,Lab 1",
      "Di Ek,1,70,Lab 10",
    ],
    people: ["Al Ek|Lab 1", "Bo Ek|Lab 1", "Cy Ek|Lab 1", "Di Ek|Lab 10"],
    doubts: [2],
  },
  "failed formulas, and a total of the student numbers": {
    lines: [
      "Name,Student ID,Recitation",
      "Al Ek,#REF!,1",
      "Soma,700102,#DIV/0!",
      "#NAME?,700103,2",
      "Total,1400205,",
    ],
    people: ["Al Ek|1", "Soma|700102"],
    errors: [4],
    skipped: [5],
    doubts: [2, 3],
  },
  "roles without titles": {
    lines: ["Petra Vance,pv@uni.example,Teacher", "Mira Holm,MIRA@,Student"],
    people: [MIRA],
    skipped: [1],
  },
  "sections, but no names": {
    lines: ["Email,Student ID,Section", "a@uni.example,700101,Lab A", "b@uni.example,700102,Lab B"],
    people: [
      "a@uni.example|a@uni.example|700101|Lab A",
      "b@uni.example|b@uni.example|700102|Lab B",
    ],
    doubts: [2, 3],
  },
  "tutors beside names under an unknown title": {
    lines: ["Tutor name,Who,Email", "Petra Vance,Mira Holm,MIRA@", "Kai Berg,Tom Okafor,TOM@"],
    people: [MIRA, TOM],
    doubts: [1],
  },
  "an unknown title, and nothing that confirms the names": {
    lines: ["Email,House", "a@uni.example,North Hall", "b@uni.example,South Hall"],
    people: ["North Hall|a@uni.example", "South Hall|b@uni.example"],
    doubts: [1],
  },
  "repeated values without titles": {
    lines: ["a@uni.example,Lab A", "b@uni.example,Lab B", "c@uni.example,Lab A"],
    people: ["Lab A|a@uni.example", "Lab B|b@uni.example", "Lab A|c@uni.example"],
    doubts: [1],
  },
  "unknown roles": {
    lines: ["Name,Role", "Mira Holm,Scribe"],
    people: ["Mira Holm"],
    doubts: [2],
  },
  "a Canvas gradebook without student numbers": {
    lines: [
      "Student,ID,SIS Login ID,Section,Lab 1 (55)",
      "    Points Possible,,,,10.00",
      '"Holm, Mira",48211,MIRA@,DS 01,9.00',
      '"Okafor, Tom",48212,tokafor,DS 01,',
      '"Student, Test",48999,0a1b2c3d4e,DS 01,',
    ],
    people: ["Holm, Mira|mira.holm@uni.example|DS 01", "Okafor, Tom|DS 01"],
    skipped: [2, 5],
    doubts: [4],
  },
  "a Canvas gradebook in Spanish": {
    lines: [
      "Estudiante,ID,ID de usuario de SIS,ID de inicio de sesión de SIS",
      "Puntos posibles,,,",
      "Mira Holm,5521,A0123456,MIRA@",
      '"de prueba, Estudiante",5599,,9f8e7d',
    ],
    people: [`${MIRA}|A0123456`],
    skipped: [2, 4],
    doubts: [1],
  },
  "a label of several words in place of a last name": {
    lines: ["Sobrenome,Nome,E-mail,Nota", "Nota mais alta,,,90", "Holm,Mira,MIRA@,90"],
    people: [MIRA],
    skipped: [2],
  },
  "a count in place of a name": {
    lines: ["学籍番号,氏名", "26B0101,山田 太郎", "合計,1名"],
    people: ["山田 太郎|26B0101"],
    skipped: [3],
  },
  "a first name that also means a sum": {
    lines: ["First,Last", "Suma,Rao"],
    people: ["Suma Rao"],
  },
  "last names that their prefixes give away": {
    lines: ["van Dijk;Lena", "Holm;Mira"],
    people: ["Lena van Dijk", "Mira Holm"],
    doubts: [1],
  },
  "a Blackboard gradebook with a preview user": {
    lines: [
      "Last Name\tFirst Name\tUsername\tStudent ID\tLast Access\tAvailability",
      "Holm\tMira\tmholm\t0700101\t2026-09-14 10:00:00\tYes",
      "Vance_PreviewUser\tPetra\tpvance_previewuser\t\t2026-09-14 10:00:00\tYes",
    ],
    people: ["Mira Holm|0700101"],
    skipped: [3],
  },
  "a Google Classroom gradebook": {
    lines: [
      "Last Name,First Name,Email Address,Lab 1",
      'Date,,,"Sep 14, 2026"',
      "Points,,,100",
      "Holm,Mira,MIRA@,90",
      "Class average,,,90",
    ],
    people: [MIRA],
    skipped: [2, 3, 5],
  },
  "a row of totals in an unknown language": {
    lines: ["Name,Email,Points", "Mira Holm,MIRA@,9", "Tom Okafor,TOM@,7", "Kokku,,16"],
    people: [MIRA, TOM],
    skipped: [4],
  },
  "a student without an address at the end": {
    lines: ["Name,Email,Points", "Mira Holm,MIRA@,9", "Max Sum,,16"],
    people: [MIRA, "Max Sum"],
    doubts: [3],
  },
  "a Moodle gradebook with colons and without ID numbers": {
    lines: [
      '"First name":"Last name":"ID number":"Email address":"Last downloaded from this course"',
      "Mira:Holm::MIRA@:1798226570",
    ],
    people: [MIRA],
  },
  "anonymous answers in Microsoft Forms": {
    lines: [
      "ID,Start time,Email,Name,What is your name?,Your university email",
      "4,9/14/26 9:00,anonymous,,Mira Holm,MIRA@",
      "7,9/14/26 9:10,anonymous,,Tom Okafor,TOM@",
    ],
    people: [MIRA, TOM],
    doubts: [1],
  },
  "an attendance report of Microsoft Teams": {
    lines: [
      "1. Summary",
      "Meeting title\tLab",
      "2. Participants",
      "Name\tFirst Join\tEmail\tParticipant ID (UPN)\tRole",
      "Petra Vance\t9/14/26, 9:00:00 AM\tpv@uni.example\tpv@uni.example\tOrganizer",
      "Mira Holm\t9/14/26, 9:01:00 AM\tMIRA@\tmh@uni.example\tAttendee",
      "3. In-Meeting Activities",
      "Name\tJoin Time\tEmail\tRole",
      "Mira Holm\t9/14/26, 9:01:00 AM\tMIRA@\tAttendee",
      "4. Meeting Engagement",
      "Name\tEngagement Type\tTime",
      "Petra Vance\tUnmuted\t9/14/26, 9:02:00 AM",
    ],
    people: [MIRA],
    skipped: [1, 2, 3, 5, 7, 8, 9, 10, 11, 12],
  },
  "Google's contacts": {
    lines: [
      "First Name,Middle Name,Last Name,E-mail 1 - Label,E-mail 1 - Value",
      "Mira,,Holm,* Work,MIRA@ ::: mira@home.example",
      "Tom,Eze,Okafor,* Work,TOM@",
    ],
    people: [MIRA, "Tom Eze Okafor|tom.okafor@uni.example"],
    doubts: [2],
  },
  "first names alone": {
    lines: ["First name,Email", "Mira,MIRA@"],
    people: ["Mira|mira.holm@uni.example"],
    doubts: [1],
  },
  "two last names": {
    lines: ["Primer apellido;Segundo apellido;Nombre", "García;López;Ana María"],
    people: ["Ana María García López"],
  },
  "an unused part of the names": {
    lines: ["Name,Clan,Email", "Mira,Holm,MIRA@", "Tom,Okafor,TOM@"],
    people: ["Mira|mira.holm@uni.example", "Tom|tom.okafor@uni.example"],
    doubts: [1],
  },
  "first and last names without titles": {
    lines: ["Holm,Mira,MIRA@", "Roth,Anna Lena,anna.roth@uni.example"],
    people: [MIRA, "Anna Lena Roth|anna.roth@uni.example"],
    doubts: [1],
  },
  "a mistyped address in the first line": {
    lines: ["Mira Holm,mira.holm(at)uni.example", "Tom Okafor,TOM@"],
    people: [TOM],
    errors: [1],
  },
  "unknown titles": {
    lines: ["Jina,Barua pepe", "Mira Holm,MIRA@"],
    people: [MIRA],
    doubts: [1],
  },
  "a comma in a name without quotation marks": {
    lines: ["Name,Email", "Holm, Mira,MIRA@", "Tom Okafor,TOM@"],
    people: ["Holm, Mira|mira.holm@uni.example", TOM],
  },
  "pasted names": {
    lines: ["Holm, Mira", "van Dijk, Lena", "Tom Okafor"],
    people: ["Holm, Mira", "van Dijk, Lena", "Tom Okafor"],
  },
  "Blackboard's letters for roles": {
    lines: ["Name,Role", "Mira Holm,S", "Petra Vance,P"],
    people: ["Mira Holm"],
    skipped: [3],
  },
  "an unknown word below names without addresses": {
    lines: ["Name,Points", "Mira Holm,9", "Tom Okafor,7", "Kokku,16"],
    people: ["Mira Holm", "Tom Okafor", "Kokku"],
    doubts: [4],
  },
  "a mistyped recipient": {
    lines: ["Mira Holm <MIRA@>", "Tom Okafor <tom(at)uni.example>"],
    people: [MIRA],
    errors: [2],
  },
  "a numbered list": {
    lines: ["1. Mira Holm (MIRA@)", "2. Tom Okafor TOM@ 700103"],
    people: [MIRA, `${TOM}|700103`],
    doubts: [1],
  },
  "recipients from Outlook": {
    lines: ["To: Holm, Mira <MIRA@>; 'Tom Okafor' <TOM@>; Lena Roth"],
    people: ["Holm, Mira|mira.holm@uni.example", TOM, "Lena Roth"],
    doubts: [1],
  },
  "wrapped recipients from Gmail": {
    lines: ['"Holm, Mira" <MIRA@>, kb@uni.example, Tom Okafor', " <TOM@>"],
    people: ["Holm, Mira|mira.holm@uni.example", "kb@uni.example|kb@uni.example", TOM],
    doubts: [1],
  },
  "student numbers with thousands separators": {
    lines: ["Name;Student ID", "Mira Holm;700\u00a0101", "Tom Okafor;700.103", "Lena Roth;70-104"],
    people: ["Mira Holm|700 101", "Tom Okafor|700.103", "Lena Roth|70-104"],
    doubts: [2, 3],
  },
  "two people with one number": {
    lines: ["Name,Email,Student ID", "Mira Holm,MIRA@,700101", "Tom Okafor,TOM@,700101"],
    people: [`${MIRA}|700101`, `${TOM}|700101`],
    doubts: [3],
  },
  "names with joiners and direction controls": {
    lines: ["Name", "\u202bعلی\u200cرضا\u202c", "Ma\u00adria \u202eRoth"],
    people: ["علی\u200cرضا", "Maria Roth"],
  },
};

for (const [name, { lines, ...expected }] of Object.entries(CASES)) {
  Deno.test(`readRoster() reads ${name}`, async () => {
    const text = lines.join("\r\n").replaceAll("MIRA@", MIRA.split("|")[1])
      .replaceAll("TOM@", TOM.split("|")[1]);
    const bytes = new TextEncoder().encode(text);

    const roster = await readRoster(bytes);

    const [errors, skipped, doubts] = [roster.errors, roster.skipped, roster.doubts]
      .map((notes) => notes.map(({ line }) => line));
    const people = roster.entries.map((entry) => Object.values(entry).filter(Boolean).join("|"));
    assert.deepEqual(
      { people, errors, skipped, doubts },
      { errors: [], skipped: [], doubts: [], ...expected },
    );
    // The preview's form sends the detected format back as the instructor's choices.
    assert.deepEqual((await readRoster(bytes, roster)).entries, roster.entries);
  });
}

Deno.test("readRoster() stops reading a wrong file after 10,000 lines", async () => {
  const { errors } = await readRoster(new TextEncoder().encode("1,2\n".repeat(400_000)));

  assert.equal(errors.length, 10_001);
  assert.match(errors.at(-1)!.message, /at most 10,000 lines/);
});
