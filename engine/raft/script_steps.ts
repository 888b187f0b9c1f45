/**
 * Lines of Raft scripts (see `script.ts`) that work with every program, however it uses timers and
 * whatever else it sends.
 */

/** Returns a script line in which a node wins an election among some others. */
export function elect(leader: string, ...voters: readonly string[]): string {
  return `elect ${leader} ${voters.join(" ")}\n`;
}

/** Like `elect`, but nobody hears from the new leader, which may begin its term with an entry. */
export function campaign(leader: string, ...voters: readonly string[]): string {
  return `campaign ${leader} ${voters.join(" ")}\n`;
}

/** Like `elect`, for a node that must lose if the program is right. */
export function electIfAllowed(candidate: string, ...voters: readonly string[]): string {
  return `elect ${candidate} ${voters.join(" ")} ?\n`;
}

/**
 * Returns script lines in which a leader receives a command, and its messages to the others are
 * lost.
 */
export function proposeUnreplicated(leader: string, others: string, body: string): string {
  return `command ${leader} "${body}"\nawait ${leader}\n` + dropInFlight(leader, others);
}

/** Returns script lines that drop all in-flight messages from one node to others. */
export function dropInFlight(from: string, others: string): string {
  return others.split(" ").map((other) => `drop ${from}>${other} all ?\n`).join("");
}

/** Returns script lines in which a leader accepts a command and replicates it to some followers. */
export function replicate(leader: string, followers: string, body: string): string {
  return `command ${leader} "${body}"\nexchange ${leader} ${followers}\n` +
    heartbeat(leader, followers);
}

/**
 * Returns script lines in which a leader sends a heartbeat to some followers, and all their
 * messages are delivered.
 */
export function heartbeat(leader: string, followers: string): string {
  return `urge ${leader} > ${followers.split(" ")[0]}\nexchange ${leader} ${followers}\n`;
}

/**
 * Returns script lines in which a long time passes. Each line has a limit on its steps, which nodes
 * that poll their clocks would reach in a single one.
 */
export function passSeconds(verb: "run" | "settle", seconds: number): string {
  return `${verb} 1000ms\n`.repeat(seconds);
}

/** Removes from the lines of a peer's message the time for an answer. */
export function withoutWaiting(messageScript: string): string {
  return messageScript.replace(/^await .*\n/m, "");
}

/**
 * Turns the lines of one message to n1 into lines in which n1 crashes after some effects of its
 * handler, and restarts.
 */
export function crashInHandler(messageScript: string, effectCount: number): string {
  const [send, deliver] = messageScript.split("\n");
  return `${send}\n${deliver}, crash after ${effectCount}\nrestart n1\n`;
}
