/** Import this before your programs: the course has `Math.sumPrecise`, which Node 26 turns off. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

if (!("sumPrecise" in Math)) {
  setFlagsFromString("--js-sum-precise");
  Object.assign(Math, { sumPrecise: runInNewContext("Math.sumPrecise") });
}
