import assert from "node:assert/strict";
import { check } from "@/engine/mod.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import FindAndShrink from "../FindAndShrink.tsx";
import { runWithoutFaults, searchAllRuns, shrinkFailure, tryRandomRuns } from "./experiments.ts";
import { createCheckOptions } from "./payments.ts";

Deno.test("every bank passes the friendly run, and charges each order once", () => {
  for (const version of ["last", "memory", "disk"] as const) {
    const { failure, steps } = runWithoutFaults(version);

    assert.equal(failure, undefined);
    assert.deepEqual(steps.flatMap(({ charge, mark }) => charge ? mark : []), ["1", "2", "3"]);
  }
});

Deno.test("random runs catch both wrong banks, and shrinking keeps the double charge", () => {
  for (const version of ["last", "memory"] as const) {
    const found = tryRandomRuns(version, 6);
    const shrunk = shrinkFailure(found);

    assert.deepEqual(tryRandomRuns(version, found.seed!).steps, found.steps);
    assert.ok(shrunk.steps.length < found.steps.length);
    assert.equal(shrunk.steps.some(({ text }) => text.includes("crash")), version === "memory");
    for (const { steps } of [found, shrunk, searchAllRuns(version)]) {
      assert.equal(steps.findIndex(({ charge }) => charge === "second"), steps.length - 1);
    }
  }
});

Deno.test("the bank that reads its disk passes, with as many states as check() counts", () => {
  const { failure, count } = searchAllRuns("disk");

  assert.equal(tryRandomRuns("disk", 1).failure, undefined);
  assert.equal(failure, undefined);
  assert.equal(count, check(createCheckOptions("disk")).states);
});

Deno.test("the reader finds a bug, shrinks its run, and finds none after the fix", () => {
  const figure = new FigurePlayer(FindAndShrink);
  figure.press("Run at random", "Shrink");
  assert.equal(figure.findTexts(/^The bank charges order 1 again\.$/).length, 1);
  figure.press("on its disk");
  assert.equal(figure.findTexts("This bank passes the friendly run.").length, 1);
  figure.press("Search all runs");
  assert.match(figure.caption, /^All [\d,]+ states are fine/);
});
