/** Side effect: ends a command on an older Node, with one line of advice. Import it first. */
import process from "node:process";

const NODE_VERSION_MIN = 26;

const { node, deno } = process.versions;
if (deno === undefined && parseInt(node) < NODE_VERSION_MIN) {
  console.error(
    `Truthlab needs Node ${NODE_VERSION_MIN} or later, and this is Node ${node}: ` +
      "install a newer one from https://nodejs.org",
  );
  process.exit(1);
}
