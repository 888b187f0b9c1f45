/** What a node tells you when it stalls or stops. */
import process from "node:process";

const DIFFERENCES = "see 'Differences from the simulator' in README.md";

export const STALL_ADVICE = `Are most nodes running? If so, ${DIFFERENCES}.`;

/** Ends the node, whose state is unknown after an exception. Raft expects crashes anyway. */
export function stop(id: string, error: NodeJS.ErrnoException): never {
  if (error.code === "EADDRINUSE") {
    console.error(`${error.message}\nIs ${id} running already? If not, change cluster.json.`);
    process.exit(1);
  }
  console.error(error, `\n${id} has stopped. If this code passed in the course, ${DIFFERENCES}.`);
  if (parseInt(process.versions.node) < 22) {
    console.error(
      `Node ${process.versions.node} lacks some built-in methods. Try Node 22 or later.`,
    );
  }
  process.exit(1);
}
