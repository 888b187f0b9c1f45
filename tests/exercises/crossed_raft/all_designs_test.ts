import { defineCrossingTest } from "./check_crossing.ts";
import { DESIGNS, listCrossedPrograms } from "./crossed_programs.ts";

DESIGNS.flatMap(listCrossedPrograms).forEach(defineCrossingTest);
