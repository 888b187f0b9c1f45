import assert from "node:assert/strict";
import { findFormerOffset } from "./find_former_offset.ts";

/** Offsets on 20 January, 20 February and 20 May 2027, as Deno 2.9.6 gives them. */
const OFFSETS = {
  "America/Vancouver": "-08:00 -08:00 -07:00",
  "canada/pacific": "-08:00 -08:00 -07:00",
  "America/Edmonton": "-07:00 -07:00 -06:00",
  "America/Yellowknife": "-07:00 -07:00 -06:00",
  "America/Inuvik": "-07:00 -07:00 -06:00",
  "Canada/Central": "-06:00 -06:00 -05:00",
  "Africa/Casablanca": "+01:00 +00:00 +01:00",
  "Africa/El_Aaiun": "+01:00 +00:00 +01:00",
  "America/Toronto": "-05:00 -05:00 -04:00",
};

Deno.test("findFormerOffset() gives the offsets of Deno 2.9.6, also for aliases", () => {
  for (const [zone, expected] of Object.entries(OFFSETS)) {
    const offsets = ["01", "02", "05"]
      .map((month) => findFormerOffset(`2027-${month}-20T12:00:00.000Z`, zone));
    assert.equal(offsets.join(" "), expected, zone);
  }
});
