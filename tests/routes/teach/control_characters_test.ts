/** Walks all pages and CSV files while every stored text has control and direction characters. */
import assert from "node:assert/strict";
import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { SITE_ROUTES } from "@/tests/server/visitors.ts";
import { withFakeSite } from "@/tests/server/with_fake_site.ts";
import { createTwoClasses, signIn, SLUG, type TwoClasses } from "./two_classes.ts";

const REAL_TEXT = "می\u200cخواهم👩\u200d💻";
const HOSTILE_TEXT = `\u202e\u2067\x9b\x7f${REAL_TEXT}`;
const CONTROL = /.{0,60}(?:[^\P{Cc}\t\r\n]|[\u202a-\u202e\u2066-\u2069]).{0,60}/u;
/** Forms and scripts must get texts as they are stored. Neither can affect the text around it. */
const DATA = /<(textarea|script)\b.*?<\/\1>| value="[^"]*"/gs;

/** Changes the rows themselves, as if an earlier release had stored them. */
async function spoilTexts(db: Database): Promise<void> {
  for (const { name: table, columns } of await db.introspection.getTables()) {
    for (const { name, dataType } of columns) {
      if (!/text/i.test(dataType) || /code|email/.test(name) || table === "audit") continue;
      const column = sql.ref(name);
      for (const word of ["secret_", "It lost"]) {
        await sql`update ${sql.table(table)}
          set ${column} = replace(${column}, ${word}, ${HOSTILE_TEXT + word})
          where ${column} like ${`%${word}%`}`.execute(db);
      }
    }
  }
}

function listPaths(school: TwoClasses): string[] {
  const { seminar, work } = school;
  const values = {
    "cohorts/:id": seminar,
    "people/:id": "mira",
    "regrade/:id": school.regradeIds[0],
    "(submissions|show)/:id": work.mira,
    "(t|core)/:id": school.shareId,
    ":learner": "mira",
    ":person": school.entryId,
    ":slug": SLUG,
    ":check": "order",
  };
  const query = `?cohort=${seminar}&slug=${SLUG}&one=${work.mira}&other=${work.botheInBoth}`;
  return SITE_ROUTES.map(({ pattern }) =>
    Object.entries(values).reduce(
      (path, [place, value]) => path.replace(RegExp(place), (text) => text.replace(/:\w+/, value)),
      pattern,
    )
  ).filter((path) => !/:|^\/(api|lti)|\/(archive|programs|record|matrix|project)$/.test(path))
    .filter((path) => !["/progress/export", "/learn.tgz"].includes(path))
    .flatMap((path) => path.startsWith("/teach") ? [path, path + query] : path);
}

Deno.test("no page or CSV file has a control character from stored text", () =>
  withFakeSite(async (site) => {
    const school = await createTwoClasses(site);
    const mira = await signIn(site, "mira", "learner");
    await spoilTexts(site.db);
    const found = new Set<string>();
    const shownWords = new Set<string>();

    for (const path of listPaths(school)) {
      for (const visitor of [school.owner, mira]) {
        const text = (await visitor(path)).text.replace(DATA, "");
        const match = CONTROL.exec(text);
        if (match !== null) found.add(`${path}: ${JSON.stringify(match[0])}`);
        for (const [, word] of text.matchAll(RegExp(`${REAL_TEXT}(\\w+)`, "g"))) {
          shownWords.add(word.replace("secret_", ""));
        }
      }
    }

    assert.deepEqual([...found], []);
    const words = "class name entry program comment grade note excuse title message regrade It";
    assert.deepEqual(words.split(" ").filter((word) => !shownWords.has(word)), []);
  }));
