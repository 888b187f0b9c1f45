/** Days whose outcome the laws leave open, and the faults that 1.7 had. The laws hold here too. */
import assert from "node:assert/strict";
import { SOURCE_BYTES_MAX } from "@/lib/program_size.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { FakeStorage } from "@/tests/support/fake_storage.ts";
import { makeCohort } from "../server/visitors.ts";
import { CALM_MS, type Campus, postAccountForm, readPage, withCampus } from "./campus.ts";
import { NETWORK_FAULTS } from "./fake_browser.ts";
import { FIELDS } from "./laws.ts";

const NO_WORK = { Answer: "", WarmUp: "", Draft: "", bestStage: 0 };
const OTHER_DRAFT = "[role=alert] pre";

/** Does some of everything on a page, and returns what the page then shows. */
async function work(campus: Campus, tab, { stage = 3, guest = "ada" } = {}) {
  const texts = {};
  for (const field of FIELDS) texts[field] = await campus.type(tab, field, guest);
  tab.click(`Pass ${stage}`);
  await campus.wait(CALM_MS);
  return { ...texts, bestStage: stage };
}

const listStored = (campus: Campus, browser) =>
  campus.laws.findIn(JSON.stringify(browser.storage.entries())).map(({ text }) => text);

Deno.test("a new browser shows the account's work", () =>
  withCampus(async (campus) => {
    const own = await work(campus, await campus.open(campus.laptop));

    assert.deepEqual(readPage(await campus.open(campus.phone)), own);
  }));

Deno.test("a sign-out removes the latest results, a guest's too, since they contain programs", () =>
  withCampus(async (campus) => {
    const listResults = () => JSON.stringify(campus.lab.storage.entries()).match(/latest-work/g);
    await work(campus, await campus.open(campus.lab));
    await work(campus, await campus.signIn(campus.lab, "ada"), { stage: 2 });
    assert.notEqual(listResults(), null);

    await campus.signOut(campus.lab);

    assert.equal(listResults(), null);
  }));

Deno.test("after an offline edit and an online one, both devices ask, and one choice settles it", () =>
  withCampus(async (campus) => {
    const laptop = await campus.open(campus.laptop);
    await work(campus, laptop);
    const phone = await campus.open(campus.phone);
    campus.phone.network = "offline";
    const [offline, online] = [await work(campus, phone), await work(campus, laptop)];
    campus.phone.network = "working";
    await campus.wait(CALM_MS);
    laptop.comeBack();
    await campus.wait();

    for (const field of FIELDS) {
      assert.deepEqual(
        [phone.read(field), phone.read(field, OTHER_DRAFT)],
        [offline[field], online[field]],
      );
      assert.deepEqual(
        [laptop.read(field), laptop.read(field, OTHER_DRAFT)],
        [online[field], offline[field]],
      );
      await campus.choose(laptop, field, "other");
    }
    await campus.wait(CALM_MS);
    phone.comeBack();
    await campus.wait();
    assert.deepEqual([readPage(laptop), readPage(phone)], [offline, offline]);
    assert.doesNotMatch(phone.readAll(), /another version/);
  }));

Deno.test("after any fault of the network, a page or an offline copy saves, and asks nothing", async () => {
  for (const fault of NETWORK_FAULTS) {
    await withCampus(async (campus) => {
      const page = await campus.open(campus.laptop);
      campus.laptop.network = fault;
      if (fault === "offline") page.close();
      const tab = page.isActive ? page : await campus.open(campus.laptop);
      await work(campus, tab, { stage: 1 });
      const own = await work(campus, tab);

      campus.laptop.network = "working";
      await campus.wait(CALM_MS);
      campus.loop.tasks.push(...campus.laptop.lateMessages);
      await campus.wait();

      const phone = await campus.open(campus.phone);
      assert.deepEqual(readPage(phone), own, fault);
      assert.doesNotMatch(phone.readAll() + tab.readAll(), /another version/, fault);
    });
  }
});

Deno.test("a closing page sends its last keystroke, and any page sends what an earlier one has left", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    const last = await campus.type(tab, "Answer");
    tab.close();
    await campus.wait();
    assert.ok((await campus.readAccount("ada")).includes(last));

    const key = `truthlab:${await campus.laptop.readOwner()}:draft:gcounter.py`;
    campus.laptop.storage.setItem(key, "# Unsent");
    await campus.open(campus.laptop);
    assert.match(
      await campus.readAccount("ada"),
      /"gcounter","language":"python","source":"# Unsent"/,
    );
  }));

Deno.test("a draft that the server refuses says why, and stays in the browser", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    const text = "x".repeat(SOURCE_BYTES_MAX + 1);
    tab.type("Answer", text);
    await campus.wait(CALM_MS);

    assert.match(tab.readAll(), /only in this browser\. It has 65 KiB\. The limit is 64 KiB/);
    await campus.signOut(campus.laptop);
    assert.equal((await campus.signIn(campus.laptop, "ada")).read("Answer"), text);
  }));

