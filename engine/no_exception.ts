/** A check that every suite has: the program never throws an exception. */
export const NO_EXCEPTION = {
  name: "no-exception",
  promise: "The program handles whatever happens without throwing an exception.",
} as const;
