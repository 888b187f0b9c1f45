import assert from "node:assert/strict";
import { isBreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { createLabSetup, createTaskLabState, parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { LAB_PROPERTIES } from "@/lib/raft_lab/properties.ts";
import { readLogEntries } from "@/lib/raft_lab/raft_cluster.ts";
import { Simulation } from "@/lib/scene/simulation.ts";

/**
 * Links that readers may have kept, and what they showed when they were made. Stored runs of "Break
 * it" have the same format. If one of them shows something else, mend the code, not this list.
 */
const LINKS: Readonly<Record<string, string>> = {
  "/lab?preset=calm&at=600&actions=250m1.300x1.420r1": "A1 A1 A1 A1 A1",
  "/lab?preset=calm&servers=7&at=900&actions=0t4.60m4.70n30.90k2-200.120p4.400m2":
    "A1B3 A1B3 A1B3 A1 A1B3 A1B3 A1B3",
  "/lab?preset=figure-8&at=1200": "a1b1 A1b1 A1b1 A1b1 a1c2",
  "/lab?preset=bug&program=counts-old-entries&at=1000":
    "A1B1 A1C2 A1C2 A1C2 A1C2; Leader Completeness at 137,195; State Machine Safety at 137,217",
  "/lab?preset=bug&program=skips-check&at=600": "A1B2 A1B2 B2; State Machine Safety at 29,52",
  "/break/two-leaders-one-term?at=400&actions=160t5": "- - - - -; Election Safety at 12,16",
  "/break/late-replies?at=200&actions=0c12.0t1.0t2.0t2.14t1": "- - - - -; Election Safety at 27,30",
  "/break/term-after-restart?at=400&actions=0c12.0t2.45x3.63r3": "- - -; Election Safety at 6,25",
  "/break/leader-deletes?at=400&actions=218m1.251t3": "A1 a1 -; Leader Completeness at 14,21",
  "/break/messages-out-of-order?at=800&actions=0t1.40c13.216m3.249c23":
    "- - A2; Leader Completeness at 35,51",
  "/break/executed-too-early?at=700&actions=234m1.234t2":
    "a1 - A1 - -; Leader Completeness at 23,29",
  "/break/figure-8?at=700&actions=240t5.260m1.290t1.290c15.310m5.440t5":
    "A1 B2 B2 B2 B2; Leader Completeness at 74,91; State Machine Safety at 74,113",
};

/** Returns each server's log, with committed entries in capitals, and the broken properties. */
function openLink(link: string): string {
  const { pathname, searchParams } = new URL(link, "https://example.org");
  const task = pathname.replace("/break/", "");
  const lab = isBreakTaskName(task)
    ? createTaskLabState(task, searchParams)
    : parseLabQuery(searchParams);
  const simulation = new Simulation(createLabSetup(lab));
  simulation.load(lab.moment!.actions, lab.moment!.atMs);
  const { world } = simulation;
  const logs = world.nodes.map((id) =>
    readLogEntries(world, id)
      .map(({ text, term, isCommitted }) => (isCommitted ? text : text.toLowerCase()) + term)
      .join("") || "-"
  );
  const broken = world.violations.flatMap((violation, index) =>
    violation === undefined ? [] : `${LAB_PROPERTIES[index].title} at ${violation.steps}`
  );
  return [logs.join(" "), ...broken].join("; ");
}

Deno.test("links to the lab and runs of its tasks still show the same outcome", () => {
  for (const [link, outcome] of Object.entries(LINKS)) assert.equal(openLink(link), outcome, link);
});