Deno.test("a sign-up keeps the guest's work, even if its answer is lost", async () => {
  for (const isAnswerLost of [false, true]) {
    await withCampus(async (campus) => {
      const own = await work(campus, await campus.open(campus.lab), { guest: "grace" });

      assert.deepEqual(readPage(await campus.signIn(campus.lab, "grace", isAnswerLost)), own);

      const tab = await campus.signIn(campus.lab, "grace");
      assert.deepEqual(readPage(tab), own);
      assert.doesNotMatch(tab.readAll(), /another version|Was that you/);
    });
  }
});

Deno.test("a sign-up also keeps work that the server has never seen", () =>
  withCampus(async (campus) => {
    campus.lab.network = "offline";
    const tab = await campus.open(campus.lab);
    const own = await work(campus, tab, { guest: "grace" });
    tab.close();
    campus.lab.network = "working";

    await postAccountForm(campus.lab, "sign-up", { name: "grace" });

    assert.deepEqual(readPage(await campus.open(campus.lab)), own);
  }));

Deno.test("text from before a sign-in joins its writer's account beside the old, and leaves the browser", () =>
  withCampus(async (campus) => {
    const old = await work(campus, await campus.open(campus.laptop), { stage: 1 });
    const newer = await work(campus, await campus.open(campus.lab));

    await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);

    assert.deepEqual(readPage(await campus.signOut(campus.lab)), NO_WORK);
    assert.deepEqual(listStored(campus, campus.lab), []);
    const phone = await campus.open(campus.phone);
    assert.deepEqual(readPage(phone), { ...old, bestStage: 3 });
    for (const field of FIELDS) assert.equal(phone.read(field, OTHER_DRAFT), newer[field]);
  }));

Deno.test("a stranger's work stays with the browser, and its open tab is hidden during the sign-in", () =>
  withCampus(async (campus) => {
    const guestsTab = await campus.open(campus.lab);
    const strangers = await work(campus, guestsTab, { guest: "grace" });

    const adasTab = await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);
    assert.deepEqual(readPage(adasTab), NO_WORK);
    assert.match(adasTab.readAll(), /Was that you/);
    assert.equal(guestsTab.read("Answer"), undefined);

    await campus.signOut(campus.lab);
    assert.deepEqual(readPage(guestsTab), strangers);
  }));

Deno.test("a sign-out hides every open tab, keeps only unsent text, and a sign-in brings both back", () =>
  withCampus(async (campus) => {
    const tab = await campus.signIn(campus.lab, "ada");
    const own = await work(campus, tab);
    campus.lab.network = "offline";
    const unsent = await campus.type(tab, "WarmUp");

    await campus.signOut(campus.lab);
    assert.equal(tab.read("Answer"), undefined);
    assert.deepEqual(listStored(campus, campus.lab), [unsent]);

    campus.lab.network = "working";
    await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);
    assert.deepEqual(readPage(tab), { ...own, WarmUp: unsent });
    assert.deepEqual(readPage(await campus.open(campus.phone)), { ...own, WarmUp: unsent });
  }));

Deno.test("a later page sends a winning run that was made offline", () =>
  withCampus(async (campus) => {
    const [[task, { run }]] = Object.entries(BREAK_SOLUTIONS);
    const countRuns = async () =>
      (await campus.site.db.selectFrom("task_runs").selectAll().execute()).length;
    const tab = await campus.open(campus.laptop);
    campus.laptop.network = "offline";
    tab.import("islands/raft_lab/save_run.ts").saveRun(task, run);
    await campus.wait(CALM_MS);
    tab.close();
    assert.equal(await countRuns(), 0);

    campus.laptop.network = "working";
    await campus.open(campus.laptop);
    await campus.wait(CALM_MS);

    assert.equal(await countRuns(), 1);
  }));

Deno.test("answers that arrive after the sign-out store nothing", () =>
  withCampus(async (campus) => {
    await work(campus, await campus.open(campus.laptop));
    const tab = await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);
    campus.lab.network = "late answers";
    await campus.type(tab, "Answer");
    await campus.wait(3_000);
    await campus.signOut(campus.lab);

    campus.loop.tasks.push(...campus.lab.lateMessages);
    await campus.wait();

    assert.deepEqual(listStored(campus, campus.lab), []);
  }));

Deno.test("after a restore, a browser whose session is gone gives the account its work back", () =>
  withCampus(async (campus) => {
    await work(campus, await campus.open(campus.laptop), { stage: 1 });
    await campus.backUp();
    const tab = await campus.signIn(campus.lab, "ada");
    const own = await work(campus, tab);
    tab.close();

    await campus.restore();
    assert.deepEqual(readPage(await campus.open(campus.lab)), NO_WORK);
    await campus.signIn(campus.lab, "ada");
    await campus.wait(CALM_MS);

    assert.deepEqual(readPage(await campus.open(campus.phone)), own);
  }));

