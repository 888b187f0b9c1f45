import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Demo, Scenario } from "../suite.ts";
import { elect, heartbeat } from "./script_steps.ts";

/**
 * Demo runs of a Raft program: a leader replicates commands, a leader crashes, the network splits.
 */
export function raftDemos(
  cluster: (count: number) => Scenario,
  { hasCommands }: { readonly hasCommands: boolean },
): Demo[] {
  const command = (node: string, body: string) =>
    hasCommands ? `command ${node} "${body}"\nrun 130ms\n` : "run 130ms\n";
  return [
    {
      about: hasCommands
        ? "n1 wins the election. It copies a client's command to the others, and all apply it."
        : "n1 wins the election, and its heartbeats keep the others from starting another one.",
      plan: scriptedPlan("Calm run", cluster(3), elect("n1", "n2", "n3") + command("n1", "x = 1")),
    },
    {
      about: "n1 leads and crashes. n2 takes over in a new term, and n1 follows when it is back.",
      plan: scriptedPlan(
        "Leader crashes",
        cluster(3),
        `${elect("n1", "n2", "n3")}${command("n1", "x = 1")}power off n1
        ${elect("n2", "n3")}${command("n2", "x = 2")}restart n1\nrun 200ms`,
      ),
    },
    {
      about: "The network splits, and n1 keeps leading a minority. The majority elects n3. " +
        "When the network is whole again, n1 sees the newer term and follows.",
      plan: scriptedPlan(
        "Network splits",
        cluster(5),
        `${elect("n1", "n2", "n3", "n4", "n5")}${command("n1", "x = 1")}
        partition n1 n2 | n3 n4 n5
        ${hasCommands ? 'command n1 "x = 2"' : ""}
        ${elect("n3", "n4", "n5")}${heartbeat("n1", "n2")}${command("n3", "x = 3")}heal\nrun 200ms`,
      ),
    },
  ];
}
