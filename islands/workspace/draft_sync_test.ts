import assert from "node:assert/strict";
import { DraftSync, type ServerDraft } from "./draft_sync.ts";

/** A server that stores one draft, like `PUT /api/exercises/SLUG/draft`. */
class FakeServer {
  draft: ServerDraft = { source: "", version: 0, updatedAt: null };
  isDown = false;
  puts = 0;

  readonly fetch = ((_url: string, init: RequestInit = {}) => {
    if (this.isDown) return Promise.reject(new TypeError("offline"));
    if (init.method !== "PUT") return Promise.resolve(Response.json(this.draft));
    this.puts++;
    const { source, base } = JSON.parse(init.body as string);
    if (base !== this.draft.version) {
      return Promise.resolve(Response.json({ draft: this.draft }, { status: 409 }));
    }
    this.draft = { source, version: base + 1, updatedAt: "2026-01-01T00:00:00Z" };
    const { version, updatedAt } = this.draft;
    return Promise.resolve(Response.json({ version, updatedAt }));
  }) as typeof fetch;
}

/** Opens a page whose program is "starter" at first. */
function openBrowser(server: FakeServer, stored = new Map<string, string>()) {
  const page = { source: "starter", theirs: undefined as ServerDraft | undefined };
  const sync = new DraftSync({
    slug: "raft",
    initialSource: "starter",
    storage: () => ({
      getItem: (key) => stored.get(key) ?? null,
      setItem: (key, value) => stored.set(key, value),
    }),
    fetch: server.fetch,
    read: () => page.source,
    replace: (source) => page.source = source,
    onConflict: (theirs) => page.theirs = theirs,
  });
  return { page, sync, stored };
}

Deno.test("DraftSync sends only changes", async () => {
  const server = new FakeServer();
  const { page, sync } = openBrowser(server);

  await sync.open();
  assert.equal(server.puts, 0);
  page.source = "mine";
  await sync.push();
  await sync.push();

  assert.equal(server.puts, 1);
  assert.equal(server.draft.source, "mine");
});

Deno.test("DraftSync loads a draft from elsewhere if the page has no changes", async () => {
  const server = new FakeServer();
  const firstPage = openBrowser(server);
  firstPage.page.source = "from elsewhere";
  await firstPage.sync.open();
  const secondPage = openBrowser(server);

  await secondPage.sync.open();

  assert.equal(secondPage.page.source, "from elsewhere");
  assert.equal(secondPage.page.theirs, undefined);
});

Deno.test("DraftSync overwrites neither of two drafts that have both changed", async () => {
  const server = new FakeServer();
  const [one, other] = [openBrowser(server), openBrowser(server)];
  await one.sync.open();
  await other.sync.open();

  one.page.source = "one";
  await one.sync.push();
  other.page.source = "other";
  await other.sync.push();
  other.page.source = "other, and more";
  await other.sync.push();

  assert.equal(other.page.theirs?.source, "one");
  assert.equal(server.draft.source, "one");
  assert.equal(other.page.source, "other, and more");
  // The page sends nothing until the learner has made a choice.
  assert.equal(server.puts, 2);
});

Deno.test("DraftSync continues after a sign-in that has increased the draft's version", async () => {
  const server = new FakeServer();
  const { page, sync } = openBrowser(server);
  page.source = "before the sign-in";
  await sync.open();
  server.draft = { ...server.draft, version: 7 };

  page.source = "after the sign-in";
  await sync.push();

  assert.equal(page.theirs, undefined);
  assert.equal(server.draft.source, "after the sign-in");
});

Deno.test("DraftSync.resolveConflict() keeps the version that the learner chose", async () => {
  for (const [choice, source] of [["mine", "other"], ["theirs", "one"]] as const) {
    const server = new FakeServer();
    const [one, other] = [openBrowser(server), openBrowser(server)];
    one.page.source = "one";
    await one.sync.open();
    other.page.source = "other";
    await other.sync.open();

    await other.sync.resolveConflict(choice);

    assert.equal(other.page.source, source);
    assert.equal(server.draft.source, source);
    assert.equal(other.page.theirs, undefined);
  }
});

Deno.test("DraftSync sends changes later if the server was unreachable", async () => {
  const server = new FakeServer();
  const { page, sync } = openBrowser(server);
  server.isDown = true;
  await sync.open();
  page.source = "written on a train";
  await sync.push();
  assert.equal(sync.isServerUnreachable, true);

  server.isDown = false;
  await sync.push();

  assert.equal(sync.isServerUnreachable, false);
  assert.equal(server.draft.source, "written on a train");
});

Deno.test("DraftSync remembers the last synced version after a reload", async () => {
  const server = new FakeServer();
  const first = openBrowser(server);
  first.page.source = "mine";
  await first.sync.open();
  server.draft = { source: "newer", version: 2, updatedAt: null };

  const reopened = openBrowser(server, first.stored.set("truthlab:draft:raft", "mine"));
  reopened.page.source = "mine";
  await reopened.sync.open();

  assert.equal(reopened.page.source, "newer");
});

Deno.test("DraftSync does not send the starter if the browser has a version without its draft", async () => {
  const server = new FakeServer();
  const first = openBrowser(server);
  first.page.source = "mine";
  await first.sync.open();

  const reopened = openBrowser(server, first.stored);
  await reopened.sync.open();

  assert.deepEqual([server.draft.source, reopened.page.source], ["mine", "mine"]);
});

Deno.test("DraftSync takes a newer draft on a refresh, but never in place of changes", async () => {
  const server = new FakeServer();
  const [section, workspace] = [openBrowser(server), openBrowser(server)];
  await section.sync.open();
  workspace.page.source = "first";
  await workspace.sync.open();

  await section.sync.refresh();
  assert.equal(section.page.source, "first");

  workspace.page.source = "second";
  await workspace.sync.push();
  section.page.source = "first, changed";
  await section.sync.refresh();
  assert.equal(section.page.source, "first, changed");
  assert.equal(section.page.theirs?.source, "second");
});
