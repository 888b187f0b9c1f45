/** Days that random ones rarely reach, or whose outcome the laws leave open. The laws hold here too. */
import assert from "node:assert/strict";
import { PROGRESS_BYTES_MAX } from "@/lib/synced_progress.ts";
import { CALM_MS, type Campus, readPage, withCampus } from "./campus.ts";
import { NETWORK_FAULTS } from "./fake_browser.ts";
import { FIELDS, NOTHING_LEFT, ONLY_ADDS, SHOWN_FIRST } from "./laws.ts";
import { TODAY, VERSION_1_6 } from "./load_modules.ts";

/** Does some of everything on a page, and returns what the account should then have. */
async function work(campus: Campus, tab, stage = 3) {
  const texts = {
    Answer: await campus.type(tab, "Answer"),
    WarmUp: await campus.solve(tab),
    Draft: await campus.type(tab, "Draft"),
  };
  await campus.pass(tab, stage);
  await campus.wait(CALM_MS);
  return { ...texts, bestStage: stage };
}

/** The faults of version 1.6, each with the law that it breaks there. */
const STORIES = {
  async [ONLY_ADDS](campus: Campus) {
    const own = await work(campus, await campus.open(campus.laptop));
    (await campus.signIn(campus.lab, "ada")).close();
    const signedOut = await campus.signOut(campus.lab);
    const visitors = await work(campus, signedOut, 1);
    signedOut.close();

    assert.deepEqual(readPage(await campus.signIn(campus.lab, "ada")), own);
    await campus.wait(CALM_MS);
    assert.deepEqual(await campus.readAccount("ada"), own);
    const { Answer, WarmUp } = readPage(await campus.signOut(campus.lab));
    assert.deepEqual([Answer, WarmUp], [visitors.Answer, visitors.WarmUp]);
  },
  async [SHOWN_FIRST](campus: Campus) {
    const [leftOpen, phone] = [await campus.open(campus.laptop), await campus.open(campus.phone)];
    for (const field of FIELDS) {
      const phones = await campus.type(phone, field);
      await campus.wait(CALM_MS);

      await campus.type(leftOpen, field, "one more keystroke");
      await campus.wait(CALM_MS);

      assert.equal((await campus.readAccount("ada"))[field], phones);
      assert.equal(leftOpen.read(field, field === "Draft" ? "output" : "textarea"), phones);
    }
  },
  async [NOTHING_LEFT](campus: Campus) {
    const own = await work(campus, await campus.open(campus.laptop));
    const tab = await campus.signIn(campus.lab, "ada");
    campus.lab.network = "offline";
    const unsent = await campus.type(tab, "WarmUp");
    tab.close();
    await campus.signOut(campus.lab);
    const left = campus.laws.findEditsIn(JSON.stringify(campus.lab.storage.entries()));
    assert.deepEqual(left.map(({ text }) => text), [unsent]);

    campus.lab.network = "working";
    await campus.signIn(campus.lab, "ada");
    assert.deepEqual(await campus.readAccount("ada"), { ...own, WarmUp: unsent });
  },
};

for (const [law, story] of Object.entries(STORIES)) {
  Deno.test(law, () => withCampus(story));
  Deno.test(`${law}: the laws notice that version 1.6 breaks this one`, () =>
    assert.rejects(withCampus(story, VERSION_1_6), new RegExp(`${law}, but`)));
}

Deno.test("a new browser shows the account's progress, and deletes none of it", () =>
  withCampus(async (campus) => {
    const own = await work(campus, await campus.open(campus.laptop));

    assert.deepEqual(readPage(await campus.open(campus.phone)), own);
    await campus.wait(CALM_MS);
    assert.deepEqual(await campus.readAccount("ada"), own);
  }));

Deno.test("a closing page sends its last keystroke only if it has just heard from the account", () =>
  withCampus(async (campus) => {
    const [leftOpen, phone] = [await campus.open(campus.laptop), await campus.open(campus.phone)];
    await campus.wait(CALM_MS);
    await campus.type(phone, "Answer");
    const last = await campus.type(phone, "Answer");
    phone.close();
    await campus.wait();

    leftOpen.type("Answer", "!");
    leftOpen.close();
    await campus.open(campus.laptop);

    assert.equal((await campus.readAccount("ada")).Answer, last);
  }));

