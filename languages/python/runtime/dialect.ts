import type { Dialect } from "../../probe.ts";

/** The changing methods come with the outline, from `inside/probe/sites.py`. */
export const DIALECT: Omit<Dialect, "changingMethods"> = {
  selfName: "self",
  constructorName: "__init__",
  trueText: "True",
  falseText: "False",
  absentText: "None",
  falsyTexts: ["False", "None", "0", "0.0", '""', "[]", "{}", "()", "set()"],
  conditionalAssignments: [],
  storingMethods: [],
  lookupMethods: ["get"],
  memberMethods: [],
  sortingFunctions: ["sort", "sorted", "min", "max"],
  collectionClasses: ["set", "dict", "list", "deque"],
};
