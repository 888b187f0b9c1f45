/** Plans that repeat a script for another kind of program, or with crashes. */
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Plan, ScriptedPlan } from "../suite.ts";
import { dropInFlight } from "./script_steps.ts";

/**
 * Repeats a cluster's script for leaders that send entries only with their heartbeats. A heartbeat
 * follows each command and each exchange, and the last leader gets time to commit what it has.
 */
export function withMoreHeartbeats(plan: Plan): Plan {
  const { name, scenario, script = "" } = plan as ScriptedPlan;
  const urge = (leader: string) =>
    `urge ${leader} > ${scenario.nodes.find((node) => node !== leader)} ?`;
  const longerScript = script
    .replace(/^ *command (\S+) .*$/gm, (line, leader) => `${line}\n${urge(leader)}`)
    .replace(/^ *exchange (\S+) .*$/gm, (line, leader) => `${line}\n${urge(leader)}\n${line}`);
  return scriptedPlan(`${name}, with more heartbeats`, scenario, `${longerScript}\nrun 300ms`);
}

/**
 * Repeats a cluster's script for nodes that stay loyal to a leader, as with pre-votes or leases. They
 * refuse a candidate until their own timers have run out, so each voter times out before an election,
 * and its messages are lost. The script also gets more heartbeats, which repeat a split election.
 * Returns no plan if the script has only one leader.
 */
export function withLoyalVoters(plan: Plan): Plan[] {
  const { scenario, script = "" } = withMoreHeartbeats(plan) as ScriptedPlan;
  const leaders: string[] = [];
  const addTimeouts = (lines: string, node: string, voters: string): string => {
    // The same lines for the same node are a heartbeat, or a second try.
    if (node === leaders.at(-1)) return lines;
    leaders.push(node);
    return voters.split(" ").map((voter) =>
      `urge ${voter} > ${node} ?\n${dropInFlight(voter, `${node} ${voters}`)}`
    ).join("") + lines;
  };
  const longerScript = script.replace(/urge (\S+) > \S+\nexchange \1 (.*)/g, addTimeouts);
  const name = `${plan.name}, after the voters' timeouts`;
  return leaders.length < 2 ? [] : [scriptedPlan(name, scenario, longerScript)];
}

/**
 * Repeats a script of n1 among scripted peers twice. In the first plan, n1 loses power after each
 * message. In the second, it does so only before the last message.
 */
export function withPowerFailures(plan: Plan): Plan[] {
  const { name, scenario, script = "" } = plan as ScriptedPlan;
  const powerFailure = "power off n1\nrestart n1\n";
  const parts = script.split(/(?<=^await n1 .*\n)/m);
  const lateScript = parts.toSpliced(-2, 0, powerFailure).join("");
  return [
    scriptedPlan(`${name}, and the power fails each time`, scenario, parts.join(powerFailure)),
    scriptedPlan(`${name}, and the power fails near the end`, scenario, lateScript),
  ];
}
