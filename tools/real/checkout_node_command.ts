import { ROOT } from "@/files/root.ts";
import { listNodePermissions, type NodeCommand } from "./node_process.ts";

/** Starts a node from the source files of this checkout. */
export const checkoutNodeCommand: NodeCommand = (folder) => {
  const { HOME = "", DENO_DIR = "" } = Deno.env.toObject();
  return {
    program: Deno.execPath(),
    args: ["run", "--cached-only", ...listNodePermissions(folder)]
      .concat(`--config=${ROOT}/deno.json`, `${ROOT}/tools/real/node/main.ts`),
    env: { NO_COLOR: "1", HOME, DENO_DIR },
  };
};
