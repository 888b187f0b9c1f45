import assert from "node:assert/strict";
import { createLabSetup, parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { readLogEntries } from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { Simulation } from "@/lib/scene/simulation.ts";

/** What the lessons say about each moment that they link to, by the end of the link. */
const MOMENTS: Readonly<Record<string, string>> = {
  // A replaced leader has finished committing an older entry.
  "at=480&actions=5t1.80m1.82p1.150c12.150c13.470u1": "leader 1 A, leader 2 a, follower 2 a",
  // The election timeout is too short.
  "program=rare-heartbeats&at=1380&actions=5t1": "follower 6, follower 6, leader 6",
  // A follower returns and deposes the leader, but another server wins.
  "at=700&actions=5t1.80c13.80c23.100m1.650h13.650h23": "follower 3 A, follower 1 A, candidate 3",
  "at=1000&actions=5t1.80c13.80c23.100m1.650h13.650h23": "follower 5 A, leader 5 A, follower 5 A",
  // The leader has committed A and crashed. The others commit it only with the next write.
  "at=470&actions=5t1.80m1.126x1": "down A, leader 2 a, follower 2 a",
  "at=560&actions=5t1.80m1.126x1.480m2": "down A, leader 2 AB, follower 2 AB",
};

/** Returns each server's role, term and log. Entries that it has committed are in capitals. */
function describeMoment(link: string): string {
  const lab = parseLabQuery(new URL(link, "https://example.org").searchParams);
  const simulation = new Simulation(createLabSetup(lab));
  simulation.load(lab.moment!.actions, lab.moment!.atMs);
  const { world } = simulation;
  return world.nodes.map((id) => {
    const state = readRaftState(world, id);
    const log = readLogEntries(world, id).map(({ text, isCommitted, wasCommitted }) =>
      isCommitted || wasCommitted ? text : text.toLowerCase()
    );
    return `${state ? `${state.role} ${state.term}` : "down"} ${log.join("")}`.trim();
  }).join(", ");
}

Deno.test("every link from a lesson to a moment in the lab shows what the lesson says", () => {
  const links = [...Deno.readDirSync("content")].flatMap(({ name }) =>
    Deno.readTextFileSync(`content/${name}`).match(/\/lab\?[^\s)]*actions=[^\s)]*/g) ?? []
  );
  const shown = links.map((link) => [link.replace(/^.*servers=\d&/, ""), describeMoment(link)]);
  assert.deepEqual(Object.fromEntries(shown), MOMENTS);
});
