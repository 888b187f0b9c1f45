import assert from "node:assert/strict";
import { assignFamilyColors, labelMessage, shortenLabel } from "./label_message.ts";

const shorten = (text: string, chars: number) =>
  shortenLabel(text, ({ length }) => length <= chars);
const textOf = (payload: unknown) => labelMessage(payload).text;

Deno.test("labelMessage() names a message of Raft and its term", () => {
  assert.equal(textOf({ type: "RequestVote", term: 5, candidateId: "n2" }), "RequestVote 5");
  assert.equal(
    textOf({ type: "AppendEntries", term: 2, entries: [{}] }),
    "AppendEntries 2 +1 entry",
  );
});

Deno.test("labelMessage() says in plain words what a heartbeat without a log means", () => {
  const text = textOf({ type: "AppendEntries", term: 4 });

  assert.equal(text, "I lead term 4");
  assert.equal(shortenLabel(text, ({ length }) => length <= 10), "I lead 4");
});

Deno.test("labelMessage() describes the reply, and names its sender", () => {
  const reply = labelMessage({ type: "RequestVoteReply", term: 5, voteGranted: false });

  assert.deepEqual(reply, { text: "vote refused 5", family: "RequestVote", isReply: true });
});

Deno.test("labelMessage() reads Python's names, too", () => {
  assert.equal(textOf({ type: "RequestVoteReply", term: 5, vote_granted: true }), "vote granted 5");
  assert.equal(textOf({ type: "put", client_id: "c1", key: "a" }), "put (key: a, client_id: c1)");
});

Deno.test("labelMessage() shows the content of a message without a type", () => {
  assert.equal(textOf({ state: { n1: 2 }, knows: ["c1"] }), "{n1: 2}");
  assert.equal(textOf({ from: "n1", post: { id: "m1", text: "hello" } }), "m1 “hello”");
  assert.equal(textOf({ text: "hello", place: 2 }), "2 “hello”");
  assert.equal(textOf({ text: "hello" }), "“hello”");
  assert.equal(textOf({ votes: [1], finished: [], outcome: "undefined" }), "{votes: [1]}");
  assert.equal(textOf(null), "null");
});

Deno.test("shortenLabel() keeps the term for as long as possible", () => {
  const label = "AppendEntries 2 +1 entry";

  const shortLabels = [24, 20, 14, 7].map((chars) => shorten(label, chars));

  assert.deepEqual(shortLabels, [label, "AppendEntries 2", "Append 2", "AE 2"]);
  assert.deepEqual([10, 6].map((chars) => shorten("vote refused 5", chars)), [
    "refused 5",
    "no 5",
  ]);
  assert.equal(shorten("RequestVote 5", 10), "RV 5");
  assert.equal(shorten("Heartbeat 12", 10), "Heartbeat");
});

Deno.test("shortenLabel() keeps the values of a message that has no type", () => {
  const stamp = '{time: 1, node: "n12"}';

  assert.deepEqual([22, 21, 8].map((chars) => shorten(stamp, chars)), [
    stamp,
    "{1, n12}",
    "{1, n12}",
  ]);
  assert.equal(shorten("“a long text”", 8), "“a long…");
  assert.equal(shorten('{value: "", time: 0}', 10), '{"", 0}');
});

Deno.test("assignFamilyColors() gives a request and its reply one color, the same in every run", () => {
  const colors = assignFamilyColors([{ type: "PreVote" }, { type: "RequestVoteReply" }]);

  assert.deepEqual(Object.fromEntries(colors), { AppendEntries: 0, RequestVote: 1, PreVote: 2 });
});

Deno.test("labelMessage() shows the main fields of any message, and ids last", () => {
  const order = { number: "A3", cents: 5 };

  assert.equal(textOf({ type: "granted", token: 3 }), "granted (token: 3)");
  assert.equal(textOf({ kind: "charge", id: "c1", order }), "charge (order: A3, id: c1)");
  assert.equal(
    textOf({ type: "store", requestId: 7, tag: { count: 2, node: "n1" }, value: "Ana" }),
    "store (value: Ana, tag: {2, n1}, requestId: 7)",
  );
  assert.equal(textOf({ type: "add milk", item: "milk", isUnlucky: true }), "add milk");
  assert.equal(textOf({ type: "has", copy: { by: "", value: "a" } }), 'has (copy: {"", a})');
  assert.equal(textOf({ type: "ask", store: "undefined" }), "ask");
  assert.equal(textOf({ type: "ack", success: false }), "ack (success: false)");
  assert.equal(textOf({ type: "sync", lines: Array(30).fill("a") }), "sync");
});

Deno.test("shortenLabel() keeps the main field for as long as possible", () => {
  const label = textOf({ type: "write", lines: ["a", "b"], token: 3 });

  assert.deepEqual([40, 30, 20, 10, 5].map((chars) => shorten(label, chars)), [
    "write (token: 3, lines: [a, b])",
    "write (token: 3, [a, b])",
    "write (token: 3)",
    "write 3",
    "write",
  ]);
});

Deno.test("an instance in Python is labeled with its class, and loses attributes to fit", () => {
  const { text } = labelMessage(
    { type: "ping-req", seq: 3, last: [1, null] },
    {
      kind: "instance",
      name: "PingRequest",
      constants: ["type"],
      parts: { last: { kind: "tuple" } },
    },
  );

  const fit = (charsMax: number) => shortenLabel(text, ({ length }) => length <= charsMax);

  assert.deepEqual([40, 20, 15].map(fit), [
    "PingRequest(seq=3, last=(1, None))",
    "PingRequest(seq=3)",
    "PingRequest 3",
  ]);
});
