import assert from "node:assert/strict";
import {
  formatInTimeZone,
  isTimeZone,
  keepClockTime,
  toInstant,
  toLocalTime,
} from "./zoned_time.ts";

const BERLIN = "Europe/Berlin";

Deno.test("toInstant() uses the time zone's offset in winter and in summer", () => {
  assert.equal(toInstant("2026-01-15T23:59", BERLIN, "later"), "2026-01-15T22:59:00.000Z");
  assert.equal(toInstant("2026-07-15T23:59", BERLIN, "later"), "2026-07-15T21:59:00.000Z");
  assert.equal(toInstant("2026-07-15T23:59", "Asia/Kolkata", "later"), "2026-07-15T18:29:00.000Z");
});

Deno.test("toInstant() rejects times that the clocks skip, and suggests others", () => {
  for (const twice of ["earlier", "later"] as const) {
    assert.throws(
      () => toInstant("2026-03-29T02:30", BERLIN, twice),
      /There is no 02:30 on 2026-03-29 in Europe\/Berlin.*Choose 03:30/,
    );
  }
  assert.equal(toInstant("2026-03-29T03:00", BERLIN, "later"), "2026-03-29T01:00:00.000Z");
  // Apia skipped 30 December 2011.
  assert.throws(() => toInstant("2011-12-30T12:00", "Pacific/Apia", "later"), /There is no 12:00/);
});

Deno.test("toInstant() chooses one of two instants when clocks go back", () => {
  assert.equal(toInstant("2026-10-25T02:30", BERLIN, "earlier"), "2026-10-25T00:30:00.000Z");
  assert.equal(toInstant("2026-10-25T02:30", BERLIN, "later"), "2026-10-25T01:30:00.000Z");
});

Deno.test("toInstant() rejects invalid times", () => {
  for (const text of ["", "2026-02-30T10:00", "2026-01-01", "2026-01-01T25:00", "tomorrow"]) {
    assert.throws(() => toInstant(text, BERLIN, "later"), /is not a valid time/);
  }
});

Deno.test("toLocalTime() and formatInTimeZone() show the time in the time zone", () => {
  assert.equal(toLocalTime("2026-07-15T21:59:00.000Z", BERLIN), "2026-07-15T23:59");
  assert.equal(
    formatInTimeZone("2026-07-15T21:59:00.000Z", BERLIN),
    "15 Jul 2026, 23:59 (Europe/Berlin)",
  );
});

Deno.test("keepClockTime() moves a moment to the same clock time in another zone", () => {
  const move = (iso: string, to: string) => keepClockTime(iso, { from: BERLIN, to }, "earlier");

  // 23:59 in Berlin, and then in New York.
  assert.equal(move("2026-11-29T22:59:00.000Z", "America/New_York"), "2026-11-30T04:59:00.000Z");
  // 01:30 in Berlin. In London, clocks skip from 01:00 to 02:00 that night.
  assert.equal(move("2026-03-29T00:30:00.000Z", "Europe/London"), "2026-03-29T01:30:00.000Z");
});

Deno.test("isTimeZone() accepts IANA names, and no offsets", () => {
  for (const zone of [BERLIN, "UTC", "America/Argentina/Buenos_Aires"]) assert(isTimeZone(zone));
  for (const text of ["", "Berlin", "+01:00", "Europe/Atlantis"]) assert(!isTimeZone(text));
});

Deno.test("keepClockTime() chooses an occurrence of a repeated time, and never goes back for a skipped one", () => {
  const zones = { from: "UTC", to: BERLIN };
  const [repeated, skipped] = ["2026-10-25T02:30:00.000Z", "2026-03-29T02:30:00.000Z"];

  assert.equal(keepClockTime(repeated, zones, "earlier"), "2026-10-25T00:30:00.000Z");
  assert.equal(keepClockTime(repeated, zones, "later"), "2026-10-25T01:30:00.000Z");
  assert.equal(keepClockTime(skipped, zones, "earlier"), "2026-03-29T01:30:00.000Z");
  assert.equal(keepClockTime(skipped, zones, "later"), "2026-03-29T01:30:00.000Z");
});

Deno.test("this Deno knows the changes of clocks in 2026", () => {
  const toUtc = (zone: string) => toInstant("2027-01-20T23:59", zone, "later");

  assert.equal(toUtc("America/Vancouver"), "2027-01-21T06:59:00.000Z");
  assert.equal(toUtc("America/Edmonton"), "2027-01-21T05:59:00.000Z");
  assert.equal(toUtc("Africa/Casablanca"), "2027-01-20T23:59:00.000Z");
});
