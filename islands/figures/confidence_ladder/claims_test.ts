import assert from "node:assert/strict";
import { CLAIMS, describeBets, isClaimTrue } from "./claims.ts";

Deno.test("nothing contradicts a claim on a good day", () => {
  for (const { text, run } of CLAIMS) assert.equal(run(false).holds, true, text);
});

Deno.test("on a bad day, only two of the claims still hold", () => {
  assert.deepEqual(CLAIMS.filter(isClaimTrue).map(({ key }) => key), ["cu", "ma"]);
});

Deno.test("on a bad day, a client reads an old value after a confirmed write", () => {
  assert.match(JSON.stringify(CLAIMS[0].run(true).lines), /A client reads from n2 and gets “old”/);
});

Deno.test("a good day has no faults", () => {
  const faults = /crashes|pauses|cut off|breaks|disk fails|no answer/;
  for (const { text, run } of CLAIMS) {
    assert.equal(run(false).name, "On a good day");
    assert.doesNotMatch(run(false).lines.join(" "), faults, text);
    assert.match(run(true).lines.join(" "), faults, text);
  }
});

Deno.test("two leaders at once are in different terms", () => {
  const { lines } = CLAIMS.find(({ key }) => key === "on")!.run(true);

  assert.match(lines.at(-1)!, /n\d, in term 1; n\d, in term \d|n\d, in term [2-9]; n\d, in term 1/);
});

Deno.test("every claim has its own key", () => {
  assert.equal(new Set(CLAIMS.map(({ key }) => key)).size, CLAIMS.length);
});

/**
 * Returns bets on all claims. `sureOfTruth` is the confidence, in percent, in what turns out to be
 * true.
 */
function betAll(sureOfTruth: number) {
  return Object.fromEntries(
    CLAIMS.map((claim) => [claim.key, {
      before: isClaimTrue(claim) ? sureOfTruth : 100 - sureOfTruth,
    }]),
  );
}

Deno.test("bets of 50% are not praised", () => {
  assert.equal(
    describeBets(betAll(50)),
    "7 of 7 bets placed, with an average error of 50 points. A bet of 50% says neither true nor false.",
  );
});

Deno.test("bets on the right side are praised, and the worst on the wrong side is named", () => {
  assert.match(describeBets(betAll(80)), /none of them on the wrong side, .* 20 points\.$/);
  assert.match(
    describeBets({ ...betAll(80), [CLAIMS[2].key]: { before: 90 } }),
    /Your worst bet: “A machine that has been silent/,
  );
});
