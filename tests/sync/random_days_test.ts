/** Plays random days on a campus. `laws.ts` says what must hold. */
import * as fc from "fast-check";
import { type Campus, withCampus } from "./campus.ts";
import { NETWORK_FAULTS } from "./fake_browser.ts";
import { FIELDS } from "./laws.ts";

const DAY_COUNT = Number(Deno.env.get("SYNC_DAYS") ?? 100);
const SEED = Number(Deno.env.get("SYNC_SEED") ?? 1);
const TABS_MAX = 3;

/** What can happen at a browser, or in one of its tabs. `pick` chooses an item of a list. */
const EVENTS = {
  type: ({ campus, tab, pick, person }) => campus.type(tab, pick(FIELDS), person),
  choose: ({ campus, tab, pick }) => campus.choose(tab, pick(FIELDS), pick(["shown", "other"])),
  pass: ({ tab, pick }) => tab.click(`Pass ${pick([0, 1, 2, 3])}`),
  deleteProgress: ({ tab }) => tab.click("Delete progress"),
  open: ({ campus, browser }) => campus.open(browser),
  leave: ({ tab }) => tab.leave(),
  close: ({ tab }) => tab.close(),
  comeBack: ({ browser, pick }) => pick([...browser.tabs]).comeBack(),
  signIn: ({ campus, browser, pick, person }) =>
    campus.signIn(browser, person, pick([false, false, true])),
  signOut: ({ campus, browser, pick }) => campus.signOut(browser, pick([false, false, true])),
  endSession: ({ campus, browser }) => campus.endSession(browser),
  backUp: ({ campus }) => campus.backUp(),
  restore: ({ campus }) => campus.restore(),
  breakNetwork: ({ browser, pick }) => browser.network = pick(NETWORK_FAULTS),
  mendNetwork: ({ browser }) => browser.network = "working",
  deliverLate: ({ campus, browser: { lateMessages }, pick }) =>
    campus.loop.tasks.push(...lateMessages.splice(pick([...lateMessages.keys()]), 1)),
  wait: ({ campus, pick }) => campus.wait(pick([1_000, 3_000, 20_000, 50_000])),
};

/** Each day has its own mix of events, so that some have few faults, and others many. */
const days = fc.subarray(Object.keys(EVENTS), { minLength: 4 }).chain((names) =>
  fc.array(
    fc.record(
      {
        name: fc.constantFrom("type", "type", "type", ...names),
        at: fc.constantFrom("laptop", "phone", "lab", "lab"),
        dice: fc.nat(9_999),
      },
      { noNullPrototype: true },
    ),
    { maxLength: 60, size: "max" },
  )
);

async function play(campus: Campus, { name, at, dice }): Promise<void> {
  const browser = campus[at];
  const pick = (items) => {
    const item = items[dice % items.length];
    dice = Math.floor(dice / Math.max(items.length, 1));
    return item;
  };
  if (browser.tabs.size > TABS_MAX) [...browser.tabs][0].close();
  const tab = pick([...browser.tabs].filter(({ isActive }) => isActive)) ??
    await campus.open(browser);
  const person = at === "lab" ? pick(["ada", "grace"]) : "ada";
  await EVENTS[name]({ campus, browser, tab, pick, person });
  await campus.wait();
}

Deno.test("the laws for typed text hold on random days", async () =>
  await fc.assert(
    fc.property(days, (events) =>
      withCampus(async (campus) => {
        for (const event of events) await play(campus, event);
        await campus.finish();
      })),
    { numRuns: DAY_COUNT, seed: SEED },
  ));
