/** Plans that repeat a script for another kind of program, or with crashes. */
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Plan, ScriptedPlan } from "../suite.ts";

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
    .replace(
      /^ *(?:exchange|elect) (\S+) ([^?\n]*)$/gm,
      (line, leader, others) => `${line}\n${urge(leader)}\nexchange ${leader} ${others}`,
    );
  return scriptedPlan(`${name}, with more heartbeats`, scenario, `${longerScript}\nrun 300ms`);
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
