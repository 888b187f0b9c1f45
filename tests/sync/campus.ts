/** Two people, three browsers and the real site. Checks the laws after each thing that happens. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { listLearnerTables } from "@/server/accounts/learner_record.ts";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { Browser, EventLoop, type Tab } from "./fake_browser.ts";
import { CONVERGES, type Field, FIELDS, Laws, LEAVES_BROWSER, ONLY_GROWS } from "./laws.ts";

const PASSWORD = "a few plain words";
const PEOPLE = ["ada", "grace"];
const CHOICES = { shown: "Keep this draft", other: "Use the other draft" };
/** Long enough for a page to give up on an attempt, and to try again. */
export const CALM_MS = 90_000;

/**
 * Runs a test, and fails it if it breaks a law. At first, Ada is signed in on her laptop and her
 * phone, and no tab is open. She shares the lab's computer with Grace, who has no account yet.
 */
export function withCampus(body: (campus: Campus) => Promise<void>): Promise<void> {
  return withFakeSite(async (site) => {
    const campus = new Campus(site);
    await postAccountForm(campus.laptop, "sign-up", { name: "ada" });
    await postAccountForm(campus.phone, "sign-in", { name: "ada" });
    campus.laptop.cookies.delete("note");
    await campus.backUp();
    const [result] = await Promise.allSettled([body(campus)]);
    const broken = [...campus.laws.broken].map(([law, evidence]) => `${law}, but ${evidence}`);
    assert.ok(broken.length === 0, broken.join("\n"));
    if (result.status === "rejected") throw result.reason;
  });
}

