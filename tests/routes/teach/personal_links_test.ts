import assert from "node:assert/strict";
import { mailPersonalLinks } from "@/server/classes/roster/personal_links.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { ADA, type Course, inCourse, on, PASSWORD } from "./course.ts";

/** Downloads the links, and returns the code of each by name. */
async function readCodes(course: Course): Promise<Record<string, string>> {
  const lines = (await course.read("people/links")).matchAll(/^([\w ]+),.*code=([\w-]+)/gm);
  return Object.fromEntries([...lines].map(([, name, code]) => [name, code]));
}

function signUp(course: Course, code: string, name: string, more = {}) {
  const fields = { code, name, email: `${name}@home.example`, password: PASSWORD, ...more };
  return course.send("/account/sign-up", fields, "");
}

Deno.test("a personal link gives one account the entry, with its extension", () =>
  inCourse(async (course) => {
    await course.extend(2, await course.list("Ada King", ADA));
    await course.list("Bob Ray", null);
    const codes = await readCodes(course);
    assert.deepEqual(await readCodes(course), codes);
    const form = await course.read(`/account/sign-up?code=${codes["Ada King"]}`, "");
    assert.match(form, /value="ada@uni.example".*value="Ada King"/s);

    const answers = await Promise.all(
      ["dragon", "tiger"].map((name) => signUp(course, codes["Ada King"], name)),
    );

    assert.deepEqual(answers.map(({ status }) => status).toSorted(), [303, 422]);
    assert.deepEqual((await course.grades()).map(([, , dueAt]) => dueAt), [on(12)]);
    assert.deepEqual(await readCodes(course), { "Bob Ray": codes["Bob Ray"] });
    const used = await course.read(`/account/sign-up?code=${codes["Ada King"]}`, "");
    assert.match(used, /already has an account/);
    assert.doesNotMatch(used, /Ada King|ada@uni/);
  }));

Deno.test("guesses at her address do not keep a student from using her link", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.list("Mel", "mel@uni.example");
    const codes = await readCodes(course);
    for (let count = 0; count < 5; count++) {
      await course.send("/account/sign-in", { email: ADA, password: "a wrong guess" }, "");
    }

    assert.equal((await signUp(course, codes["Mel"], "Mel", { email: ADA })).status, 429);
    assert.equal((await signUp(course, codes["Ada King"], "Ada", { email: ADA })).status, 303);
  }));

Deno.test("removing an impostor does not stop the e-mail with a student's link", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.send(`people/${(await course.claim("Mel", ADA)).id}`, { action: "remove" });

    const mailing = { cohortId: course.id, recipients: "all" } as const;
    assert.equal(await mailPersonalLinks(course.site.db, mailing, "eve"), 1);
  }));

Deno.test("a claim on her entry and address does not keep a student from using her link", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.claim("Mel", ADA);

    const code = (await readCodes(course))["Ada King"];
    await signUp(course, code, "Ada", { email: ADA });

    assert.deepEqual(await course.people(), [["Ada King", "Ada"], ["Mel", "Mel"]]);
  }));

Deno.test("a member who waits uses her link, and cannot take a second entry", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.list("Bob Ray", null);
    const codes = await readCodes(course);
    const { cookie } = await course.claim("dragon");
    const use = (name: string) => course.send("/account", { code: codes[name] }, cookie);
    const page = await course.read(`/account?code=${codes["Ada King"]}`, cookie);
    assert.match(page, /personal link of Ada King/);

    assert.deepEqual([(await use("Ada King")).status, (await use("Ada King")).status], [303, 303]);
    assert.match((await use("Bob Ray")).html, /This link is for Bob Ray, but/);

    assert.deepEqual(await course.people(), [["Ada King", "dragon"], ["Bob Ray", undefined]]);
  }));

const ENDINGS: Record<string, (course: Course, id: string, code: string) => Promise<unknown>> = {
  "an edit corrects the address": (course, id) =>
    course.send(`people/${id}`, { action: "change", name: "Ada King", email: "a@uni.example" }),
  "an import corrects the address": ({ site, id }) =>
    importRoster(
      site.db,
      id,
      [{ name: "Ada King", email: "a@uni.example", studentNumber: "7" }],
      "",
    ),
  "the account that used it is separated": async (course, id, code) => {
    await signUp(course, code, "Mel");
    await course.send(`people/${id}`, { action: "separate" });
  },
  "the account that used it is deleted": async (course, _, code) => {
    const { cookie } = await signUp(course, code, "Mel");
    await course.send("/progress/delete", { words: "delete everything" }, cookie);
  },
  "the entry is removed": (course, id) => course.send(`people/${id}`, { action: "remove" }),
  "the class is archived": (course) => course.send("settings", { deed: "archive" }),
};

for (const [event, end] of Object.entries(ENDINGS)) {
  Deno.test(`a personal link stops working when ${event}`, () =>
    inCourse(async (course) => {
      const entry = { name: "Ada King", email: ADA, studentNumber: "7" };
      await importRoster(course.site.db, course.id, [entry], "eve");
      const code = (await readCodes(course))["Ada King"];

      await end(course, await course.list("Ada King", ADA), code);

      assert.match((await signUp(course, code, "Eve")).html, /No class has this join code/);
    }));
}
