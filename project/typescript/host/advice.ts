/** What a node tells you when it stalls or stops. */
import process from "node:process";
import { UnusableFolder } from "./data_folder.ts";
import { UnusableFile } from "./disk.ts";

export const STALL_ADVICE = "Are most nodes running? If so, run npm test.";

/** Ends the node, whose state is unknown after an exception. Raft expects crashes anyway. */
export function stop(id: string, error: NodeJS.ErrnoException): never {
  if (error.code === "EADDRINUSE") {
    console.error(`${error.message}\nIs ${id} running already? If not, change cluster.json.`);
  } else if (error instanceof UnusableFolder) {
    console.error(error.message);
  } else if (error instanceof UnusableFile) {
    console.error(
      `${error.message}, so ${id} has stopped. The other nodes can go on without it.\n` +
        "An empty file or an older copy could lose confirmed writes. To replace it safely, see\n" +
        "'If a file is lost or damaged' in README.md. To start over, delete the whole data folder.",
    );
  } else {
    console.error(error, `\n${id} has stopped. To look for the cause, run npm test.`);
  }
  process.exit(1);
}