Deno.test("any page sends a draft that an earlier one has left unsent", () =>
  withCampus(async (campus) => {
    const key = `truthlab:${await campus.laptop.readOwner()}:draft:gcounter.py`;
    campus.laptop.storage.setItem(key, "# Unsent");
    const saved = [];
    campus.site.grading.saveDraft = (_, slug, { language, source }) => {
      saved.push([slug, language, source]);
      return { source, version: 1 };
    };

    await campus.open(campus.laptop);
    await campus.signOut(campus.laptop);

    assert.deepEqual(saved, [["gcounter", "python", "# Unsent"]]);
    assert.equal(campus.laptop.storage.getItem(key), null);
  }));

Deno.test("an account takes over the signed-out work that it lacks and has room for", () =>
  withCampus(async (campus) => {
    await campus.pass(await campus.open(campus.laptop), 1);
    const tab = await campus.open(campus.lab);
    const visitors = await work(campus, tab, 2);
    const tooLong = await campus.type(tab, "Answer", "x".repeat(PROGRESS_BYTES_MAX));

    await campus.signIn(campus.lab, "ada");

    assert.deepEqual(await campus.readAccount("ada"), { ...visitors, Answer: "" });
    const left = { Answer: tooLong, WarmUp: "", Draft: "", bestStage: 0 };
    assert.deepEqual(readPage(await campus.signOut(campus.lab)), left);
  }));

Deno.test("a tab from before the sign-out does not send a visitor's draft as an edit", () =>
  withCampus(async (campus) => {
    const own = await work(campus, await campus.signIn(campus.lab, "ada"));
    await campus.type(await campus.signOut(campus.lab), "Draft");

    await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);

    assert.deepEqual(await campus.readAccount("ada"), own);
  }));

Deno.test("answers that arrive after the sign-out store nothing", () =>
  withCampus(async (campus) => {
    await work(campus, await campus.open(campus.laptop));
    campus.lab.network = "late answers";
    await campus.signIn(campus.lab, "ada");
    campus.lab.network = "offline";
    await campus.signOut(campus.lab);

    campus.loop.tasks.push(...campus.lab.lateMessages);
    await campus.wait();

    assert.deepEqual(campus.laws.findEditsIn(JSON.stringify(campus.lab.storage.entries())), []);
  }));

Deno.test("a late answer with an old draft does not question a newer one", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    await work(campus, tab);
    campus.laptop.network = "late answers";
    const slowTab = await campus.open(campus.laptop);
    campus.laptop.network = "working";
    const newer = await campus.type(tab, "Draft");
    await campus.wait(5_000);

    campus.loop.tasks.push(...campus.laptop.lateMessages);
    await campus.wait();

    assert.deepEqual([slowTab.read("Draft"), slowTab.read("Draft", "output")], [newer, ""]);
  }));

Deno.test("Back shows what was written in the meantime", () =>
  withCampus(async (campus) => {
    const earlier = await campus.open(campus.laptop);
    earlier.leave();
    const own = await work(campus, await campus.open(campus.laptop));
    campus.laptop.network = "offline";

    earlier.comeBack();
    await campus.wait();

    assert.deepEqual(readPage(earlier), own);
  }));

Deno.test("a reset does not let in the text that an account has declined", () =>
  withCampus(async (campus) => {
    await campus.type(await campus.open(campus.laptop), "Answer");
    await campus.type(await campus.open(campus.lab), "Answer");
    await campus.wait(CALM_MS);

    await campus.deleteProgress(await campus.signIn(campus.lab, "ada"));
    await campus.signOut(campus.lab);
    await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);

    assert.equal((await campus.readAccount("ada")).Answer, "");
  }));

Deno.test("undoing a reset keeps an answer that was written since", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    await campus.type(tab, "Answer");
    await campus.deleteProgress(tab);
    const newer = await campus.type(await campus.open(campus.laptop), "Answer");

    await campus.click(tab, "Undo");

    assert.equal(tab.read("Answer"), newer);
  }));