Deno.test("after a restore, many saves on another device do not replace a text that was lost", () =>
  withCampus(async (campus) => {
    const laptop = await campus.open(campus.laptop);
    const lost = await work(campus, laptop);
    laptop.close();
    await campus.restore();
    const phone = await campus.open(campus.phone);
    for (let count = 0; count < 3; count++) await work(campus, phone);

    const tab = await campus.open(campus.laptop);

    assert.deepEqual(
      [tab.read("Draft"), tab.read("Draft", OTHER_DRAFT)],
      [lost.Draft, phone.read("Draft")],
    );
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

Deno.test("a tab that writes in the same moment as another does not erase its last keystroke", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    await campus.type(tab, "Draft");
    const before = campus.laptop.storage.entries();
    const last = await campus.type(tab, "Draft");

    for (const entry of Object.entries(before)) campus.laptop.storage.setItem(...entry);
    tab.notify("storage");
    await campus.wait();

    assert.deepEqual([tab.read("Draft"), listStored(campus, campus.laptop)], [last, [last]]);
  }));

Deno.test("deleting the progress erases no text", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.laptop);
    const own = await work(campus, tab);

    assert.ok(tab.click("Delete progress"));
    await campus.wait(CALM_MS);

    assert.deepEqual(readPage(await campus.open(campus.phone)), own);
  }));

Deno.test("deleting an account clears it from the browser, and leaves the guest's work", () =>
  withCampus(async (campus) => {
    const strangers = await work(campus, await campus.open(campus.lab), { guest: "grace" });
    await work(campus, await campus.signIn(campus.lab, "ada"));

    const body = new URLSearchParams({ words: "delete everything" });
    await (await campus.lab.request("/progress/delete", { method: "POST", body })).text();

    assert.deepEqual(readPage(await campus.open(campus.lab)), strangers);
    assert.doesNotMatch(JSON.stringify(campus.lab.storage.entries()), /account-/);
  }));

Deno.test("a sign-out holds even if its next page is an offline copy", () =>
  withCampus(async (campus) => {
    const tab = await campus.signIn(campus.lab, "ada");
    await work(campus, tab);
    await postAccountForm(campus.lab, "sign-out");
    campus.lab.network = "offline";

    assert.deepEqual(readPage(await campus.open(campus.lab)), NO_WORK);
    assert.equal(tab.read("Answer"), undefined);
  }));

Deno.test("a guest's text that no storage holds does not follow a sign-in, and comes back after it", () =>
  withCampus(async (campus) => {
    campus.lab.storage = new FakeStorage({}, 60);
    const tab = await campus.open(campus.lab);
    campus.lab.network = "offline";
    const text = await campus.type(tab, "Answer", "grace");
    await campus.wait(3_000);

    await campus.signIn(campus.lab, "ada");
    campus.lab.network = "working";
    await campus.wait(CALM_MS);
    await campus.signOut(campus.lab);

    assert.equal(tab.read("Answer"), text);
  }));

Deno.test("the student view neither shows a guest's texts nor leaves its own to them", () =>
  withCampus(async (campus) => {
    const guests = await work(campus, await campus.open(campus.lab), { guest: "grace" });
    const { db } = campus.site;
    const { id } = await db.updateTable("learners").set({ role: "owner" }).where("name", "=", "ada")
      .returning("id").executeTakeFirstOrThrow();
    const body = new URLSearchParams({ cohort: await makeCohort(campus.site, id) });
    const switchView = () => campus.lab.request("/student-view", { method: "POST", body });
    await campus.signIn(campus.lab, "ada");
    await switchView();

    const tab = await campus.open(campus.lab);
    assert.deepEqual(readPage(tab), NO_WORK);
    tab.type("Draft", "The model solution");
    await campus.wait(CALM_MS);
    assert.doesNotMatch(tab.readAll(), /Was that you|Your latest progress/);
    await switchView();
    await campus.open(campus.lab);

    assert.deepEqual(readPage(await campus.signOut(campus.lab)), guests);
    assert.doesNotMatch(JSON.stringify(campus.lab.storage.entries()), /model solution/);
  }));

Deno.test("a first save that is answered after the sign-up leaves no copy to the next guest", () =>
  withCampus(async (campus) => {
    const tab = await campus.open(campus.lab);
    campus.lab.network = "late answers";
    await campus.type(tab, "Answer", "grace");
    await campus.wait(3_000);
    campus.lab.network = "working";
    await campus.signIn(campus.lab, "grace");

    campus.loop.tasks.push(...campus.lab.lateMessages);
    await campus.wait(CALM_MS);

    assert.deepEqual(readPage(await campus.signOut(campus.lab)), NO_WORK);
  }));
