/** What a node tells you when it stalls or stops. */
import process from "node:process";
import { DamagedFile } from "./disk.ts";

const DIFFERENCES = "see 'Differences from the course' in README.md";

export const STALL_ADVICE = `Are most nodes running? If so, run npm test, and ${DIFFERENCES}.`;

/** Ends the node, whose state is unknown after an exception. Raft expects crashes anyway. */
export function stop(id: string, error: NodeJS.ErrnoException): never {
  if (error.code === "EADDRINUSE") {
    console.error(`${error.message}\nIs ${id} running already? If not, change cluster.json.`);
  } else if (error instanceof DamagedFile) {
    console.error(
      `${error.message}, so ${id} has stopped. The other nodes can go on without it.\n` +
        "Don't delete the file or bring back an older copy: that can lose confirmed writes.\n" +
        "To replace it safely, see 'If a file is damaged' in README.md.",
    );
  } else {
    console.error(error, `\n${id} has stopped. If this code passed in the course, ${DIFFERENCES}.`);
  }
  process.exit(1);
}
