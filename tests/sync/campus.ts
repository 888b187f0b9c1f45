/** Two learners, three browsers and the real site. Checks the laws after each thing that happens. */
import assert from "node:assert/strict";
import { readDraft, writeDraft } from "@/server/submissions/drafts.ts";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { Browser, EventLoop, type Tab } from "./fake_browser.ts";
import { type Field, FIELDS, Laws, VISITOR, type Work } from "./laws.ts";
import { type Scripts, TODAY } from "./load_modules.ts";

const PASSWORD = "a few plain words";
/** Long enough for a page to give up on a request, and to try it again. */
export const CALM_MS = 60_000;

/**
 * Runs a test, and fails it if it breaks a law. At first, Ada is signed in on her laptop and her
 * phone, and no tab is open. She shares the lab's computer with Grace, and with signed-out visitors.
 */
export function withCampus(body: (campus: Campus) => Promise<void>, scripts = TODAY) {
  return withFakeSite(async (site) => {
    site.grading.draft = (learnerId, slug, language) =>
      readDraft(site.db, { learnerId, slug, language });
    site.grading.saveDraft = (learnerId, slug, draft) =>
      writeDraft(site.db, { ...draft, learnerId, slug });
    const campus = new Campus(site, scripts);
    await campus.start();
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
  /** By name: the learner's id, their pages' owner, their furthest run, and their account's work. */
  readonly #accounts = new Map<string, { id; owner; passedStage; work }>();
  /** The owner of the page that each browser has loaded last. */
  readonly #lastOwners = new Map<Browser, string>();
  readonly #withEndedSession = new Set<Browser>();

  /** @param scripts the version that new tabs get. */
  constructor(readonly site: FakeSite, public scripts: Scripts) {}

  async start(): Promise<void> {
    for (const name of ["ada", "grace"]) {
      const browser = this.#createBrowser();
      await postAccountForm(browser, "sign-up", name);
      const { id } = await this.site.db.selectFrom("learners").where("name", "=", name).select("id")
        .executeTakeFirst();
      const account = { id, owner: await browser.readOwner(), passedStage: 0 };
      this.#accounts.set(name, account);
      account.work = await this.readAccount(name);
    }
    for (const browser of [this.laptop, this.phone]) {
      await postAccountForm(browser, "sign-in", "ada");
    }
  }

  async open(browser: Browser, isOffline = ["offline", "502"].includes(browser.network)) {
    const tab = await browser.open(this.scripts, isOffline);
    this.#lastOwners.set(browser, tab.owner);
    await this.wait();
    return tab;
  }

  signIn(browser: Browser, name: string): Promise<Tab> {
    return this.#changeLearner(browser, "sign-in", name);
  }

  signOut(browser: Browser): Promise<Tab> {
    return this.#changeLearner(browser, "sign-out");
  }

  /** Ends a browser's session without its knowledge, as "Sign out everywhere" does. */
  async endSession(browser: Browser): Promise<void> {
    const cookies = [...browser.cookies];
    await postAccountForm(browser, "sign-out");
    for (const [name, value] of cookies) browser.cookies.set(name, value);
    this.#withEndedSession.add(browser);
  }

  /** Replaces a text by a new one, which begins with `start`, and returns it. */
  async type(tab: Tab, field: Field, start = "text"): Promise<string> {
    const text = this.laws.addEdit({ ...this.#describeEdit(tab, field), start });
    tab.type(field, text);
    await this.wait();
    return text;
  }

  async solve(tab: Tab): Promise<string> {
    const text = await this.type(tab, "WarmUp", "right");
    // The page may have replaced it by newer code from the account.
    if (tab.read("WarmUp") !== text) return text;
    this.laws.findEditsIn(text)[0].isSolved = true;
    await this.click(tab, "Run");
    return text;
  }

  async pass(tab: Tab, stage: number): Promise<void> {
    const account = this.#accounts.get(this.#findAuthor(tab));
    if (account) account.passedStage = Math.max(account.passedStage, stage);
    await this.click(tab, `Pass ${stage}`);
  }

  async deleteProgress(tab: Tab): Promise<void> {
    const edit = this.#describeEdit(tab, "Answer");
    if (tab.isCurrent && tab.click("Delete progress")) this.laws.addEdit(edit);
    await this.wait();
  }

  async chooseDraft(tab: Tab, choice: "mine" | "theirs"): Promise<void> {
    const [mine, theirs] = [tab.read("Draft"), tab.read("Draft", "output")];
    if (theirs === "") return;
    this.laws.noteChoice(...choice === "mine" ? [mine, theirs] : [theirs, mine]);
    await this.click(tab, `Keep ${choice}`);
  }

  async click(tab: Tab, label: string): Promise<void> {
    assert.ok(tab.click(label), `There is no button "${label}"`);
    await this.wait();
  }

  /** The default is long enough for a page to store a draft in the browser. */
  async wait(ms = 300): Promise<void> {
    for (const browser of this.#browsers) {
      const isSlow = browser.network !== "working" || browser.lateMessages.length > 0;
      if (isSlow || this.#withEndedSession.has(browser)) this.laws.noteTrouble(browser);
    }
    await this.loop.wait(ms);
    for (const browser of this.#browsers) {
      const tabs = [...browser.tabs].filter(({ isActive, isCurrent }) => isActive && isCurrent);
      this.laws.checkTabs(tabs.map(readPage));
      this.laws.checkStorage(browser, browser.storage.entries(), this.#lastOwners.get(browser));
    }
  }

  /** Ends all faults, lets everybody return to their browsers, and checks the outcome. */
  async finish(): Promise<void> {
    for (const browser of this.#browsers) {
      browser.network = "working";
      this.loop.tasks.push(...browser.lateMessages.splice(0));
    }
    await this.wait(CALM_MS);
    for (const [name, browsers] of [["grace", [this.lab]], ["ada", this.#browsers]]) {
      const tabs = [];
      for (const browser of browsers) {
        browser.tabs.forEach((tab) => tab.close());
        tabs.push(await this.signIn(browser, name));
        await this.chooseDraft(tabs.at(-1), "mine");
        await this.wait(CALM_MS);
      }
      tabs.forEach((tab) => tab.comeBack());
      await this.wait(CALM_MS);
      const { passedStage, work } = this.#accounts.get(name);
      this.laws.checkOutcome(name, work, { pages: tabs.map(readPage), passedStage });
    }
    for (const browser of this.#browsers) {
      this.laws.checkSignedOutPage(browser, readPage(await this.signOut(browser)));
    }
  }

  async readAccount(name: string): Promise<Work> {
    const { id } = this.#accounts.get(name);
    const progress = await this.site.services.progress.read(id);
    const read = (key: string) => JSON.parse(progress[key]?.[2] || "null");
    return {
      Answer: read("reading|answers|lesson/why")?.text ?? "",
      WarmUp: read("warm-ups|majority") ?? "",
      Draft: (await this.site.grading.draft(id, "vector-clock")).source,
      bestStage: read("stages|vector-clock|typescript|bestCount") ?? 0,
    };
  }

  async #changeLearner(browser: Browser, form: string, name?: string): Promise<Tab> {
    this.laws.noteTrouble(browser);
    this.#withEndedSession.delete(browser);
    await postAccountForm(browser, form, name);
    return await this.open(browser, false);
  }

  #createBrowser(): Browser {
    const browser = new Browser(this.loop, async (path, init) => {
      const response = await this.site.get(path, init);
      for (const [name, account] of ["POST", "PUT"].includes(init.method) ? this.#accounts : []) {
        const before = account.work;
        account.work = await this.readAccount(name);
        this.laws.checkStep(name, before, account.work);
      }
      return response;
    });
    browser.onAnswer = (owner, bodies) => this.laws.noteConfirmed(bodies, { browser, owner });
    return browser;
  }

  #describeEdit(tab: Tab, field: Field) {
    return {
      field,
      browser: tab.browser,
      author: this.#findAuthor(tab),
      shown: readPage(tab)[field],
    };
  }

  #findAuthor(tab: Tab): string {
    return [...this.#accounts].find(([, { owner }]) => owner === tab.owner)?.[0] ?? VISITOR;
  }
}

/** Returns what a page shows. A starter, which has no edit's number, counts as no text. */
export function readPage(tab: Tab): Work {
  const texts = FIELDS.map((field) => [field, tab.read(field).replace(/^[^#]*$/, "")]);
  return { ...Object.fromEntries(texts), bestStage: Number(tab.read("Stages", "output")) };
}

async function postAccountForm(browser: Browser, form: string, name = ""): Promise<void> {
  const body = new URLSearchParams({ name, email: `${name}@example.org`, password: PASSWORD });
  assert.equal((await browser.request(`/account/${form}`, { method: "POST", body })).status, 303);
}
