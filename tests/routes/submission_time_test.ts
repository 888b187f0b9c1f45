import assert from "node:assert/strict";
import { newId } from "@/server/new_id.ts";
import type { Arrival } from "@/server/submissions/arrival.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";

// Ids ascend, so an id that a test creates marks a moment without reading a clock.

const PROGRAM = JSON.stringify({ slug: FAKE_EXERCISE.slug, source: "let a;" });

/** Posts a submission, and returns the arrival that the grading service is given. */
async function submit({ grading, post }: FakeSite, body: BodyInit): Promise<Arrival> {
  let arrival: Arrival | undefined;
  grading.submit = (_learnerId, _slug, _source, given) =>
    Promise.resolve(arrival = given!.arrival!);
  const headers = { "content-type": "application/json" };
  assert.equal((await post("/api/submissions", { body, headers })).status, 201);
  return arrival!;
}

Deno.test("a submission arrives before the site looks up who sent it", () =>
  withFakeSite(async (site) => {
    let lookupId = "";
    site.sessions.learner = () => {
      lookupId = newId();
      return Promise.resolve(undefined);
    };

    assert.ok((await submit(site, PROGRAM)).id < lookupId);
  }));

Deno.test("a submission arrives with the end of its body, not with its headers", () =>
  withFakeSite(async (site) => {
    let endId = "";
    const body = new ReadableStream(
      {
        start: (controller) => controller.enqueue(new TextEncoder().encode(PROGRAM)),
        pull(controller) {
          endId = newId();
          controller.close();
        },
      },
      { highWaterMark: 0 },
    );

    assert.ok((await submit(site, body)).id > endId);
  }));
