import assert from "node:assert/strict";
import { handlePeerMessage, withChangeFeed, withPeerBroadcast } from "./peer_messages.ts";

/** Returns a hub that records each call with its name. */
function createRecorder(messages: string[], name: string) {
  return {
    report: (id: string) => void messages.push(`${name} report ${id}`),
    forget: (id: string) => void messages.push(`${name} forget ${id}`),
    reportChange: () => void messages.push(`${name} changed`),
  };
}

Deno.test("a submission graded in one process can be followed in another", () => {
  const received: string[] = [];
  const [sender, receiver] = [createRecorder([], ""), createRecorder(received, "live")];
  const peerHub = withChangeFeed(receiver, {
    reportChange: () => void received.push("watch changed"),
  });
  const wake = () => void received.push("wake");
  const peers = { notify: (text: string) => handlePeerMessage(text, { hub: peerHub, wake }) };

  withPeerBroadcast(sender, peers).report("s1", {});
  assert.deepEqual(received.splice(0), ["live report s1"]);
  withPeerBroadcast(sender, peers).forget("s1");
  assert.deepEqual(received.splice(0), ["live forget s1", "watch changed"]);
  withPeerBroadcast(sender, peers).reportChange();
  assert.deepEqual(received.splice(0), ["wake", "live changed", "watch changed"]);
});
