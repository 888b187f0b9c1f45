import type { Dialect } from "@/languages/probe.ts";

export const DIALECT: Dialect = {
  selfName: "this",
  constructorName: "constructor",
  trueText: "true",
  falseText: "false",
  absentText: "undefined",
  falsyTexts: ["false", "null", "undefined", "0", "-0", "0n", "NaN", '""'],
  conditionalAssignments: ["&&=", "||=", "??="],
  changingMethods: "push pop shift unshift splice sort reverse fill copyWithin add set delete clear"
    .split(" "),
  storingMethods: ["set"],
  lookupMethods: ["get", "at"],
  memberMethods: ["has", "includes"],
  sortingFunctions: ["sort", "toSorted"],
  collectionClasses: ["Set", "Map"],
  fieldCopier: "Object.assign",
};