export class Campus {
  readonly loop = new EventLoop();
  readonly laws = new Laws();
  readonly laptop = this.#createBrowser();
  readonly phone = this.#createBrowser();
  readonly lab = this.#createBrowser();
  readonly #browsers = [this.laptop, this.phone, this.lab];
  /** The person for whom each browser has last loaded a page from the server. */
  readonly #signedIn = new Map<Browser, string | undefined>([
    [this.laptop, "ada"],
    [this.phone, "ada"],
  ]);
  /** The furthest stage that each account has had since the last restore. */
  readonly #bestStages = new Map<string, number>();
  #backup: { table: string; rows: object[] }[] = [];

  constructor(readonly site: FakeSite) {}

  async open(browser: Browser, isOffline = ["offline", "502"].includes(browser.network)) {
    const tab = await browser.open(isOffline);
    if (!isOffline) this.#signedIn.set(browser, await this.#findPerson(tab.owner));
    await this.wait();
    return tab;
  }

  /** Signs in or up, and answers truthfully if the site asks whose the guest's work is. */
  async signIn(browser: Browser, name: string, isAnswerLost = false): Promise<Tab> {
    const guest = this.laws.findGuest(browser);
    const isNew = await this.#findId(name) === undefined;
    // A sign-up takes the guest's work along, so Grace leaves that to Ada.
    if (isNew && guest === "ada") return await this.open(browser);
    if (isNew) (await this.signOut(browser)).close();
    const form = isNew ? "sign-up" : "sign-in";
    const next = await postAccountForm(browser, form, { name }, isAnswerLost);
    // An account that a restore removes has no way in.
    if (isNew) await this.backUp();
    if (isNew && !isAnswerLost) this.laws.noteClaim(browser);
    const tab = await this.open(browser, false);
    const isAsked = next.includes("guest-work") || tab.readAll().includes("Was that you?");
    if (isAnswerLost || !isAsked || guest !== name) return tab;
    tab.close();
    await postAccountForm(browser, "guest-work", { whose: "mine" });
    this.laws.noteClaim(browser);
    return await this.open(browser, false);
  }

  async signOut(browser: Browser, isAnswerLost = false): Promise<Tab> {
    await postAccountForm(browser, "sign-out", {}, isAnswerLost);
    return await this.open(browser, false);
  }

  /** Ends a browser's session without its knowledge, as "Sign out everywhere" does. */
  async endSession(browser: Browser): Promise<void> {
    await postAccountForm(browser, "sign-out", {}, true);
  }

  async backUp(): Promise<void> {
    const tables = listLearnerTables().filter(([, { atDeletion }]) => atDeletion === "remove");
    this.#backup = [];
    for (const [table] of tables) {
      this.#backup.push({
        table,
        rows: await this.site.db.selectFrom(table).selectAll().execute(),
      });
    }
  }

  async restore(): Promise<void> {
    const { db } = this.site;
    const before = (await Promise.all(PEOPLE.map((name) => this.readAccount(name)))).join();
    for (const { table } of this.#backup) await db.deleteFrom(table).execute();
    for (const { table, rows } of this.#backup.toReversed()) {
      if (rows.length > 0) await db.insertInto(table).values(rows).execute();
    }
    const left = JSON.stringify([
      this.#backup,
      this.#browsers.map((each) => each.storage.entries()),
    ]);
    this.laws.noteRestore({ before, left });
    this.#bestStages.clear();
    // A session comes back if the answer to its sign-out was lost.
    for (const browser of this.#browsers.filter((each) => !this.#signedIn.get(each))) {
      this.#signedIn.set(browser, await this.#findPerson(await browser.readOwner()));
    }
  }

  /**
   * Replaces a text by a new one, and returns it.
   *
   * @param guest who types if the page has no account, unless somebody else's work is still there.
   */
  async type(tab: Tab, field: Field, guest = "ada"): Promise<string | undefined> {
    const shown = tab.read(field);
    if (shown === undefined) return undefined;
    const writer = await this.#findPerson(tab.owner);
    const origin = writer === undefined
      ? { writer: this.laws.findGuest(tab.browser) ?? guest, guestAt: tab.browser }
      : { writer };
    const text = this.laws.addText(origin, shown);
    tab.type(field, text);
    await this.wait();
    return text;
  }

  /** Answers the question about a conflict. Returns false if the page asks none. */
  async choose(tab: Tab, field: Field, choice: keyof typeof CHOICES): Promise<boolean> {
    const [shown, other] = [tab.read(field), tab.read(field, "[role=alert] pre")];
    if (other === undefined) return false;
    this.laws.noteChoice(...choice === "shown" ? [shown, other] : [other, shown]);
    tab.click(CHOICES[choice], `#${field}`);
    await this.wait();
    return true;
  }

  async wait(ms = 300): Promise<void> {
    await this.loop.wait(ms);
    for (const browser of this.#browsers) {
      for (const tab of [...browser.tabs].filter(({ isActive }) => isActive)) {
        // A page may also have learned that the session has ended.
        const person = await this.#findPerson(tab.owner) && this.#signedIn.get(browser);
        this.laws.checkPage(browser, person, tab.readAll());
      }
    }
    for (const name of PEOPLE) {
      if (await this.#findId(name) === undefined) continue;
      const account = await this.readAccount(name);
      this.laws.checkAccount(name, account);
      const stage = Number(account.match(/bestCount\\":\[\d+,(\d+)/)?.[1] ?? 0);
      this.laws.check(
        ONLY_GROWS,
        stage >= (this.#bestStages.get(name) ?? 0),
        `${name} has ${stage}`,
      );
      this.#bestStages.set(name, stage);
    }
  }

  /** Ends all faults, lets everybody return to their browsers, and checks the outcome. */
  async finish(): Promise<void> {
    for (const browser of this.#browsers) {
      browser.network = "working";
      this.loop.tasks.push(...browser.lateMessages.splice(0));
    }
    await this.wait(CALM_MS);
    await this.#checkOutcome("ada", this.#browsers);
    await this.#checkOutcome("grace", [this.lab]);
    for (const browser of this.#browsers) await this.signOut(browser);
    const stored = JSON.stringify(this.#browsers.map(({ storage }) => storage.entries()));
    const [left] = this.laws.findIn(stored);
    this.laws.check(LEAVES_BROWSER, left === undefined, `"${left?.text}" is still there`);
  }

  /** Returns a person's rows in the tables that could have their texts. */
  async readAccount(name: string): Promise<string> {
    const id = await this.#findId(name);
    const readRows = (table) =>
      this.site.db.selectFrom(table).where("learner_id", "=", id ?? "").selectAll().execute();
    return JSON.stringify(await Promise.all(["drafts", "progress"].map(readRows)));
  }

  async #checkOutcome(name: string, browsers: Browser[]): Promise<void> {
    const tabs = [];
    for (const browser of browsers) {
      browser.tabs.forEach((tab) => tab.close());
      tabs.push(await this.signIn(browser, name));
      await this.wait(CALM_MS);
    }
    const returnToAll = async () => {
      tabs.forEach((tab) => tab.comeBack());
      await this.wait(CALM_MS);
    };
    await returnToAll();
    this.laws.checkOutcome(name, tabs.map((tab) => tab.readAll()) + await this.readAccount(name));
    for (const field of FIELDS) {
      for (let count = 0; await this.choose(tabs[0], field, "shown"); count++) {
        assert.ok(count < 100, "The page never stops asking");
      }
    }
    await this.wait(CALM_MS);
    await returnToAll();
    const pages = tabs.map(readPage);
    const isSame = pages.every((page) => isDeepStrictEqual(page, pages[0]));
    this.laws.check(CONVERGES, isSame, JSON.stringify(pages));
    tabs.forEach((tab) => tab.close());
  }

  #createBrowser(): Browser {
    return new Browser(this.loop, (path, init) => this.site.get(path, init));
  }

  async #findId(name: string): Promise<string | undefined> {
    const row = await this.site.db.selectFrom("learners").where("name", "=", name).select("id")
      .executeTakeFirst();
    return row?.id;
  }

  async #findPerson(owner: string): Promise<string | undefined> {
    for (const name of PEOPLE) {
      const id = await this.#findId(name);
      if (owner === await createPageOwnerId({ id, hasAccount: true })) return name;
    }
  }
}

/** Returns what a page shows. A starter, which has no text's number, counts as no text. */
export function readPage(tab: Tab) {
  const texts = FIELDS.map((field) => [field, tab.read(field)?.replace(/^[^#]*$/, "")]);
  return { ...Object.fromEntries(texts), bestStage: Number(tab.read("Stages", "output")) };
}

/** Returns the path to which the site redirects. */
export async function postAccountForm(
  browser: Browser,
  form: string,
  fields = {},
  isAnswerLost = false,
): Promise<string> {
  const body = new URLSearchParams({
    ...fields,
    email: `${fields.name}@example.org`,
    password: PASSWORD,
  });
  const response = await browser.request(
    `/account/${form}`,
    { method: "POST", body },
    isAnswerLost,
  );
  assert.equal(response.status, 303);
  return response.headers.get("location");
}
