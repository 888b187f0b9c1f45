/** Import this first: on an older Node, your programs would fail in confusing ways. */
import process from "node:process";

if (parseInt(process.versions.node) < 26) {
  console.error(`You need Node 26 or later, not ${process.version}: get it at https://nodejs.org`);
  process.exit(1);
}
