import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { openSigner } from "./signer.ts";
import { createTicketService, type TicketService } from "./tickets.ts";

interface TicketTest {
  readonly tickets: TicketService;
  /** Tickets of another process of the same site. */
  readonly otherProcess: TicketService;
  readonly clock: { ms: number };
  readonly dataDir: string;
}

async function withTickets(body: (context: TicketTest) => Promise<void>): Promise<void> {
  await withDatabase(async (db, { dataDir }) => {
    const clock = { ms: 0 };
    const openProcess = () =>
      createTicketService({ db, dataDir, isSecure: () => true, now: () => clock.ms });
    await body({ tickets: await openProcess(), otherProcess: await openProcess(), clock, dataDir });
  });
}

function request(cookie?: string): Request {
  return new Request("http://localhost/", {
    headers: cookie === undefined ? {} : { cookie: cookie.split(";")[0] },
  });
}

Deno.test("TicketService.read() returns what was issued, for ten minutes and only for the same purpose", () =>
  withTickets(async ({ tickets, clock }) => {
    const cookie = await tickets.issue(request(), "provider", { state: "a" });

    assert.match(cookie, /; HttpOnly; Secure; SameSite=Lax$/);
    assert.deepEqual(await tickets.read(request(cookie), "provider"), { state: "a" });
    const renamed = cookie.replace("provider=", "passkey=");
    assert.equal(await tickets.read(request(renamed), "passkey"), undefined);
    clock.ms = 600_000;
    assert.equal(await tickets.read(request(cookie), "provider"), undefined);
    assert.equal(await tickets.redeem(request(cookie), "provider"), undefined);
  }));

Deno.test("TicketService.read() rejects all values that are not tickets", () =>
  withTickets(async ({ tickets, dataDir }) => {
    const otherSignedText = await (await openSigner(dataDir)).sign("learner:ada");
    const unsignedTicket = btoa('{"id":"1","purpose":"provider","untilMs":9e15,"fields":{}}');

    for (
      const cookie of [
        otherSignedText,
        unsignedTicket,
        `${unsignedTicket}.${otherSignedText.split(".")[1]}`,
        "",
      ]
    ) {
      assert.equal(await tickets.read(request(`provider=${cookie}`), "provider"), undefined);
      assert.equal(await tickets.redeem(request(`provider=${cookie}`), "provider"), undefined);
    }
  }));

Deno.test("TicketService.issue() accepts names in all alphabets", () =>
  withTickets(async ({ tickets }) => {
    const fields = { name: "Łucja 李 🦊" };

    const cookie = await tickets.issue(request(), "add", fields);

    assert.deepEqual(await tickets.read(request(cookie), "add"), fields);
  }));

Deno.test("TicketService.redeem() accepts each ticket once, across all processes", () =>
  withTickets(async ({ tickets, otherProcess, clock }) => {
    const cookie = await tickets.issue(request(), "enter", { challenge: "a" });
    const padded = `${cookie.split(";")[0]}=`;

    const attempts = [tickets, otherProcess, tickets, otherProcess].map((each, index) =>
      each.redeem(request(index % 2 === 0 ? padded : cookie), "enter")
    );
    const accepted = (await Promise.all(attempts)).filter((fields) => fields !== undefined);

    assert.deepEqual(accepted, [{ challenge: "a" }]);
    clock.ms = 599_999;
    assert.equal(await otherProcess.redeem(request(cookie), "enter"), undefined);
    const secondTicket = await otherProcess.issue(request(), "enter", { challenge: "a" });
    assert.deepEqual(await tickets.redeem(request(secondTicket), "enter"), { challenge: "a" });
  }));

Deno.test("TicketService.redeem() deletes used tickets that have expired", () =>
  withDatabase(async (db, { dataDir }) => {
    let nowMs = 0;
    const tickets = await createTicketService({
      db,
      dataDir,
      isSecure: () => true,
      now: () => nowMs,
    });
    for (let round = 0; round < 3; round++) {
      const cookie = await tickets.issue(request(), "enter", {});
      await tickets.redeem(request(cookie), "enter");
      nowMs += 600_001;
    }

    const { length } = await db.selectFrom("used_tickets").selectAll().execute();

    assert.equal(length, 1);
  }));
