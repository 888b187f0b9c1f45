/** The README's first command, in a terminal. `checkout_test.ts` has the other tasks. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { assertGrades, SANDBOX_LINE } from "./try_installed_program.ts";
import {
  CLOSED_PROXY,
  formatTask,
  resetCheckout,
  root,
  run,
  start,
  task,
} from "./user_checkout.ts";

const STEPS = {
  async "a limit that is too low for the first start is reported in one line"() {
    const screen = await run(`ulimit -d 1000000; ${formatTask("start")}`, 1);

    assert.match(screen, /^Cannot build: this shell limits data memory .* to 1000000, .*$/);
  },

  async "a download that fails is reported in one line"() {
    const settings = `HTTPS_PROXY=${CLOSED_PROXY} DENO_DIR="$HOME/empty"`;

    const screen = await run(`${settings} ${formatTask("start")}`, 1);

    assert.match(
      screen,
      /^Cannot download packages .*refused.*: check the proxy in HTTPS_PROXY.*$/,
    );
  },

  async "Ctrl-C ends each phase of the first start, which shows what it is doing"() {
    for (const phase of [/Downloading packages/, /Building the site/, /Preparing the site/]) {
      const site = start(formatTask("start"));
      await site.see(phase);

      const { screen } = await site.quit();

      assert.doesNotMatch(screen, /error|\n\s+at /i);
    }
  },

  async "the next start grades, shows only its message, and has no package for tests"() {
    const site = start(formatTask("start"));
    const [, url] = await site.see(/Truthlab is ready: (\S+)\/\n/);
    await assertGrades(url);
    assert.match(await (await fetch(`${url}/about/grader`)).text(), /measured with Truthlab \d/);
    assert.match(await task(`submit logout --server ${url}`, 77), /token/);

    const { code, screen } = await site.quit();

    assert.equal(code, 0, screen);
    assert.ok(screen.includes(SANDBOX_LINE), screen);
    assert.match(screen, /\nThe data is in .*\. Press Ctrl-C to stop\.\n\^C$/);
    assert.match(screen, /^Truthlab is ready/);
    assert.ok(!existsSync(`${root}/node_modules/playwright-core`));
  },
};

Deno.test("the first start works for an ordinary user in a terminal", async (t) => {
  await resetCheckout();

  for (const [name, step] of Object.entries(STEPS)) await t.step(name, step);
});