Deno.test("after any fault of the network, a page or an offline copy saves without a reload", async () => {
  for (const fault of NETWORK_FAULTS) {
    await withCampus(async (campus) => {
      const page = await campus.open(campus.laptop);
      campus.laptop.network = fault;
      if (fault === "offline") page.close();
      const own = await work(campus, page.isActive ? page : await campus.open(campus.laptop));

      campus.laptop.network = "working";
      await campus.wait(CALM_MS);

      assert.deepEqual(await campus.readAccount("ada"), own, fault);
    });
  }
});

Deno.test("of two offline edits, the later answer and the solved warm-up stay", async () => {
  for (const order of [["laptop", "phone"], ["phone", "laptop"]]) {
    await withCampus(async (campus) => {
      const laptop = await campus.open(campus.laptop);
      await work(campus, laptop);
      const phone = await campus.open(campus.phone);
      campus.laptop.network = campus.phone.network = "offline";
      await campus.type(laptop, "Answer");
      const solved = await campus.solve(laptop);
      for (const start of ["wrong, and long", "shorter", "wrong, and longer than ever"]) {
        await campus.type(phone, "WarmUp", start);
        await campus.wait(CALM_MS);
      }
      const later = await campus.type(phone, "Answer");

      for (const name of order) {
        await campus.wait(CALM_MS);
        campus[name].network = "working";
      }
      await campus.wait(CALM_MS);

      const { Answer, WarmUp } = await campus.readAccount("ada");
      assert.deepEqual([Answer, WarmUp], [later, solved]);
    });
  }
});

Deno.test("a warm-up that a tab of version 1.6 has solved beats an offline attempt", () =>
  withCampus(async (campus) => {
    const phone = await campus.open(campus.phone);
    campus.phone.network = "offline";
    await campus.type(phone, "WarmUp", "wrong, but much longer");
    campus.scripts = VERSION_1_6;
    const solved = await campus.solve(await campus.open(campus.laptop));
    await campus.wait(CALM_MS);

    campus.phone.network = "working";
    await campus.wait(CALM_MS);

    assert.equal(phone.read("WarmUp"), solved);
  }));

Deno.test("what version 1.6 has stored opens, and its unsent changes survive a sign-out", () =>
  withCampus(async (campus) => {
    const oldTab = await campus.open(campus.laptop);
    const own = await work(campus, oldTab);
    const visitorsTab = await campus.open(campus.lab);
    const visitors = await work(campus, visitorsTab, 1);
    campus.laptop.network = "502";
    const unsent = await campus.type(oldTab, "Answer");
    await campus.wait(CALM_MS);
    for (const tab of [oldTab, visitorsTab]) tab.close();

    campus.scripts = TODAY;
    campus.laptop.network = "working";
    await campus.signOut(campus.laptop);

    const page = readPage(await campus.signIn(campus.laptop, "ada"));
    assert.deepEqual(page, { ...own, Answer: unsent });
    // Version 1.6 did not note what the account had confirmed, so that sign-out had to keep it all.
    campus.laws.broken.delete(NOTHING_LEFT);
    assert.deepEqual(readPage(await campus.open(campus.lab)), visitors);
    await campus.finish();
  }, VERSION_1_6));

Deno.test("a tab of version 1.6 goes on working beside new ones", () =>
  withCampus(async (campus) => {
    const oldTab = await campus.open(campus.laptop);
    await work(campus, oldTab, 1);
    campus.scripts = TODAY;
    const newTab = await campus.open(campus.laptop);

    const fromOldTab = await work(campus, oldTab, 2);
    assert.deepEqual(readPage(newTab), fromOldTab);
    assert.deepEqual(await campus.readAccount("ada"), fromOldTab);

    newTab.close();
    const solved = await campus.solve(await campus.open(campus.phone));
    await campus.wait(CALM_MS);
    oldTab.comeBack();
    await campus.wait(CALM_MS);
    assert.equal(oldTab.read("WarmUp"), solved);
    const edited = await campus.type(oldTab, "WarmUp", "short");
    await campus.wait(CALM_MS);
    assert.equal((await campus.readAccount("ada")).WarmUp, edited);
    await campus.finish();
  }, VERSION_1_6));
